package dev.quorate.server.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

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
}
