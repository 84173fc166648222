package tlc2.tool.impl;

import java.util.concurrent.atomic.LongAdder;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.INextStateFunctor;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.Worker;
import tlc2.tool.coverage.CostModel;
import tlc2.util.Context;
import util.Assert;

/**
 * Finds the steps of {@code A \cdot B}: an A step, followed by a B step. This class is in TLC's package, because it calls
 * protected methods.
 *
 * <p>Only conditions on the current state may come before the composition, and nothing after it. Anywhere else, TLC
 * still says that it does not support action composition.
 */
public final class ActionComposition {
    /**
     * The states between two halves of a step. A newer TLC counts them as generated. They are not added to a worker's
     * own count, because TLC takes any increase of that as proof that there is no deadlock.
     */
    private static final LongAdder BETWEEN = new LongAdder();

    private ActionComposition() {}

    /** Adds the states between two halves to TLC's number of generated states. */
    public static long generated(long count) {
        return count + BETWEEN.sum();
    }

    /** Replaces TLC's search for the steps of an operator's application. */
    @SuppressWarnings("ReferenceEquality")
    public static TLCState getNextStates(
            Tool tool,
            Action action,
            OpApplNode formula,
            ActionItemList rest,
            Context context,
            TLCState now,
            TLCState next,
            INextStateFunctor found,
            CostModel costs) {
        boolean composes = BuiltInOPs.getOpCode(formula.getOperator().getName()) == ToolGlobals.OPCODE_cdot
                && rest.isEmpty()
                && next.getUnassigned().size() == next.getVars().length;
        TLCState after = composes
                ? (compose(tool, action, formula, context, now, found, costs) ? next.copy() : next)
                : tool.getNextStatesApplImpl(action, formula, rest, context, now, next, found, costs);
        // TLC goes on with a copy if, and only if, it has found a step.
        if (after != next) {
            Coverage.fired(action, formula);
        }
        return after;
    }

    /** Returns whether there is a step. */
    private static boolean compose(
            Tool tool,
            Action action,
            OpApplNode formula,
            Context context,
            TLCState now,
            INextStateFunctor found,
            CostModel costs) {
        boolean hasStep = false;
        StateVec middles = steps(tool, action, formula.getArgs()[0], context, now, costs);
        if (found instanceof Worker) {
            BETWEEN.add(middles.size());
        }
        for (int i = 0; i < middles.size(); i++) {
            TLCState middle = middles.elementAt(i);
            if (!middle.allAssigned()) {
                Assert.fail("The first action of this composition leaves a variable without a value: " + formula);
            }
            StateVec ends = steps(tool, action, formula.getArgs()[1], context, middle, costs);
            for (int j = 0; j < ends.size(); j++) {
                found.addElement(now, action, ends.elementAt(j));
                hasStep = true;
            }
        }
        return hasStep;
    }

    private static StateVec steps(
            Tool tool, Action action, SemanticNode half, Context context, TLCState from, CostModel costs) {
        StateVec steps = new StateVec(0);
        tool.getNextStates(
                action, half, ActionItemList.Empty, context, from, TLCState.Empty.createEmpty(), steps, costs);
        return steps;
    }
}
