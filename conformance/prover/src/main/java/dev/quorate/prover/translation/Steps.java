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
            if (more.put(variable, value) != null) {
                throw new Refusal("the prover needs each step to give " + variable + " only one value");
            }
            return new Step(action, guard, unknowns, parameters, more);
        }
    }

    private final Translator translator;
    private final boolean isInit;
    private final Map<String, Term> definedness = new LinkedHashMap<>();
    private final Set<String> actions = new LinkedHashSet<>();
    private final List<Step> all;

    /**
     * The steps of a formula.
     *
     * @param name Init or Next
     * @param before the state before the steps; empty for Init
     * @param variables all must get a value
     */
    public Steps(
            Translator translator, String name, Expr formula, Map<String, Symbolic> before, List<String> variables) {
        this.translator = translator;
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
        } else if (!expr.uses(isInit ? Operator.VARIABLE : Operator.PRIME)) {
            Step guarded = step.where(translator.formula(defined(expr, scope, step), scope));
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
                boolean isAction = isAbove
                        && !expr.body().is(Operator.CASE)
                        && !expr.body().is(Operator.OR);
                yield split(expr.operand(0), scope, isAction ? named(step, expr.name()) : step, isAbove && !isAction);
            }
            case AND -> {
                List<Step> steps = List.of(step);
                for (Expr operand : expr.operands()) {
                    steps = steps.stream()
                            .flatMap(each -> split(operand, scope, each, false).stream())
                            .toList();
                }
                yield steps;
            }
            case OR ->
                expr.operands().stream()
                        .flatMap(each -> split(each, scope, step, isAbove).stream())
                        .toList();
            case IF, CASE -> {
                Term condition = translator.formula(defined(expr.operand(0), scope, step), scope);
                List<Step> steps = new ArrayList<>(split(expr.operand(1), scope, step.where(condition), isAbove));
                steps.addAll(split(expr.operand(2), scope, step.where(condition.not()), isAbove));
                yield steps;
            }
            case PROVIDED -> {
                Term condition = translator.formula(defined(expr.operand(0), scope, step), scope);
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
                        target(expr),
                        expr.operand(1),
                        scope,
                        step,
                        (element, chosen) -> List.of(chosen.setting(target(expr), element)));
            case EQUAL ->
                List.of(step.setting(target(expr), translator.value(defined(expr.operand(1), scope, step), scope)));
            default -> throw noAssignment();
        };
    }

    private Step named(Step step, String action) {
        actions.add(action);
        return step.of(action);
    }

    private List<Step> choices(
            String name, Expr set, Scope scope, Step step, BiFunction<Symbolic, Step, List<Step>> rest) {
        return translator.set(defined(set, scope, step), scope).elements().stream()
                .flatMap(each -> rest.apply(each.element(), step.choosing(name, each)).stream())
                .toList();
    }

    /** The variable on the left of {@code =} or {@code \in}. */
    private String target(Expr assignment) {
        Expr left = assignment.operand(0).body();
        Expr variable =
                isInit || !left.is(Operator.PRIME) ? left : left.operand(0).body();
        if (!variable.is(Operator.VARIABLE) || (!isInit && variable == left)) {
            throw noAssignment();
        }
        return variable.name();
    }

    private Refusal noAssignment() {
        return new Refusal("the prover needs x%s = e or x%<s \\in S here".formatted(isInit ? "" : "'"));
    }

    /** Demands that an expression has a meaning where a step evaluates it. */
    private Expr defined(Expr expr, Scope scope, Step step) {
        demand(step, new Definedness(translator).of(expr, scope));
        return expr;
    }

    private void demand(Step step, Term condition) {
        definedness.merge(step.action(), step.guard().implies(condition), Term::and);
    }
}
