package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Request;
import dev.quorate.server.limits.Budget;
import dev.quorate.server.snapshots.SnapshotTransfers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.Size;

/**
 * Searches for writes, faults and restarts after which the states and logs of a replica take more than their {@link Budget}. It measures the objects, so it does not share the estimates of {@link Compaction}. One replica is
 * sick. In the end it is mended, and must catch up.
 *
 * <p>Buffers do not count. They and the gaps between objects have the rest of the heap.
 */
class MemoryProperties {
    /** All sizes are those of a server with a heap of 1 GB, divided by this. */
    private static final int SCALE = 16;

    private static final long HEAP = (1L << 30) / SCALE;
    private static final String VALUE = "v".repeat(1_100_000 / SCALE);
    private static final Set<Class<?>> HARNESS = Set.of(Replicas.class, Replicas.Running.class, MemoryDisk.class);
    private static final ReplicaOptions REAL = ReplicaOptions.DEFAULT;
    private static final ReplicaOptions OPTIONS = new ReplicaOptions(
                    REAL.turn(),
                    REAL.turnBytes() / SCALE,
                    REAL.waiting(),
                    REAL.compactEvery() / SCALE,
                    REAL.kept() / SCALE,
                    REAL.pieceBytes())
            .withApplied(REAL.applied() / SCALE)
            .withBudget(Budget.of(HEAP));

    private static final String LONG_VALUE = "v".repeat(1 << 18);

    /** For a follower that chases its leader. That keeps more entries than the follower lags behind. */
    private static final ReplicaOptions CHASE = new ReplicaOptions(
                    REAL.turn(), REAL.turnBytes(), REAL.waiting(), 60_000, 29_000, REAL.pieceBytes())
            .withBudget(Budget.of(256 << 20));

    /** Zab's second log may also take the memory of the clients, because a follower serves none while it receives that. */
    private static long memory(ReplicaOptions options) {
        Budget budget = options.budget();
        return 2 * budget.quota() + budget.log() + budget.answers();
    }

    enum Step {
        /** New keys, up to the quota. */
        FILL,
        /** Half a quota of new values for the keys. */
        OVERWRITE,
        /** A tenth of that. */
        TRICKLE,
        DELETE_ALL,
        // Each of these stalls one kind of task, or lets it run again.
        SNAPSHOTS,
        CHECKPOINTS,
        LOADS,
        TRANSFERS,
        /** The stalled tasks end, but the next ones stall again. */
        FINISH_TASKS,
        /** Half a quota is overwritten while the sick replica is cut off. */
        ISOLATE,
        RESTART,
        RESTART_LEADER,
        WAIT
    }

    /** Random steps alone rarely fill a log, and the faults lie beyond that. */
    @Tag("soak")
    @Property(tries = 100)
    void theyAlsoFitAfterAFullLog(
            @ForAll TestAdapters protocol,
            @ForAll long seed,
            @ForAll boolean deletes,
            @ForAll @Size(min = 5, max = 15) List<Step> steps) {
        List<Step> all = new ArrayList<>(List.of(
                Step.CHECKPOINTS,
                Step.FILL,
                Step.SNAPSHOTS,
                deletes ? Step.DELETE_ALL : Step.WAIT,
                Step.OVERWRITE,
                Step.OVERWRITE));
        all.addAll(steps);
        statesAndLogsFit(protocol, seed, all);
    }

    @Tag("soak")
    @Property(tries = 100)
    void statesAndLogsFit(
            @ForAll TestAdapters protocol, @ForAll long seed, @ForAll @Size(min = 10, max = 25) List<Step> steps) {
        try (Replicas cluster = new Replicas(protocol, OPTIONS, seed)) {
            Run run = new Run(cluster);
            steps.forEach(run::take);
            run.end();
        }
    }

    /** Once, the old state, the old log and the leader's log filled the heap, again at each start. */
    @Tag("full")
    @Example
    void zabHasRoomForASecondLog() {
        List<Step> steps = new ArrayList<>(List.of(
                Step.FILL,
                Step.OVERWRITE,
                Step.SNAPSHOTS,
                Step.DELETE_ALL,
                Step.OVERWRITE,
                Step.OVERWRITE,
                Step.TRANSFERS,
                Step.OVERWRITE,
                Step.RESTART,
                Step.OVERWRITE));
        steps.addAll(Collections.nCopies(7, Step.TRICKLE));
        statesAndLogsFit(TestAdapters.ZAB, 1, steps);
    }

