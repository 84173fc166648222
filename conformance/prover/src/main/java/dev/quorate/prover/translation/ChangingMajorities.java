package dev.quorate.prover.translation;

import dev.quorate.prover.logic.Sort;
import dev.quorate.prover.logic.Structure;
import dev.quorate.prover.logic.Symbol;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The majorities of sets that are part of the state, such as each server's configuration. Counting them is too slow. So such a
 * set is one term, and the solver learns what it learns about the majorities of a constant.
 */
final class ChangingMajorities {
    private final Sort sets = Sort.opaque().sets();

    /** Whether the second set is finite, and the first is a subset with more than half of its elements. */
    private final Symbol isMajority = new Symbol(List.of(sets, sets), Sort.BOOL);

    /** @param all a finite set of opaque values */
    ChangingMajorities(SymbolicSet all) {
        Term any = Symbol.variable(sets);

        SymbolicSet whole = SymbolicSet.valueOf(any).asSet();
        SymbolicSet found = of(any);
        Stream.of(
                        found.isSubsetOf(whole.subsets()),
                        whole.isSubsetOf(all).and(whole.some(each -> Term.TRUE)).implies(found.has(whole)),
                        found.all(one -> found.all(other -> one.asSet().some(other.asSet()::has))))
                .forEach(fact -> isMajority.assume(fact.forAll(List.of(any))));
    }

    /** The variables that occur in a set whose majorities a formula speaks of. */
    static Set<String> variablesIn(Expr formula) {
        return formula.all(Operator.MAJORITY)
                .flatMap(each -> each.operand(1).all(Operator.VARIABLE))
                .map(Expr::name)
                .collect(Collectors.toSet());
    }

    SymbolicSet of(Term whole) {
        return SymbolicSet.where(sets, part -> isMajority.of(List.of(part, whole)));
    }

    /** For formulas that count anyway, such as one about a set that a node has just joined. */
    Term definition() {
        Term part = Symbol.variable(sets);
        Term whole = Symbol.variable(sets);
        Term isMost = SymbolicSet.valueOf(part)
                .asSet()
                .isSubsetOf(SymbolicSet.valueOf(whole).asSet())
                .and(Term.of(0).atMost(whole.size()))
                .and(part.size().times(Term.of(2)).atMost(whole.size()).not());
        return isMajority.of(List.of(part, whole)).select(isMost, isMost.not()).forAll(List.of(part, whole));
    }

    void interpret(Structure structure) {
        structure.compute(isMajority, arguments -> Signature.isMajority(arguments.get(0), arguments.get(1)));
    }
}
