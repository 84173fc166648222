package dev.quorate.conformance.server.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.server.processes.FaultSchedule.Fault;
import dev.quorate.conformance.server.processes.FaultSchedule.Kind;
import dev.quorate.conformance.server.processes.FaultSchedule.Sequence;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A {@link FaultSchedule} depends only on its seed, and contains all kinds of faults. */
class FaultScheduleTest {
    private static final int MINUTE_MILLIS = 60_000;
    private static final int SERVERS = 3;

    private static List<Fault> faults(FaultSchedule schedule, Sequence sequence) {
        return Stream.generate(() -> schedule.next(sequence)).limit(300).toList();
    }

    @Test
    void faultsFollowFromTheSeed() {
        FaultSchedule one = new FaultSchedule(5);
        FaultSchedule same = new FaultSchedule(5);
        List<Fault> kills = faults(one, Sequence.KILLS);
        // In another order, because the sequences do not depend on each other.
        assertEquals(faults(one, Sequence.CUTS), faults(same, Sequence.CUTS));
        assertEquals(kills, faults(same, Sequence.KILLS));
        assertNotEquals(kills, faults(new FaultSchedule(6), Sequence.KILLS));
    }

    @Test
    void aMinuteHasMoreThanFiftyKills() {
        for (long seed = 1; seed <= 20; seed++) {
            FaultSchedule schedule = new FaultSchedule(seed);
            int kills = 0;
            for (long time = 0; time < MINUTE_MILLIS; ) {
                Fault next = schedule.next(Sequence.KILLS);
                time += next.gapMillis();
                kills += next.kind() == Kind.KILL_ALL ? SERVERS : 1;
            }
            assertTrue(kills >= 60, "some kills wait for answers, and " + kills + " leave little time for that");
        }
    }

    @Test
    void allKindsOfFaultsComeAndNoneLastsLong() {
        FaultSchedule schedule = new FaultSchedule(1);
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        for (Sequence sequence : Sequence.values()) {
            List<Fault> faults = faults(schedule, sequence);
            faults.forEach(fault -> kinds.add(fault.kind()));
            assertTrue(faults.stream().anyMatch(Fault::hitsLeader), "no fault hits the leader");
            assertTrue(faults.stream()
                    .allMatch(fault -> fault.gapMillis() > 0 && fault.millis() >= 0 && fault.millis() <= 6_000));
        }
        assertEquals(EnumSet.allOf(Kind.class), kinds);
    }
}
