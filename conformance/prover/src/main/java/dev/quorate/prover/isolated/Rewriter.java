package dev.quorate.prover.isolated;

import static dev.quorate.prover.spec.Operator.AND;
import static dev.quorate.prover.spec.Operator.AT_MOST;
import static dev.quorate.prover.spec.Operator.CARDINALITY;
import static dev.quorate.prover.spec.Operator.EQUAL;
import static dev.quorate.prover.spec.Operator.NOT;
import static dev.quorate.prover.spec.Operator.OR;

import dev.quorate.checker.value.Value;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Makes the expressions of one place in a module. It writes the built-in operators of TLA+ with those of the prover. */
record Rewriter(String place) {
    Expr builtIn(String name, List<Expr> operands) {
        Expr left = operands.isEmpty() ? null : operands.get(0);
        Expr right = operands.size() < 2 ? null : operands.get(1);
        return switch (name) {
            case "TRUE", "FALSE" -> literal(Value.of(name.equals("TRUE")));
            case "=>" -> of(OR, of(NOT, left), right);
            case "\\equiv" -> of(AND, of(OR, of(NOT, left), right), of(OR, of(NOT, right), left));
            case "/=" -> of(NOT, of(EQUAL, left, right));
            case "\\notin" -> of(NOT, of(Operator.IN, left, right));
            case "\\leq" -> atMost(left, right);
            case "\\geq" -> atMost(right, left);
            case "<" -> less(left, right);
            case ">" -> less(right, left);
            case "-." -> of(Operator.MINUS, number(0), left);
            case "Append" -> of(Operator.CONCATENATION, left, of(Operator.TUPLE, right));
            case "Head" -> of(Operator.APPLY, left, number(1));
            case "Tail" ->
                of(
                        Operator.PROVIDED,
                        atMost(number(1), of(Operator.LENGTH, left)),
                        of(Operator.SUBSEQUENCE, left, number(2), of(Operator.LENGTH, left)));
            case "UNCHANGED" -> unchanged(left.body());
            case "$SquareAct" -> of(Operator.STUTTERING, left, right, unchanged(right.body()));
            case "Assert" -> of(Operator.PROVIDED, left, left);
            case "$Case" -> cases(operands);
            default ->
                Operator.named(name)
                        .map(operator -> named(operator, name, operands))
                        .orElseGet(() -> unknown(name.replace("$", "")));
        };
    }

    private Expr atMost(Expr left, Expr right) {
        return left.body().is(CARDINALITY) && isNumber(right, 1)
                ? of(Operator.AT_MOST_ONE, left.body().operand(0))
                : of(AT_MOST, left, right);
    }

    private Expr less(Expr left, Expr right) {
        Expr product = right.body();
        if (left.body().is(CARDINALITY) && product.is(Operator.TIMES)) {
            for (int i = 0; i < 2; i++) {
                Expr count = product.operand(1 - i).body();
                if (isNumber(product.operand(i), 2) && count.is(CARDINALITY)) {
                    return of(Operator.MAJORITY, count.operand(0), left.body().operand(0));
                }
            }
        }
        return of(NOT, of(AT_MOST, right, left));
    }

    private static boolean isNumber(Expr expr, long number) {
        return expr.body().is(Operator.LITERAL) && expr.body().value().equals(Value.of(number));
    }

    private Expr unchanged(Expr expr) {
        return expr.is(Operator.TUPLE)
                ? named(
                        AND,
                        "",
                        expr.operands().stream()
                                .map(each -> unchanged(each.body()))
                                .toList())
                : of(EQUAL, of(Operator.PRIME, expr), expr);
    }

    /** TLA+ does not say which arm counts if several conditions hold. So exactly one must hold, or none before OTHER. */
    private Expr cases(List<Expr> arms) {
        if (arms.size() <= 2) {
            return arms.size() == 1 ? arms.get(0) : of(Operator.PROVIDED, arms.get(0), arms.get(1));
        }
        List<Expr> others = new ArrayList<>();
        for (int i = 2; i + 1 < arms.size(); i += 2) {
            others.add(of(NOT, arms.get(i)));
        }
        Expr arm = of(Operator.PROVIDED, named(AND, "", others), arms.get(1));
        return of(Operator.CASE, arms.get(0), arm, cases(arms.subList(2, arms.size())));
    }

    /** The part of a tuple that one of the names in {@code <<a, b>>} stands for. */
    Expr part(Expr tuple, int index) {
        return of(Operator.APPLY, tuple, number(index + 1L));
    }

    /** A set, provided that all its elements are tuples of a length. */
    Expr ofTuples(Expr set, int length) {
        Expr each = of(Operator.BOUND);
        return of(
                Operator.PROVIDED,
                of(Operator.FORALL, each, set, of(EQUAL, of(Operator.LENGTH, each), number(length))),
                set);
    }

    private Expr number(long value) {
        return literal(Value.of(value));
    }

    Expr literal(Value value) {
        return switch (value) {
            case Value.SetValue set -> named(Operator.SET, "", literals(set.elements().stream()));
            case Value.Seq tuple -> named(Operator.TUPLE, "", literals(tuple.elements().stream()));
            case Value.Rec record ->
                named(
                        Operator.RECORD,
                        "",
                        literals(record.fields().entrySet().stream()
                                .flatMap(field -> Stream.of(Value.of(field.getKey()), field.getValue()))));
            case Value.Fun function -> table(function.mappings());
            default -> new Expr(Operator.LITERAL, value, List.of(), place);
        };
    }

    private List<Expr> literals(Stream<Value> values) {
        return values.map(this::literal).toList();
    }

    private Expr table(Map<Value, Value> mappings) {
        Expr argument = of(Operator.BOUND);
        Expr body = literal(mappings.values().iterator().next());
        for (Map.Entry<Value, Value> each : mappings.entrySet()) {
            body = of(Operator.IF, of(EQUAL, argument, literal(each.getKey())), literal(each.getValue()), body);
        }
        return of(Operator.FUNCTION, argument, literal(Value.set(mappings.keySet())), body);
    }

    Expr unknown(String what) {
        return named(Operator.UNKNOWN, what, List.of());
    }

    Expr of(Operator operator, Expr... operands) {
        return named(operator, "", List.of(operands));
    }

    Expr named(Operator operator, String name, List<Expr> operands) {
        return new Expr(operator, Value.of(name), operands, place);
    }
}
