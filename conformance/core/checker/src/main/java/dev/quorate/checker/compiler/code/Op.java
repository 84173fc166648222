package dev.quorate.checker.compiler.code;

/**
 * The forms of the core language. A slot is bound in the last operand.
 *
 * <p>An action has the same forms. It runs its continuation for each way to satisfy it, and is TRUE to say "go on".
 */
enum Op {
    CONSTANT,
    READ,
    /** Whether a slot is empty. */
    IS_EMPTY,
    PRIMITIVE,
    HOST,
    IF,
    AND,
    OR,
    /** A value and a body. */
    LET,

    // Loops have a set and a body.
    ALL,
    SOME,
    /** Like SOME, but it goes on after a witness, as TLC does in an action. So it meets the same errors. */
    ANY,
    CHOOSE,
    FILTER,
    /** A primitive takes the results. */
    MAP,
    FUNCTION,
    /** A sequence, a first result, and a body. Its slots are the item and the result so far. */
    FOLD,

    /** The arguments of a routine. */
    CALL,
    /** Its operand, or nothing if that fails. An argument that is never used must not fail. */
    TRY,
    /** Its operand, which has an effect. It is evaluated once each time that the slot is bound. */
    ONCE,

    /** A value for an empty slot, and a continuation. Afterwards the slot is empty again. */
    ASSIGN,
    /** Empties its slots, which are the variables of an ENABLED, and runs an action. */
    FRESH,
    /** Reports a successor. */
    EMIT,
    /** Runs an action, and notes whether it has led to a successor. */
    COVER,

    // Only a plan has these.
    /** A slot, which may be empty. */
    KEY,
    /** Its operand, which is kept in the frame until a slot that it reads is bound again. */
    CELL,
    /** Its first operand, which is kept in a table under the values of the others. */
    MEMO;

    boolean isLoop() {
        return compareTo(ALL) >= 0 && compareTo(FOLD) <= 0;
    }

    boolean binds() {
        return this == LET || this == FRESH || isLoop();
    }
}
