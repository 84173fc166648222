package dev.quorate.core;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/** Helpers for lists that stand for TLA+ sequences, whose indices start at 1. */
public final class Sequences {
    private Sequences() {}

    /** A list that is computed each time it is read. Use it for an argument that the callee may not need. */
    public static <T> List<T> lazy(Supplier<List<T>> make) {
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                return make.get().get(index);
            }

            @Override
            public int size() {
                return make.get().size();
            }

            @Override
            public Iterator<T> iterator() {
                return make.get().iterator();
            }
        };
    }

    /**
     * The spec's {@code SubSeq}: the elements from index {@code from} to index {@code to}, both included and counted
     * from 1; empty if {@code to} is lower than {@code from}. The result is a copy, so it does not keep the rest of the
     * sequence in memory.
     */
    public static <T> List<T> subSeq(List<T> sequence, int from, int to) {
        List<T> elements = new ArrayList<>(Math.max(0, to - from + 1));
        for (int i = from; i <= to; i++) {
            elements.add(sequence.get(i - 1));
        }
        return Collections.unmodifiableList(elements);
    }
}
