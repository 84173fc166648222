package dev.quorate.server.replica;

import static dev.quorate.server.replica.Replicas.SECOND;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Request;
import dev.quorate.server.turns.Input;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/** Neither large commands nor snapshots hold up a change of leader. All times are virtual. */
@Tag("long")
class FailoverProperties {
    private static final int ALLOWED_SECONDS = 10;

    @Tag("full")
    @Property(tries = 4, seed = "1", shrinking = ShrinkingMode.OFF)
    void writesSucceedAgain(@ForAll TestAdapters protocol, @ForAll long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        try (Replicas cluster = new Replicas(protocol, ReplicaOptions.DEFAULT, seed)) {
            writeLargeCommands(cluster, random);
            NodeId leader = cluster.id(cluster.leader());
            cluster.limitLinks(12_500_000);
            cluster.delayLinks(random.nextInt(100) * 1000L);
            for (NodeId node : TestAdapters.NODES) {
                if (node.equals(leader) || random.nextInt(4) > 0) {
                    cluster.stop(node);
                    cluster.start(node);
                }
            }
            cluster.passExactly(random.nextInt(500, 2000) * 1000L);
            cluster.stop(TestAdapters.NODES.get(random.nextInt(3)));
            assertTrue(
                    commitsInTime(cluster, "after"),
                    () -> protocol + ": "
                            + cluster.all().stream()
                                    .map(one -> one.replica.status())
                                    .toList());
        }
    }

    @Tag("soak")
    @Property(tries = 100, shrinking = ShrinkingMode.OFF)
    void inManyCases(@ForAll TestAdapters protocol, @ForAll long seed) {
        writesSucceedAgain(protocol, seed);
        aMajorityThatIsUpToDateWaitsForNoSnapshot(protocol, seed);
    }

    /** With tiny pieces, the transfer of a snapshot outlasts several leaders. */
    @Tag("full")
    @Property(tries = 30, seed = "1", shrinking = ShrinkingMode.OFF)
    void aMajorityThatIsUpToDateWaitsForNoSnapshot(@ForAll TestAdapters protocol, @ForAll long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        try (Replicas cluster =
                new Replicas(protocol, new ReplicaOptions(4096, 4 << 20, 20_000, 3000, 50, 200), seed)) {
            String value = "x".repeat(10_000);
            for (int i = 0; i < 25; i++) {
                cluster.apply(cluster.put("k" + i, value));
            }
            cluster.delayLinks(90_000);
            for (int round = 0; round < 14; round++) {
                NodeId away =
                        random.nextBoolean() ? cluster.id(cluster.leader()) : TestAdapters.NODES.get(random.nextInt(3));
                long last = cluster.all().stream()
                        .mapToLong(one -> one.machine.applied())
                        .max()
                        .orElseThrow();
                boolean areUpToDate = TestAdapters.NODES.stream()
                        .allMatch(node ->
                                node.equals(away) || cluster.at(node).machine.applied() == last);
                cluster.isolate(away);
                if (areUpToDate) {
                    assertTrue(commitsInTime(cluster, "round " + round), protocol + ", round " + round);
                } else {
                    cluster.passExactly(2 * SECOND);
                }
                for (int i = 12 * random.nextInt(3); i > 0; i--) {
                    // The log grows, and the state does not.
                    submit(cluster, cluster.command(new Request.DeleteRange(KeyRange.of(value), false)));
                    cluster.passExactly(SECOND / 50);
                }
                cluster.passExactly(SECOND / 2);
                cluster.heal();
                cluster.passExactly(random.nextInt(500, 3000) * 1000L);
            }
        }
    }

    /** A leader takes no commands while it hands over. Operators' programs ask again and again. */
    @Property(tries = 20, shrinking = ShrinkingMode.OFF)
    void requestsToHandOverToADeadServerDoNotStopWrites(@ForAll long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        try (Replicas cluster = new Replicas(TestAdapters.RAFT, ReplicaOptions.DEFAULT, seed)) {
            cluster.apply(cluster.put("first", "x"));
            Replicas.Running leader = cluster.leader();
            NodeId dead = TestAdapters.NODES.get(TestAdapters.NODES.indexOf(cluster.id(leader)) == 0 ? 1 : 0);
            cluster.stop(dead);
            long maxPause = 1000L << random.nextInt(10);
            for (int i = 0; i < 5; i++) {
                String key = "k" + i;
                leader.submit(cluster.put(key, "x"), () -> {});
                for (long waited = 0; waited < 3 * SECOND / 2; ) {
                    leader.replica.mailbox().offer(new Input.Transfer(dead, reply -> {}));
                    long pause = random.nextLong(1, maxPause);
                    cluster.passExactly(pause);
                    waited += pause;
                }
                assertTrue(leader.value(key).isPresent(), "write " + i + " has waited for more than one handover");
            }
        }
    }

    /** The last ones are still on their way. */
    private static void writeLargeCommands(Replicas cluster, RandomGenerator random) {
        String value = "x".repeat(random.nextInt(300_000, 1_500_000));
        for (int i = 0; i < 32; i++) {
            cluster.apply(cluster.put("k", value));
        }
        cluster.delayLinks(10_000);
        for (int i = random.nextInt(10); i > 0; i--) {
            cluster.leader().submit(cluster.put("k", value), () -> {});
        }
        cluster.passExactly(random.nextInt(1, 30) * 1000L);
    }

    private static boolean commitsInTime(Replicas cluster, String key) {
        for (int i = 0; i < 2 * ALLOWED_SECONDS; i++) {
            submit(cluster, cluster.put(key, "x"));
            cluster.passExactly(SECOND / 2);
            if (cluster.all().stream().anyMatch(one -> one.value(key).isPresent())) {
                return true;
            }
        }
        return false;
    }

    private static void submit(Replicas cluster, Command command) {
        cluster.all().stream()
                .filter(one -> one.replica.status().leads())
                .forEach(one -> one.submit(command, () -> {}));
    }
}
