package dev.quorate.server.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LagTest {
    private static final long SECOND = 1_000_000;

    /** The leader applies one entry in a second. */
    @ParameterizedTest
    @CsvSource({"0, false", "4, false", "9, true", "1000, true"})
    void aSteadyLagHasASteadyVerdictUntilItEnds(int seconds, boolean isLong) {
        Lag lag = new Lag();
        for (long time = 1; time < 100; time++) {
            lag.look(time * SECOND, Math.max(0, time - seconds), time, false);
            assertEquals(isLong && time > 5, lag.isLong(), "after " + time + " s");
        }
        lag.look(100 * SECOND, 100, 100, false);

        assertFalse(lag.isLong());
    }

    @Test
    void aFetchCountsSoonAndEndsOnlyWhenTheServerIsNear() {
        Lag lag = new Lag();
        lag.look(0, 0, 1, true);
        lag.look(2 * SECOND, 0, 2, true);
        assertTrue(lag.isLong());
        lag.look(4 * SECOND, 1, 3, false);
        assertTrue(lag.isLong());
        lag.look(5 * SECOND, 2, 3, false);
        assertFalse(lag.isLong());
    }
}
