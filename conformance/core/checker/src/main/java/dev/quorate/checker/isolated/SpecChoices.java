package dev.quorate.checker.isolated;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.EvalControl;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.OpLambdaValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueEnumeration;

/**
 * Finds the choices within an action: the {@code m} of {@code \E m \in msgs : x' = m}, and the new value in {@code x'
 * \in S}. A quantifier without primes is a guard, not a choice.
 *
 * <p>This class computes no steps. It takes a step that TLC has found, and says which choices lead to it. Without a
 * step, it ignores the guards, and so finds the choices that are possible but may be disabled. Of a huge set,
 * it then takes only the first values.
 */
public final class SpecChoices {
    /** One way, on which nothing is chosen. */
    private static final Set<List<Choice>> NO_CHOICE = Set.of(List.of());

    /** How many values are looked at without their guards, at one time. A guard may protect a huge set. */
    private static final int MOST_UNGUARDED = 10_000;

    private final Tool tool;
    private final TLCState from;

    /** The state after the step; {@code TLCState.Empty} if there is no step. */
    private final TLCState to;

    private boolean ignoresConditions;
    private int unguardedLeft;

    /** The value of a bound name, or the new value of a variable. */
    public record Choice(String name, dev.quorate.checker.value.Value value) {}

    /** An arm of an IF or a CASE. The condition of ELSE and OTHER is null. */
    private record Arm(SemanticNode condition, SemanticNode result) {
        static Arm of(SemanticNode pair) {
            SemanticNode[] parts = ((OpApplNode) pair).getArgs();
            return new Arm(parts[0], parts[1]);
        }
    }

    SpecChoices(Tool tool, TLCState from, TLCState to) {
        this.tool = tool;
        this.from = from;
        this.to = to;
    }

    /**
     * The ways through an action. Each lists its choices in the order in which the spec makes them.
     *
     * @param inOtherArms whether to take all arms of an IF or a CASE if the selected one makes no choice. It
     *     must be false if there is a step
     */
    public Set<List<Choice>> of(SpecActions.Call call, boolean inOtherArms) {
        ignoresConditions = inOtherArms;
        unguardedLeft = inOtherArms ? SpecActions.MOST_UNREACHED : MOST_UNGUARDED;
        return ways(call.body(), call.context());
    }

    private Set<List<Choice>> ways(SemanticNode formula, Context context) {
        // TLC makes some instances itself, and gives them no level.
        if (!(formula instanceof SubstInNode) && !isAction(formula, context)) {
            return check(formula, context);
        } else if (formula instanceof LetInNode let) {
            return ways(let.getBody(), context);
        } else if (formula instanceof LabelNode label) {
            return ways(label.getBody(), context);
        } else if (formula instanceof SubstInNode instance) {
            Context inside = context;
            for (Subst each : instance.getSubsts()) {
                inside = inside.cons(each.getOp(), tool.getVal(each.getExpr(), context, false));
            }
            return ways(instance.getBody(), inside);
        }
        if (!(formula instanceof OpApplNode application)) {
            return check(formula, context);
        }
        SemanticNode[] parts = application.getArgs();
        try {
            return switch (application.getOperator().getName().toString()) {
                case "$ConjList", "\\land" -> all(parts, context);
                case "$DisjList", "\\lor" -> any(List.of(parts), context);
                case "$IfThenElse" -> arms(List.of(new Arm(parts[0], parts[1]), new Arm(null, parts[2])), context);
                case "=>" -> ignoresConditions || isTrue(parts[0], context) ? ways(parts[1], context) : NO_CHOICE;
                case "$Case" -> arms(Stream.of(parts).map(Arm::of).toList(), context);
                case "$BoundedExists" -> exists(application, context);
                case "\\in" -> element(application, context);
                default -> definition(application, context);
            };
        } catch (RuntimeException | StackOverflowError e) {
            return unknown();
        }
    }

