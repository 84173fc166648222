package dev.quorate.prover.translation;

import dev.quorate.prover.logic.Refusal;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Cuts Init or Next into steps, as TLC does: a disjunction, an IF and a CASE branch; {@code \E} gives a parameter; and
 * {@code x' = e} or {@code x' \in S} gives a variable its next value.
 */
public final class Steps {
    /**
     * One path through Init or Next.
     *
     * @param action the name of the definition that it belongs to
     * @param guard when it can be taken
     * @param unknowns the variables of the logic that stand for its choices
     * @param parameters its choices, by the names that the spec gives them
     * @param next the values of the spec's variables after it
     */
    public record Step(
            String action,
            Term guard,
            List<Term> unknowns,
            List<Map.Entry<String, Symbolic>> parameters,
            Map<String, Symbolic> next) {
        private Step of(String name) {
            return new Step(name, guard, unknowns, parameters, next);
        }

        private Step where(Term condition) {
            return new Step(action, guard.and(condition), unknowns, parameters, next);
        }

        private Step choosing(String name, SymbolicSet.Generator choice) {
            return new Step(
                    action,
                    guard.and(choice.guard()),
                    Stream.concat(unknowns.stream(), choice.variables().stream())
                            .toList(),
                    Stream.concat(parameters.stream(), Stream.of(Map.entry(name, choice.element())))
                            .toList(),
                    next);
        }

        private Step setting(String variable, Symbolic value) {
            Map<String, Symbolic> more = new TreeMap<>(next);
            more.put(variable, value);
            return new Step(action, guard, unknowns, parameters, more);
        }
    }

    private final Translator translator;
    private final boolean isInit;
    private final Map<String, Symbolic> before;
    private final Map<String, Term> definedness = new LinkedHashMap<>();
    private final Set<String> actions = new LinkedHashSet<>();
    private final List<Step> all;

    /**
     * The steps of a formula.
     *
     * @param name of the steps that have no name of their own
     * @param before the state before the steps; empty for Init
     * @param variables all must get a value
     */
    public Steps(
            Translator translator, String name, Expr formula, Map<String, Symbolic> before, List<String> variables) {
        this.translator = translator;
        this.before = before;
        isInit = before.isEmpty();
        all = split(formula, new Scope(before), new Step(name, Term.TRUE, List.of(), List.of(), Map.of()), !isInit);
        if (all.isEmpty()) {
            actions.add(name);
        }
        for (Step step : all) {
            actions.add(step.action());
            variables.stream()
                    .filter(each -> !step.next().containsKey(each))
                    .findFirst()
                    .ifPresent(missing -> {
                        throw new Refusal(step.action() + " gives " + missing + " no value").at(formula.place());
                    });
        }
    }

    public List<Step> all() {
        return all;
    }

    /** The names of the actions, also of those that plainly have no step. */
    public List<String> actions() {
        return List.copyOf(actions);
    }

    /** For each action, the condition under which TLA+ fixes all that it evaluates. */
    public Map<String, Term> definedness() {
        return Collections.unmodifiableMap(definedness);
    }

    /** The flag says whether the next definition on the way is an action, and not a part of one. */
    private List<Step> split(Expr expr, Scope scope, Step step, boolean isAbove) {
        if (step.guard().isFalse()) {
            return List.of();
        } else if (!isAboutNext(expr) || isCondition(expr, step)) {
            Step guarded = step.where(formula(expr, scope, step));
            return guarded.guard().isFalse() ? List.of() : List.of(guarded);
        }
        try {
            return branches(expr, scope, step, isAbove);
        } catch (Refusal e) {
            throw e.at(expr.place());
        }
    }

