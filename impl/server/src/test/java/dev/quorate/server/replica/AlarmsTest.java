package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Request.Compact;
import dev.quorate.etcd.Request.DeleteRange;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.Submission;
import dev.quorate.server.replica.Replicas.Running;
import dev.quorate.server.snapshots.SnapshotFile;
import dev.quorate.server.storage.ClusterIdentity;
import dev.quorate.server.turns.Configuration;
import dev.quorate.server.turns.Input;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What replicas do, and tell the operator, when the state is too large or wrong. */
class AlarmsTest {
    private static final long SECOND = Replicas.SECOND;
    private static final int VALUE = 10_000;
    private static final ReplicaOptions OPTIONS = new ReplicaOptions(64, 4 << 20, 1000, 1000, 20, 100);

    private static Replicas cluster(TestAdapters engines, ReplicaOptions options) {
        return new Replicas(engines, options, 1);
    }

    private static String alarms(Running one) {
        return String.join("\n", one.replica.status().alarms());
    }

    @Test
    void aServerThatIsNoMemberSaysSo() {
        try (Replicas cluster = cluster(TestAdapters.RAFT, OPTIONS)) {
            cluster.apply(cluster.put("k", "v"));
            Running removed = cluster.leader();
            removed.configure(cluster.id(removed), Configuration.Role.REMOVED);
            cluster.pass(2 * SECOND);
            cluster.all()
                    .forEach(one -> assertEquals(one == removed, alarms(one).contains("no member")));
        }
    }

    @Test
    void theMembersAreNotCommittedWhileAChangeWaitsForTheDisk() {
        try (Replicas cluster = cluster(TestAdapters.RAFT, OPTIONS)) {
            cluster.apply(cluster.put("k", "v"));
            Running leader = cluster.leader();
            assertTrue(leader.replica.configuration().orElseThrow().committed());
            leader.stallLog();
            leader.configure(cluster.id(leader), Configuration.Role.REMOVED);
            cluster.pass(SECOND / 100);
            assertFalse(leader.replica.configuration().orElseThrow().committed());
            leader.continueLog();
        }
    }

    @Test
    void aPromotionThatHasWaitedBehindARemovalIsIgnored() {
        try (Replicas cluster = cluster(TestAdapters.RAFT, OPTIONS)) {
            cluster.apply(cluster.put("k", "v"));
            Running leader = cluster.leader();
            NodeId learner = TestAdapters.NODES.get(TestAdapters.NODES.indexOf(cluster.id(leader)) == 0 ? 1 : 0);
            leader.configure(learner, Configuration.Role.LEARNER);
            cluster.pass(SECOND);
            Configuration before = leader.replica.configuration().orElseThrow();
            leader.configure(learner, Configuration.Role.REMOVED);
            cluster.pass(SECOND);

            long term = leader.replica.status().term();
            leader.replica.mailbox().offer(new Input.Configure(learner, Configuration.Role.VOTER, term, before));
            cluster.pass(SECOND);

            assertTrue(leader.replica.configuration().orElseThrow().excludes(learner));
        }
    }

    @Test
    void aStateNearItsQuotaIsAnAlarm() {
        try (Replicas cluster = cluster(TestAdapters.RAFT, OPTIONS.withQuota(10 * VALUE))) {
            for (int key = 0; key < 7; key++) {
                cluster.apply(cluster.put("k" + key, "v".repeat(VALUE)));
            }
            assertEquals("", alarms(cluster.leader()));
            cluster.apply(cluster.put("k7", "v".repeat(VALUE)));
            cluster.pass(SECOND);
            cluster.all().forEach(one -> assertTrue(alarms(one).contains("near its quota"), () -> alarms(one)));
            cluster.apply(cluster.put("k8", "v".repeat(2 * VALUE)));
            cluster.pass(SECOND);
            cluster.all().forEach(one -> assertTrue(alarms(one).contains("refuse new data"), () -> alarms(one)));
            cluster.apply(cluster.command(new DeleteRange(new KeyRange("k5", "k9"), false)));
            cluster.apply(cluster.put("k0", "small"));
            cluster.apply(cluster.command(new Compact(cluster.leader().state().revision())));
            cluster.pass(SECOND);
            cluster.all().forEach(one -> assertEquals("", alarms(one), "there is room again"));
        }
    }

