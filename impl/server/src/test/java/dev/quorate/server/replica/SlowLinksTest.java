package dev.quorate.server.replica;

import static dev.quorate.server.replica.Replicas.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Request.DeleteRange;
import dev.quorate.server.limits.Budget;
import dev.quorate.server.turns.Configuration;
import dev.quorate.server.turns.Input;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A server that lags behind must catch up, and its link is slow. All times are virtual. */
@Tag("long")
class SlowLinksTest {
    private static final ReplicaOptions SHORT_LOG = new ReplicaOptions(4096, 4 << 20, 20_000, 400, 100, 4000);

    @ParameterizedTest
    @EnumSource
    void largeCommandsArrive(TestAdapters engines) {
        try (Replicas cluster = new Replicas(engines, ReplicaOptions.DEFAULT, 1)) {
            NodeId behind = returnBehind(cluster, 32, 250_000, 1_000_000).get(0);
            assertTrue(cluster.until(() -> cluster.at(behind).value("k31").isPresent(), 60 * SECOND));
        }
    }

    /** A piece takes longer than the receiver waits for it at first. The snapshot itself needs 30 seconds. */
    @Tag("full")
    @ParameterizedTest
    @EnumSource(names = {"RAFT", "ZAB"})
    void copiesOfPiecesDoNotFillTheLink(TestAdapters engines) {
        try (Replicas cluster =
                new Replicas(engines, new ReplicaOptions(4096, 4 << 20, 20_000, 4000, 10, 256 << 10), 1)) {
            NodeId behind = returnBehind(cluster, 120, 100_000, 400_000).get(0);
            assertTrue(cluster.until(() -> cluster.at(behind).value("k119").isPresent(), 90 * SECOND));
            assertTrue(cluster.at(behind).restored > 0);
        }
    }

    /** With Raft, this also fails if heartbeats fill the link with the entries after the snapshot. */
    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void oneSnapshotIsEnoughAlthoughClientsKeepWriting(TestAdapters engines) {
        try (Replicas cluster = new Replicas(engines, SHORT_LOG.withQuota(10_000_000), 1)) {
            Replicas.Running behind = returnUnderLoad(cluster);
            for (int i = 0; i < 600; i++) {
                write(cluster);
            }
            assertEquals(1, behind.restored);
            assertTrue(cluster.leader().machine.applied() - behind.machine.applied() < 10, "it has caught up");
            assertTrue(logLength(cluster) < 50, "the log is compacted again");
        }
    }

