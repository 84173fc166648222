package dev.quorate.server.replica;

import static dev.quorate.server.replica.Replicas.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.server.replica.Replicas.Running;
import dev.quorate.server.service.ReplicatedService;
import dev.quorate.server.turns.Input;
import dev.quorate.zookeeper.Outcome;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.Transaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What clients see while a disk or a process stalls. A tick is two seconds. */
class StallsTest {
    private final Set<Running> serving = new HashSet<>();
    private final List<Running> interrupted = new ArrayList<>();
    private Replicas cluster;
    private int writes;

    private void start(TestAdapters protocol) {
        cluster = new Replicas(protocol, ReplicaOptions.DEFAULT, 1, true);
        for (Running server : cluster.all()) {
            server.service.listen(new ReplicatedService.Listener<>() {
                @Override
                public void serving(State state) {
                    serving.add(server);
                }

                @Override
                public void applied(Transaction command, Outcome outcome, State state) {}

                @Override
                public void interrupted(String why) {
                    serving.remove(server);
                    interrupted.add(server);
                }
            });
        }
        settle();
    }

    private void settle() {
        assertTrue(cluster.until(() -> serving.size() == 3, 20 * SECOND));
        cluster.pass(3 * SECOND);
    }

    private Running server(boolean leads) {
        return cluster.all().stream()
                .filter(one -> one.replica.status().leads() == leads)
                .findFirst()
                .orElseThrow();
    }

    /** The result says whether the write was answered. */
    private BooleanSupplier write(Running server) {
        AtomicBoolean answered = new AtomicBoolean();
        server.service.submit(new Transaction.OpenSession("secret" + writes++, 40_000), outcome -> answered.set(true));
        cluster.resume(cluster.id(server));
        return answered::get;
    }

    @ParameterizedTest
    @EnumSource
    void aLeaderSendsWhileItSyncsButCommitsOnlyAfterwards(TestAdapters protocol) {
        start(protocol);
        Running leader = server(true);
        long before = leader.replica.status().lastIndex();

        leader.stallLog();
        BooleanSupplier answered = write(leader);

        assertFalse(cluster.until(answered, SECOND / 5));
        for (Running server : cluster.all()) {
            assertEquals(before + 1, server.replica.status().lastIndex());
            assertEquals(before, server.replica.status().commitIndex());
        }
        leader.continueLog();
        cluster.passExactly(10);
        assertTrue(answered.getAsBoolean());
    }

    @ParameterizedTest
    @EnumSource
    void followersLearnOfACommitLongBeforeTheNextHeartbeat(TestAdapters protocol) {
        start(protocol);
        for (int i = 0; i < 3; i++) {
            assertTrue(cluster.until(write(server(true)), SECOND));
            cluster.passExactly(SECOND / 200);
            assertEquals(
                    1,
                    cluster.all().stream()
                            .map(one -> one.replica.status().applied())
                            .distinct()
                            .count());
        }
    }

    /** Once, 4,000 puts made a single server with a cold JVM fail its requests, for lack of a leader. */
    @ParameterizedTest
    @EnumSource
    void aBurstThatTakesSecondsToApplySendsNoClientAway(TestAdapters protocol) {
        start(protocol);
        cluster.microsPerEntry = 10_000;
        for (int i = 0; i < 150; i++) {
            write(server(true));
        }
        assertTrue(cluster.until(write(server(true)), 20 * SECOND));
        cluster.microsPerEntry = 0;
        settle();
        assertEquals(List.of(), interrupted);
    }

    /** A server reports its term to the successor of another one after such a barrier. */
    @ParameterizedTest
    @EnumSource
    void aBarrierWaitsUntilTheEarlierInputsAreOnDisk(TestAdapters protocol) {
        start(protocol);
        Running follower = server(false);
        follower.stallLog();
        assertTrue(cluster.until(write(server(true)), SECOND));
        AtomicBoolean done = new AtomicBoolean();

        follower.replica.mailbox().offer(new Input.Barrier(() -> done.set(true)));

        assertFalse(cluster.until(done::get, SECOND));
        follower.continueLog();
        assertTrue(cluster.until(done::get, SECOND));
    }

    @ParameterizedTest
    @EnumSource
    void aServerWhoseLogHangsSaysSoAndSendsItsClientsAway(TestAdapters protocol) {
        start(protocol);
        for (boolean leads : List.of(true, false)) {
            Running sick = server(leads);
            sick.stallLog();
            BooleanSupplier answered = write(sick);

            assertTrue(cluster.until(() -> !sick.replica.status().alarms().isEmpty(), 3 * SECOND / 2));
            assertTrue(cluster.until(() -> !serving.contains(sick), 11 * SECOND / 2));
            assertEquals(
                    List.of("the disk hangs on the log, so all commands fail"),
                    sick.replica.status().alarms());
            assertFalse(answered.getAsBoolean());
            assertTrue(cluster.until(write(server(true)), SECOND));

            sick.continueLog();
            settle();
            assertTrue(cluster.until(write(sick), SECOND));
            assertEquals(List.of(), sick.replica.status().alarms());
        }
    }

    @ParameterizedTest
    @EnumSource
    void aShortStallOfItsDiskCostsAServerNoClient(TestAdapters protocol) {
        start(protocol);
        for (boolean leads : List.of(true, false)) {
            Running slow = server(leads);
            interrupted.clear();
            slow.stallLog();
            BooleanSupplier answered = write(slow);
            cluster.pass(3 * SECOND);
            slow.continueLog();

            assertTrue(cluster.until(answered, 3 * SECOND));
            settle();
            assertFalse(interrupted.contains(slow));
        }
    }

    /** A renewal is a read. Its client needs the rest of its lease's time to go to another server. */
    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void aReadIsAnsweredOrFailsInTimeHoweverSlowTheDiskIs(TestAdapters protocol) {
        start(protocol);
        long tenth = SECOND / 10;
        for (int tenthsPerSync = 10; tenthsPerSync <= 50; tenthsPerSync += 8) {
            for (boolean leads : List.of(true, false)) {
                Running slow = server(leads);
                Deque<Integer> asked = new ArrayDeque<>();
                slow.stallLog();
                for (int time = 1; time <= 120; time++) {
                    write(slow);
                    if (serving.contains(slow)) {
                        asked.add(time);
                        slow.service.sync(asked::poll);
                    }
                    cluster.passExactly(tenth);
                    if (interrupted.remove(slow)) {
                        asked.clear();
                    }
                    assertTrue(
                            asked.isEmpty() || time - asked.peek() <= 45, tenthsPerSync + " tenths, leader: " + leads);
                    if (time % tenthsPerSync == 0) {
                        slow.continueLog();
                        slow.stallLog();
                    }
                }
                slow.continueLog();
                settle();
                interrupted.clear();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aShortPauseOfAllServersCostsNoClient(TestAdapters protocol) {
        start(protocol);
        BooleanSupplier answered = write(server(false));

        TestAdapters.NODES.forEach(id -> cluster.jump(id, 5 * SECOND));

        assertTrue(cluster.until(answered, SECOND));
        settle();
        assertEquals(List.of(), interrupted);
    }

    @ParameterizedTest
    @EnumSource
    void endlessPausesDoNotKeepClientsAtAServerThatIsCutOff(TestAdapters protocol) {
        start(protocol);
        Running follower = server(false);
        cluster.isolate(cluster.id(follower));

        for (int pauses = 0; pauses < 11; pauses++) {
            cluster.jump(cluster.id(follower), 3 * SECOND / 2);
            cluster.pass(SECOND / 2);
        }

        assertEquals(List.of(follower), interrupted);
    }
}
