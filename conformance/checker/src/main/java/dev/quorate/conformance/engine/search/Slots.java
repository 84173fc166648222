package dev.quorate.conformance.engine.search;

import java.util.concurrent.atomic.AtomicReferenceArray;

/** Values by number. Thread-safe, and quick to read. */
final class Slots<T> {
    private volatile AtomicReferenceArray<T> values = new AtomicReferenceArray<>(16);

    /** Returns null if there is no value yet. */
    T get(int number) {
        AtomicReferenceArray<T> known = values;
        return number < known.length() ? known.getAcquire(number) : null;
    }

    synchronized void set(int number, T value) {
        if (number >= values.length()) {
            AtomicReferenceArray<T> more = new AtomicReferenceArray<>(2 * number);
            for (int i = 0; i < values.length(); i++) {
                more.setPlain(i, values.getPlain(i));
            }
            values = more;
        }
        values.setRelease(number, value);
    }
}