    /** Once, it counted as empty, because a snapshot had replaced that log before it was applied. */
    @Tag("full")
    @Example
    void theCheckpointOfARecoveredLogCounts() {
        statesAndLogsFit(
                TestAdapters.RAFT,
                1,
                List.of(
                        Step.CHECKPOINTS,
                        Step.OVERWRITE,
                        Step.SNAPSHOTS,
                        Step.OVERWRITE,
                        Step.OVERWRITE,
                        Step.FILL,
                        Step.RESTART,
                        Step.WAIT,
                        Step.OVERWRITE));
    }

    /** Once, Zab collected all that the clients wrote meanwhile. The search does not hit such a narrow range of speeds. */
    @Tag("full")
    @Property
    void aFollowerThatIsNoFasterThanTheClientsKeepsItsLogShort(@ForAll TestAdapters protocol) {
        chase(protocol, 0, 40, (run, burst) -> {});
    }

    /** Once, only its applied entries counted. This ends before it gets a second log, for which it would drop its state. */
    @Tag("full")
    @Example
    void theLogThatItHadBeforeItsRestartCountsToo() {
        chase(TestAdapters.ZAB, 40 << 20, 20, (run, burst) -> {});
    }

    /** Each attempt that is given up asks for a checkpoint. Once, the second began late, and kept the third attempt. */
    @Tag("full")
    @Example
    void noCheckpointKeepsALogThatWasGivenUp() {
        chase(TestAdapters.ZAB, 0, 40, (run, burst) -> {
            if (burst == 0) {
                run.toggle(Persistence.class);
                run.breakOffCatchUp();
                run.breakOffCatchUp();
            } else if (burst == 15) {
                run.stalled.values().forEach(Run::finish);
            }
        });
    }

    /** The follower's log must leave room for a full state. */
    private static void chase(TestAdapters protocol, long ownBytes, int bursts, ObjIntConsumer<Run> beforeBurst) {
        try (Replicas cluster = new Replicas(protocol, CHASE, 1)) {
            Run run = new Run(cluster);
            NodeId slow = run.sick;
            cluster.at(slow).background = task -> {};
            run.lengthenLog(ownBytes);
            cluster.stop(slow);
            run.lengthenLog(10 << 20);
            cluster.start(slow);
            cluster.at(slow).background = run::begin;
            for (int burst = 0; burst < bursts; burst++) {
                beforeBurst.accept(run, burst);
                long used = run.burst();
                assertTrue(used + CHASE.budget().quota() <= memory(CHASE), used + " bytes after burst " + burst);
            }
            cluster.apply(cluster.put("last", "v"));
            assertTrue(cluster.until(() -> cluster.at(slow).value("last").isPresent(), 20 * Replicas.SECOND));
        }
    }

    /** The search has only long values, because a full log of short ones would take minutes. */
    @Tag("full")
    @Property
    void shortEntriesWeighWhatTheyTake(@ForAll TestAdapters protocol) {
        try (Replicas cluster = new Replicas(protocol, REAL, 1)) {
            Replicas.Running leader = cluster.leader();
            cluster.apply(cluster.put("k", "v"));
            for (int length = 1; length < 300; length += 30) {
                long bytes = HeapSize.withoutBuffers(leader.replica, HARNESS);
                long weight = leader.machine.weight();
                for (int i = 0; i < 256; i++) {
                    cluster.apply(cluster.command(new Request.DeleteRange(KeyRange.of("x".repeat(length)), false)));
                }
                long used = HeapSize.withoutBuffers(leader.replica, HARNESS) - bytes;
                long counted = (leader.machine.weight() - weight) * AppliedState.CHARACTERS;
                assertTrue(
                        used <= counted * 1.1,
                        "keys of %d characters take %d bytes, not %d".formatted(length, used, counted));
            }
        }
    }

    private static final class Run {
        private final Replicas cluster;
        private final NodeId sick;
        /** The tasks that wait, by the class that has started them. */
        private final Map<String, List<Runnable>> stalled = new TreeMap<>();

        private int keys;
        private int writes;
        private Step step;

        Run(Replicas cluster) {
            this.cluster = cluster;
            NodeId leader = cluster.id(cluster.leader());
            sick = TestAdapters.NODES.stream()
                    .filter(id -> !id.equals(leader))
                    .findFirst()
                    .orElseThrow();
            restart(sick);
        }

