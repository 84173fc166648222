package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.replica.Replicas.Running;
import dev.quorate.server.service.ReplicatedService;
import dev.quorate.zookeeper.Acl;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Change;
import dev.quorate.zookeeper.CreateMode;
import dev.quorate.zookeeper.Operation;
import dev.quorate.zookeeper.Outcome;
import dev.quorate.zookeeper.Reads;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three replicas that keep ZooKeeper's tree, with clients at any of them. */
class TreeTest {
    private static final int TIMEOUT = 4000;
    private static final ReplicaOptions OPTIONS = new ReplicaOptions(100, 1 << 20, 10_000, 200, 20, 1000);

    private static Replicas cluster(TestAdapters engines) {
        return new Replicas(engines, OPTIONS, 1, true);
    }

    /** What the clients of one server see. */
    private static final class Port implements ReplicatedService.Listener<Transaction, Outcome, State> {
        private final Replicas cluster;
        private final Running server;
        private Optional<State> state = Optional.empty();
        private final List<Change> deleted = new ArrayList<>();
        private int interruptions;

        Port(Replicas cluster, Running server) {
            this.cluster = cluster;
            this.server = server;
            server.service.listen(this);
            await("serving", () -> state.isPresent());
        }

        void await(String what, BooleanSupplier holds) {
            assertTrue(cluster.until(holds, 20 * Replicas.SECOND), "not within 20 s: " + what);
        }

        @Override
        public void serving(State now) {
            state = Optional.of(now);
        }

        @Override
        public void applied(Transaction command, Outcome outcome, State now) {
            assertEquals(state.orElseThrow().zxid() + 1, now.zxid(), "each transaction is heard once, in order");
            state = Optional.of(now);
            outcome.changes().stream()
                    .filter(change -> change.kind() == Change.Kind.DELETED)
                    .forEach(deleted::add);
        }

        @Override
        public void interrupted(String why) {
            state = Optional.empty();
            interruptions++;
        }

        boolean exists(String path) {
            return Reads.exists(state.orElseThrow(), path, List.of()) instanceof Answer.Exists;
        }
    }

    /** A client that is connected to one server. */
    private static final class Client {
        private final Port port;
        private final List<Answer> answers = new ArrayList<>();
        private final Answer.Connected session;
        private long writes;

        Client(Port port) {
            this(port, new Transaction.OpenSession("secret", TIMEOUT));
        }

        /** Continues the session of another client, maybe at another server. */
        Client(Port port, Client before) {
            this(port, new Transaction.MoveSession(before.session.session(), "secret", TIMEOUT, 7));
        }

        private Client(Port port, Transaction connect) {
            this.port = port;
            submit(connect);
            port.await("connected", () -> !answers.isEmpty());
            session = (Answer.Connected) answers.remove(0);
        }

        private void submit(Transaction transaction) {
            port.server.service.submit(transaction, outcome -> answers.add(outcome.answer()));
        }

        void create(String path, CreateMode mode) {
            create(path, mode, "data");
        }

        void create(String path, CreateMode mode, String data) {
            writes++;
            submit(new Transaction.Write(
                    session.session(),
                    session.connection(),
                    writes,
                    0,
                    List.of(),
                    new Operation.Create(path, Optional.of(data), Acl.OPEN, mode, -1)));
        }

        /** Waits until all writes are answered, and checks that each has created a znode. */
        void finish() {
            port.await(writes + " answers", () -> answers.size() == writes);
            assertTrue(answers.stream().allMatch(Answer.Created.class::isInstance), answers::toString);
        }

        void ping() {
            port.server.service.touch(session.session());
        }
    }

