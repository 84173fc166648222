package dev.quorate.toolkit.driver;

import java.util.ConcurrentModificationException;
import java.util.Optional;

/**
 * How a call of the code ended.
 *
 * @param value what it returned; null if it returned nothing, or threw
 * @param thrown what it threw, or null
 */
record Reply(Object value, Throwable thrown) {
    /** Whether the code returned one of the usual values for "nothing". */
    boolean isEmpty() {
        return value == null || (value instanceof Optional<?> optional && optional.isEmpty());
    }

    /** Whether the exception may refuse an event that is not enabled. */
    boolean mayRefuseDisabled() {
        return thrown instanceof Exception && !(thrown instanceof NullPointerException);
    }

    /** Whether it may refuse an enabled event. These exceptions indicate a bug, so they do not count as a refusal. */
    boolean mayRefuseEnabled() {
        return mayRefuseDisabled()
                && !(thrown instanceof IndexOutOfBoundsException
                        || thrown instanceof ClassCastException
                        || thrown instanceof ArithmeticException
                        || thrown instanceof UnsupportedOperationException
                        || thrown instanceof ConcurrentModificationException);
    }

    /** Without the text of an exception, which may differ when the same calls are repeated. */
    String inBrief() {
        return thrown == null ? toString() : "throws " + thrown.getClass().getName();
    }

    @Override
    public String toString() {
        return thrown == null ? "returns " + value : "throws " + thrown;
    }
}
