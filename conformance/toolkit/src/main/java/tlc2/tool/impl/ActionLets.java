package tlc2.tool.impl;

import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;
import tlc2.tool.INextStateFunctor;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;
import tlc2.util.Context;
import tlc2.value.impl.LazyValue;

/**
 * Lets TLC evaluate the definitions of a LET around an action only once, as it does for a LET around any other
 * expression. Otherwise it evaluates them again at each use, which takes exponential time if they use each other. This
 * class is in TLC's package, because it calls a protected method.
 */
public final class ActionLets {
    /** Off by default, so that TLC's own search stays independent of this shortcut. */
    private static boolean areRemembered;

    private ActionLets() {}

    /** Turns the shortcut on or off for this copy of TLC. */
    public static void remember(boolean isOn) {
        areRemembered = isOn;
    }

    /** Replaces TLC's step from a formula, which may be a LET, to its body. */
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
        if (areRemembered && formula instanceof LetInNode let) {
            for (OpDefNode definition : let.getLets()) {
                if (definition.getArity() == 0 && definition.getLevel() <= LevelConstants.VariableLevel) {
                    inside = inside.cons(definition, new LazyValue(definition.getBody(), inside, costs));
                }
            }
        }
        return tool.getNextStates(action, body, rest, inside, now, next, found, costs);
    }
}
