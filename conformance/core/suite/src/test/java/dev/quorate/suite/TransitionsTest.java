package dev.quorate.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.check.CodeChecks;
import org.junit.jupiter.api.Test;

/** The first tier's case of the whole chain: TLC's own search checks a spec, and the code takes each transition. */
class TransitionsTest {
    @Test
    void theCodeTakesEachTransitionThatTlcFinds() {
        Checks byBoth = Repository.checks(TlcOptions.DEFAULT.withWorkers(1)).byBoth();
        ModelOutcome outcome =
                new CodeChecks(byBoth, Repository.TRACES).conform(Repository.model("raft/tiny-votes"), line -> {});
        assertEquals(Status.OK, outcome.status(), outcome.problems()::toString);
        assertTrue(outcome.byTlc().isPresent() && outcome.report().isPresent());
    }
}
