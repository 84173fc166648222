package dev.quorate.server.replica;

import static dev.quorate.server.replica.Replicas.SECOND;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/** Large commands do not hold up an election, even if a server dies in the middle of it. All times are virtual. */
@Tag("long")
class FailoverProperties {
    private static final int ALLOWED_SECONDS = 10;

    @Property(tries = 9, seed = "1", shrinking = ShrinkingMode.OFF)
    void writesSucceedAgain(@ForAll TestAdapters protocol, @ForAll long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        try (Replicas cluster = new Replicas(protocol, Replica.Options.DEFAULT, seed)) {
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
                    commitsInTime(cluster),
                    () -> protocol + ": "
                            + cluster.all().stream()
                                    .map(one -> one.replica.status())
                                    .toList());
        }
    }

    @Tag("full")
    @Property(tries = 100, shrinking = ShrinkingMode.OFF)
    void inManyCases(@ForAll TestAdapters protocol, @ForAll long seed) {
        writesSucceedAgain(protocol, seed);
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

    private static boolean commitsInTime(Replicas cluster) {
        for (int i = 0; i < 2 * ALLOWED_SECONDS; i++) {
            for (Replicas.Running one : cluster.all()) {
                if (one.replica.status().leads()) {
                    one.submit(cluster.put("after", "x"), () -> {});
                }
            }
            cluster.passExactly(SECOND / 2);
        }
        return cluster.all().stream().anyMatch(one -> one.value("after").isPresent());
    }
}