        void take(Step next) {
            step = next;
            switch (step) {
                case FILL -> {
                    while ((keys + 10L) * VALUE.length() < OPTIONS.budget().quota()) {
                        put(keys++);
                    }
                }
                case OVERWRITE -> overwrite(OPTIONS.budget().quota() / 2);
                case TRICKLE -> overwrite(OPTIONS.budget().quota() / 20);
                case DELETE_ALL -> {
                    cluster.apply(cluster.command(new Request.DeleteRange(new KeyRange("k", "l"), false)));
                    keys = 0;
                    put(0);
                }
                case SNAPSHOTS -> toggle(Compaction.class);
                case CHECKPOINTS -> toggle(Persistence.class);
                case LOADS -> toggle(StateLoader.class);
                case TRANSFERS -> toggle(SnapshotTransfers.class);
                case FINISH_TASKS -> stalled.values().forEach(Run::finish);
                case ISOLATE -> {
                    cluster.isolate(sick);
                    overwrite(OPTIONS.budget().quota() / 2);
                    cluster.heal();
                }
                case RESTART -> restart(sick);
                case RESTART_LEADER -> restart(cluster.id(cluster.leader()));
                case WAIT -> pass(3 * Replicas.SECOND);
            }
            pass(Replicas.SECOND / 2);
        }

        void end() {
            stalled.values().forEach(Run::finish);
            stalled.clear();
            take(Step.WAIT);
            cluster.apply(cluster.put("last", "v"));
            for (int i = 0;
                    cluster.all().stream().anyMatch(one -> one.value("last").isEmpty());
                    i++) {
                assertTrue(
                        i < 20,
                        () -> "it does not catch up: "
                                + cluster.at(sick).replica.status());
                take(Step.WAIT);
            }
        }

        private void lengthenLog(long bytes) {
            for (long left = bytes; left > LONG_VALUE.length() / 2; left -= LONG_VALUE.length()) {
                cluster.apply(cluster.command(new Request.DeleteRange(KeyRange.of(LONG_VALUE), false)));
            }
            cluster.all().forEach(one -> one.applied.clear());
        }

        /** The sick replica gets some entries, and the clients write as much. Returns its memory, in bytes. */
        private long burst() {
            long before = cluster.sentBytes();
            cluster.until(() -> cluster.sentBytes() > before + LONG_VALUE.length(), 3 * Replicas.SECOND);
            cluster.pause(sick);
            lengthenLog(cluster.sentBytes() - before);
            cluster.resume(sick);
            return HeapSize.withoutBuffers(List.of(cluster.at(sick).replica, stalled), HARNESS);
        }

        /** Lets the sick replica get one burst of entries, and then lose its leader. */
        private void breakOffCatchUp() {
            long before = cluster.sentBytes();
            cluster.until(() -> cluster.sentBytes() > before + VALUE.length(), 10 * Replicas.SECOND);
            cluster.passExactly(300);
            cluster.isolate(sick);
            cluster.pass(6 * Replicas.SECOND);
            cluster.heal();
        }

        private void overwrite(long bytes) {
            for (long done = 0; done < bytes; done += VALUE.length()) {
                put(writes % Math.max(1, keys));
            }
        }

        /** Leaves no old revision. */
        private void put(int key) {
            cluster.apply(cluster.put("k" + key, VALUE));
            cluster.apply(cluster.command(
                    new Request.Compact(cluster.leader().state().store().revision())));
            writes++;
            if (writes % 16 == 0) {
                measure(cluster.at(sick));
                measure(cluster.leader());
            }
        }

        private void restart(NodeId id) {
            cluster.stop(id);
            cluster.start(id);
            if (id.equals(sick)) {
                stalled.values().forEach(List::clear);
                cluster.at(id).background = this::begin;
            }
            measure(cluster.at(id));
        }

        private void begin(Runnable task) {
            StackWalker.getInstance()
                    .walk(calls -> calls.map(call -> stalled.get(call.getClassName()))
                            .filter(Objects::nonNull)
                            .findFirst())
                    .ifPresentOrElse(tasks -> tasks.add(task), task);
        }

        private void toggle(Class<?> owner) {
            if (stalled.putIfAbsent(owner.getName(), new ArrayList<>()) != null) {
                finish(stalled.remove(owner.getName()));
            }
        }

        private static void finish(List<Runnable> tasks) {
            tasks.forEach(Runnable::run);
            tasks.clear();
        }

        /** Measures whenever much was sent. */
        private void pass(long micros) {
            long[] sent = {cluster.sentBytes()};
            cluster.until(
                    () -> {
                        if (cluster.sentBytes() > sent[0] + HEAP / 50) {
                            sent[0] = cluster.sentBytes();
                            measure(cluster.at(sick));
                        }
                        return false;
                    },
                    micros);
            cluster.all().forEach(this::measure);
        }

        private void measure(Replicas.Running one) {
            one.applied.clear();
            long used = HeapSize.withoutBuffers(
                    List.of(one.replica, cluster.id(one).equals(sick) ? stalled : Map.of()), HARNESS);

            assertTrue(
                    used <= memory(OPTIONS),
                    () -> "%d%% of the heap in %s: %s".formatted(100 * used / HEAP, step, one.replica.status()));
        }
    }
}
