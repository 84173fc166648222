package dev.quorate.server.replica;

import static dev.quorate.server.replica.Replicas.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.service.ReplicatedService;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Outcome;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.Transaction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A deposed leader and a server's former process leave messages and log entries behind. They must have no effect. */
class LeftoversTest {
    private static final int TIMEOUT_MILLIS = 4000;

    private final Set<NodeId> serving = new HashSet<>();
    private final Set<NodeId> interrupted = new HashSet<>();
    private final List<Long> sessions = new ArrayList<>();
    private Replicas cluster;
    private NodeId old;
    private NodeId follower;
    private NodeId next;

    /** Tries seeds until the elections end as a story needs it. */
    private static void tell(LongPredicate story) {
        assertTrue(LongStream.range(1, 20).anyMatch(story), "no seed has the elections that this test needs");
    }

    private void start(TestAdapters engines, long seed) {
        cluster = new Replicas(engines, ReplicaOptions.DEFAULT, seed, true);
        TestAdapters.NODES.forEach(this::listen);
        assertTrue(cluster.until(() -> serving.size() == 3, 20 * SECOND));
        cluster.pass(3 * SECOND);
        old = cluster.id(cluster.leader());
        List<NodeId> others =
                TestAdapters.NODES.stream().filter(id -> !id.equals(old)).toList();
        follower = others.get(0);
        next = others.get(1);
        sessions.clear();
        interrupted.clear();
    }

    private void listen(NodeId id) {
        serving.remove(id);
        cluster.at(id).service.listen(new ReplicatedService.Listener<>() {
            @Override
            public void serving(State state) {
                serving.add(id);
            }

            @Override
            public void applied(Transaction command, Outcome outcome, State state) {}

            @Override
            public void interrupted(String why) {
                serving.remove(id);
                interrupted.add(id);
            }
        });
    }

    private void openSession(NodeId at) {
        int before = sessions.size();
        cluster.at(at)
                .service
                .submit(
                        new Transaction.OpenSession("secret" + before, TIMEOUT_MILLIS),
                        outcome -> sessions.add(((Answer.Connected) outcome.answer()).session()));
        cluster.resume(at);
        assertTrue(cluster.until(() -> sessions.size() > before, SECOND));
    }

    private void pingFor(int seconds) {
        for (int i = 0; i < 10 * seconds; i++) {
            sessions.forEach(cluster.at(follower).service::touch);
            cluster.pass(SECOND / 10);
        }
    }

    private void assertAllSessionsLive() {
        assertFalse(interrupted.contains(follower), "their server has always served them");
        State state = cluster.at(follower).service.machine().state();
        assertEquals(sessions, List.copyOf(state.sessions().byId().keySet()));
    }

    /** With Multi-Paxos, the third leader adopts what the first one has proposed in slots that the second has not used. */
    @ParameterizedTest
    @EnumSource
    void aLeaderThatWasCutOffEndsNoLivingSessionLater(TestAdapters engines) {
        tell(seed -> {
            start(engines, seed);
            for (int i = 0; i < 8; i++) {
                openSession(follower);
            }
            cluster.isolate(old);
            pingFor(9);
            cluster.heal();
            pingFor(2);
            if (!cluster.id(cluster.leader()).equals(next)) {
                return false;
            }
            cluster.stop(next);
            pingFor(3);
            assertAllSessionsLive();
            return true;
        });
    }

    /** Only the questions with a ping get lost. The others must not tell the server that all is well. */
    @ParameterizedTest
    @EnumSource(names = {"RAFT", "MULTI_PAXOS"}) // Zab relies on connections that lose nothing.
    void aSignOfLifeThatGetsLostIsSentAgain(TestAdapters engines) {
        start(engines, 1);
        openSession(follower);
        for (int i = 0; i < 9; i++) {
            cluster.isolate(follower);
            sessions.forEach(cluster.at(follower).service::touch);
            cluster.at(follower).service.sync(() -> {});
            cluster.resume(follower);
            cluster.pass(1);
            cluster.heal();
            cluster.pass(SECOND);
        }
        assertAllSessionsLive();
    }

    @ParameterizedTest
    @EnumSource
    void anAnswerToAFormerProcessConfirmsNoRead(TestAdapters engines) {
        tell(seed -> {
            start(engines, seed);
            // The former process asks a few more questions than the next one will have asked.
            cluster.pass(SECOND);

            // The leader has the question, and the answers of a quorum, when its thread stalls.
            cluster.at(follower).service.sync(() -> {});
            cluster.resume(follower);
            cluster.pass(201);
            cluster.pause(old);
            cluster.pass(1000);
            cluster.isolate(old);
            cluster.stop(follower);
            cluster.start(follower);
            listen(follower);
            cluster.pass(3 * SECOND);
            if (!cluster.at(next).replica.status().leads() || !serving.containsAll(List.of(follower, next))) {
                return false;
            }
            openSession(next);

            // The follower has not learned of this write, and cannot reach the new leader. It reads again and again, so
            // that some question has the number of the old one.
            cluster.heal();
            cluster.isolate(next);
            List<State> read = new ArrayList<>();
            var server = cluster.at(follower).service;
            for (int i = 0; i < 100; i++) {
                server.sync(() -> read.add(server.machine().state()));
                cluster.resume(follower);
                cluster.pass(1);
            }
            cluster.resume(old);
            cluster.pass(SECOND / 20);
            cluster.heal();
            assertTrue(cluster.until(() -> !read.isEmpty(), 2 * SECOND), "a read is answered in the end");
            assertTrue(read.get(0).sessions().get(sessions.get(0)).isPresent(), "a read lacks an acknowledged write");
            return true;
        });
    }
}
