package dev.quorate.etcd;

import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/** Merges sequences that are sorted by key. Of equal keys, it returns the one from the earliest sequence. */
final class MergedKeys implements Iterator<KeyValue> {
    private record Head(KeyValue value, int sequence) {}

    private final List<Iterator<KeyValue>> sequences;
    private final Queue<Head> heads = new PriorityQueue<>(
            Comparator.<Head, String>comparing(head -> head.value().key()).thenComparingInt(Head::sequence));

    MergedKeys(List<Iterator<KeyValue>> sequences) {
        this.sequences = sequences;
        for (int sequence = 0; sequence < sequences.size(); sequence++) {
            advance(sequence);
        }
    }

    private void advance(int sequence) {
        if (sequences.get(sequence).hasNext()) {
            heads.add(new Head(sequences.get(sequence).next(), sequence));
        }
    }

    @Override
    public boolean hasNext() {
        return !heads.isEmpty();
    }

    @Override
    public KeyValue next() {
        KeyValue first = heads.element().value();
        while (!heads.isEmpty() && heads.element().value().key().equals(first.key())) {
            advance(heads.remove().sequence());
        }
        return first;
    }
}