    @Test
    void theLogIsKeptOnlyWithinItsBudget() {
        try (Replicas cluster =
                new Replicas(TestAdapters.RAFT, SHORT_LOG.withBudget(Budget.WITHOUT_QUOTA.withLog(700_000)), 1)) {
            returnUnderLoad(cluster);
            for (int i = 0; i < 100; i++) {
                write(cluster);
                assertTrue(logLength(cluster) <= 60, "entries: " + logLength(cluster));
            }
        }
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void aServerThatNeedsOneSnapshotAfterTheOtherDeletesTheOldOnes(TestAdapters engines) {
        try (Replicas cluster = new Replicas(engines, SHORT_LOG.withBudget(Budget.WITHOUT_QUOTA.withLog(700_000)), 1)) {
            MemoryDisk disk = cluster.disks.get(cluster.id(returnUnderLoad(cluster)));
            Set<String> seen = new HashSet<>();
            for (int i = 0; seen.size() < 8; i++) {
                write(cluster);
                List<String> files = disk.list(Path.of("data/snapshots"));
                seen.addAll(files);
                assertTrue(files.size() <= 4, files::toString);
                assertTrue(i < 5000, "it fetches again and again");
            }
        }
    }

    @Test
    void theLogIsNotKeptForAServerThatIsGone() {
        try (Replicas cluster = new Replicas(TestAdapters.RAFT, SHORT_LOG.withQuota(10_000_000), 1)) {
            NodeId gone = cluster.id(returnUnderLoad(cluster));
            for (int i = 0; i < 400; i++) {
                write(cluster);
                if (i == 80) {
                    assertTrue(logLength(cluster) > 80, "the log is kept at first");
                    cluster.stop(gone);
                }
            }
            assertTrue(logLength(cluster) < 50);
        }
    }

    /** Zab proposes without a window. */
    @Tag("full")
    @ParameterizedTest
    @EnumSource(names = "ZAB")
    void messagesDoNotPileUpBeforeAHangingDisk(TestAdapters engines) {
        try (Replicas cluster = new Replicas(engines, ReplicaOptions.DEFAULT, 1)) {
            cluster.pass(5 * SECOND);
            NodeId hanging =
                    TestAdapters.NODES.get(TestAdapters.NODES.indexOf(cluster.id(cluster.leader())) == 0 ? 1 : 0);
            cluster.pause(hanging);
            for (int i = 0; i < 70; i++) {
                cluster.apply(cluster.put("k", "x".repeat(1 << 20)));
            }
            List<Input> waiting = new ArrayList<>();
            cluster.at(hanging).replica.mailbox().drain(waiting, Integer.MAX_VALUE);
            assertTrue(waiting.stream().mapToLong(Input::bytes).sum() < Budget.WITHOUT_QUOTA.messages() + (2 << 20));
            cluster.resume(hanging);
            cluster.apply(cluster.put("last", "x"));
            assertTrue(cluster.until(() -> cluster.at(hanging).value("last").isPresent(), 20 * SECOND));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aServerWithoutSpaceForASnapshotDoesNotPassForHealthy(TestAdapters engines) {
        try (Replicas cluster = new Replicas(engines, SHORT_LOG, 1)) {
            Replicas.Running behind = returnUnderLoad(cluster);
            MemoryDisk disk = cluster.disks.get(cluster.id(behind));
            disk.nearlyFull = true;
            assertTrue(cluster.until(behind.replica::isImpaired, 10 * SECOND));
            assertFalse(cluster.until(
                    () -> !behind.replica.isImpaired()
                            || behind.replica.status().alarms().isEmpty(),
                    10 * SECOND));
            disk.nearlyFull = false;
            assertTrue(
                    cluster.until(() -> behind.value("k99").isPresent() && !behind.replica.isImpaired(), 30 * SECOND));
        }
    }

    @Test
    void aLearnerBecomesAVoterAmongThousandsOfOpenWrites() {
        try (Replicas cluster = new Replicas(TestAdapters.RAFT, ReplicaOptions.DEFAULT, 1)) {
            Replicas.Running leader = cluster.leader();
            NodeId learner = TestAdapters.NODES.get(TestAdapters.NODES.indexOf(cluster.id(leader)) == 0 ? 1 : 0);
            cluster.pass(SECOND);
            leader.configure(learner, Configuration.Role.LEARNER);
            cluster.pass(SECOND);
            assertFalse(leader.replica.configuration().orElseThrow().voters().contains(learner));
            cluster.delayLinks(99_000);
            for (int i = 0; i < 6000; i++) {
                leader.submit(cluster.put("k", "x"), () -> {});
            }
            cluster.passExactly(SECOND / 10);
            leader.configure(learner, Configuration.Role.VOTER);
            assertTrue(cluster.until(
                    () -> leader.replica.configuration().orElseThrow().voters().contains(learner), 2 * SECOND));
        }
    }

    @Test
    void roundsOfReadsDoNotCarryABatchAgainAndAgain() {
        try (Replicas cluster = new Replicas(TestAdapters.RAFT, ReplicaOptions.DEFAULT, 1)) {
            Replicas.Running behind = returnUnderLoad(cluster);
            cluster.limitLinks(10_000_000);
            cluster.delayLinks(50_000);
            long before = cluster.sentBytes();
            for (int millis = 0; millis < 2000; millis++) {
                cluster.leader().replica.mailbox().offer(new Input.Read(reply -> {}));
                cluster.passExactly(1000);
            }
            assertTrue(behind.value("k99").isPresent());
            assertTrue(cluster.sentBytes() - before < 3_000_000, "bytes for 1 MB: " + (cluster.sentBytes() - before));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"RAFT", "MULTI_PAXOS"})
    void aSnapshotIsNotFetchedOnceTheNextLeaderHasSentTheEntries(TestAdapters engines) {
        try (Replicas cluster = new Replicas(engines, new ReplicaOptions(4096, 4 << 20, 20_000, 40_000, 10, 4000), 1)) {
            NodeId first = cluster.id(cluster.leader());
            NodeId away = TestAdapters.NODES.get(TestAdapters.NODES.indexOf(first) == 0 ? 1 : 0);
            for (int i = 0;
                    cluster.at(first).replica.status().snapshotIndex()
                            <= cluster.at(away).replica.status().lastIndex();
                    i++) {
                cluster.heal();
                cluster.pass(2 * SECOND);
                cluster.isolate(away);
                for (int j = 0; j < 4; j++) {
                    cluster.apply(cluster.put(i + "/" + j, "x".repeat(50_000)));
                }
                cluster.pass(SECOND / 5);
            }
            cluster.limitLinks(200_000);
            cluster.heal();
            cluster.pass(2 * SECOND);
            assertTrue(
                    cluster.at(away).machine.applied()
                            < cluster.at(first).machine.applied(),
                    "it fetches");
            cluster.pause(first);
            cluster.pass(3 * SECOND);
            cluster.resume(first);
            cluster.pass(5 * SECOND);
            assertEquals(
                    cluster.at(first).machine.applied(),
                    cluster.at(away).machine.applied());
            long before = cluster.sentBytes();
            cluster.pass(SECOND);
            assertTrue(cluster.sentBytes() - before < 20_000, "bytes: " + (cluster.sentBytes() - before));
        }
    }

    private static long logLength(Replicas cluster) {
        ReplicaStatus leader = cluster.leader().replica.status();
        return leader.lastIndex() - leader.snapshotIndex();
    }

    /** Adds 10 kB to the log, and nothing to the state. Such writes fill two thirds of a link. */
    private static void write(Replicas cluster) {
        cluster.leader().submit(cluster.command(new DeleteRange(KeyRange.of("x".repeat(10_000)), false)), () -> {});
        cluster.pass(SECOND / 20);
    }

    /** A server returns that has missed a state of 1 MB. */
    private static Replicas.Running returnUnderLoad(Replicas cluster) {
        NodeId leader = cluster.id(cluster.leader());
        NodeId away = TestAdapters.NODES.get(TestAdapters.NODES.indexOf(leader) == 0 ? 1 : 0);
        cluster.stop(away);
        for (int i = 0; i < 100; i++) {
            cluster.apply(cluster.put("k" + i, "x".repeat(10_000)));
        }
        cluster.limitLinks(300_000);
        cluster.start(away);
        return cluster.at(away);
    }

    /** Its follower is gone, so it must look for another one. A new term shows that it has given up. */
    @Test
    void aZabLeaderMissesItsOnlyFollowerWithinFiveSeconds() {
        for (int millis = 2000; millis <= 7000; millis += 1000) {
            try (Replicas cluster = new Replicas(TestAdapters.ZAB, ReplicaOptions.DEFAULT, 1)) {
                List<NodeId> others = returnBehind(cluster, 10, 100_000, 100_000);
                cluster.pass(millis * 1000L);
                assertEquals(
                        0,
                        cluster.all().stream()
                                .filter(one -> one.replica.status().leads())
                                .count());
                cluster.stop(others.get(0));
                cluster.limitLinks(Long.MAX_VALUE);
                cluster.start(others.get(1));
                assertTrue(
                        cluster.until(
                                () -> cluster.all().stream()
                                        .anyMatch(one -> one.replica.status().leads()),
                                6 * SECOND),
                        "after " + millis + " ms of synchronization");
            }
        }
    }

    /** One server misses some writes and returns, while another one is down. Returns these two. */
    private static List<NodeId> returnBehind(Replicas cluster, int writes, int bytes, long bytesPerSecond) {
        cluster.apply(cluster.put("x", "first"));
        NodeId leader = cluster.id(cluster.leader());
        List<NodeId> others =
                TestAdapters.NODES.stream().filter(node -> !node.equals(leader)).toList();
        cluster.pass(SECOND);
        cluster.stop(others.get(0));
        for (int i = 0; i < writes; i++) {
            cluster.apply(cluster.put("k" + i, "x".repeat(bytes)));
        }
        cluster.pass(SECOND);
        cluster.stop(others.get(1));
        cluster.pass(3 * SECOND);
        cluster.limitLinks(bytesPerSecond);
        cluster.start(others.get(0));
        return others;
    }
}
