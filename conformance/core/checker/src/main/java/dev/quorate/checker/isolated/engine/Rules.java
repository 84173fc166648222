package dev.quorate.checker.isolated.engine;

import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;

/**
 * The conditions of a model on states and steps. Thread-safe.
 *
 * @param invariants must hold in every state
 * @param constraints limit the states
 * @param stepConstraints limit the steps
 * @param properties must hold in every step
 */
record Rules(
        List<Formula> invariants, List<Formula> constraints, List<Formula> stepConstraints, List<Formula> properties) {
    static Rules of(Worker worker) {
        Tool tool = worker.expressions.tool();
        return new Rules(
                Arrays.stream(tool.getInvariants())
                        .map(each -> Formula.ofStates(worker, each.pred, each.con))
                        .toList(),
                Arrays.stream(tool.getModelConstraints())
                        .map(each -> Formula.ofStates(worker, each, Context.Empty))
                        .toList(),
                Arrays.stream(tool.getActionConstraints())
                        .map(each -> Formula.ofSteps(worker, each, Context.Empty))
                        .toList(),
                Arrays.stream(tool.getImpliedActions())
                        .map(each -> Formula.ofSteps(worker, each.pred, each.con))
                        .toList());
    }

    /** The first invariant that does not hold in a state. */
    OptionalInt violatedBy(Worker worker, int[] state) {
        for (int i = 0; i < invariants.size(); i++) {
            if (!invariants.get(i).holds(worker, state)) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    /** Whether the constraints allow an initial state. */
    boolean allow(Worker worker, int[] state) {
        boolean isIn = true;
        for (Formula constraint : constraints) {
            isIn &= constraint.holds(worker, state);
        }
        return isIn;
    }
}
