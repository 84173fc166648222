package dev.quorate.checker.isolated.engine;

import java.util.List;
import java.util.OptionalInt;

/**
 * Several formulas about steps, for one worker. Remembers for which steps they all hold, under everything that they have
 * read of a step. If they read a set, which has too many values to remember, nothing is remembered.
 */
final class StepRules {
    private final List<Formula> formulas;
    private final Formula.Steps[] steps;
    private final Layout layout;

    /** The bits of the cells whose values the formulas have read so far. */
    private long valueBits;

    /** Those of the other cells that they have read. Of these, they only know whether a step changes them. */
    private long comparedBits;

    private int[] values;
    private int[] compared;

    /** The steps for which all formulas hold; null if nothing is remembered. */
    private KeyCache known;

    StepRules(Worker worker, List<Formula> formulas) {
        this.formulas = formulas;
        steps = formulas.stream().map(formula -> formula.new Steps(worker)).toArray(Formula.Steps[]::new);
        layout = worker.expressions.layout();
    }

    /** The first formula that a step violates. */
    OptionalInt violatedBy(int[] before, int[] after, long changes) {
        if (steps.length == 0 || (known != null && keyOf(before, after).contains())) {
            return OptionalInt.empty();
        }
        for (int i = 0; i < steps.length; i++) {
            if (!steps[i].holds(before, after, changes)) {
                return OptionalInt.of(i);
            }
        }
        if ((valueBits & layout.sets) == 0) {
            learn(before, after);
        }
        return OptionalInt.empty();
    }

    private void learn(int[] before, int[] after) {
        long read = 0;
        long seen = 0;
        for (Formula formula : formulas) {
            read |= formula.values();
            seen |= formula.cells();
        }
        if (known == null || read != valueBits || (seen & ~read) != comparedBits) {
            // Old keys are about other cells, so they must go.
            valueBits = read;
            comparedBits = seen & ~read;
            values = layout.cellsOf(valueBits);
            compared = layout.cellsOf(comparedBits);
            known = (read & layout.sets) == 0 ? new KeyCache(2 * values.length + compared.length) : null;
        }
        if (known != null) {
            keyOf(before, after).add();
        }
    }

    private KeyCache keyOf(int[] before, int[] after) {
        int at = 0;
        for (int cell : values) {
            known.key[at++] = before[cell];
            known.key[at++] = after[cell];
        }
        for (int cell : compared) {
            known.key[at++] = layout.cells[cell].table.difference(before[cell], after[cell]).number;
        }
        return known;
    }
}
