package dev.quorate.conformance.server.replicas;

import static dev.quorate.harness.simulation.Environment.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.harness.simulation.Profile;
import dev.quorate.server.protocols.SupportedProtocols;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The cores with their timers do not take load for a fault. */
class TimedCoresTest {
    private static final int MEGABYTE = 1_000_000;

    static List<String> protocols() {
        return SupportedProtocols.names();
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void aBusyLeaderStaysAndUsesItsLinks(String protocol) {
        TimedCores cores = busy(protocol, MEGABYTE);
        long term = cores.term(cores.leader().orElseThrow());
        demand(cores, 30 * TimedCores.BANDWIDTH / 2, 30);
        assertEquals(term, cores.term(cores.leader().orElseThrow()));
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void aLeaderIsElectedWhileLongCommandsAreOpen(String protocol) {
        TimedCores cores = busy(protocol, MEGABYTE);
        demand(cores, 50, 30);
        int leader = cores.leader().orElseThrow();
        cores.switchOff(leader);
        cores.switchOff((leader + 1) % 3).run();
        cores.switchOff((leader + 2) % 3).run();
        demand(cores, 100, 30);
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void aDistantFollowerThatIsNeededCatchesUp(String protocol) {
        TimedCores cores = busy(protocol, MEGABYTE / 10);
        int leader = cores.leader().orElseThrow();
        Runnable restart = cores.switchOff((leader + 1) % 3);
        demand(cores, 1000, 60);
        cores.environment.change(Profile.Setting.DELAY, 100);
        cores.switchOff((leader + 2) % 3);
        restart.run();
        demand(cores, 1050, 30);
    }

    /** Once, such a server of Zab won every election, and was given up every time. No bound is promised, but an end. */
    @Tag("full")
    @ParameterizedTest
    @MethodSource("protocols")
    void aMinorityWithLateLinksDoesNotPreventAnElection(String protocol) {
        for (int seed = 1; seed <= 100; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            TimedCores cores = new TimedCores(protocol, seed % 2 == 0 ? 3 : 5, 1, random);
            cores.tell("", "seed " + seed);
            for (int late = cores.size() / 2 + 1; late < cores.size(); late++) {
                for (int other = 0; other < late; other++) {
                    cores.delay(other, late, random.nextLong(2 * SECOND));
                    cores.delay(late, other, random.nextBoolean() ? 0 : random.nextLong(2 * SECOND));
                    if (random.nextInt(4) == 0) {
                        cores.cut(other, late);
                    }
                }
            }
            keepWriting(cores);
            demand(cores, 2, 30);
        }
    }

    /** Once, the first two servers of Zab elected nobody: the first preferred the third, and then gave it up. */
    @ParameterizedTest
    @MethodSource("protocols")
    void aLateServerThatReachesOnlyOneDoesNotPreventAnElection(String protocol) {
        TimedCores cores = new TimedCores(protocol, 3, 1, new SplittableRandom(1));
        keepWriting(cores);
        cores.cut(1, 2);
        cores.cut(2, 1);
        Runnable third = cores.switchOff(2);
        demand(cores, 10, 10);
        Runnable first = cores.switchOff(0);
        cores.environment.await(() -> false, SECOND);
        Runnable second = cores.switchOff(1);
        cores.delay(0, 2, 3 * SECOND / 2);
        first.run();
        third.run();
        cores.environment.await(() -> false, 3 * SECOND);
        second.run();
        demand(cores, 1000, 60);
    }

    /** Three cores that have elected a leader. From now on, clients write as fast as they can. */
    private static TimedCores busy(String protocol, int bytes) {
        TimedCores cores = new TimedCores(protocol, 3, bytes, new SplittableRandom(1));
        cores.environment.await(() -> false, 5 * SECOND);
        keepWriting(cores);
        return cores;
    }

    private static void keepWriting(TimedCores cores) {
        cores.leader().ifPresent(cores::write);
        cores.environment.agenda.in(2000, () -> keepWriting(cores));
    }

    private static void demand(TimedCores cores, long entries, int seconds) {
        if (!cores.environment.await(
                () -> IntStream.range(0, cores.size()).anyMatch(node -> cores.applied(node) >= entries),
                seconds * SECOND)) {
            throw cores.stuck("Progress", "entry %d is not committed within %d s".formatted(entries, seconds));
        }
    }
}
