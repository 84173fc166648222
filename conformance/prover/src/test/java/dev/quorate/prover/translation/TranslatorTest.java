package dev.quorate.prover.translation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.value.Value;
import dev.quorate.prover.NeedsSolver;
import dev.quorate.prover.logic.Solver;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Operator;
import dev.quorate.prover.translation.Sample.Case;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the translation of random expressions with TLC's evaluator, in random states. */
@NeedsSolver
class TranslatorTest {
    private static final int SEEDS = Integer.getInteger("seeds", Boolean.getBoolean("quorate.full") ? 12 : 1);
    private static final int EXPRESSIONS = 400;

    @TempDir
    Path folder;

    @Tag("sized")
    @Test
    void whereverAnExpressionIsDefinedItsTranslationHasTlcsValue() {
        Set<Operator> missing = EnumSet.allOf(Operator.class);
        List<Value> agreed = new ArrayList<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Sample.with(folder, seed, EXPRESSIONS, 1 + (seed + 1) % 3, (spec, texts) -> {
                for (Case each :
                        new Sample(spec, texts, new Translator(spec)).cases().toList()) {
                    assertTrue(each.isRight(), each::toString);
                    each.translated().ifPresent(agreed::add);
                    missing.removeIf(operator ->
                            each.translated().isPresent() && each.expr().uses(operator));
                }
            });
        }
        assertEquals(
                Set.of(
                        Operator.UNKNOWN,
                        Operator.ALWAYS,
                        Operator.STUTTERING,
                        Operator.PRIME,
                        Operator.LIVENESS,
                        Operator.FAIRNESS),
                missing);
        int all = SEEDS * EXPRESSIONS * Sample.STATES;
        assertTrue(agreed.size() > all * 2 / 3, agreed.size() + " of " + all + " are defined");
        assertTrue(Collections.frequency(agreed, Value.of(true)) > all / 10, "too few are true");
        assertTrue(Collections.frequency(agreed, Value.of(false)) > all / 10, "too few are false");
    }

    @Tag("full")
    @Test
    void eachPlantedBugIsFound() {
        Sample.with(folder, 0, 3 * EXPRESSIONS, 1, (spec, texts) -> {
            for (Bug bug : Bug.values()) {
                Sample sample = new Sample(spec, texts, bug.plant(spec));
                assertTrue(sample.cases().anyMatch(each -> !each.isRight()), bug.name());
            }
        });
    }

    @Tag("long")
    @Tag("sized")
    @Test
    void inAKnownStateTheSolverProvesNothingFalseAndMostThatIsTrue() {
        List<Boolean> proved = new ArrayList<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Sample.with(folder, -1 - seed, EXPRESSIONS / 2, 2, (spec, texts) -> {
                Sample sample = new Sample(spec, texts, new Translator(spec));
                for (Case each : sample.cases()
                        .filter(one -> one.state() == 0 && one.formula().isPresent())
                        .toList()) {
                    for (boolean claim : List.of(true, false)) {
                        boolean isProved = isProved(sample.facts(each), each, claim);
                        if (each.expected().equals(Optional.of(Value.of(claim)))) {
                            proved.add(isProved);
                        } else {
                            assertFalse(isProved, () -> "proved " + claim + ", but " + each);
                        }
                    }
                }
            });
        }
        int count = Collections.frequency(proved, true);
        assertTrue(count > 50 * SEEDS && count > proved.size() * 2 / 3, count + " of " + proved.size() + " are proved");
    }

    /** Whether the solver shows that a formula is defined and has a value. */
    private static boolean isProved(List<Term> facts, Case one, boolean claim) {
        Term formula = one.formula().orElseThrow();
        return Solver.open(facts, one.defined().and(claim ? formula : formula.not())).stream()
                .allMatch(part -> new Solver(0).proves(facts, part, 300_000));
    }
}
