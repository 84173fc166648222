package dev.quorate.bugs;

/**
 * The correct method whose place a planted bug takes.
 *
 * @param <R> what the method returns
 */
@FunctionalInterface
public interface Original<R> {
    /** Calls the method, on the same object as the bug if the method is not static. */
    R call(Object... arguments);
}
