package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.etcd.State;
import dev.quorate.server.peers.TransportLimits;
import dev.quorate.server.replica.Replicas.Running;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.Reply;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs three replicas with each engine, without threads, sockets or disks. Takes a few seconds. */
class ReplicaTest {
    private static final ReplicaOptions OPTIONS = new ReplicaOptions(4096, 4 << 20, 10_000, 100_000, 1000, 100);

    /** Small limits, so that logs are compacted often. */
    private static final ReplicaOptions SMALL = new ReplicaOptions(64, 4 << 20, 100, 100, 20, 100);

    private static final long SECOND = Replicas.SECOND;

    private static Replicas cluster(TestAdapters engines, ReplicaOptions options) {
        return new Replicas(engines, options, 1);
    }

    private static NodeId otherThan(NodeId leader) {
        return TestAdapters.NODES.stream()
                .filter(n -> !n.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    private static Optional<String> value(Reply reply, String key) {
        return Replicas.value((State) ((Reply.Current) reply).state(), key);
    }

    /**
     * Waits until all replicas have caught up, and checks that they have applied the same commands and have the same
     * state.
     */
    private static void assertAgreed(Replicas cluster) {
        Running leader = cluster.leader();
        long index = leader.replica.status().lastIndex();
        assertTrue(
                cluster.until(
                        () -> cluster.all().stream()
                                .allMatch(one -> one.replica.status().applied() >= index),
                        20 * SECOND),
                () -> "not all replicas reached index " + index + ": "
                        + cluster.all().stream()
                                .map(one -> one.replica.status())
                                .toList());
        Map<Long, Command> known = new HashMap<>();
        cluster.all()
                .forEach(one -> one.applied.forEach((i, command) -> assertEquals(
                        known.computeIfAbsent(i, k -> command), command, "two commands were applied at " + i)));
        assertEquals(1, cluster.all().stream().map(Running::state).distinct().count(), "all have the same state");
    }

    @ParameterizedTest
    @EnumSource
    void aLeaderIsElectedAndCommandsAreAppliedInOneOrder(TestAdapters engines) {
        try (Replicas cluster = cluster(engines, OPTIONS)) {
            Running leader = cluster.leader();
            List<Command> replies = new ArrayList<>();
            for (int i = 0; i < 1000; i++) {
                Command command = cluster.put("r" + i, "v");
                leader.submit(command, () -> replies.add(command));
                if (i % 100 == 0) {
                    cluster.pass(300);
                }
            }
            assertTrue(cluster.until(() -> replies.size() == 1000, 5 * SECOND), () -> replies.size() + " replies");
            assertAgreed(cluster);
            assertTrue(leader.applied.size() >= 1000, () -> leader.applied.size() + " applied");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aNewLeaderHasEverythingThatWasAcknowledged(TestAdapters engines) {
        try (Replicas cluster = cluster(engines, SMALL)) {
            for (int round = 0; round < 6; round++) {
                for (int i = 0; i < 40; i++) {
                    cluster.apply(cluster.put("k" + i, "round" + round));
                }
                Running leader = cluster.leader();
                NodeId stopped = cluster.id(leader);
                cluster.stop(stopped);
                Running next = cluster.leader();
                assertNotEquals(stopped, cluster.id(next));
                cluster.apply(cluster.put("last", "round" + round));
                for (int i = 0; i < 40; i++) {
                    assertEquals(Optional.of("round" + round), cluster.leader().value("k" + i));
                }
                cluster.start(stopped);
            }
            assertAgreed(cluster);
        }
    }

    @ParameterizedTest
    @EnumSource
    void allReplicasRestartFromDisk(TestAdapters engines) {
        try (Replicas cluster = cluster(engines, SMALL)) {
            for (int round = 0; round < 4; round++) {
                for (int i = 0; i < 90; i++) {
                    cluster.apply(cluster.put("k" + i, "round" + round));
                }
                TestAdapters.NODES.forEach(cluster::stop);
                TestAdapters.NODES.forEach(cluster::start);
                Reply reply = cluster.read(cluster.leader(), SECOND).orElseThrow();
                for (int i = 0; i < 90; i++) {
                    assertEquals(Optional.of("round" + round), value(reply, "k" + i));
                }
            }
            assertAgreed(cluster);
        }
    }

    @ParameterizedTest
    @EnumSource
    void readsAreLinearizableThoughTheLeaderIsCutOff(TestAdapters engines) {
        try (Replicas cluster = cluster(engines, OPTIONS)) {
            for (int i = 0; i < 50; i++) {
                cluster.apply(cluster.put("x", "v" + i));
                Reply reply = cluster.read(cluster.leader(), SECOND).orElseThrow();
                assertEquals(Optional.of("v" + i), value(reply, "x"));
            }
            Running old = cluster.leader();
            cluster.isolate(cluster.id(old));
            // It does not know yet that it is cut off. No quorum can confirm its read, so it must not answer.
            Optional<Reply> early = cluster.read(old, SECOND / 10);
            assertTrue(early.isEmpty(), early::toString);
            List<Reply> late = new ArrayList<>();
            old.replica.mailbox().offer(new Input.Read(late::add));
            cluster.apply(cluster.put("x", "new"));
            cluster.pass(8 * SECOND);
            cluster.heal();
            cluster.pass(2 * SECOND);
            assertEquals(1, late.size(), "the waiting read is answered");
            // If the old leader leads again, it may answer this read, but then with the new value.
            assertTrue(
                    late.get(0) instanceof Reply.NotLeader
                            || value(late.get(0), "x").equals(Optional.of("new")),
                    late::toString);
            Reply reply = cluster.read(cluster.leader(), SECOND).orElseThrow();
            assertEquals(Optional.of("new"), value(reply, "x"));
            assertAgreed(cluster);
        }
    }

    /** The answers that wait in the mailbox of a paused leader were sent before the second read was asked. */
    @ParameterizedTest
    @EnumSource
    void answersToAnEarlierReadDoNotConfirmALaterOne(TestAdapters engines) {
        try (Replicas cluster = cluster(engines, OPTIONS)) {
            cluster.apply(cluster.put("x", "old"));
            Running old = cluster.leader();
            NodeId id = cluster.id(old);
            List<Reply> first = new ArrayList<>();
            old.replica.mailbox().offer(new Input.Read(first::add));
            cluster.pass(100);
            assertEquals(List.of(), first, "no answer can have arrived yet");
            cluster.pause(id);
            cluster.pass(1000);
            cluster.isolate(id);
            cluster.apply(cluster.put("x", "new"));
            List<Reply> second = new ArrayList<>();
            old.replica.mailbox().offer(new Input.Read(second::add));
            cluster.resume(id);
            cluster.pass(10_000);
            assertEquals(Optional.of("old"), value(first.get(0), "x"), "the answers confirm the first read");
            assertTrue(
                    second.stream().allMatch(Reply.NotLeader.class::isInstance),
                    () -> "the second read was answered: " + second);
            cluster.heal();
            assertAgreed(cluster);
        }
    }

    /** After a restart, the leader needs several turns to apply its log. Until then, its state lacks acknowledged writes. */
    @Test
    void aReadWaitsUntilTheLeaderHasAppliedItsLog() {
        try (Replicas cluster =
                cluster(TestAdapters.RAFT, new ReplicaOptions(4096, 4 << 20, 10_000, 1_000_000, 1000, 100))) {
            for (int i = 0; i < 17; i++) {
                cluster.apply(cluster.put("large", "v".repeat(1 << 20)));
            }
            cluster.apply(cluster.put("x", "acknowledged"));
            TestAdapters.NODES.forEach(cluster::stop);
            TestAdapters.NODES.forEach(cluster::start);
            Running leader = cluster.leader();
            List<Reply> replies = new ArrayList<>();
            leader.replica.mailbox().offer(new Input.Read(replies::add));
            assertTrue(cluster.until(() -> leader.machine.applied() > 0, SECOND));
            cluster.pass(1);
            // While it is paused, others confirm that it leads.
            cluster.pause(cluster.id(leader));
            cluster.pass(1000);
            cluster.resume(cluster.id(leader));
            assertTrue(leader.machine.applied() < leader.replica.status().commitIndex(), "it is still applying");
            assertTrue(cluster.until(() -> !replies.isEmpty(), SECOND));
            assertEquals(Optional.of("acknowledged"), value(replies.get(0), "x"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aReplicaThatWasAwayForLongCatchesUpBySnapshot(TestAdapters engines) {
        try (Replicas cluster = cluster(engines, SMALL)) {
            NodeId leader = cluster.id(cluster.leader());
            NodeId away = otherThan(leader);
            cluster.isolate(away);
            int restored = cluster.at(away).restored;
            for (int i = 0; i < 1000; i++) {
                cluster.apply(cluster.put("k" + i % 10, "v" + i));
            }
            cluster.heal();
            cluster.apply(cluster.put("last", "v"));
            assertAgreed(cluster);
            assertTrue(cluster.at(away).restored > restored, "it has installed a snapshot");
            assertTrue(cluster.at(away).applied.size() < 1000, "it has not applied every command");
        }
    }

    /** The entries have a tenth of the permitted length. So a message may have a tenth of what the network takes. */
    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void longEntriesAreSentInMessagesThatTheNetworkTakes(TestAdapters engines) {
        try (Replicas cluster = cluster(engines, ReplicaOptions.DEFAULT)) {
            NodeId leader = cluster.id(cluster.leader());
            NodeId away = otherThan(leader);
            cluster.isolate(away);
            String value = "v".repeat(150_000);
            for (int i = 0; i < 50; i++) {
                cluster.apply(cluster.put("k", value + i));
            }
            cluster.heal();
            assertAgreed(cluster);
            assertEquals(0, cluster.at(away).restored, "it caught up without a snapshot");
            int longest = cluster.longest();
            assertTrue(10L * longest < TransportLimits.DEFAULT.peerFrameBytes(), () -> longest + " bytes");
        }
    }

    /** While a replica fetches a snapshot, the others take a new one. They must keep the one that it fetches. */
    @Test
    void aSnapshotIsKeptWhileAnotherReplicaFetchesIt() {
        try (Replicas cluster = cluster(TestAdapters.RAFT, SMALL)) {
            NodeId away = TestAdapters.NODES.stream()
                    .filter(id -> !id.equals(cluster.id(cluster.leader())))
                    .findFirst()
                    .orElseThrow();
            cluster.isolate(away);
            for (int i = 0; i < 400; i++) {
                cluster.apply(cluster.put("k" + i, "v".repeat(1000)));
            }
            cluster.heal();
            int restored = cluster.at(away).restored;
            int writes = 0;
            while (cluster.at(away).restored == restored) {
                cluster.apply(cluster.put("k", "v"));
                writes++;
            }
            assertTrue(writes < 600, "it has fetched more than one snapshot");
        }
    }

    /** Damage at the end of a log is cut off, with entries that the leader believes to be there. */
    @ParameterizedTest
    @EnumSource
    void aFollowerThatHasLostTheEndOfItsLogCatchesUpWithFewMessages(TestAdapters engines) {
        try (Replicas cluster = cluster(engines, OPTIONS)) {
            NodeId leader = cluster.id(cluster.leader());
            NodeId follower = otherThan(leader);
            cluster.pass(SECOND);
            MemoryDisk earlier = cluster.disk(follower);
            for (int i = 0; i < 50; i++) {
                cluster.apply(cluster.put("k" + i, "v"));
            }
            cluster.pass(SECOND);
            cluster.restart(follower, earlier);
            int before = cluster.sent();
            cluster.pass(SECOND);
            int sent = cluster.sent() - before;
            assertTrue(sent < 200, () -> sent + " messages in a second");
            assertEquals(leader, cluster.id(cluster.leader()));
            assertAgreed(cluster);
        }
    }

    /** No later command reveals the loss, so the leader's next sign of life must do so. */
    @ParameterizedTest
    @EnumSource
    void aFollowerThatHasMissedTheLastCommandCatchesUp(TestAdapters engines) {
        try (Replicas cluster = cluster(engines, OPTIONS)) {
            NodeId leader = cluster.id(cluster.leader());
            cluster.apply(cluster.put("x", "1"));
            cluster.pass(SECOND);
            cluster.isolate(otherThan(leader));
            cluster.apply(cluster.put("x", "2"));
            cluster.heal();
            assertAgreed(cluster);
        }
    }

    /** A node that did not listen for a while must not conclude that the others were silent. */
    @ParameterizedTest
    @EnumSource
    void clockJumpsAndRestartsDoNotDeposeTheLeader(TestAdapters engines) {
        try (Replicas cluster = cluster(engines, OPTIONS)) {
            cluster.apply(cluster.put("x", "1"));
            cluster.pass(SECOND);
            Running leader = cluster.leader();
            long term = leader.replica.status().term();
            NodeId follower = otherThan(cluster.id(leader));
            cluster.stop(follower);
            cluster.start(follower);
            cluster.pass(2 * SECOND);
            assertEquals(term, leader.replica.status().term(), "after a restart of a follower");
            cluster.jump(follower, 20 * SECOND);
            cluster.pass(2 * SECOND);
            assertEquals(term, leader.replica.status().term(), "after a jump of a follower's clock");
            cluster.jump(cluster.id(leader), 20 * SECOND);
            cluster.pass(2 * SECOND);
            assertEquals(term, leader.replica.status().term(), "after a jump of the leader's clock");
            assertTrue(leader.replica.status().leads(), "it still leads");
            assertAgreed(cluster);
        }
    }

    @ParameterizedTest
    @EnumSource
    void longEntriesAreCompactedSooner(TestAdapters engines) {
        try (Replicas cluster = cluster(engines, SMALL)) {
            for (int i = 0; i < 30; i++) {
                cluster.apply(cluster.put("k", "v".repeat(4096) + i));
            }
            cluster.pass(SECOND);
            assertTrue(
                    cluster.leader().replica.status().snapshotIndex() > 0,
                    "30 entries of 4 KiB are more than 100 short ones");
            assertAgreed(cluster);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFollowerNamesTheLeaderAndMalformedMessagesAreDropped(TestAdapters engines) {
        try (Replicas cluster = cluster(engines, SMALL)) {
            Running leader = cluster.leader();
            leader.replica
                    .mailbox()
                    .offer(new Input.Received(cluster.id(leader), ByteBuffer.wrap(new byte[] {0, 0, 99, 1})));
            cluster.pass(1000);
            Running follower = cluster.all().stream()
                    .filter(one -> !one.replica.status().leads())
                    .findFirst()
                    .orElseThrow();
            Optional<Reply> reply = cluster.read(follower, 1000);
            assertEquals(Optional.of(new Reply.NotLeader(Optional.of(cluster.id(leader)))), reply);
            assertFalse(cluster.ask(follower, cluster.put("x", "1"), SECOND), "a follower drops commands");
            assertAgreed(cluster);
        }
    }
}