    private List<Step> branches(Expr expr, Scope scope, Step step, boolean isAbove) {
        return switch (expr.operator()) {
            case DEFINITION -> {
                boolean isAction = isAbove && !(isChoice(expr.body()) && namesAnAction(expr.body()));
                yield split(expr.operand(0), scope, isAction ? named(step, expr.name()) : step, isAbove && !isAction);
            }
            case AND -> {
                List<Step> steps = List.of(step);
                for (Expr operand : expr.operands()) {
                    steps = steps.stream()
                            .flatMap(each ->
                                    split(operand, scope, each, isAbove && operand.equals(expr.operand(0))).stream())
                            .toList();
                }
                yield steps;
            }
            case STUTTERING ->
                Stream.of(expr.operand(0), expr.operand(2))
                        .flatMap(each -> split(each, scope, step, isAbove).stream())
                        .toList();
            case OR ->
                expr.operands().stream()
                        .flatMap(each -> split(each, scope, step, isAbove).stream())
                        .toList();
            case IF, CASE -> {
                Term condition = formula(expr.operand(0), scope, step);
                List<Step> steps = new ArrayList<>(split(expr.operand(1), scope, step.where(condition), isAbove));
                steps.addAll(split(expr.operand(2), scope, step.where(condition.not()), isAbove));
                yield steps;
            }
            case PROVIDED -> {
                Term condition = formula(expr.operand(0), scope, step);
                demand(step, condition);
                yield split(expr.operand(1), scope, step.where(condition), isAbove);
            }
            case EXISTS ->
                choices(
                        expr.operand(0).name(),
                        expr.operand(1),
                        scope,
                        step,
                        (element, chosen) ->
                                split(expr.operand(2), scope.withParameter(expr.operand(0), element), chosen, isAbove));
            case IN ->
                choices(
                        target(expr).orElseThrow(),
                        expr.operand(1),
                        scope,
                        step,
                        (element, chosen) -> List.of(chosen.setting(target(expr).orElseThrow(), element)));
            default ->
                List.of(step.setting(
                        target(expr).orElseThrow(),
                        translator.value(expr.operand(1), defined(expr.operand(1), scope, step))));
        };
    }

    private Step named(Step step, String action) {
        actions.add(action);
        return step.of(action);
    }

    private List<Step> choices(
            String name, Expr set, Scope scope, Step step, BiFunction<Symbolic, Step, List<Step>> rest) {
        Scope here = defined(set, scope, step);
        SymbolicSet values = translator.set(set, here);
        if (Shape.needsFunctions(set)) {
            Symbolic any =
                    Shape.of(set, List.of(), type -> translator.set(type, here)).at(List.of());
            return rest.apply(any, step.choosing(name, new SymbolicSet.Generator(List.of(), values.has(any), any)));
        }
        return values.elements().stream()
                .flatMap(each -> rest.apply(each.element(), step.choosing(name, each)).stream())
                .toList();
    }

    /** Whether a formula only chooses among actions. */
    private static boolean isChoice(Expr body) {
        return body.is(Operator.CASE)
                || body.is(Operator.OR)
                || (body.is(Operator.AND) && body.operands().size() == 1 && isChoice(body.operand(0)))
                || (body.is(Operator.EXISTS) && (body.operand(2).is(Operator.DEFINITION) || isChoice(body.operand(2))));
    }

    /** Whether some branch of a formula begins with an action that has a name. */
    private boolean namesAnAction(Expr formula) {
        return formula.is(Operator.DEFINITION)
                ? isAboutNext(formula)
                : switch (formula.operator()) {
                    case AND -> formula.operands().stream().limit(1).anyMatch(this::namesAnAction);
                    case OR, IF, CASE, PROVIDED, EXISTS ->
                        formula.operands().stream().anyMatch(this::namesAnAction);
                    default -> false;
                };
    }

    private boolean isAboutNext(Expr expr) {
        return expr.uses(isInit ? Operator.VARIABLE : Operator.PRIME);
    }

    /** Whether a formula about the next state can only test the values that a step has given so far. */
    private boolean isCondition(Expr expr, Step step) {
        return switch (expr.operator()) {
            case DEFINITION, AND, OR, STUTTERING, IF, CASE, PROVIDED, EXISTS -> false;
            case IN, EQUAL -> target(expr).map(step.next()::containsKey).orElse(true);
            default -> true;
        };
    }

    /** The variable that {@code =} or {@code \in} can give a value. */
    private Optional<String> target(Expr assignment) {
        return Optional.of(assignment.operand(0).body())
                .filter(left -> isInit || left.is(Operator.PRIME))
                .map(left -> isInit ? left : left.operand(0).body())
                .filter(left -> left.is(Operator.VARIABLE))
                .map(Expr::name);
    }

    private Term formula(Expr expr, Scope scope, Step step) {
        return translator.formula(expr, defined(expr, scope, step));
    }

    /** Demands that an expression has a meaning where a step evaluates it, and returns the scope for that. */
    private Scope defined(Expr expr, Scope scope, Step step) {
        Scope here = !isAboutNext(expr)
                ? scope
                : isInit ? scope.inStep(step.next(), Map.of()) : scope.inStep(before, step.next());
        demand(step, new Definedness(translator, false).of(expr, here));
        return here;
    }

    private void demand(Step step, Term condition) {
        definedness.merge(step.action(), step.guard().implies(condition), Term::and);
    }
}
