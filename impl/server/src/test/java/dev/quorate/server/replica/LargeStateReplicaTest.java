package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Request;
import dev.quorate.server.storage.DiskException;
import dev.quorate.server.turns.Input;
import dev.quorate.server.wire.Encoder;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A large state must not block a replica, nor make its messages long. Without threads, sockets or disks. */
@Tag("long")
class LargeStateReplicaTest {
    private static final int PIECE = 4_000;
    private static final int LOG_BYTES = 500_000;

    /** Logs are compacted after 50 to 100 entries, or when they have a quarter of the size of the state. */
    private static final ReplicaOptions OPTIONS = new ReplicaOptions(64, 4 << 20, 100, 100, 20, PIECE);

    private static final ReplicaOptions LIMITED = OPTIONS.withQuota(LOG_BYTES);

    private static final String VALUE = "v".repeat(1_000);

    private static NodeId follower(Replicas cluster) {
        NodeId leader = cluster.id(cluster.leader());
        return TestAdapters.NODES.stream()
                .filter(id -> !id.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Once, a leader sent its whole state or history in one message. When that was too long, the cluster could not continue. A
     * message may have 256 entries.
     */
    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void messagesAreShortThoughAReplicaLacksALargeState(TestAdapters engines) {
        try (Replicas cluster = new Replicas(engines, OPTIONS, 1)) {
            NodeId away = follower(cluster);
            cluster.isolate(away);
            for (int i = 0; i < 1_000; i++) {
                cluster.apply(cluster.put("k" + i, VALUE));
            }
            cluster.heal();
            // Whoever leads next must bring the others up to date as well.
            cluster.stop(cluster.id(cluster.leader()));
            cluster.apply(cluster.put("last", "v"));
            assertTrue(
                    cluster.until(() -> cluster.at(away).value("last").equals(Optional.of("v")), 20 * Replicas.SECOND));
            assertTrue(cluster.at(away).restored > 0, "it has received a snapshot");
            assertTrue(cluster.longest() < 300_000, () -> "the longest message has " + cluster.longest() + " bytes");
        }
    }

    /** Its sender may have lost its disk, and the successor relies on what this replica reports at the barrier. */
    @ParameterizedTest
    @EnumSource
    void aMessageThatWaitsForItsSnapshotDoesNotOutliveABarrier(TestAdapters engines) {
        try (Replicas cluster = new Replicas(engines, OPTIONS, 1)) {
            NodeId id = follower(cluster);
            Replicas.Running away = cluster.at(id);
            cluster.isolate(id);
            for (int i = 0; i < 500; i++) {
                cluster.apply(cluster.put("k" + i, VALUE));
            }
            long before = cluster.sentBytes();
            cluster.limitLinks(500 * PIECE);
            cluster.heal();
            assertTrue(cluster.until(() -> cluster.sentBytes() > before + 50 * PIECE, 20 * Replicas.SECOND));

            cluster.deafen(id);
            away.replica.mailbox().offer(new Input.Barrier(() -> {}));
            cluster.pass(5 * Replicas.SECOND);
            assertEquals(0, away.replica.status().snapshotIndex());

            cluster.heal();
            assertTrue(cluster.until(() -> away.value("k499").isPresent(), 20 * Replicas.SECOND));
        }
    }

    /** Once, the replica's thread wrote the snapshot. Clients waited for seconds, and another leader was elected. */
    @ParameterizedTest
    @EnumSource
    void clientsAreAnsweredWhileASnapshotIsWritten(TestAdapters engines) {
        try (Replicas cluster = new Replicas(engines, OPTIONS, 1)) {
            long term = cluster.leader().replica.status().term();
            List<Runnable> begun = cluster.delayTasks();
            for (int i = 0; begun.isEmpty(); i++) {
                assertTrue(i < 200, "no snapshot is written beside the replica");
                cluster.apply(cluster.put("k", "v"));
            }
            for (int i = 0; i < 40; i++) {
                assertTrue(cluster.ask(cluster.leader(), cluster.put("k", "v" + i), Replicas.SECOND), "write " + i);
            }
            assertEquals(0, cluster.leader().replica.status().snapshotIndex(), "the snapshot is not on disk yet");
            cluster.continueTasks();
            while (cluster.leader().replica.status().snapshotIndex() == 0) {
                cluster.apply(cluster.put("k", "v"));
            }
            assertEquals(term, cluster.leader().replica.status().term());
        }
    }

    /** Once, clients that wrote 20 MB a second had to stop for seconds, because snapshots were written slowly to spare them. */
    @Test
    void aSnapshotIsWrittenAtFullSpeedWhenTheLogGrowsFast() {
        try (Replicas cluster = new Replicas(TestAdapters.RAFT, OPTIONS, 1)) {
            Replicas.Running leader = cluster.leader();
            List<Runnable> begun = new ArrayList<>();
            leader.background = begun::add;
            while (begun.isEmpty()) {
                cluster.apply(cluster.put("k", "v"));
            }
            assertFalse(leader.hurries);
            for (int i = 0; i < 55; i++) {
                cluster.apply(cluster.put("k", "v"));
            }
            assertTrue(leader.hurries);
            begun.removeFirst().run();
            cluster.apply(cluster.put("k", "v"));
            assertFalse(leader.hurries);
        }
    }

    @Test
    void replicasWithALargeStateTakeTheirSnapshotsAtDifferentTimes() {
        try (Replicas cluster = withKeys(TestAdapters.RAFT, OPTIONS, 1_000)) {
            assertEquals(
                    3,
                    cluster.all().stream()
                            .map(one -> one.replica.status().snapshotIndex())
                            .distinct()
                            .count());
        }
    }

    /** Once, a follower on a busy machine fell silent, and blamed its disk. */
    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void buildingALoadedStateMayTakeLong(TestAdapters engines) {
        whileAFollowerBuildsItsState(engines, (cluster, follower) -> {
            cluster.pass(60 * Replicas.SECOND);
            assertEquals(List.of(), follower.replica.status().alarms());
        });
    }

    /** Once, it stayed in office, and no server could serve its clients. */
    @ParameterizedTest
    @EnumSource(names = {"RAFT", "MULTI_PAXOS"})
    void aLeaderWithoutAStateResigns(TestAdapters engines) {
        whileAFollowerBuildsItsState(engines, (cluster, loader) -> {
            for (int i = 0; !loader.replica.status().leads(); i++) {
                assertTrue(i < 50, "it never wins");
                cluster.pass(Replicas.SECOND);
                NodeId leader = cluster.id(cluster.leader());
                cluster.stop(leader);
                cluster.leader();
                cluster.start(leader);
            }
            assertTrue(cluster.until(() -> !loader.replica.status().leads(), Replicas.SECOND));
            assertNotEquals(loader, cluster.leader());
        });
    }

    private static void whileAFollowerBuildsItsState(
            TestAdapters engines, BiConsumer<Replicas, Replicas.Running> meanwhile) {
        try (Replicas cluster = new Replicas(engines, LIMITED, 1)) {
            NodeId late = follower(cluster);
            cluster.stop(late);
            while (cluster.leader().replica.status().snapshotIndex() < 1000) {
                cluster.apply(cluster.put("k", "v"));
            }
            cluster.start(late);
            Replicas.Running follower = cluster.at(late);
            List<Runnable> tasks = new ArrayList<>();
            follower.background = tasks::add;
            follower.afterLastByte = () -> meanwhile.accept(cluster, follower);
            while (follower.restored == 0) {
                assertTrue(cluster.until(() -> !tasks.isEmpty(), 20 * Replicas.SECOND), "no snapshot is loaded");
                tasks.remove(0).run();
                cluster.pass(Replicas.SECOND / 10);
            }
            follower.afterLastByte = () -> {};
            assertCatchesUp(cluster, follower, tasks);
        }
    }

    /** Once, a leader whose disk wrote 5 MB a second took no command for 14 s, until its snapshot was complete. */
    @Tag("full")
    @Test
    void writesKeepPaceWithASlowSnapshot() {
        int keys = 4_000;
        ReplicaOptions shortTurns = new ReplicaOptions(64, 1 << 16, 100, 100, 20, PIECE);
        try (Replicas cluster = withKeys(TestAdapters.RAFT, shortTurns, keys)) {
            Replicas.Running leader = cluster.leader();
            IntSupplier burst = () -> {
                int writes = 0;
                while (writes < keys && cluster.ask(leader, cluster.put("k", VALUE), Replicas.SECOND / 10)) {
                    writes++;
                }
                return writes;
            };
            List<Runnable> tasks = new ArrayList<>();
            leader.background = tasks::add;
            assertTrue(burst.getAsInt() < keys, "the log grows without a limit");
            List<Integer> bursts = new ArrayList<>();
            leader.beforePiece = () -> bursts.add(burst.getAsInt());

            List.copyOf(tasks).forEach(Runnable::run);

            assertTrue(bursts.stream().filter(writes -> writes > 0).count() > bursts.size() / 2, bursts::toString);
            assertTrue(bursts.stream().mapToInt(writes -> writes).sum() <= keys / 8, bursts::toString);
        }
    }

    private static Replicas withKeys(TestAdapters engines, ReplicaOptions options, int keys) {
        Replicas cluster = new Replicas(engines, options, 1);
        for (int i = 0; i < keys; i++) {
            cluster.apply(cluster.put("k" + i, VALUE));
        }
        return cluster;
    }

    /** Once, it let a few writes through with each piece, and so stayed in office for hours. */
    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void aLeaderWhoseSnapshotCrawlsResigns(TestAdapters engines) {
        try (Replicas cluster = withKeys(engines, OPTIONS, 2_000)) {
            assertFalse(letTheLeaderCrawl(cluster).get(6).leads());
        }
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void ifTheOthersNeedThatLeaderItStaysAndRaisesAnAlarm(TestAdapters engines) {
        try (Replicas cluster = withKeys(engines, OPTIONS, 2_000)) {
            cluster.stop(follower(cluster));
            List<ReplicaStatus> seen = letTheLeaderCrawl(cluster);
            assertTrue(seen.stream().allMatch(ReplicaStatus::leads));
            assertEquals(
                    List.of("writes wait for a snapshot, because the disk is slow"),
                    seen.get(6).alarms());
        }
    }

    /** Lets each piece of its snapshot take a second, while clients write. Returns its status after each. */
    private static List<ReplicaStatus> letTheLeaderCrawl(Replicas cluster) {
        Replicas.Running leader = cluster.leader();
        List<Runnable> tasks = new ArrayList<>();
        leader.background = tasks::add;
        Runnable writeUntilItWaits = () -> {
            for (int i = 0; cluster.ask(leader, cluster.put("k", VALUE), Replicas.SECOND); i++) {
                assertTrue(i < 10_000, "the log grows without a limit");
            }
        };
        writeUntilItWaits.run();
        List<ReplicaStatus> seen = new ArrayList<>();
        leader.beforePiece = () -> {
            writeUntilItWaits.run();
            seen.add(leader.replica.status());
        };
        List.copyOf(tasks).forEach(Runnable::run);
        return seen;
    }

    /** Only a leader can slow the clients down. */
    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void theLogOfAFollowerStaysShortWhileItWritesASnapshot(TestAdapters engines) {
        try (Replicas cluster = new Replicas(engines, LIMITED, 1)) {
            Replicas.Running slow = cluster.at(follower(cluster));
            List<Runnable> tasks = new ArrayList<>();
            slow.background = tasks::add;
            assertLogKeepsToItsBudget(cluster, slow);
            assertCatchesUp(cluster, slow, tasks);
        }
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void theLogOfAFollowerStaysShortWhileItLoadsASnapshot(TestAdapters engines) {
        whileAFollowerBuildsItsState(engines, LargeStateReplicaTest::assertLogKeepsToItsBudget);
    }

    /** A checkpoint keeps its entries in memory, even if the log is compacted meanwhile. */
    @ParameterizedTest
    @EnumSource
    void theLogOfASlowCheckpointCounts(TestAdapters engines) {

        try (Replicas cluster = new Replicas(engines, LIMITED, 1)) {
            Replicas.Running slow = cluster.at(follower(cluster));
            List<Runnable> tasks = new ArrayList<>();
            List<Runnable> checkpoints = new ArrayList<>();
            slow.background = task -> (isCheckpoint() ? checkpoints : tasks).add(task);
            lengthenLog(cluster, 14);
            for (int i = 0; i < 4; i++) {
                lengthenLog(cluster, 1);
                cluster.pass(Replicas.SECOND / 10);
                while (!tasks.isEmpty()) {
                    tasks.remove(0).run();
                }
            }
            assertEquals(1, checkpoints.size());
            assertEquals(List.of(), slow.replica.status().alarms());

            lengthenLog(cluster, 28);
            assertTrue(slow.replica.status().alarms().toString().contains("wait for a snapshot"));
            tasks.addAll(checkpoints);
            assertCatchesUp(cluster, slow, tasks);
        }
    }

    /** These commands take a 25th of the log's budget each, but add nothing to the state. */
    private static void lengthenLog(Replicas cluster, int commands) {
        Request deletion = new Request.DeleteRange(KeyRange.of("k".repeat(LOG_BYTES / 25)), false);
        IntStream.range(0, commands).forEach(i -> cluster.apply(cluster.command(deletion)));
    }

    @Tag("full")
    @Test
    void aNeededFollowerOfZabTakesALogThatIsLongerThanItsOwnCap() {
        try (Replicas cluster = new Replicas(TestAdapters.ZAB, ReplicaOptions.DEFAULT, 1)) {
            NodeId late = follower(cluster);
            cluster.stop(late);
            // Several bursts.
            int scale = 20;
            lengthenLog(cluster, 40 * scale);
            Replicas.Running leader = cluster.leader();
            cluster.all().stream().filter(one -> one != leader).map(cluster::id).forEach(cluster::stop);
            cluster.limitLinks(20L * scale * LOG_BYTES);
            cluster.options = OPTIONS.withQuota((long) scale * LOG_BYTES / 2);
            cluster.start(late);

            cluster.apply(cluster.put("k", "again"));
        }
    }

    /** Once, it seemed healthy until the next write, although its storage had given up. */
    @Test
    void aDiskErrorInACheckpointStopsTheReplicaAtOnce() {
        try (Replicas cluster = new Replicas(TestAdapters.RAFT, OPTIONS, 1)) {
            Replicas.Running leader = cluster.leader();
            List<Runnable> checkpoints = new ArrayList<>();
            Executor others = leader.background;
            leader.background = task -> (isCheckpoint() ? (Executor) checkpoints::add : others).execute(task);
            while (checkpoints.isEmpty()) {
                cluster.apply(cluster.put("k", "v"));
            }
            cluster.pass(Replicas.SECOND);
            cluster.disks.get(cluster.id(leader)).broken = true;
            checkpoints.get(0).run();
            assertThrows(DiskException.class, () -> cluster.pass(Replicas.SECOND));
        }
    }

    private static boolean isCheckpoint() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(Persistence.class.getName())));
    }

    private static void assertLogKeepsToItsBudget(Replicas cluster, Replicas.Running slow) {
        long start = cluster.leader().replica.status().lastIndex();
        assertTrue(cluster.until(() -> slow.replica.status().lastIndex() >= start, 5 * Replicas.SECOND));
        lengthenLog(cluster, 100);
        ReplicaStatus status = slow.replica.status();
        assertTrue(status.lastIndex() - start <= 26, status::toString);
        assertTrue(status.alarms().toString().contains("wait for a snapshot"), status::toString);
    }

    private static void assertCatchesUp(Replicas cluster, Replicas.Running slow, List<Runnable> tasks) {
        slow.background = Runnable::run;
        tasks.forEach(Runnable::run);
        cluster.apply(cluster.put("last", "v"));
        assertTrue(cluster.until(() -> slow.value("last").isPresent(), 20 * Replicas.SECOND));
    }

    /** Once, JSON took 80 times as long as plain words. */
    @Test
    void jsonCostsNoMoreThanPlainWords() {
        try (Replicas cluster = new Replicas(TestAdapters.RAFT, OPTIONS, 1)) {
            long plain = encodingNanos(cluster.put("k", "v".repeat(1 << 20)));
            long json = encodingNanos(cluster.put("k", "{\"a\": \"\u00e9\"}\n".repeat(1 << 16)));
            assertTrue(json < 8 * plain, () -> "plain words: " + plain + " ns, JSON: " + json + " ns");
        }
    }

    /** The CPU time to encode a command, so that other work on the machine does not matter. */
    private static long encodingNanos(Command command) {
        return LongStream.range(0, 50)
                .map(i -> {
                    long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
                    new Encoder().bytes(command.name());
                    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start;
                })
                .min()
                .orElseThrow();
    }
}
