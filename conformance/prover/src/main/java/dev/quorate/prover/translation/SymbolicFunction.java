package dev.quorate.prover.translation;

import dev.quorate.prover.logic.Refusal;
import dev.quorate.prover.logic.Sort;
import dev.quorate.prover.logic.Term;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A function. It is a sequence or a tuple if the size of its domain is known.
 *
 * @param at the value for an argument; arbitrary outside the domain
 */
public record SymbolicFunction(SymbolicSet domain, UnaryOperator<Symbolic> at, Origin origin) implements Symbolic {
    SymbolicFunction(SymbolicSet domain, UnaryOperator<Symbolic> at) {
        this(domain, at, null);
    }

    static SymbolicFunction sequence(Term length, Function<Term, Symbolic> at) {
        return new SymbolicFunction(SymbolicSet.upTo(length), index -> at.apply(index.as(Sort.INT)));
    }

    static SymbolicFunction tuple(List<Symbolic> parts) {
        return sequence(Term.of(parts.size()), index -> part(parts, index, 1));
    }

    private static Symbolic part(List<Symbolic> parts, Term index, int from) {
        if (from > parts.size()) {
            return Undefined.VALUE;
        }
        return Symbolic.select(
                index.isEqualTo(Term.of(from)), () -> parts.get(from - 1), () -> part(parts, index, from + 1));
    }

    static SymbolicFunction select(Term condition, SymbolicFunction yes, SymbolicFunction no) {
        return new SymbolicFunction(
                Symbolic.select(condition, yes::domain, no::domain).asSet(),
                argument -> Symbolic.select(condition, () -> yes.apply(argument), () -> no.apply(argument)));
    }

    /** The test of the domain keeps an argument that cannot be in it away from a body that it may not fit. */
    Symbolic apply(Symbolic argument) {
        return domain.has(argument).isFalse() ? Undefined.VALUE : at.apply(argument);
    }

    private Symbolic apply(Term index) {
        return apply(Symbolic.of(index));
    }

    /** A part of a tuple, counted from 0. */
    Symbolic part(int index) {
        return apply(Term.of(index + 1L));
    }

    Term hasValuesOf(SymbolicFunction other) {
        Term hasSameDomain = domain.isEqualTo(other.domain);
        SymbolicSet plainer = other.domain.size() != null && other.domain.size().isLiteral() ? other.domain : domain;
        return hasSameDomain.isFalse()
                ? hasSameDomain
                : hasSameDomain.and(plainer.all(argument -> apply(argument).isEqualTo(other.apply(argument))));
    }

    SymbolicFunction except(Symbolic key, Symbolic value) {
        return new SymbolicFunction(
                domain, argument -> Symbolic.select(argument.isEqualTo(key), () -> value, () -> apply(argument)));
    }

    Term length() {
        if (domain.size() == null) {
            throw new Refusal(
                    "the prover needs a sequence here, but the domain of this function is not written as 1..n");
        }
        return domain.size();
    }

    SymbolicFunction concatenated(SymbolicFunction other) {
        return sequence(
                length().plus(other.length()),
                index -> Symbolic.select(
                        index.atMost(length()), () -> apply(index), () -> other.apply(index.minus(length()))));
    }

    SymbolicFunction subsequence(Term from, Term to) {
        Term skipped = from.minus(Term.of(1));
        return new SymbolicFunction(
                SymbolicSet.range(Term.of(1), to.minus(skipped)),
                index -> apply(index.as(Sort.INT).plus(skipped)));
    }
}
