package dev.quorate.checker.isolated;

import java.util.ArrayList;
import java.util.List;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.EvalControl;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;

/** The contexts in which TLC evaluates the parts of an action. */
public final class SpecActions {
    private SpecActions() {}

    /** The context inside an instance of a module, whose variables and constants stand for expressions. */
    public static Context inside(Tool tool, SemanticNode formula, Context context) {
        Context inside = context;
        if (formula instanceof SubstInNode instance) {
            for (Subst each : instance.getSubsts()) {
                inside = inside.cons(each.getOp(), tool.getVal(each.getExpr(), context, false));
            }
        }
        return inside;
    }

    /**
     * The contexts that a quantifier creates, one for each choice of bound values. The values in them are never lazy.
     */
    public static List<Context> contexts(Tool tool, OpApplNode quantifier, Context context, TLCState state) {
        return contexts(tool, quantifier, context, state, Integer.MAX_VALUE);
    }

    /** The same, but at most {@code most} contexts. */
    public static List<Context> contexts(Tool tool, OpApplNode quantifier, Context context, TLCState state, int most) {
        List<Context> found = new ArrayList<>();
        IContextEnumerator each = tool.contexts(quantifier, context, state, TLCState.Empty, EvalControl.Clear);
        for (Context bound = each.nextElement(); bound != null && found.size() < most; bound = each.nextElement()) {
            Context kept = context;
            for (FormalParamNode[] names : quantifier.getBdedQuantSymbolLists()) {
                for (FormalParamNode name : names) {
                    kept = kept.cons(name, TlcMaker.whole(bound.lookup(name), null));
                }
            }
            found.add(kept);
        }
        return found;
    }
}
