package dev.quorate.zab.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.zab.complete.Phase;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The connections between two ZooKeeper servers. */
class ZooKeeperTest {
    private static final NodeId FOLLOWER = new NodeId("n1");
    private static final NodeId LEADER = new NodeId("n2");
    private static final ZooKeeper ZOOKEEPER = new ZooKeeper(Set.of(FOLLOWER, LEADER), 10, 1, UnaryOperator.identity());

    private final Map<NodeId, ServerState> servers = new HashMap<>();
    private final Deque<ServerMessage> network = new ArrayDeque<>();

    private void happens(ServerEvent event) {
        Step<ServerState, ServerMessage> step = ZOOKEEPER.step(servers.get(event.node()), event);
        servers.put(event.node(), step.state());
        network.addAll(step.messages());
    }

    private void deliver() {
        while (!network.isEmpty()) {
            ServerMessage message = network.remove();
            message.to().forEach(to -> happens(new ServerEvent.ReceiveMessage(to, message)));
        }
    }

    @BeforeEach
    void elect() {
        for (NodeId server : List.of(FOLLOWER, LEADER)) {
            servers.put(server, ZOOKEEPER.initial(server));
            happens(new ServerEvent.Start(server));
        }
        deliver();
        happens(new ServerEvent.Decide(LEADER));
        happens(new ServerEvent.Decide(FOLLOWER));
        deliver();
        assertEquals(Phase.BROADCAST, servers.get(LEADER).zab().phase());
        assertEquals(Phase.BROADCAST, servers.get(FOLLOWER).zab().phase());
    }

    /** Without this, both servers would wait forever: the client sends nothing more until it has its answer. */
    @Test
    void aHeartbeatRevealsThatTheLastMessageWasLost() {
        happens(new ServerEvent.SubmitCommand(LEADER, new Command("a")));
        network.clear();
        happens(new ServerEvent.KeepAlive(LEADER));
        deliver();
        assertTrue(servers.get(FOLLOWER).looks(), "the follower asks for what it has missed");
    }
}
