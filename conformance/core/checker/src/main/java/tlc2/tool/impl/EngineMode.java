package tlc2.tool.impl;

import java.util.List;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;
import tlc2.tool.INextStateFunctor;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;
import tlc2.util.Context;
import tlc2.value.impl.Applicable;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.Value;

/**
 * What TLC's evaluator does differently for the engine. This class is in TLC's package, because it calls a protected
 * method.
 */
public final class EngineMode {
    /** Off by default, so that TLC's own search stays independent of the engine. */
    private static final ThreadLocal<Boolean> IS_ON = ThreadLocal.withInitial(() -> false);

    private EngineMode() {}

    /** Turns the mode on or off for this thread. */
    public static void set(boolean value) {
        IS_ON.set(value);
    }

    public static boolean isOn() {
        return IS_ON.get();
    }

    /**
     * The states that the conjunction of some formulas leads to, as TLC finds them. Variables may be left unassigned.
     *
     * @param enough it stops after this many. TLC repeats a step for each way in which a condition holds, and there may be billions
     */
    public static StateVec nextStates(Tool tool, List<Action> conjuncts, TLCState now, int enough) {
        ActionItemList rest = ActionItemList.Empty;
        for (int i = conjuncts.size() - 1; i > 0; i--) {
            rest = rest.cons(conjuncts.get(i), i);
        }
        Action first = conjuncts.get(0);
        Steps found = new Steps(new StateVec(0), enough);
        try {
            tool.getNextStates(first, first.pred, rest, first.con, now, TLCState.Empty.createEmpty(), found, first.cm);
        } catch (Enough stop) {
            // The only way to end TLC's search.
        }
        return found.states;
    }

    private record Steps(StateVec states, int enough) implements INextStateFunctor {
        @Override
        public Object addElement(TLCState now, Action action, TLCState next) {
            return addElement(next);
        }

        @Override
        public Object addElement(TLCState next) {
            if (states.addElement(next).size() == enough) {
                throw new Enough();
            }
            return states;
        }
    }

    private static final class Enough extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Enough() {
            super(null, null, false, false);
        }
    }

    /** A definition of a LET around an action. Only its value is remembered; as an action, TLC evaluates it again. */
    public static final class Definition extends LazyValue {
        private static final long serialVersionUID = 1L;

        private Definition(SemanticNode body, Context context, CostModel costs) {
            super(body, context, costs);
        }
    }

    /**
     * Refuses {@code ToString} of a set or a function. Its text shows how the value was computed, such as {@code 1..2} or
     * {@code {1, 2}}, and the engine keeps only one form of each value.
     */
    public static void checkToString(Value value) {
        if (isOn() && (value instanceof Enumerable || value instanceof Applicable)) {
            throw new IllegalArgumentException("ToString of " + value + " depends on how the value was computed");
        }
    }

    /**
     * Replaces TLC's step from a formula, which may be a LET, to its body. TLC remembers the definitions of other LETs. Those
     * around an action it evaluates again at each use, which takes exponential time if they use each other.
     */
    public static TLCState getNextStates(
            Tool tool,
            Action action,
            SemanticNode body,
            ActionItemList rest,
            Context context,
            TLCState now,
            TLCState next,
            INextStateFunctor found,
            CostModel costs,
            SemanticNode formula) {
        Context inside = context;
        if (formula instanceof LetInNode let && isOn()) {
            for (OpDefNode definition : let.getLets()) {
                if (definition.getArity() == 0 && definition.getLevel() <= LevelConstants.VariableLevel) {
                    inside = inside.cons(definition, new Definition(definition.getBody(), inside, costs));
                }
            }
        }
        return tool.getNextStates(action, body, rest, inside, now, next, found, costs);
    }
}
