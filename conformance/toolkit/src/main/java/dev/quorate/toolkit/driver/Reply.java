package dev.quorate.toolkit.driver;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * How a call of the code ended.
 *
 * @param value what it returned; null if it returned nothing, or threw
 * @param thrown what it threw, or null
 */
record Reply(Object value, Throwable thrown) {
    Reply {
        value = switch (value) {
            case OptionalLong number -> number.stream().boxed().findAny();
            case OptionalInt number -> number.stream().boxed().findAny();
            case null, default -> value;
        };
    }

    private record Boxed(Optional<Long> ofLong, Optional<Integer> ofInt) {}

    /** The type of the values in the replies of a method. */
    static Type typeOf(Method method) {
        int index = List.of(OptionalLong.class, OptionalInt.class).indexOf(method.getReturnType());
        return index < 0 ? method.getGenericReturnType() : Boxed.class.getRecordComponents()[index].getGenericType();
    }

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
