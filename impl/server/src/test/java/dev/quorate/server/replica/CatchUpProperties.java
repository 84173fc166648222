package dev.quorate.server.replica;

import static dev.quorate.server.replica.Replicas.SECOND;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Request.DeleteRange;
import dev.quorate.server.turns.Input;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/**
 * A replica that returns catches up under load, in a time that depends only on the bytes that it has missed. Unlike the
 * simulation of whole servers, this search has narrow links and commands of real size. All times are virtual.
 */
@Tag("long")
class CatchUpProperties {

    /** For elections, and to notice what is missing. */
    private static final int SPARE_SECONDS = 10;

    /** What a loss may cost. The window in flight is sent again, and Raft repeats a batch with each heartbeat meanwhile. */
    private static final double LOSS_BYTES = 40e6;

    /** Clients wait while this many of their writes are not committed. */
    private static final int CLIENTS = 20;

    /** How often clients act in a second. */
    private static final int STEPS = 200;

    /**
     * @param bandwidth of each link, in bytes a second
     * @param missedSeconds how long a link needs for all that the replica has missed
     * @param logSeconds the same for the log between two snapshots
     * @param load the share of a link that new writes take
     * @param reads whether clients also read at the leader
     * @param isNeeded whether the other follower fails when the replica returns
     */
    record Case(
            int bandwidth,
            int delayMillis,
            int commandBytes,
            int missedSeconds,
            int logSeconds,
            double load,
            boolean reads,
            boolean isNeeded) {

        ReplicaOptions options() {
            ReplicaOptions usual = ReplicaOptions.DEFAULT;
            int entries = bandwidth / 256 * logSeconds;
            return new ReplicaOptions(
                            usual.turn(), usual.turnBytes(), usual.waiting(), entries, entries / 10, usual.pieceBytes())
                    .withQuota(1L << 30);
        }

        /** Twice what the free share of the link needs. */
        long allowedSeconds(boolean loses) {
            return SPARE_SECONDS + Math.round((2 * missedSeconds + (loses ? LOSS_BYTES / bandwidth : 0)) / (1 - load));
        }
    }

    @Provide
    Arbitrary<Case> cases() {
        return Combinators.combine(
                        Arbitraries.of(2_500_000, 5_000_000),
                        Arbitraries.of(0, 10, 100),
                        Arbitraries.of(10_000, 100_000, 1_000_000),
                        Arbitraries.of(1, 4, 12),
                        Arbitraries.of(1, 4, 50),
                        Arbitraries.of(0.1, 0.4, 0.6),
                        Arbitraries.of(false, true),
                        Arbitraries.of(false, true))
                .as(Case::new);
    }

    /** @param loses whether the link loses some messages on the way */
    @Tag("full")
    @Property(tries = 8, seed = "1", shrinking = ShrinkingMode.OFF)
    void aReplicaCatchesUp(
            @ForAll TestAdapters protocol, @ForAll("cases") Case given, @ForAll boolean loses, @ForAll long seed) {
        try (Replicas cluster = new Replicas(protocol, given.options(), seed)) {
            NodeId leader = cluster.id(cluster.leader());
            List<NodeId> followers = TestAdapters.NODES.stream()
                    .filter(node -> !node.equals(leader))
                    .toList();
            String value = "x".repeat(given.commandBytes());
            cluster.stop(followers.get(0));
            for (int i = 0; i < given.missedSeconds() * given.bandwidth() / given.commandBytes(); i++) {
                cluster.apply(cluster.put("k" + i, value));
            }
            cluster.limitLinks(given.bandwidth());
            cluster.delayLinks(given.delayMillis() * 1000L);
            if (given.isNeeded()) {
                cluster.stop(followers.get(1));
            }
            cluster.start(followers.get(0));
            assertTrue(
                    catchesUp(cluster, cluster.at(followers.get(0)), given, loses),
                    () -> "%s, %s, after %d s: %s"
                            .formatted(
                                    protocol,
                                    given,
                                    given.allowedSeconds(loses),
                                    cluster.all().stream()
                                            .map(one -> one.replica.status())
                                            .toList()));
        }
    }

    @Tag("soak")
    @Property(tries = 100, shrinking = ShrinkingMode.OFF)
    void inManyCases(
            @ForAll TestAdapters protocol, @ForAll("cases") Case given, @ForAll boolean loses, @ForAll long seed) {
        aReplicaCatchesUp(protocol, given, loses, seed);
    }

    /** Whether it has, at some time, applied a new write and all that any replica had applied a second earlier. */
    private static boolean catchesUp(Replicas cluster, Replicas.Running behind, Case given, boolean loses) {
        long first = maxApplied(cluster);
        double writes = 0;
        for (int second = 0; second < given.allowedSeconds(loses); second++) {
            if (second == 2 && loses) {
                cluster.isolate(cluster.id(behind));
                cluster.passExactly(SECOND / 4);
                cluster.heal();
            }
            long goal = maxApplied(cluster);
            for (int step = 0; step < STEPS; step++) {
                for (writes += given.load() * given.bandwidth() / given.commandBytes() / STEPS; writes >= 1; writes--) {
                    write(cluster, given.commandBytes());
                }
                if (given.reads()) {
                    cluster.all().forEach(one -> one.replica.mailbox().offer(new Input.Read(reply -> {})));
                }
                cluster.passExactly(SECOND / STEPS);
            }
            if (goal > first && behind.machine.applied() >= goal) {
                return true;
            }
        }
        return false;
    }

    /** Adds to the log, but not to the state. */
    private static void write(Replicas cluster, int bytes) {
        for (Replicas.Running one : cluster.all()) {
            ReplicaStatus status = one.replica.status();
            if (status.leads() && status.lastIndex() - status.commitIndex() < CLIENTS) {
                one.submit(cluster.command(new DeleteRange(KeyRange.of("x".repeat(bytes)), false)), () -> {});
            }
        }
    }

    private static long maxApplied(Replicas cluster) {
        return cluster.all().stream()
                .mapToLong(one -> one.machine.applied())
                .max()
                .orElseThrow();
    }
}
