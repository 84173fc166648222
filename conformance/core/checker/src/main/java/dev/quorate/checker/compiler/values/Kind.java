package dev.quorate.checker.compiler.values;

/** What a value is. The comments say what its parts are. */
public enum Kind {
    /** The elements, in {@link Order}. */
    SET,
    /** The domain, and the result for each of its elements. Tuples and records are functions. */
    FUNCTION,
    /** Its rank among all names, and its characters. */
    STRING,
    /** The same. */
    MODEL_VALUE,
    /** 0 or 1. */
    BOOLEAN,
    /** The number. Only one that needs all 32 bits is in the heap. */
    NUMBER,

    // The others are descriptions of values that may be too large to list. See Descriptions.
    NATURALS,
    INTEGERS,
    STRINGS,
    /** TLC's {@code Any}. */
    EVERYTHING,
    /** a and b of {@code a..b}. */
    RANGE,
    /** S of {@code Seq(S)}. */
    SEQUENCES,
    /** S of {@code SUBSET S}. */
    SUBSETS,
    /** S and T of {@code [S -> T]}. */
    FUNCTIONS,
    /** The record of sets in {@code [a : S, b : T]}, or the tuple of sets in {@code S \X T}. */
    PRODUCT,
    UNION,
    INTERSECTION,
    DIFFERENCE,
    /** S of {@code {x \in S : P}}, the number of P among the {@link Heap#deferred} code, and the values that P reads. */
    FILTER,
    /** The same for {@code [x \in S |-> e]}. */
    LAMBDA,
    /** f, x and v of {@code [f EXCEPT ![x] = v]}. */
    EXCEPT;

    /** The number that stands for it in the heap. */
    @SuppressWarnings("EnumOrdinal") // No heap outlives its program.
    int code() {
        return ordinal();
    }

    static final Kind[] ALL = values();

    /** Whether the parts are values, and not just bits. */
    boolean hasValues() {
        return this != STRING && this != MODEL_VALUE && this != BOOLEAN && this != NUMBER;
    }

    boolean isDescription() {
        return compareTo(NUMBER) > 0;
    }

    boolean isFunction() {
        return this == FUNCTION || this == LAMBDA || this == EXCEPT;
    }

    boolean isSet() {
        return hasValues() && !isFunction();
    }
}
