package dev.quorate.prover.translation;

import dev.quorate.prover.logic.Sort;
import dev.quorate.prover.logic.Symbol;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The one fact about integers that needs induction, which the solver cannot do: a set that is not empty and is bounded
 * above has a greatest element, and likewise below. It is used for {@code \E m \in S : \A x \in S : key(x) <= key(m)}, and
 * for CHOOSE with this condition. Both forms have the same truth value. One is easier to use, the other to prove.
 */
public final class Extrema {
    private final Translator translator;
    private boolean isGoal;
    private boolean isUsed;

    Extrema(Translator translator) {
        this.translator = translator;
    }

    /** Translates a formula in the form that is easier to prove. It needs a scope that has remembered nothing else. */
    public Term inGoal(Supplier<Term> translation) {
        isGoal = true;
        try {
            return translation.get();
        } finally {
            isGoal = false;
        }
    }

    /** Whether a translation has relied on this fact. */
    public boolean isUsed() {
        return isUsed;
    }

    Term exists(Expr binder, Scope scope) {
        return isGoal ? isSatisfiable(binder, scope) : plainly(binder, scope);
    }

    /** Whether an element of a binder's set satisfies its body. */
    Term isSatisfiable(Expr binder, Scope scope) {
        return isBounded(binder, scope).orElseGet(() -> plainly(binder, scope));
    }

    private Term plainly(Expr binder, Scope scope) {
        return translator.set(binder.operand(1), scope).some(element -> translator.condition(binder, scope, element));
    }

    private Optional<Term> isBounded(Expr binder, Scope scope) {
        Expr all = binder.operand(2).body();
        if (!all.is(Operator.FORALL)
                || all.operand(1) != binder.operand(1)
                || !all.operand(2).body().is(Operator.AT_MOST)) {
            return Optional.empty();
        }
        Expr extremum = binder.operand(0);
        Expr other = all.operand(0);
        List<Expr> sides = all.operand(2).body().operands();
        boolean isGreatest = sides.get(1).dependsOn(extremum);
        Expr ownKey = sides.get(isGreatest ? 1 : 0);
        Expr otherKey = sides.get(isGreatest ? 0 : 1);
        if (ownKey.dependsOn(other) || otherKey.dependsOn(extremum)) {
            return Optional.empty();
        }
        SymbolicSet set = translator.set(binder.operand(1), scope);
        Function<Symbolic, Term> key = element -> translator.term(otherKey, scope.with(other, element), Sort.INT);
        if (!set.elements().stream()
                .map(SymbolicSet.Generator::element)
                .allMatch(each ->
                        key.apply(each).equals(translator.term(ownKey, scope.with(extremum, each), Sort.INT)))) {
            return Optional.empty();
        }
        isUsed = true;
        Term bound = Symbol.variable(Sort.INT);
        Term isBound = set.all(each -> isGreatest ? key.apply(each).atMost(bound) : bound.atMost(key.apply(each)));
        return Optional.of(set.some(any -> Term.TRUE).and(isBound.forSome(List.of(bound))));
    }
}