    /**
     * The ways through a formula that TLC cannot evaluate. It did evaluate all that leads to the step, so the formula
     * is not on the way: for example, {@code x' = "none"} where {@code x'} is a number. Without a step, the formula is
     * behind a false guard, or it needs the next state.
     */
    private Set<List<Choice>> unknown() {
        return hasStep() ? Set.of() : NO_CHOICE;
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean hasStep() {
        return to != TLCState.Empty;
    }

    private Set<List<Choice>> check(SemanticNode formula, Context context) {
        try {
            return !hasStep() || isTrue(formula, context) ? NO_CHOICE : Set.of();
        } catch (RuntimeException e) {
            return unknown();
        }
    }

    private Set<List<Choice>> all(SemanticNode[] conjuncts, Context context) {
        Set<List<Choice>> ways = NO_CHOICE;
        for (int i = 0; i < conjuncts.length && !ways.isEmpty(); i++) {
            Set<List<Choice>> next = ways(conjuncts[i], context);
            if (ignoresConditions && (long) ways.size() * next.size() > MOST_UNGUARDED) {
                return unknown();
            }
            ways = joined(ways, next);
        }
        return ways;
    }

    private Set<List<Choice>> any(List<SemanticNode> disjuncts, Context context) {
        Set<List<Choice>> ways = new LinkedHashSet<>();
        for (SemanticNode disjunct : disjuncts) {
            ways.addAll(ways(disjunct, context));
        }
        return ways;
    }

    /** The ways through the selected arm. If it makes no choice, the other arms may count, too. */
    private Set<List<Choice>> arms(List<Arm> arms, Context context) {
        Optional<Arm> selected = selected(arms, context);
        Set<List<Choice>> ways = new LinkedHashSet<>(
                selected.map(arm -> ways(arm.result, context)).orElseGet(this::unknown));
        if (ignoresConditions && ways.equals(NO_CHOICE)) {
            arms.stream()
                    .filter(arm -> !selected.equals(Optional.of(arm)))
                    .forEach(arm -> ways.addAll(ways(arm.result, context)));
        }
        return ways;
    }

    /** The first arm whose condition holds, as in TLC. Behind a false guard, a condition may have no value. */
    private Optional<Arm> selected(List<Arm> arms, Context context) {
        try {
            return arms.stream()
                    .filter(arm -> arm.condition == null || isTrue(arm.condition, context))
                    .findFirst();
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private Set<List<Choice>> exists(OpApplNode quantifier, Context context) {
        Set<List<Choice>> ways = new LinkedHashSet<>();
        IContextEnumerator each = tool.contexts(quantifier, context, from, to, EvalControl.Clear);
        for (Context bound = each.nextElement(); bound != null; bound = each.nextElement()) {
            if (!hasStep() && --unguardedLeft < 0 && !ways.isEmpty()) {
                break;
            }
            Set<List<Choice>> further = ways(quantifier.getArgs()[0], bound);
            if (further.isEmpty()) {
                continue;
            }
            List<Choice> choices = new ArrayList<>();
            for (FormalParamNode[] names : quantifier.getBdedQuantSymbolLists()) {
                for (FormalParamNode name : names) {
                    choices.add(choice(name, bound.lookup(name)));
                }
            }
            ways.addAll(joined(Set.of(choices), further));
        }
        return ways.isEmpty() ? unknown() : ways;
    }

    private Set<List<Choice>> element(OpApplNode formula, Context context) {
        SymbolNode variable = tool.getPrimedVar(formula.getArgs()[0], context, false);
        if (variable == null) {
            return check(formula, context);
        } else if (hasStep()) {
            return joined(check(formula, context), Set.of(List.of(choice(variable, to.lookup(variable.getName())))));
        }
        Set<List<Choice>> ways = new LinkedHashSet<>();
        ValueEnumeration each = ((Enumerable) tool.eval(formula.getArgs()[1], context, from)).elements();
        for (Value element = each.nextElement(); element != null; element = each.nextElement()) {
            if (--unguardedLeft < 0 && !ways.isEmpty()) {
                break;
            }
            ways.add(List.of(choice(variable, element)));
        }
        return ways.isEmpty() ? unknown() : ways;
    }

    /** Looks into a helper operator, or into an action that was passed to one. */
    private Set<List<Choice>> definition(OpApplNode application, Context context) {
        Object found = tool.lookup(application.getOperator(), context, false);
        if (found instanceof LazyValue argument) {
            return ways(argument.expr, argument.con);
        } else if (found instanceof OpLambdaValue lambda) {
            Context inside = lambda.con;
            for (int i = 0; i < application.getArgs().length; i++) {
                inside = inside.cons(
                        lambda.opDef.getParams()[i], tool.getVal(application.getArgs()[i], context, false));
            }
            return ways(lambda.opDef.getBody(), inside);
        } else if (found instanceof OpDefNode definition
                && definition.getBody() != null
                // Without its guards, a recursion need not end.
                && (hasStep() || !definition.getInRecursive())) {
            return ways(definition.getBody(), tool.getOpContext(definition, application.getArgs(), context, false));
        }
        return check(application, context);
    }

    /** Whether a formula has primes. The parser cannot know that for the parameters of an operator. */
    private boolean isAction(SemanticNode formula, Context context) {
        LevelNode node = (LevelNode) formula;
        return node.getLevel() >= LevelConstants.ActionLevel
                || node.getLevelParams().stream().map(context::lookup).anyMatch(this::isAction);
    }

    private boolean isAction(Object argument) {
        return argument instanceof OpLambdaValue lambda
                ? isAction(lambda.opDef.getBody(), lambda.con)
                : argument instanceof LazyValue lazy && isAction(lazy.expr, lazy.con);
    }

    private boolean isTrue(SemanticNode formula, Context context) {
        return ((BoolValue) tool.eval(formula, context, from, to, EvalControl.Clear)).val;
    }

    private static Choice choice(SymbolNode name, Object value) {
        return new Choice(name.getName().toString(), TlcValues.toValue(TlcMaker.whole(value, null)));
    }

    /** Each of the first ways, followed by each of the second. */
    private static Set<List<Choice>> joined(Set<List<Choice>> first, Set<List<Choice>> second) {
        Set<List<Choice>> ways = new LinkedHashSet<>();
        first.forEach(start -> second.forEach(
                end -> ways.add(Stream.concat(start.stream(), end.stream()).toList())));
        return ways;
    }
}
