package dev.quorate.etcd;

import dev.quorate.core.PersistentList;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The events of a store, in order, with an index by key. Immutable.
 *
 * <p>The events are cut into blocks, and each block is sorted by key once, when it is full. A query searches the blocks after
 * its revision, and scans the few events that follow them. Suppose that one tree had the versions of each key, as in etcd.
 * Each write would copy a path of it, and a compaction would stop the replica while it visits all keys.
 */
public final class History extends AbstractList<Event> implements RandomAccess {
    static final int BLOCK = 2048;
    static final History EMPTY = new History(PersistentList.empty(), PersistentList.empty());

    /** All are full, except that a compaction may have shortened the first. */
    private final PersistentList<Block> blocks;

    private final PersistentList<Event> tail;
    private final int inBlocks;

    private History(PersistentList<Block> blocks, PersistentList<Event> tail) {
        this.blocks = blocks;
        this.tail = tail;
        inBlocks = blocks.isEmpty()
                ? 0
                : (blocks.size() - 1) * BLOCK + blocks.getFirst().events.size();
    }

    static History of(List<Event> events) {
        History history = EMPTY;
        for (Event event : events) {
            history = history.plus(event);
        }
        return history;
    }

    @Override
    public int size() {
        return inBlocks + tail.size();
    }

    @Override
    public Event get(int index) {
        if (index >= inBlocks) {
            return tail.get(index - inBlocks);
        }
        List<Event> events = blocks.get(blockOf(index)).events;
        return events.get(events.size() - 1 - (inBlocks - 1 - index) % BLOCK);
    }

    /** The number of the block that has an index, or the number of blocks if the tail has it. */
    private int blockOf(int index) {
        return index >= inBlocks ? blocks.size() : blocks.size() - 1 - (inBlocks - 1 - index) / BLOCK;
    }

    History plus(Event event) {
        PersistentList<Event> longer = tail.plus(event);
        return longer.size() < BLOCK
                ? new History(blocks, longer)
                : new History(blocks.plus(new Block(longer)), PersistentList.empty());
    }

    /** The history without its first events. */
    History after(int count) {
        if (count >= inBlocks) {
            return new History(PersistentList.empty(), tail.after(count - inBlocks));
        }
        Block first = new Block(subList(count, count + (inBlocks - 1 - count) % BLOCK + 1));
        return new History(blocks.after(blockOf(count)).with(0, first), tail);
    }

    /** The index of the first event with this revision or a later one. */
    int indexOf(long revision) {
        return first(size(), index -> get(index).revision() >= revision);
    }

    /** The events of some keys from a revision on, in order. */
    Stream<Event> since(long revision, KeyRange keys) {
        return Stream.concat(
                        blocksFrom(blockOf(indexOf(revision))).flatMap(block -> block.events(keys)),
                        tail.stream().filter(event -> keys.contains(event.key())))
                .filter(event -> event.revision() >= revision);
    }

    private Stream<Block> blocksFrom(int number) {
        return IntStream.range(number, blocks.size()).mapToObj(blocks::get);
    }

    /** By how many keys a range has grown from a revision on. */
    long growth(long revision, KeyRange keys) {
        return parts(revision, keys).mapToLong(block -> block.growth(keys)).sum();
    }

    /**
     * The changed keys of a range as they were before each period from a revision on. The earliest period comes first, and
     * each is sorted by key.
     */
    List<Iterator<KeyValue>> undone(long revision, KeyRange keys) {
        return parts(revision, keys).map(block -> block.before(keys)).toList();
    }

    /** Blocks in which these keys have exactly their events from a revision on. */
    private Stream<Block> parts(long revision, KeyRange keys) {
        int first = blockOf(indexOf(revision));
        List<Block> parts = new ArrayList<>();
        if (first < blocks.size()) {
            parts.add(part(blocks.get(first).events(keys), revision));
            blocksFrom(first + 1).forEach(parts::add);
        }
        parts.add(part(tail.stream().filter(event -> keys.contains(event.key())), revision));
        return parts.stream();
    }

    private static Block part(Stream<Event> events, long revision) {
        return new Block(events.filter(event -> event.revision() >= revision).toList());
    }

    /** The first number below a limit for which a condition holds, if it also holds for all later ones; or the limit. */
    private static int first(int limit, IntPredicate holds) {
        int low = 0;
        for (int high = limit; low < high; ) {
            int middle = (low + high) >>> 1;
            if (holds.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Consecutive events. The distinct keys of a block are numbered in their order. */
    private static final class Block {
        private final List<Event> events;

        /** The positions of the events, sorted by key, and then by position. */
        private final int[] byKey;

        /** For each key, where its events begin in {@link #byKey}; and finally, where the last ones end. */
        private final int[] starts;

        /** For each entry of {@link #starts}, the creations minus the deletions of all smaller keys. */
        private final int[] growth;

        Block(List<Event> consecutive) {
            events = List.copyOf(consecutive);
            byKey = IntStream.range(0, events.size())
                    .boxed()
                    .sorted(Comparator.comparing(
                            position -> events.get(position).key()))
                    .mapToInt(position -> position)
                    .toArray();
            starts = IntStream.rangeClosed(0, byKey.length)
                    .filter(i -> i == 0
                            || i == byKey.length
                            || !sorted(i).key().equals(sorted(i - 1).key()))
                    .toArray();
            growth = new int[starts.length];
            for (int key = 1; key < starts.length; key++) {
                int existed = sorted(starts[key - 1]).before().exists() ? 1 : 0;
                int exists = sorted(starts[key] - 1).now().exists() ? 1 : 0;
                growth[key] = growth[key - 1] + exists - existed;
            }
        }

        private Event sorted(int i) {
            return events.get(byKey[i]);
        }

        private String key(int number) {
            return sorted(starts[number]).key();
        }

        private int from(KeyRange keys) {
            return first(starts.length - 1, number -> key(number).compareTo(keys.key()) >= 0);
        }

        private int to(KeyRange keys, int from) {
            boolean isEmpty = from == starts.length - 1 || !keys.contains(key(from));
            return isEmpty ? from : from + first(starts.length - 1 - from, more -> !keys.contains(key(from + more)));
        }

        Stream<Event> events(KeyRange keys) {
            int from = from(keys);
            return Arrays.stream(byKey, starts[from], starts[to(keys, from)])
                    .sorted()
                    .mapToObj(events::get);
        }

        int growth(KeyRange keys) {
            int from = from(keys);
            return growth[to(keys, from)] - growth[from];
        }

        Iterator<KeyValue> before(KeyRange keys) {
            int from = from(keys);
            return IntStream.range(from, to(keys, from))
                    .mapToObj(number -> sorted(starts[number]).before())
                    .iterator();
        }
    }
}
