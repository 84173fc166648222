package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.isolated.engine.Formula.Conjunct;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Several formulas about states, for one worker. Remembers that the conjuncts that read no sets hold together, under the
 * values of all cells that they read. Many states differ only in other cells, or in sets such as the network, which have
 * too many values to remember.
 */
final class StateRules {
    private final Worker worker;
    private final Layout layout;
    private final Conjunct[] conjuncts;

    /** The bits of the cells that the conjuncts without sets had read at the time of {@link #readings}. */
    private long bits;

    /** The count of {@link Expressions#readings}. Another worker may have checked the state before, and read more. */
    private int readings;

    private int[] cells;

    /** The conjuncts that have read sets. */
    private Conjunct[] ofSets;

    /** The values of {@link #cells} for which the other conjuncts hold. Null until the formulas have held once. */
    private KeyCache known;

    StateRules(Worker worker, List<Formula> formulas) {
        this.worker = worker;
        layout = worker.expressions.layout();
        conjuncts = formulas.stream()
                .flatMap(formula -> Arrays.stream(formula.conjuncts()))
                .toArray(Conjunct[]::new);
    }

    /** Whether all formulas hold in a state. From then on, each conjunct knows the cells that it reads there. */
    boolean hold(int[] state) {
        boolean isKnown = known != null && keyOf(state).contains();
        for (Conjunct conjunct : isKnown ? ofSets : conjuncts) {
            if (!conjunct.holds(worker, state, state)) {
                return false;
            }
        }
        if (!isKnown) {
            learn(state);
        }
        return true;
    }

    /** Whether all formulas hold in a state, given that these very formulas were found to hold in the previous one. */
    boolean stillHold(int[] after, long changes) {
        if (known != null && (isUnaffected(changes) || keyOf(after).contains())) {
            return stillHold(ofSets, after, changes);
        } else if (!stillHold(conjuncts, after, changes)) {
            return false;
        }
        learn(after);
        return true;
    }

    private boolean isUnaffected(long changes) {
        return (bits & changes) == 0 && readings == worker.expressions.readings.get();
    }

    private boolean stillHold(Conjunct[] some, int[] after, long changes) {
        for (Conjunct conjunct : some) {
            if ((conjunct.cells() & changes) != 0 && !conjunct.holds(worker, after, after)) {
                return false;
            }
        }
        return true;
    }

    private void learn(int[] state) {
        readings = worker.expressions.readings.get();
        long read = 0;
        List<Conjunct> withSets = new ArrayList<>();
        for (Conjunct conjunct : conjuncts) {
            // Only once, because another worker may add to them.
            long own = conjunct.cells();
            if ((own & layout.sets) == 0) {
                read |= own;
            } else {
                withSets.add(conjunct);
            }
        }
        if (known == null || read != bits || withSets.size() != ofSets.length) {
            // Old keys are about other cells, so they must go.
            bits = read;
            cells = layout.cellsOf(read);
            known = new KeyCache(cells.length);
            ofSets = withSets.toArray(Conjunct[]::new);
        }
        keyOf(state).add();
    }

    private KeyCache keyOf(int[] state) {
        for (int i = 0; i < cells.length; i++) {
            known.key[i] = state[cells[i]];
        }
        return known;
    }
}
