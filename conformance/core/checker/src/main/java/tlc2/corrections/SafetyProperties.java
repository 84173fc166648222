package tlc2.corrections;

import dev.quorate.checker.isolated.SpecActions;
import dev.quorate.checker.isolated.engine.Definitions;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.tool.impl.OpDefEvaluator;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.util.Vect;
import tlc2.value.IValue;
import tlc2.value.impl.BoolValue;

/**
 * TLC takes {@code \A i \in S : []P(i)} for liveness, and so looks only at fair behaviours. With a CONSTRAINT there may be
 * none. Here such parts of a property are checked as safety, too.
 */
public final class SafetyProperties {
    /** The definition of each conjunct that TLC will come to. It would name one only by its place. */
    private static final IdentityHashMap<SemanticNode, String> OWNERS = new IdentityHashMap<>();

    private SafetyProperties() {}

    /** Called for each conjunct of a property. It adds to TLC's list of invariants. */
    public static void add(
            String name,
            ExprNode formula,
            tlc2.util.List instances,
            OpDefEvaluator spec,
            Vect<Action> invariants,
            Vect<String> invariantNames) {
        String property = Objects.requireNonNullElse(OWNERS.remove(formula), name);
        if (is(formula, "$ConjList") || is(formula, "\\land")) {
            Stream.of(((OpApplNode) formula).getArgs()).forEach(part -> OWNERS.put(part, property));
        }
        boolean isOpaque = formula instanceof LetInNode
                || (formula instanceof OpApplNode outer
                        && (is(outer, "$BoundedForall")
                                || is(outer, "=>")
                                || is(outer, "$IfThenElse")
                                || (outer.getArgs().length > 0
                                        && outer.getOperator().getKind() == ASTConstants.UserDefinedOpKind)));
        if (isOpaque && instances.isEmpty()) {
            always((Tool) spec, formula, Context.Empty, part -> {
                invariants.addElement(part);
                invariantNames.addElement(property);
            });
        }
    }

    /** Finds each P of a conjunct {@code []P}, where P is about a state. With a step, TLC refuses the property. */
    private static void always(Tool tool, SemanticNode formula, Context context, Consumer<Action> found) {
        if (formula instanceof LetInNode let) {
            always(tool, let.getBody(), context, found);
        } else if (formula instanceof OpApplNode application
                && application.getLevel() == LevelConstants.TemporalLevel) {
            try {
                parts(tool, application, context, found);
            } catch (RuntimeException notConstant) {
                // The check of liveness still has this part.
            }
        }
    }

    private static void parts(Tool tool, OpApplNode formula, Context context, Consumer<Action> found) {
        ExprOrOpArgNode[] parts = formula.getArgs();
        if (is(formula, "[]")) {
            if (tool.getLevelBound(parts[0], context, tool.getId()) < LevelConstants.ActionLevel) {
                found.accept(new Action(parts[0], context));
            }
        } else if (is(formula, "$ConjList") || is(formula, "\\land")) {
            Stream.of(parts).forEach(part -> always(tool, part, context, found));
        } else if (is(formula, "=>") || is(formula, "$IfThenElse")) {
            int chosen = ((BoolValue) constant(tool, parts[0], context)).val ? 1 : 2;
            if (chosen < parts.length) {
                always(tool, parts[chosen], context, found);
            }
        } else if (is(formula, "$BoundedForall")) {
            SpecActions.contexts(tool, formula, context, TLCState.Empty)
                    .forEach(each -> always(tool, parts[0], each, found));
        } else if (tool.lookup(formula.getOperator(), context, false) instanceof OpDefNode definition
                && definition.getBody() != null
                && !definition.getInRecursive()) {
            Context inside = context;
            for (int i = 0; i < parts.length; i++) {

                inside = inside.cons(definition.getParams()[i], constant(tool, parts[i], context));
            }
            always(tool, definition.getBody(), inside, found);
        }
    }

    private static IValue constant(Tool tool, SemanticNode expression, Context context) {
        if (Definitions.dependsOnState(tool, expression, context)) {
            throw new IllegalArgumentException("this depends on the state");
        }
        IValue value = tool.eval(expression, context, TLCState.Empty);
        try {
            return value.initialize();
        } catch (RuntimeException infinite) {
            return value;
        }
    }

    private static boolean is(SemanticNode formula, String operator) {
        return formula instanceof OpApplNode application
                && application.getOperator().getName().equals(operator);
    }
}
