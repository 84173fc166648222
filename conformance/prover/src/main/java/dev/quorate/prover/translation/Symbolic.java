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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A TLA+ value that depends on symbols. Its kind and its fields are known; everything else may be a term. */
public sealed interface Symbolic
        permits Symbolic.Scalar, Symbolic.Fields, Symbolic.Undefined, SymbolicSet, SymbolicFunction {
    /** A number, a Boolean, a string or an opaque value. */
    record Scalar(Term term) implements Symbolic {}

    /** A record. */
    record Fields(SortedMap<String, Symbolic> fields) implements Symbolic {}

    /**
     * The value of a missing field, or of an empty function. It passes for any value, and gives arbitrary results.
     * {@link Definedness} is false wherever such a result counts.
     */
    enum Undefined implements Symbolic {
        VALUE
    }

    /** The part of a variable or constant that a set or a function is. It shows cheaply that two of them are equal. */
    record Origin(Shape shape, List<Term> arguments) {}

    static Symbolic of(Term term) {
        return new Scalar(term);
    }

    /** This value as a term of a sort. */
    default Term as(Sort sort) {
        return switch (this) {
            case Scalar scalar -> scalar.term().expect(sort);
            case SymbolicSet set when set.term() != null -> set.term().expect(sort);
            case Undefined.VALUE -> sort == Sort.BOOL ? Term.FALSE : Symbol.variable(sort);
            default -> throw mismatch(sort.toString());
        };
    }

    default SymbolicSet asSet() {
        if (this instanceof SymbolicSet set) {
            return set;
        } else if (this == Undefined.VALUE) {
            return SymbolicSet.of(List.of());
        }
        throw mismatch("a set");
    }

    default SymbolicFunction asFunction() {
        if (this instanceof SymbolicFunction function) {
            return function;
        } else if (this == Undefined.VALUE) {
            return SymbolicFunction.tuple(List.of());
        }
        throw mismatch("a function");
    }

    /** The name of a field. */
    default String asName() {
        Term name = as(Sort.STRING);
        if (!name.isLiteral()) {
            throw new Refusal("the prover needs the name of a field to be a fixed string");
        }
        return ((Value.Str) name.value()).value();
    }

    private Refusal mismatch(String expected) {
        String found = this instanceof Scalar scalar
                ? scalar.term().sort().toString()
                : this instanceof Fields ? "a record" : this instanceof SymbolicSet ? "a set" : "a function";
        return new Refusal("the prover needs " + expected + " here, but this is " + found);
    }

    /** TLA+ does not say whether values of different kinds are equal, so such a comparison is refused. */
    @SuppressWarnings("ReferenceEquality")
    default Term isEqualTo(Symbolic other) {
        if (this == other || this == Undefined.VALUE || other == Undefined.VALUE || isSame(Term.TRUE, this, other)) {
            return Term.TRUE;
        } else if (this instanceof Scalar scalar) {
            return scalar.term().isEqualTo(other.as(scalar.term().sort()));
        } else if (this instanceof SymbolicSet set) {
            return set.hasElementsOf(other.asSet());
        } else if (this instanceof SymbolicFunction function) {
            return function.hasValuesOf(other.asFunction());
        }
        Map<String, Symbolic> mine = ((Fields) this).fields();
        Map<String, Symbolic> theirs = other.asFields();
        if (!mine.keySet().equals(theirs.keySet())) {
            return Term.FALSE;
        }
        return Term.and(mine.keySet().stream()
                .map(name -> mine.get(name).isEqualTo(theirs.get(name)))
                .toList());
    }

    /** The fields of a record. */
    default SortedMap<String, Symbolic> asFields() {
        if (this instanceof Fields record) {
            return record.fields();
        }
        throw mismatch("a record");
    }

    /** IF. A branch that cannot be taken is not evaluated, since it may not fit the other. */
    @SuppressWarnings("ReferenceEquality")
    static Symbolic select(Term condition, Supplier<Symbolic> then, Supplier<Symbolic> otherwise) {
        if (condition.isLiteral()) {
            return condition.isTrue() ? then.get() : otherwise.get();
        }
        Symbolic yes = then.get();
        Symbolic no = otherwise.get();
        if (yes == no || yes == Undefined.VALUE || isSame(condition, yes, no)) {
            return no;
        } else if (no == Undefined.VALUE) {
            return yes;
        } else if (yes instanceof Scalar scalar) {
            return of(condition.select(scalar.term(), no.as(scalar.term().sort())));
        } else if (yes instanceof SymbolicSet set) {
            return SymbolicSet.select(condition, set, no.asSet());
        } else if (yes instanceof SymbolicFunction function) {
            return SymbolicFunction.select(condition, function, no.asFunction());
        } else if (!yes.asFields().keySet().equals(no.asFields().keySet())) {
            throw new Refusal("the prover needs the same fields in both of these records: "
                    + yes.asFields().keySet() + " and " + no.asFields().keySet());
        }
        SortedMap<String, Symbolic> fields = new TreeMap<>(yes.asFields());
        fields.replaceAll((name, value) ->
                select(condition, () -> value, () -> no.asFields().get(name)));
        return new Fields(fields);
    }

    /** Whether two values are the same part of the state wherever a condition holds. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(Term condition, Symbolic one, Symbolic other) {
        Origin first = one.origin();
        Origin second = other.origin();
        return first != null
                && second != null
                && first.shape() == second.shape()
                && IntStream.range(0, first.arguments().size())
                        .allMatch(i -> condition.equates(
                                first.arguments().get(i), second.arguments().get(i)));
    }

    /** Null if this value was computed, or is neither a set nor a function. */
    default Origin origin() {
        return null;
    }

    /** The value in a structure that interprets all its symbols, with these values of variables. */
    default Value in(Structure structure, Map<Term, Term> assignment) {
        if (this instanceof Scalar scalar) {
            return structure.valueOf(scalar.term(), assignment);
        } else if (this instanceof SymbolicSet set) {
            return Value.set(
                    set.tabulate(structure, assignment, element -> element).keySet());
        } else if (this instanceof SymbolicFunction function) {
            return Value.function(function.domain().tabulate(structure, assignment, function.at()));
        } else if (this == Undefined.VALUE) {
            return Value.model("undefined");
        }
        Map<String, Value> fields = new HashMap<>();
        asFields().forEach((name, value) -> fields.put(name, value.in(structure, assignment)));
        return Value.record(fields);
    }
}
