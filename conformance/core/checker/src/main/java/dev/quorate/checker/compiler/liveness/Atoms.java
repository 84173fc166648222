package dev.quorate.checker.compiler.liveness;

import dev.quorate.checker.compiler.code.Machine;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Evaluates formulas without temporal operators on the steps of a graph, on demand. Each state is asked only once. */
final class Atoms {
    private static final int NONE = -2;

    private final Machine machine;
    private final StateGraph graph;
    private final Map<Term, Condition> conditions = new HashMap<>();
    private int loadedState = NONE;
    private int loadedStep = NONE;

    /** A formula, ready to be evaluated. */
    interface Condition {
        boolean holds(int state, int step);
    }

    /** @param terms the roots of the machine's program */
    Atoms(Machine machine, List<Term> terms, StateGraph graph) {
        this.machine = machine;
        this.graph = graph;
        for (int i = 0; i < terms.size(); i++) {
            conditions.put(terms.get(i), terms.get(i).reads().has(Slot.Kind.NEXT) ? onSteps(i) : onStates(i));
        }
    }

    /** The state in which the last evaluation has happened. */
    int lastState() {
        return loadedState;
    }

    Condition of(Formula formula) {
        if (formula instanceof Formula.Atom(Term term, boolean isTrue)) {
            Condition atom = Objects.requireNonNull(conditions.get(term));
            return isTrue ? atom : (state, step) -> !atom.holds(state, step);
        }
        Condition[] parts = formula.parts().stream().map(this::of).toArray(Condition[]::new);
        boolean decisive = formula instanceof Formula.Or;
        return (state, step) -> {
            for (Condition part : parts) {
                if (part.holds(state, step) == decisive) {
                    return decisive;
                }
            }
            return !decisive;
        };
    }

    private Condition onStates(int root) {
        BitSet answers = new BitSet();
        BitSet known = new BitSet();
        return (state, _) -> {
            if (!known.get(state)) {
                load(state);
                if (machine.holds(root)) {
                    answers.set(state);
                }
                known.set(state);
            }
            return answers.get(state);
        };
    }

    private Condition onSteps(int root) {
        return (state, step) -> {
            load(state);
            if (step != loadedStep) {
                loadedStep = step;
                graph.loadStep(machine, state, step);
            }
            return machine.holds(root);
        };
    }

    private void load(int state) {
        if (state != loadedState) {
            loadedState = state;
            loadedStep = NONE;
            graph.loadState(machine, state);
        }
    }
}
