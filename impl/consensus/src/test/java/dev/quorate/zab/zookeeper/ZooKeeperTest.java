package dev.quorate.zab.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.zab.Zxid;
import dev.quorate.zab.complete.Learner;
import dev.quorate.zab.complete.Node;
import dev.quorate.zab.complete.Phase;
import dev.quorate.zab.complete.Stage;
import dev.quorate.zab.election.Message.Notification;
import dev.quorate.zab.election.State;
import dev.quorate.zab.election.Vote;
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

    @Test
    void aLeaderThatSynchronizesDoesNotCountAServerThatHasOnlyCalled() {
        ServerState leader = servers.get(LEADER);
        for (Stage stage : Stage.values()) {
            Node zab = leader.zab()
                    .withPhase(Phase.SYNCHRONIZATION)
                    .withLearners(Map.of(FOLLOWER, new Learner(stage, Zxid.NONE)));
            ServerState state = new ServerState(zab, leader.election(), leader.links());
            assertEquals(
                    List.of(
                            stage == Stage.CONNECTED
                                    ? new ServerEvent.GiveUp(LEADER)
                                    : new ServerEvent.CheckQuorum(LEADER)),
                    new ZabTiming(servers.keySet()).due(LEADER, ZabTiming.QUORUM, state));
            // A follower that has died stays among the learners.
            ServerState unheard =
                    new ServerState(zab, leader.election(), leader.links().unheard());
            assertEquals(
                    List.of(new ServerEvent.GiveUp(LEADER)),
                    new ZabTiming(servers.keySet()).due(LEADER, ZabTiming.QUORUM, unheard));
        }
    }

    @Test
    void aServerDoesNotJoinALeaderThatHasSinceBegunToLook() {
        Vote vote = servers.get(LEADER).election().vote().orElseThrow();
        happens(new ServerEvent.GiveUp(FOLLOWER));
        ZabTiming timing = new ZabTiming(servers.keySet());
        for (State state : List.of(State.LEADING, State.LOOKING, State.LEADING)) {
            Notification word = new Notification(LEADER, Set.of(FOLLOWER), state, 1, vote);
            ServerEvent receipt = new ServerEvent.ReceiveMessage(FOLLOWER, new ServerMessage.ElectionMessage(word));
            timing.takes(receipt, 0);
            happens(receipt);
            assertEquals(
                    state == State.LEADING,
                    timing.due(FOLLOWER, ZabTiming.NOTIFY, servers.get(FOLLOWER))
                                    .get(0)
                            instanceof ServerEvent.Join);
        }
    }
}
