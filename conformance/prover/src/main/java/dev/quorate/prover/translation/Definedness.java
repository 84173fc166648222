package dev.quorate.prover.translation;

import dev.quorate.prover.logic.Sort;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The condition under which TLA+ fixes the value of an expression. For example, it says nothing about {@code f[x]}
 * outside the domain of f, whereas the translation gives it some value. A proof must show these conditions, too.
 *
 * <p>Operands are read from left to right, as TLC does. The method is that of P. Behm, L. Burdy and J.-M. Meynadier,
 * "Well Defined B" (1998).
 *
 * @param isAssumed whether an induction assumes the condition. It must then leave out that a set is part of a finite
 *     constant: that is only a cheap reason for being finite, and the step before may have given another
 */
public record Definedness(Translator translator, boolean isAssumed) {
    public Term of(Expr expr, Scope scope) {
        return scope.definedness(expr, home -> compute(expr, home));
    }

    private Term compute(Expr expr, Scope scope) {
        IntFunction<Term> defined = i -> of(expr.operand(i), scope);
        IntFunction<Term> formula = i -> translator.formula(expr.operand(i), scope);
        IntFunction<Symbolic> value = i -> translator.value(expr.operand(i), scope);
        if (expr.operator().binds()) {
            Term parts = both(
                    defined.apply(1),
                    () -> translator
                            .set(expr.operand(1), scope)
                            .all(element -> of(expr.operand(2), scope.with(expr.operand(0), element))));
            return expr.is(Operator.CHOOSE)
                    ? both(parts, () -> translator.extrema().isSatisfiable(expr, scope))
                    : parts;
        }
        return switch (expr.operator()) {
            case PRIME -> of(expr.operand(0), scope.primed());
            case AND, OR -> junction(expr, 0, scope);
            case PROVIDED -> both(both(defined.apply(0), () -> formula.apply(0)), () -> defined.apply(1));
            case IF, CASE ->
                both(
                        defined.apply(0),
                        () -> where(formula.apply(0), () -> defined.apply(1))
                                .and(where(formula.apply(0).not(), () -> defined.apply(2))));
            case EXCEPT ->
                both(
                        all(expr.operands().subList(0, 2), scope),
                        () -> where(Translator.domain(value.apply(0)).has(value.apply(1)), () -> defined.apply(2)));
            default -> both(all(expr.operands(), scope), () -> own(expr, scope));
        };
    }

    /** What an operator demands of operands that have values. */
    private Term own(Expr expr, Scope scope) {
        IntFunction<Symbolic> value = i -> translator.value(expr.operand(i), scope);
        IntFunction<Term> number = i -> translator.term(expr.operand(i), scope, Sort.INT);
        return switch (expr.operator()) {
            case APPLY -> Translator.domain(value.apply(0)).has(value.apply(1));
            case CONSTANT -> {
                Term inDomain = Term.TRUE;
                for (int i = 0; i < expr.operands().size(); i++) {
                    inDomain = inDomain.and(Translator.domain(translator.constant(expr, i, scope))
                            .has(value.apply(i)));
                }
                yield inDomain;
            }
            case REMAINDER -> {
                Term divisor = number.apply(1);
                Term isNear = Term.of(0)
                        .atMost(number.apply(0).plus(divisor))
                        .and(divisor.plus(divisor).atMost(number.apply(0)).not());
                // A name can be a literal here, and a symbol where the value is computed, or in a higher layer.
                boolean isFixed = Stream.of(Operator.BOUND, Operator.VARIABLE, Operator.CONSTANT)
                        .noneMatch(expr.operand(1)::uses);
                yield isFixed && divisor.isLiteral() ? Term.TRUE : isNear;
            }
            case SUBSEQUENCE -> {
                Term length = translator.function(expr.operand(0), scope).length();
                Term isInside =
                        Term.of(1).atMost(number.apply(1)).and(number.apply(2).atMost(length));
                yield number.apply(1).atMost(number.apply(2)).implies(isInside);
            }
            // The size of an infinite set is not fixed. So each set that is counted must be seen to be finite.
            case CARDINALITY -> translator.isFinite(expr.operand(0), scope);
            case MAJORITY ->
                translator
                        .set(expr.operand(0), scope)
                        .isSubsetOf(translator.set(expr.operand(1), scope))
                        .and(hasMajorities(expr.operand(1), scope));
            case AT_MOST_ONE ->
                translator.formula(expr, scope).or(isPlainlyFinite(translator.set(expr.operand(0), scope)));
            default -> Term.TRUE;
        };
    }

    private Term hasMajorities(Expr whole, Scope scope) {
        SymbolicSet set = translator.set(whole, scope);
        return translator.signature().changingMajorities(set).isPresent()
                ? isPlainlyFinite(set)
                : translator.isFinite(whole, scope);
    }

    private Term isPlainlyFinite(SymbolicSet set) {
        return isAssumed ? Term.TRUE : translator.signature().isInFiniteConstant(set);
    }

    private Term junction(Expr expr, int from, Scope scope) {
        if (from == expr.operands().size()) {
            return Term.TRUE;
        }
        return both(of(expr.operand(from), scope), () -> {
            Term first = translator.formula(expr.operand(from), scope);
            return where(expr.is(Operator.AND) ? first : first.not(), () -> junction(expr, from + 1, scope));
        });
    }

    private Term all(List<Expr> operands, Scope scope) {
        return Term.and(operands.stream().map(each -> of(each, scope)).toList());
    }

    private static Term both(Term first, Supplier<Term> second) {
        return first.isFalse() ? first : first.and(second.get());
    }

    private static Term where(Term condition, Supplier<Term> defined) {
        return condition.isFalse() ? Term.TRUE : condition.implies(defined.get());
    }
}
