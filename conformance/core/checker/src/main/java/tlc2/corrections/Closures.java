package tlc2.corrections;

import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Set;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.EvalControl;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateFun;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.MethodValue;
import tlc2.value.impl.OpLambdaValue;
import util.Assert;

/**
 * Issue 725. Inside ENABLED, a primed variable is bound by the ENABLED, so the substitution of an INSTANCE does not apply
 * to it. TLC forgets this for expressions that it evaluates later: a LAMBDA, a lazy function, an operator's argument.
 */
public final class Closures {
    private Closures() {}

    /** Whether a value is an operator that TLC can apply to values, in TLA+ or in Java. */
    public static boolean isOperator(Object value) {
        return value instanceof OpLambdaValue || value instanceof MethodValue;
    }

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
        return context.lookup(name, isVariable(name));
    }

    /**
     * The context inside ENABLED. Arguments and LET definitions from outside bring their own contexts along, which must
     * be inside the ENABLED as well.
     */
    public static Context enterEnabled(Context context, TLCState now) {
        if (now instanceof TLCStateFun && isInInstance(context)) {
            Assert.fail(
                    "In an instance, TLC cannot evaluate a primed ENABLED within another ENABLED or within fairness.");
        }
        return enter(context, new IdentityHashMap<>());
    }

    private static Context enter(Context context, IdentityHashMap<LazyValue, LazyValue> moved) {
        Context inside = Context.branch(context);
        if (!isInInstance(context)) {
            return inside;
        }
        // A context shows its names only to a search.
        Set<SymbolNode> names = new LinkedHashSet<>();
        context.lookup(name -> {
            names.add(name);
            return false;
        });
        for (SymbolNode name : names) {
            if (name != null && !isVariable(name) && context.lookup(name) instanceof LazyValue lazy) {
                if (!moved.containsKey(lazy)) {
                    moved.put(lazy, new LazyValue(lazy.expr, enter(lazy.con, moved), true, lazy.getCostModel()));
                }
                inside = inside.cons(name, moved.get(lazy));
            }
        }
        return inside;
    }

    /** Whether an instance substitutes a variable. */
    private static boolean isInInstance(Context context) {
        return context.lookupName(name -> name != null && isVariable(name)) != null;
    }

    private static boolean isVariable(SymbolNode name) {
        return name.getKind() == ASTConstants.VariableDeclKind;
    }
}
