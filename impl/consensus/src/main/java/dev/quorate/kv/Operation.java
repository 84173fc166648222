package dev.quorate.kv;

import dev.quorate.core.Command;
import java.util.Optional;

/**
 * An operation on a key. A key that was never set, or was deleted, has no value. Keys and values are bytes, one character
 * for each, like the name of a {@link Command}.
 */
public sealed interface Operation {
    /** The only key that this operation reads or changes. */
    String key();

    /** Returns the value of the key. */
    record Get(String key) implements Operation {}

    /** Sets the key, whatever value it had. */
    record Put(String key, String value) implements Operation {}

    /**
     * Sets the key if it has the expected value. Otherwise nothing changes, and the outcome contains the actual value.
     *
     * @param expected the expected value; empty if the key must have no value
     */
    record CompareAndSet(String key, Optional<String> expected, String value) implements Operation {}

    /** Deletes the key. Fails if the key has no value. */
    record Delete(String key) implements Operation {}

    /**
     * The result of an operation.
     *
     * @param done whether the operation succeeded
     * @param value the value of the key, if the operation reports it and the key has one
     */
    record Outcome(boolean done, Optional<String> value) {
        static final Outcome DONE = new Outcome(true, Optional.empty());
        static final Outcome NOT_DONE = new Outcome(false, Optional.empty());
    }
}
