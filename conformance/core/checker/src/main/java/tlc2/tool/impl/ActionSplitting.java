package tlc2.tool.impl;

import java.util.function.Supplier;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tlc2.corrections.Randoms;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;
import tlc2.util.Context;
import tlc2.value.IValue;

/**
 * While TLC reads a spec, it makes an action for each value of {@code \E t \in 1..2000000000}. The check of a log needs
 * none of them, and turns that off.
 */
public final class ActionSplitting {
    private static boolean isOff;

    private ActionSplitting() {}

    /** Reads a spec in this copy of TLC, which then keeps each quantifier in one action. */
    public static <T> T without(Supplier<T> reading) {
        isOff = true;
        try {
            return reading.get();
        } finally {
            isOff = false;
        }
    }

    /** Replaces TLC's list of the values of a quantifier. After an exception, TLC does not split it. */
    public static ContextEnumerator contexts(
            Tool tool,
            OpApplNode quantifier,
            Context context,
            TLCState now,
            TLCState next,
            int control,
            CostModel costs) {
        if (isOff) {
            throw new UnsupportedOperationException("actions are not split");
        }
        return Randoms.unlessDrawn(() -> tool.contexts(quantifier, context, now, next, control, costs));
    }

    /** The same for an argument of an action. */
    public static IValue argument(Tool tool, SemanticNode argument, Context context, TLCState none, CostModel costs) {
        return Randoms.unlessDrawn(() -> tool.eval(argument, context, none, costs));
    }
}