    private static NodeId follower(Replicas cluster) {
        NodeId leader = cluster.id(cluster.leader());
        return TestAdapters.NODES.stream()
                .filter(id -> !id.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    @org.junit.jupiter.api.Tag("full")
    @ParameterizedTest
    @EnumSource
    void longWritesAtAFollowerDoNotCutItOff(TestAdapters engines) {
        try (Replicas cluster = new Replicas(engines, ReplicaOptions.DEFAULT, 1, true)) {
            Port port = new Port(cluster, cluster.at(follower(cluster)));
            Client client = new Client(port);
            cluster.limitLinks(12_500_000);
            for (int i = 0; i < 30; i++) {
                client.create("/n", CreateMode.PERSISTENT_SEQUENTIAL, "x".repeat(1_000_000));
            }
            client.finish();
            assertEquals(0, port.interruptions);
        }
    }

    /** A write is logged once too early, and once in its place. Further copies would fill the link. */
    @Tag("full")
    @Property(tries = 9, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void lostForwardsCostOneRepetitionOfTheOpenWrites(@ForAll TestAdapters engines, @ForAll long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        try (Replicas cluster = new Replicas(engines, ReplicaOptions.DEFAULT, seed, true)) {
            NodeId server = follower(cluster);
            Client client = new Client(new Port(cluster, cluster.at(server)));
            cluster.limitLinks(12_500_000);
            cluster.delayLinks(random.nextInt(1, 100) * 1000L);
            String data = "x".repeat(random.nextInt(1000));
            int open = random.nextInt(100, 1000);
            int perTurn = random.nextInt(1, 20);
            for (int turn = 0; turn < 350; turn++) {
                for (int i = 0; i < perTurn && client.writes - client.answers.size() < open; i++) {
                    client.create("/n", CreateMode.PERSISTENT_SEQUENTIAL, data);
                }
                if (turn == 0) {
                    cluster.loseForClients(random.nextInt(1, 4));
                }
                // A real server wakes for each write.
                cluster.resume(server);
                cluster.passExactly(5_000);
            }
            assertFalse(client.answers.isEmpty(), "the repetition does not wait for a timer");
            client.finish();
            assertEquals(0, client.port.interruptions);
            long copies = cluster.leader().replica.status().lastIndex() - client.writes;
            assertTrue(copies < open + 20, copies + " copies of " + open + " open writes");
        }
    }

    @ParameterizedTest
    @EnumSource
    void writesTakeEffectOnceAndInOrderAlthoughMessagesGetLostAndTheLeaderDies(TestAdapters engines) {
        try (Replicas cluster = cluster(engines)) {
            NodeId server = follower(cluster);
            Port port = new Port(cluster, cluster.at(server));
            Client client = new Client(port);
            for (int i = 0; i < 300; i++) {
                client.create("/n", CreateMode.PERSISTENT_SEQUENTIAL);
                if (i % 10 == 0) {
                    cluster.pass(100);
                }
                // Zab relies on connections that lose nothing.
                if (i == 50 && engines != TestAdapters.ZAB) {
                    cluster.isolate(server);
                } else if (i == 100) {
                    cluster.heal();
                } else if (i == 200) {
                    cluster.stop(cluster.id(cluster.leader()));
                }
            }
            client.finish();
            for (int i = 0; i < 300; i++) {
                assertEquals("/n%010d".formatted(i), ((Answer.Created) client.answers.get(i)).path());
            }
            assertEquals(0, port.interruptions, "a short election does not disturb the clients");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aClientOfAFollowerDoesNotWaitForAHeartbeat(TestAdapters engines) {
        try (Replicas cluster = cluster(engines)) {
            NodeId server = follower(cluster);
            Client client = new Client(new Port(cluster, cluster.at(server)));
            for (int i = 1; i <= 20; i++) {
                int answers = i;
                client.create("/n" + i, CreateMode.PERSISTENT);
                // A submitted command wakes the server.
                cluster.resume(server);
                assertTrue(cluster.until(() -> client.answers.size() == answers, 5_000), "no answer within 5 ms");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void equalCommandsEachGetAnAnswer(TestAdapters engines) {
        try (Replicas cluster = cluster(engines)) {
            Port port = new Port(cluster, cluster.at(follower(cluster)));
            List<Outcome> answers = new ArrayList<>();
            port.server.service.submit(new Transaction.SetConfiguration("same", 0), answers::add);
            port.server.service.submit(new Transaction.SetConfiguration("same", 0), answers::add);
            port.await("both answers", () -> answers.size() == 2);
        }
    }

    /** A front end learns late of an interruption, in which the write before this one was dropped. */
    @ParameterizedTest
    @EnumSource
    void aWriteThatCanNeverTakeEffectIsNotSentForEver(TestAdapters engines) {
        try (Replicas cluster = cluster(engines)) {
            Port port = new Port(cluster, cluster.at(follower(cluster)));
            Client client = new Client(port);
            client.writes++;
            client.create("/second", CreateMode.PERSISTENT);
            passWith(client, 1);
            long zxid = port.state.orElseThrow().zxid();
            passWith(client, 3);
            assertEquals(zxid, port.state.orElseThrow().zxid(), "the log does not grow any more");
            assertEquals(List.of(), client.answers);
        }
    }

    private static void passWith(Client alive, int seconds) {
        for (int i = 0; i < seconds; i++) {
            alive.ping();
            alive.port.cluster.pass(Replicas.SECOND);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSilentClientLosesItsSessionAndItsEphemeralZnodesOnce(TestAdapters engines) {
        try (Replicas cluster = cluster(engines)) {
            Port port = new Port(cluster, cluster.at(follower(cluster)));
            Client silent = new Client(port);
            Client alive = new Client(port);
            silent.create("/silent", CreateMode.EPHEMERAL);
            alive.create("/alive", CreateMode.EPHEMERAL);
            silent.finish();
            alive.finish();
            passWith(alive, 5);
            assertTrue(port.exists("/silent"), "the timeout is 4 s, and the leader waits another tick");
            passWith(alive, 5);
            assertFalse(port.exists("/silent"));
            assertTrue(port.exists("/alive"));
            assertEquals(
                    List.of("/silent"), port.deleted.stream().map(Change::path).toList());
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSessionEndsAlthoughEveryTurnOfTheLeaderIsLikeAPause(TestAdapters engines) {
        try (Replicas cluster = cluster(engines)) {
            Running leader = cluster.leader();
            Port port = new Port(cluster, leader);
            Client silent = new Client(port);
            silent.create("/silent", CreateMode.EPHEMERAL);
            silent.finish();
            cluster.pass(Replicas.SECOND);
            for (int turn = 0; turn < 8; turn++) {
                cluster.jump(cluster.id(leader), 1_100_000);
                cluster.resume(cluster.id(leader));
                cluster.pass(1);
            }
            cluster.pass(Replicas.SECOND);
            assertFalse(Reads.exists(leader.service.machine().state(), "/silent", List.of()) instanceof Answer.Exists);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aClientThatIsCutOffContinuesAtAnotherServer(TestAdapters engines) {
        try (Replicas cluster = cluster(engines)) {
            NodeId leader = cluster.id(cluster.leader());
            Port before = new Port(cluster, cluster.at(leader));
            Client client = new Client(before);
            client.create("/mine", CreateMode.EPHEMERAL);
            client.finish();
            cluster.isolate(leader);
            before.await("interrupted", () -> before.state.isEmpty());
            Port after = new Port(cluster, cluster.leader());
            Client moved = new Client(after, client);
            moved.create("/next", CreateMode.EPHEMERAL);
            moved.finish();
            assertTrue(after.exists("/mine"), "the session did not end before its client could return");
            cluster.heal();
            before.await("serving again", () -> before.state.isPresent() && before.exists("/next"));
        }
    }

    @org.junit.jupiter.api.Tag("long")
    @ParameterizedTest
    @EnumSource
    void aServerThatWasAwayLoadsASnapshot(TestAdapters engines) {
        try (Replicas cluster = cluster(engines)) {
            NodeId away = follower(cluster);
            Port old = new Port(cluster, cluster.at(away));
            cluster.isolate(away);
            Client client = new Client(new Port(cluster, cluster.leader()));
            client.create("/e", CreateMode.EPHEMERAL);
            for (int i = 0; i < 1000; i++) {
                client.create("/n" + i, CreateMode.PERSISTENT);
                client.ping();
                cluster.pass(1000);
            }
            client.finish();
            cluster.heal();
            old.await("the snapshot", () -> old.state.isPresent() && old.exists("/n999"));
            assertTrue(cluster.at(away).replica.status().snapshotIndex() > 0, "it has loaded a snapshot");
            assertEquals(1, old.interruptions);
            cluster.stop(away);
            cluster.start(away);
            Port again = new Port(cluster, cluster.at(away));
            assertTrue(again.exists("/n0") && again.exists("/e"), "after a restart from its own disk");
            assertEquals(List.of(), cluster.leader().replica.status().alarms(), "all servers are in the same state");
        }
    }

    @org.junit.jupiter.api.Tag("full")
    @ParameterizedTest
    @EnumSource
    void noSessionEndsWhileTheOnlyFollowerFetchesASnapshot(TestAdapters engines) {
        try (Replicas cluster = cluster(engines)) {
            Port port = new Port(cluster, cluster.leader());
            List<NodeId> followers = TestAdapters.NODES.stream()
                    .filter(id -> !id.equals(cluster.id(port.server)))
                    .toList();
            cluster.pass(Replicas.SECOND);
            cluster.stop(followers.get(0));
            Client client = new Client(port);
            for (int i = 0; i < 100; i++) {
                client.create("/" + i, CreateMode.EPHEMERAL, "x".repeat(20_000));
                client.finish();
            }
            cluster.limitLinks(100_000);
            cluster.start(followers.get(0));
            for (int second = 0; second < 60; second++) {
                port.state.ifPresent(served -> client.ping());
                cluster.pass(Replicas.SECOND);
                if (second == 2) {
                    cluster.stop(followers.get(1));
                }
            }
            assertTrue(port.exists("/0"));
        }
    }
}
