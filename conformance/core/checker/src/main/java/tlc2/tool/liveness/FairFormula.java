package tlc2.tool.liveness;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import tla2sany.semantic.ExprNode;
import tlc2.util.Context;

/**
 * Gives access to the parts of a formula that TLC derives from a spec's fairness conditions. This class is in TLC's
 * package, because these parts are package-private.
 */
public sealed interface FairFormula {
    /** {@code ENABLED <action>_subscript}. */
    record Enabled(ExprNode action, ExprNode subscript, Context context) implements FairFormula {}

    record Not(LiveExprNode formula) implements FairFormula {}

    record Or(List<LiveExprNode> formulas) implements FairFormula {}

    /** A formula that is evaluated as a whole. */
    record Whole() implements FairFormula {}

    static FairFormula of(LiveExprNode formula) {
        if (formula instanceof LNNeg negation) {
            return new Not(negation.getBody());
        } else if (formula instanceof LNDisj disjunction) {
            List<LiveExprNode> formulas = new ArrayList<>();
            for (int i = 0; i < disjunction.getCount(); i++) {
                formulas.add(disjunction.getBody(i));
            }
            return new Or(formulas);
        } else if (formula instanceof LNStateEnabled enabled) {
            ExprNode subscript = (ExprNode) get(enabled, "subscript");
            if (subscript != null && !(boolean) get(enabled, "isBox")) {
                return new Enabled((ExprNode) get(enabled, "pred"), subscript, enabled.getContext());
            }
        }
        return new Whole();
    }

    private static Object get(LNStateEnabled enabled, String name) {
        try {
            Field field = LNStateEnabled.class.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(enabled);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("unsupported version of TLC: cannot read ENABLED", e);
        }
    }
}
