package dev.quorate.prover.translation;

import dev.quorate.prover.logic.Sort;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import dev.quorate.prover.spec.Spec;
import java.util.List;

/** Mistakes that a translator could have. Each is right in the common case. The tests must find them all. */
public enum Bug {
    EXCEPT_EXTENDS_THE_DOMAIN(Operator.EXCEPT),
    SUBSEQUENCE_HAS_A_NEGATIVE_LENGTH(Operator.SUBSEQUENCE),
    FUNCTIONS_MAY_HAVE_ANY_DOMAIN(Operator.FUNCTIONS),
    RANGE_FROM_ZERO_LACKS_ITS_END(Operator.RANGE),
    /** This one is in {@link Definedness}, which finds the wrong answer among those that the scope remembers. */
    SUBSEQUENCE_IS_DEFINED_BEYOND_THE_END(Operator.SUBSEQUENCE);

    private final Operator operator;

    Bug(Operator operator) {
        this.operator = operator;
    }

    /** A translator with this bug. */
    public Translator plant(Spec spec) {
        return new Translator(spec) {
            @Override
            protected Symbolic evaluate(Expr expr, Scope scope) {
                Symbolic right = super.evaluate(expr, scope);
                return expr.is(operator) ? spoil(right, this, expr, scope) : right;
            }
        };
    }

    private Symbolic spoil(Symbolic right, Translator translator, Expr expr, Scope scope) {
        List<Symbolic> operands = expr.operands().stream()
                .map(each -> translator.value(each, scope))
                .toList();
        return switch (this) {
            case EXCEPT_EXTENDS_THE_DOMAIN ->
                right instanceof SymbolicFunction function && function.domain().size() == null
                        ? new SymbolicFunction(
                                function.domain().union(SymbolicSet.of(operands.subList(1, 2))), function.at())
                        : right;
            case SUBSEQUENCE_HAS_A_NEGATIVE_LENGTH -> {
                Term length = operands.get(2).as(Sort.INT).minus(operands.get(1).as(Sort.INT));
                yield new SymbolicFunction(
                        SymbolicSet.upTo(length.plus(Term.of(1))),
                        right.asFunction().at());
            }
            case FUNCTIONS_MAY_HAVE_ANY_DOMAIN ->
                SymbolicSet.tested(
                        "functions",
                        value -> value.asFunction()
                                .domain()
                                .all(key -> operands.get(1)
                                        .asSet()
                                        .has(value.asFunction().apply(key))));
            case RANGE_FROM_ZERO_LACKS_ITS_END ->
                operands.get(0).as(Sort.INT).equals(Term.of(0))
                                && !operands.get(1).as(Sort.INT).isLiteral()
                        ? right.asSet().without(SymbolicSet.of(operands.subList(1, 2)))
                        : right;
            case SUBSEQUENCE_IS_DEFINED_BEYOND_THE_END -> {
                Definedness definedness = new Definedness(translator, false);
                scope.definedness(
                        expr,
                        home -> Term.and(expr.operands().stream()
                                        .map(each -> definedness.of(each, home))
                                        .toList())
                                .and(Term.of(1).atMost(operands.get(1).as(Sort.INT))));
                yield right;
            }
        };
    }
}
