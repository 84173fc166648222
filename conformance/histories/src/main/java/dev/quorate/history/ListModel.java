package dev.quorate.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * An append-only list. {@code append} adds a value at the end; {@code read} returns the whole list. Nil is the empty
 * list.
 */
final class ListModel implements ObjectModel<ListModel.Grown> {
    /** A list as a linked chain from its last element to its first, so that an append copies nothing. */
    static final class Grown {
        static final Grown EMPTY = new Grown(null, Datum.nil(), 0, 1);

        // Null only in the empty list.
        private final Grown before;
        private final Datum last;
        private final int size;
        private final int hash;

        private Grown(Grown before, Datum last, int size, int hash) {
            this.before = before;
            this.last = last;
            this.size = size;
            this.hash = hash;
        }

        Grown with(Datum element) {
            return new Grown(this, element, size + 1, 31 * hash + element.hashCode());
        }

        @Override
        public boolean equals(Object other) {
            if (!(other instanceof Grown that) || hash != that.hash || size != that.size) {
                return false;
            }
            // The lists of one search share most of their elements, so this loop usually ends early.
            Grown mine = this;
            Grown theirs = that;
            while (mine != theirs) {
                if (!mine.last.equals(theirs.last)) {
                    return false;
                }
                mine = mine.before;
                theirs = theirs.before;
            }
            return true;
        }

        @Override
        public int hashCode() {
            return hash;
        }

        List<Datum> tail(int length) {
            List<Datum> elements = new ArrayList<>();
            for (Grown at = this; at.size > 0 && elements.size() < length; at = at.before) {
                elements.add(at.last);
            }
            Collections.reverse(elements);
            return elements;
        }
    }

    private static final int SHOWN = 20;

    @Override
    public String name() {
        return "append-list";
    }

    @Override
    public Set<String> functions() {
        return Set.of("read", "append");
    }

    @Override
    public boolean needsKeys() {
        return false;
    }

    @Override
    public Grown initial() {
        return Grown.EMPTY;
    }

    @Override
    public Effect<Grown> effect(RecordedOperation operation) {
        if (operation.function().equals("append")) {
            return Effect.changes(before -> Optional.of(before.with(operation.argument())));
        }
        Grown read = Grown.EMPTY;
        if (operation.result() instanceof Datum.Items items) {
            for (Datum element : items.items()) {
                read = read.with(element);
            }
        } else if (!operation.result().equals(Datum.nil())) {
            throw new IllegalArgumentException("expected a list, found " + operation.result());
        }
        return Effect.sees(read);
    }

    /** The list only grows, so every state must be a prefix of the longest list that was read. */
    @Override
    public Predicate<Grown> possible(List<RecordedOperation> operations) {
        List<Datum> longest = longestRead(operations);
        // The earlier elements were checked when they were appended.
        return state ->
                state.size == 0 || state.size > longest.size() || state.last.equals(longest.get(state.size - 1));
    }

    @Override
    public Predicate<Grown> seen(List<RecordedOperation> operations) {
        int longest = longestRead(operations).size();
        return state -> state.size <= longest;
    }

    private static List<Datum> longestRead(List<RecordedOperation> operations) {
        return operations.stream()
                .filter(operation -> operation.function().equals("read"))
                .map(operation -> operation.result() instanceof Datum.Items read ? read.items() : List.<Datum>of())
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    @Override
    public boolean collectsElements() {
        return true;
    }

    @Override
    public String describe(Grown state) {
        List<Datum> tail = state.tail(SHOWN);
        return "holds " + (state.size > SHOWN ? state.size + " elements, at the end " : "") + new Datum.Items(tail);
    }
}