    /** Replaces the value of a key in one replica only, as a damaged memory might. */
    private static void corrupt(Running one) {
        State wrong = StateMachine.apply(one.state(), new Submission(0, 0, Put.of("k1", "wrong")))
                .state();
        one.machine.restore(
                one.machine.applied(),
                new SnapshotFile<>(
                        new SnapshotFile.Header(one.machine.applied(), wrong.summary(), ClusterIdentity.NONE), wrong));
    }

    @ParameterizedTest
    @EnumSource
    void aReplicaInAnotherStateThanTheOthersStops(TestAdapters engines) {
        try (Replicas cluster = cluster(engines, OPTIONS)) {
            cluster.apply(cluster.put("k1", "v"));
            cluster.pass(12 * SECOND);
            cluster.all().forEach(one -> assertEquals("", alarms(one)));
            Running wrong = cluster.all().get(2);
            NodeId id = cluster.id(wrong);
            corrupt(wrong);
            String message = assertThrows(CannotContinueException.class, () -> cluster.pass(12 * SECOND))
                    .getMessage();
            assertTrue(message.contains("its state is wrong: at log index"), message);
            cluster.stop(id);
            cluster.apply(cluster.put("k2", "v"));
            cluster.pass(SECOND);
            cluster.all()
                    .forEach(one -> assertTrue(
                            alarms(one).contains("server " + id + " is in another state"), () -> alarms(one)));

            cluster.start(id);
            cluster.pass(12 * SECOND);
            cluster.all().forEach(one -> assertEquals("", alarms(one), "the disk had the right state"));
        }
    }

    /** Of two replicas that differ, nobody can say which one is right. */
    @Test
    void twoReplicasThatDifferBothSaySoAndContinue() {
        try (Replicas cluster = cluster(TestAdapters.RAFT, OPTIONS)) {
            cluster.apply(cluster.put("k1", "v"));
            cluster.pass(SECOND);
            cluster.stop(cluster.id(cluster.all().get(0)));
            corrupt(cluster.all().get(0));
            cluster.apply(cluster.put("k2", "v"));
            cluster.pass(12 * SECOND);
            Set<String> digests = cluster.all().stream()
                    .flatMap(one -> one.replica.status().alarms().stream())
                    .flatMap(alarm -> List.of(alarm.split("[^0-9a-f]+")).stream())
                    .filter(word -> word.length() == 16)
                    .collect(Collectors.toSet());
            assertEquals(2, digests.size(), "both report the same two digests");
            assertEquals(
                    2,
                    cluster.all().stream().filter(one -> !alarms(one).isEmpty()).count());
        }
    }

    /** The log has a line when this alarm begins, and one when it ends. So it must not flicker. */
    @ParameterizedTest
    @EnumSource
    void aFullDiskIsOneAlarm(TestAdapters engines) {
        try (Replicas cluster = cluster(engines, OPTIONS)) {
            Running leader = cluster.leader();
            MemoryDisk disk = cluster.disks.get(cluster.id(leader));
            disk.full = true;
            cluster.ask(leader, cluster.put("k1", "v"), SECOND);
            for (int i = 0; i < 100; i++) {
                assertTrue(alarms(leader).contains("the disk is full"), () -> alarms(leader));
                cluster.pass(SECOND / 10);
            }
            disk.full = false;
            for (int i = 0; i < 20; i++) {
                cluster.apply(cluster.put("k" + i, "v"));
                cluster.pass(SECOND);
            }
            assertEquals("", alarms(leader));
        }
    }

    @ParameterizedTest
    @EnumSource
    void theOthersGoOnWhileTheDiskOfTheLeaderIsFull(TestAdapters engines) {
        try (Replicas cluster = cluster(engines, OPTIONS)) {
            Running sick = cluster.leader();
            cluster.disks.get(cluster.id(sick)).full = true;
            cluster.ask(sick, cluster.put("k1", "v"), SECOND);
            cluster.apply(cluster.put("k2", "v"));
            assertNotEquals(cluster.id(sick), cluster.id(cluster.leader()));
        }
    }

