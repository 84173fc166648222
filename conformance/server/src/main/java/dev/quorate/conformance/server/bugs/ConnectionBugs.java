package dev.quorate.conformance.server.bugs;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.zab.zookeeper.ServerMessage.Heartbeat;
import dev.quorate.zab.zookeeper.ServerTransition;

/** Bugs in the connections between servers that run Zab. Crashes would hide them, because each opens new connections. */
@Planted(in = ServerTransition.class, spec = "server", simulate = "zab loss=0.1")
public final class ConnectionBugs {
    private ConnectionBugs() {}

    @Bug(value = "A server does not notice that the last message on a connection was lost.", method = "receive")
    public static void unnoticedLoss(Original<Void> receive, ServerTransition server, Heartbeat m) {
        receive.call(new Heartbeat(m.from(), m.peer(), m.connection(), 0));
    }
}
