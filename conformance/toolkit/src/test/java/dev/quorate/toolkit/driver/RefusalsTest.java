package dev.quorate.toolkit.driver;

import static dev.quorate.toolkit.driver.SmallSpecs.assertHas;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.checker.model.BadInputException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RefusalsTest {
    @Test
    void anAuditWhoseTimeIsOverEndsUndecided() {
        auditWithin(Duration.ofDays(1));
        assertHas("cannot tell whether", assertThrows(BadInputException.class, () -> auditWithin(Duration.ofDays(-1))));
    }

    private static void auditWithin(Duration limit) {
        Run.Setting nothingToRun = new Run.Setting(null, null, null, null, true);
        Coverage coverage = new Coverage(nothingToRun);
        new Refusals(nothingToRun, new Shrinker(nothingToRun, limit)).audit(coverage);
    }
}
