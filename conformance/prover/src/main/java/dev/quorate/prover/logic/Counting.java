package dev.quorate.prover.logic;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The axioms about the sizes of sets. They suffice to show that majorities meet, also if one element joins. */
final class Counting {
    private Counting() {}

    /** The facts for one sort of sets. An infinite set has a negative size. */
    static List<Term> axioms(Sort sets) {
        Term p = Symbol.variable(sets);
        Term q = Symbol.variable(sets);
        Term whole = Symbol.variable(sets);
        Term x = Symbol.variable(sets.element().orElseThrow());
        Term y = Symbol.variable(x.sort());
        UnaryOperator<Term> always = formula -> formula.forAll(List.of(x, y));
        UnaryOperator<Term> isOutside =
                element -> element.isIn(p).and(element.isIn(whole).not());

        Term isEmpty = always.apply(x.isIn(p).not());
        Term isSingle = always.apply(x.isIn(p).and(y.isIn(p)).implies(x.isEqualTo(y)));
        Term isInside = always.apply(isOutside.apply(x).not());
        Term isAll = always.apply(x.isIn(whole).implies(x.isIn(p)));
        Term hasOneMore =
                always.apply(isOutside.apply(x).and(isOutside.apply(y)).implies(x.isEqualTo(y)));
        Term areApartInside = always.apply(x.isIn(whole)
                .select(x.isIn(p).and(x.isIn(q)), x.isIn(p).or(x.isIn(q)))
                .not());
        Term isFinite = Term.of(0).atMost(whole.size());
        return Stream.of(
                        hasAtMost(p, Term.of(0)).select(isEmpty, isEmpty.not()),
                        hasAtMost(p, Term.of(1)).select(isSingle, isSingle.not()),
                        isFinite.and(isInside).implies(hasAtMost(p, whole.size())),
                        isFinite.and(p.size().isEqualTo(whole.size()))
                                .and(isInside)
                                .implies(isAll),
                        isFinite.and(hasOneMore)
                                .implies(hasAtMost(p, whole.size().plus(Term.of(1)))),
                        isFinite.and(areApartInside)
                                .implies(p.size().plus(q.size()).atMost(whole.size())))
                .map(fact -> fact.forAll(List.of(whole, p, q)))
                .toList();
    }

    private static Term hasAtMost(Term set, Term size) {
        return Term.of(0).atMost(set.size()).and(set.size().atMost(size));
    }
}
