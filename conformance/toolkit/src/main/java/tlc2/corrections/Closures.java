package tlc2.corrections;

import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.EvalControl;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateFun;
import tlc2.util.Context;
import tlc2.value.IValue;

/**
 * Issue 725. Inside ENABLED, a primed variable is bound by the ENABLED, so the substitution of an INSTANCE does not apply
 * to it. TLC forgets this for expressions that it evaluates later: a LAMBDA, a lazy function, an operator's argument.
 */
public final class Closures {
    private Closures() {}

    /**
     * Evaluates the body of a LAMBDA or of a lazy function. TLC passes the flags of the caller. The right flags follow
     * from the states that the body has captured, because only ENABLED uses a {@code TLCStateFun}.
     */
    public static IValue evaluate(
            ITool tool, SemanticNode body, Context context, TLCState now, TLCState next, int control) {
        int own = control & ~(EvalControl.Enabled | EvalControl.Primed);
        if (now instanceof TLCStateFun) {
            own |= EvalControl.Enabled | EvalControl.Primed;
        } else if (next instanceof TLCStateFun) {
            own |= EvalControl.Enabled;
        }
        return tool.eval(body, context, now, next, own);
    }

    /** What an argument that is just a name stands for. For a variable, the search ends at the nearest ENABLED. */
    public static Object lookUpArgument(Context context, SymbolNode name) {
        return context.lookup(name, name.getKind() == ASTConstants.VariableDeclKind);
    }
}