    /** It hears of no later leader, so it must not send clients to the last one. */
    @ParameterizedTest
    @EnumSource
    void aFollowerWithAFullDiskIsImpairedAndNamesNoLeader(TestAdapters engines) {
        try (Replicas cluster = cluster(engines, OPTIONS)) {
            cluster.apply(cluster.put("k1", "v"));
            cluster.pass(SECOND);
            Running sick = cluster.all().stream()
                    .filter(one -> !one.replica.status().leads())
                    .findFirst()
                    .orElseThrow();
            cluster.disks.get(cluster.id(sick)).full = true;
            cluster.apply(cluster.put("k2", "v"));
            assertEquals(Optional.empty(), sick.replica.status().leader());
            assertTrue(sick.replica.isImpaired());
        }
    }

    @Test
    void theDigestsOfRecentEntriesAreKnown() {
        DigestHistory history = new DigestHistory();
        history.restart(100, 7);
        for (int index = 101; index <= 100 + DigestHistory.SIZE; index++) {
            history.add(index, index);
        }
        assertTrue(history.at(99).isEmpty() && history.at(100).isEmpty(), "too old");
        assertEquals(101, history.at(101).orElseThrow());
        assertTrue(history.at(101 + DigestHistory.SIZE).isEmpty(), "not reached yet");
        history.restart(50, 3);
        assertEquals(Optional.of(3L), Optional.of(history.at(50).orElseThrow()));
        assertTrue(history.at(101).isEmpty(), "of a state that was replaced");
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void aFollowerTakesNoMoreThanItCanApply(TestAdapters protocol) {
        ReplicaOptions options = new ReplicaOptions(4096, 64 << 10, 20_000, 250_000, 20_000, 1000).withApplied(1);
        try (Replicas cluster = new Replicas(protocol, options, 1)) {
            cluster.leader();
            cluster.pass(Replicas.SECOND);
            Replicas.Running slow = cluster.all().stream()
                    .filter(one -> !one.replica.status().leads())
                    .findFirst()
                    .orElseThrow();
            for (int turn = 0; turn < 150; turn++) {
                cluster.pause(cluster.id(slow));
                for (int i = 0; i < 10; i++) {
                    cluster.resume(cluster.id(cluster.leader()));
                    cluster.apply(cluster.put("k", "v".repeat(1000)));
                }
                cluster.passExactly(5000);
                cluster.resume(cluster.id(slow));
                cluster.passExactly(1);
            }
            ReplicaStatus status = slow.replica.status();
            assertTrue(status.lastIndex() - status.applied() < 700, status::toString);
            assertEquals(List.of("it is behind with applying its log"), status.alarms());
            assertTrue(slow.replica.isImpaired());
            assertTrue(cluster.until(() -> slow.machine.applied() >= 1500, 10 * Replicas.SECOND));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {100, 2000})
    void theQuotaOfTheMajorityCounts(long odd) {
        try (Replicas cluster = new Replicas(TestAdapters.RAFT, ReplicaOptions.DEFAULT.withQuota(400 << 20), 1)) {
            NodeId one = TestAdapters.NODES.get(0);
            cluster.quotas.put(one, odd << 20);
            cluster.restart(one, cluster.disk(one));
            cluster.pass(2 * StateComparison.EVERY_MICROS);
            assertEquals(
                    List.of(Math.min(odd, 400), 400L, 400L),
                    cluster.all().stream().map(each -> each.quota.bytes() >> 20).toList());
            assertEquals(
                    List.of("its quota is " + odd + " MB, but that of the cluster is 400 MB"),
                    cluster.all().stream()
                            .flatMap(each -> each.replica.status().alarms().stream())
                            .toList());
        }
    }

    @Test
    void aLargerServerHeedsASmallerOneRightAfterItsStart() {
        try (Replicas cluster = new Replicas(TestAdapters.RAFT, ReplicaOptions.DEFAULT.withQuota(400), 1)) {
            NodeId larger = TestAdapters.NODES.get(0);
            cluster.stop(larger);
            cluster.stop(TestAdapters.NODES.get(1));
            cluster.pass(Replicas.SECOND);
            cluster.quotas.put(larger, 4_000L);
            cluster.start(larger);
            cluster.pass(Replicas.SECOND);
            assertEquals(400, cluster.at(larger).quota.forWrites());
            assertEquals(4_000, cluster.at(larger).quota.bytes(), "the third server may be large, too");
        }
    }
}
