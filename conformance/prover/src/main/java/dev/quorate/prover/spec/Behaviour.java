package dev.quorate.prover.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The conjuncts of a temporal formula.
 *
 * @param initial those about the first state
 * @param steps the {@code [A]_v} of each {@code [][A]_v}
 * @param others the rest, such as fairness
 */
public record Behaviour(List<Expr> initial, List<Expr> steps, List<Expr> others) {
    /** Takes a formula apart. */
    public static Behaviour of(Expr formula) {
        Behaviour parts = new Behaviour(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        parts.add(formula);
        return parts;
    }

    /** Whether a formula speaks of more than one step. */
    public static boolean isTemporal(Expr formula) {
        return Stream.of(Operator.ALWAYS, Operator.LIVENESS, Operator.FAIRNESS).anyMatch(formula::uses);
    }

    /** Whether it has at most one next-state relation, and no other temporal conjunct than fairness. */
    public boolean isCanonical() {
        return steps.size() <= 1 && others.stream().allMatch(Behaviour::isFairness);
    }

    private static boolean isFairness(Expr formula) {
        Expr body = formula.body();
        return body.is(Operator.FAIRNESS)
                || (body.is(Operator.FORALL) && isFairness(body.operand(2)))
                || (body.is(Operator.AND) && body.operands().stream().allMatch(Behaviour::isFairness));
    }

    private void add(Expr formula) {
        Expr body = formula.body();
        if (!isTemporal(body)) {
            initial.add(formula);
        } else if (body.is(Operator.AND)) {
            body.operands().forEach(this::add);
        } else if (body.is(Operator.ALWAYS) && body.operand(0).body().is(Operator.STUTTERING)) {
            steps.add(body.operand(0).body());
        } else {
            others.add(formula);
        }
    }

    /** The first action whose subscript has all of some variables. Each step takes it, or changes none of them. */
    public Optional<Expr> next(List<String> variables) {
        return steps.stream()
                .filter(step -> variablesOf(step.operand(1)).toList().containsAll(variables))
                .map(step -> step.operand(0))
                .findFirst();
    }

    private static Stream<String> variablesOf(Expr subscript) {
        Expr body = subscript.body();
        return body.is(Operator.TUPLE)
                ? body.operands().stream().flatMap(Behaviour::variablesOf)
                : Stream.of(body).filter(each -> each.is(Operator.VARIABLE)).map(Expr::name);
    }
}
