package dev.quorate.checker.isolated.engine;

import java.lang.invoke.VarHandle;
import java.util.Arrays;

/**
 * Values by number, for several threads. A reader may miss a new value, but never sees an unfinished one.
 *
 * <p>That needs only a fence before the value is stored, as for a final field. Atomic arrays would do, too, but they are
 * slow until the JVM has fully compiled their callers, which is most of a short search. The other tables do the same.
 */
final class Slots<T> {
    private volatile Object[] values = new Object[16];

    /** Returns null if there is no value yet. */
    @SuppressWarnings("unchecked")
    T get(int number) {
        Object[] known = values;
        return number < known.length ? (T) known[number] : null;
    }

    synchronized void set(int number, T value) {
        Object[] all = number < values.length ? values : Arrays.copyOf(values, 2 * number);
        VarHandle.releaseFence();
        all[number] = value;
        values = all;
    }
}
