package tlc2.corrections;

import tla2sany.semantic.AtNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;

/**
 * For {@code @}, TLC takes the old value of the EXCEPT that it has entered last. That is the wrong one in an operator
 * that one EXCEPT defines and another calls.
 */
public final class OldValues {
    private record Old(OpApplNode except, Object value, Context outside) {}

    private OldValues() {}

    /** Replaces the binding of any name by an expression. */
    public static Context bind(Context context, SymbolNode name, Object value, OpApplNode expression) {
        return context.cons(name, ToolGlobals.EXCEPT_AT.equals(name) ? new Old(expression, value, context) : value);
    }

    /** Replaces the search for the value of {@code @}. */
    public static Object lookUp(Context context, SymbolNode name, SemanticNode at) {
        Old old = (Old) context.lookup(name);
        return old.except.equals(((AtNode) at).getExceptRef()) ? old.value : lookUp(old.outside, name, at);
    }
}
