package dev.quorate.prover.isolated;

import java.util.Arrays;
import java.util.List;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.EvalControl;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.IBoolValue;

/** Asks TLC about one step, or about a first state. TLC evaluates no temporal formula, so one is taken apart here. */
record TlcStep(Tool tool, TLCState from, TLCState to, boolean isFirst) {
    /** @throws RuntimeException if TLC cannot evaluate it */
    boolean isAllowedBy(ExprNode formula) {
        return isTemporal(formula, Context.Empty)
                ? conjunctsHold(formula, Context.Empty)
                : holds(formula, Context.Empty);
    }

    private boolean conjunctsHold(ExprNode formula, Context context) {
        if (!isTemporal(formula, context)) {
            return !isFirst || holds(formula, context);
        } else if (formula instanceof SubstInNode instance) {
            Context inner = context;
            for (Subst each : instance.getSubsts()) {
                inner = inner.cons(each.getOp(), tool.getVal(each.getExpr(), context, false));
            }
            return conjunctsHold(instance.getBody(), inner);
        }
        OpApplNode node = (OpApplNode) formula;

        List<ExprNode> operands =
                Arrays.stream(node.getArgs()).map(ExprNode.class::cast).toList();
        return switch (node.getOperator().getName().toString()) {
            case "$ConjList", "\\land" -> operands.stream().allMatch(each -> conjunctsHold(each, context));
            // An invariant in a specification would also have to hold after the step. TLC cannot evaluate it whole.
            case "[]" ->
                operands.get(0).getLevel() < LevelConstants.ActionLevel
                        ? holds(node, context)
                        : (isFirst || holds(operands.get(0), context));
            default ->
                (tool.lookup(node.getOperator(), context, false) instanceof OpDefNode definition
                                && definition.getBody() != null)
                        ? conjunctsHold(definition.getBody(), withArguments(definition, operands, context))
                        : (isFairness(node, context) || holds(node, context));
        };
    }

    /** Fairness forbids no step. Any other temporal formula might, and TLC cannot evaluate it. */
    private boolean isFairness(SemanticNode formula, Context context) {
        return formula instanceof OpApplNode node
                && switch (node.getOperator().getName().toString()) {
                    case "$WF", "$SF" -> true;
                    case "$BoundedForall", "$ConjList", "\\land" ->
                        Arrays.stream(node.getArgs()).allMatch(part -> isFairness(part, context));
                    default ->
                        tool.lookup(node.getOperator(), context, false) instanceof OpDefNode definition
                                && !definition.getInRecursive()
                                && isFairness(Expander.withoutInstances(definition.getBody()), context);
                };
    }

    private Context withArguments(OpDefNode definition, List<ExprNode> arguments, Context outer) {
        Context inner = outer;
        for (int i = 0; i < arguments.size(); i++) {
            if (isTemporal(arguments.get(i), outer)) {
                throw new UnsupportedOperationException("its uses could be taken for an initial predicate");
            }
            inner = inner.cons(definition.getParams()[i], tool.getVal(arguments.get(i), outer, false));
        }
        return inner;
    }

    /** The parser does not know what the model replaces. */
    private boolean isTemporal(ExprNode formula, Context context) {
        return Math.max(formula.getLevel(), tool.getLevelBound(formula, context, tool.getId()))
                == LevelConstants.TemporalLevel;
    }

    private boolean holds(ExprNode formula, Context context) {
        return ((IBoolValue) tool.eval(formula, context, from, to, EvalControl.Clear)).getVal();
    }
}
