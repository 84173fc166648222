package dev.quorate.prover;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.condition.EnabledIf;

/** Skips tests on a system where z3 does not load. In CI, they fail there. */
@Retention(RetentionPolicy.RUNTIME)
@EnabledIf(value = "dev.quorate.prover.NeedsSolver$Condition#holds", disabledReason = "z3 does not load")
public @interface NeedsSolver {
    final class Condition {
        private Condition() {}

        static boolean holds() {
            return System.getenv("CI") != null || Prover.solver().isPresent();
        }
    }
}
