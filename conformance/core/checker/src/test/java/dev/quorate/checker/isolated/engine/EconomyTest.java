package dev.quorate.checker.isolated.engine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.engine.StepEngine;
import org.junit.jupiter.api.Test;

class EconomyTest {
    private static final long SECOND = 1_000_000_000;

    private final Economy economy = new Economy(StepEngine.Way.FASTER);

    /** The share of a minute that goes to the plain way, if a state takes this many nanoseconds in each. */
    private double plainShare(long withMemos, long plain) {
        long[] spent = new long[2];
        while (spent[0] + spent[1] < 60 * SECOND) {
            long time = economy.portion() * (economy.isPlain() ? plain : withMemos);
            spent[economy.isPlain() ? 1 : 0] += time;
            economy.spent(economy.portion(), 0, time);
        }
        return spent[1] / (60.0 * SECOND);
    }

    @Test
    void oneVerySlowStateEndsTheWarmUp() {
        assertTrue(economy.isLate(SECOND));
        economy.spent(1, 1_000, SECOND);
        assertTrue(economy.isPlain());
    }

    @Test
    void theFasterWayGetsTheTimeAlsoWhenThatChanges() {
        assertTrue(plainShare(1_000, 100_000) < 0.05);
        assertTrue(plainShare(300_000, 100_000) > 0.8);
        assertTrue(plainShare(300_000, 100_000) > 0.9);
        assertTrue(plainShare(10_000, 100_000) < 0.3);
    }
}
