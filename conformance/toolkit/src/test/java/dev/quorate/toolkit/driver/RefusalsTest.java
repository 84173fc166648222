package dev.quorate.toolkit.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RefusalsTest {
    @Test
    void anAuditWhoseTimeIsOverSaysSoInTheReport() {
        assertEquals("", afterAnAuditWithin(Duration.ofDays(1)));
        assertEquals(
                "\n  not finished in time: ruling out refusals that state() does not show",
                afterAnAuditWithin(Duration.ofDays(-1)));
    }

    private static String afterAnAuditWithin(Duration limit) {
        Run.Setting nothingToRun = new Run.Setting(null, null, null, null, true);
        Coverage coverage = new Coverage(nothingToRun);
        new Refusals(nothingToRun, new Shrinker(nothingToRun, limit)).audit(coverage);
        return coverage.unfinished();
    }
}
