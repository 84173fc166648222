package dev.quorate.bugs.protocols;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.NodeId;
import dev.quorate.zab.complete.Message;
import dev.quorate.zab.complete.Node;
import dev.quorate.zab.complete.ZabComplete;
import dev.quorate.zab.zookeeper.ConnectionId;
import dev.quorate.zab.zookeeper.PeerConnections;
import dev.quorate.zab.zookeeper.ServerTransition;

/** Bugs of the code that joins Zab and its election, and builds their connections. */
@Planted(
        in = ServerTransition.class,
        spec = "zookeeper",
        simulate = {})
public final class ZooKeeperBugs {
    private ZooKeeperBugs() {}

    @Bug(
            value = "A server takes a message of an earlier connection for one of the open connection.",
            method = "isOpen",
            model = "zookeeper/old-connection")
    public static boolean oldConnection(
            Original<Boolean> isOpen, ServerTransition server, NodeId p, ConnectionId connection) {
        return server.server().links().to(p).isPresent();
    }

    @Bug(
            value = "A leader goes on although a server has accepted a later epoch, and can never follow it.",
            in = ZabComplete.class,
            method = "isAhead")
    public static boolean leftOut(Node s, Message.CEpoch call) {
        return false;
    }

    @Bug(
            value = "A leader counts a follower in every check of its quorum if it has heard from it once.",
            in = PeerConnections.class,
            method = "unheard")
    public static PeerConnections heardOnce(Original<PeerConnections> unheard, PeerConnections links) {
        return links;
    }
}
