package dev.quorate.prover.translation;

import dev.quorate.checker.value.Value;
import dev.quorate.prover.logic.Refusal;
import dev.quorate.prover.logic.Sort;
import dev.quorate.prover.logic.Structure;
import dev.quorate.prover.logic.Symbol;
import dev.quorate.prover.logic.Term;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A set, as the two things that formulas do with it: go through its elements, and test for one.
 *
 * @param generators together they give all elements. Each call makes new variables, so quantifiers can be nested.
 * @param test whether a value is an element
 * @param size if this set is {@code 1..size}, with a size that is not negative; else null
 * @param term if this set is the value of a term of a sort of sets; else null
 */
public record SymbolicSet(
        Supplier<List<Generator>> generators, Function<Symbolic, Term> test, Term size, Term term, Origin origin)
        implements Symbolic {
    /** A range with fixed ends up to this size is listed, so that the parts of a tuple may differ in kind. */
    private static final int LISTED = 8;

    /** For all values of the variables that satisfy the guard, the element is in the set. */
    public record Generator(List<Term> variables, Term guard, Symbolic element) {
        Generator within(List<Term> outer, Term condition) {
            return new Generator(
                    Stream.concat(outer.stream(), variables.stream()).toList(), condition.and(guard), element);
        }
    }

    SymbolicSet(Supplier<List<Generator>> generators, Function<Symbolic, Term> test) {
        this(generators, test, null, null, null);
    }

    /** A set whose test goes through its elements. */
    static SymbolicSet generated(Supplier<List<Generator>> generators) {
        SymbolicSet untested = new SymbolicSet(generators, null);
        return new SymbolicSet(generators, value -> untested.some(element -> element.isEqualTo(value)));
    }

    /** A set that can test for an element, but cannot list its elements, such as {@code Seq(S)}. */
    static SymbolicSet tested(String what, Function<Symbolic, Term> test) {
        return new SymbolicSet(
                () -> {
                    throw new Refusal("the prover cannot go through a set of " + what);
                },
                test);
    }

    static SymbolicSet of(List<Symbolic> elements) {
        return generated(() -> elements.stream()
                .map(each -> new Generator(List.of(), Term.TRUE, each))
                .toList());
    }

    /** The values of a sort that pass a test. */
    static SymbolicSet where(Sort sort, UnaryOperator<Term> test) {
        return new SymbolicSet(
                () -> {
                    Term variable = Symbol.variable(sort);
                    return List.of(new Generator(List.of(variable), test.apply(variable), valueOf(variable)));
                },
                value -> {
                    if (sort.element().isEmpty()) {
                        return test.apply(value.as(sort));
                    } else if (value.asSet().term() != null) {
                        return test.apply(value.asSet().term().expect(sort));
                    }
                    return where(sort, test).some(value::isEqualTo);
                });
    }

    /** The value of a term, which may be a set. */
    static Symbolic valueOf(Term term) {
        return term.sort()
                .element()
                .map(sort -> where(sort, element -> element.isIn(term)))
                .<Symbolic>map(set -> new SymbolicSet(set.generators, set.test, null, term, null))
                .orElseGet(() -> Symbolic.of(term));
    }

    static SymbolicSet range(Term from, Term to) {
        if (from.equals(Term.of(1))) {
            return upTo(Term.of(0).atMost(to).select(to, Term.of(0)), to);
        }
        return where(Sort.INT, number -> from.atMost(number).and(number.atMost(to)));
    }

    /** {@code 1..size}, for a size that is not negative. */
    static SymbolicSet upTo(Term size) {
        return upTo(size, size);
    }

    private static SymbolicSet upTo(Term size, Term last) {
        SymbolicSet range = where(Sort.INT, number -> Term.of(1).atMost(number).and(number.atMost(last)));
        SymbolicSet listed = size.isLiteral() && size.number() <= LISTED
                ? of(LongStream.rangeClosed(1, size.number())
                        .mapToObj(i -> Symbolic.of(Term.of(i)))
                        .toList())
                : range;
        return new SymbolicSet(listed.generators, size.equals(Term.of(0)) ? listed.test : range.test, size, null, null);
    }

    static SymbolicSet select(Term condition, SymbolicSet yes, SymbolicSet no) {
        if (yes.size != null && no.size != null) {
            return upTo(condition.select(yes.size, no.size));
        } else if (yes.term != null && no.term != null) {
            return valueOf(condition.select(yes.term, no.term)).asSet();
        }
        return new SymbolicSet(
                yes.filter(any -> condition).union(no.filter(any -> condition.not())).generators,
                value -> condition.select(yes.has(value), no.has(value)));
    }

    /** The Cartesian product. */
    static SymbolicSet product(List<SymbolicSet> sets) {
        SymbolicSet all = of(List.of(SymbolicFunction.tuple(List.of())));
        for (SymbolicSet set : sets) {
            all = all.flatMap(
                    begun -> set.map(last -> begun.asFunction().concatenated(SymbolicFunction.tuple(List.of(last)))));
        }
        return new SymbolicSet(all.generators, value -> {
            SymbolicFunction tuple = value.asFunction();
            Term has = tuple.domain().isEqualTo(upTo(Term.of(sets.size())));
            for (int i = 0; i < sets.size() && !has.isFalse(); i++) {
                has = has.and(sets.get(i).has(tuple.part(i)));
            }
            return has;
        });
    }

    /** The number of elements; negative if it is infinite. */
    Term count() {
        if (size != null || term != null) {
            return size != null ? size : term.size();
        } else if (elements().isEmpty()) {
            return Term.of(0);
        }
        Term element = Symbol.variable(sort());
        return has(valueOf(element)).setOf(element).size();
    }

    SymbolicSet from(Origin part) {
        return new SymbolicSet(generators, test, size, term, part);
    }

    public Term has(Symbolic value) {
        return value == Undefined.VALUE ? Term.FALSE : test.apply(value);
    }

    /** The generators that may give an element. */
    public List<Generator> elements() {
        return generators.get().stream().filter(each -> !each.guard().isFalse()).toList();
    }

    Term all(Function<Symbolic, Term> condition) {
        return Term.and(elements().stream()
                .map(each ->
                        each.guard().implies(condition.apply(each.element())).forAll(each.variables()))
                .toList());
    }

    Term some(Function<Symbolic, Term> condition) {
        return Term.or(elements().stream()
                .map(each -> each.guard().and(condition.apply(each.element())).forSome(each.variables()))
                .toList());
    }

    Term isSubsetOf(SymbolicSet other) {
        return all(other::has);
    }

    Term hasElementsOf(SymbolicSet other) {
        return size != null && other.size != null
                ? size.isEqualTo(other.size)
                : isSubsetOf(other).and(other.isSubsetOf(this));
    }

    SymbolicSet union(SymbolicSet other) {
        return new SymbolicSet(
                () -> Stream.concat(elements().stream(), other.elements().stream())
                        .toList(),
                value -> has(value).or(other.has(value)));
    }

    SymbolicSet without(SymbolicSet other) {
        return filter(value -> other.has(value).not());
    }

    /** The condition is asked only about values that may be elements, since it may not fit others. */
    SymbolicSet filter(Function<Symbolic, Term> condition) {
        return new SymbolicSet(
                () -> elements().stream()
                        .map(each -> new Generator(
                                each.variables(), each.guard().and(condition.apply(each.element())), each.element()))
                        .toList(),
                value -> {
                    Term isElement = has(value);
                    return isElement.isFalse() ? isElement : isElement.and(condition.apply(value));
                });
    }

    SymbolicSet map(UnaryOperator<Symbolic> function) {
        return flatMap(element -> of(List.of(function.apply(element))));
    }

    /** The union of one set for each element. */
    SymbolicSet flatMap(Function<Symbolic, SymbolicSet> function) {
        return generated(() -> elements().stream()
                .flatMap(outer -> function.apply(outer.element()).elements().stream()
                        .map(inner -> inner.within(outer.variables(), outer.guard())))
                .toList());
    }

    /** SUBSET. A quantifier over it ranges over a sort of sets. */
    SymbolicSet subsets() {
        Function<Symbolic, Term> isSubset = value -> value.asSet().isSubsetOf(this);
        return new SymbolicSet(
                () -> where(sort().sets(), set -> isSubset.apply(valueOf(set))).elements(), isSubset);
    }

    /** The sort that all elements have. */
    Sort sort() {
        Sort sort = null;
        for (Generator generator : generators.get()) {
            Term term = generator.element() instanceof Scalar scalar
                    ? scalar.term()
                    : generator.element() instanceof SymbolicSet set ? set.term() : null;
            if (term == null) {
                throw new Refusal("the prover needs a set of numbers, Booleans, strings or elements of constants here");
            }
            sort = sort == null ? term.sort() : term.expect(sort).sort();
        }
        return sort == null ? Sort.opaque() : sort;
    }

    /** The elements in a structure, each with the value of a function for it. */
    Map<Value, Value> tabulate(Structure structure, Map<Term, Term> outer, UnaryOperator<Symbolic> function) {
        Map<Value, Value> table = new HashMap<>();
        for (Generator generator : elements()) {
            Symbolic result = function.apply(generator.element());
            for (Map<Term, Term> assignment : structure.assignments(generator.variables(), outer)) {
                if (structure.valueOf(generator.guard(), assignment).equals(Value.of(true))) {
                    table.put(generator.element().in(structure, assignment), result.in(structure, assignment));
                }
            }
        }
        return table;
    }
}
