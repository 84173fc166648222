package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.isolated.engine.Relayout.Trait;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.Map;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.Value;

/**
 * Numbers the sets that a variable holds, and their elements. Elements can be added and removed by number, without
 * looking at the rest of the set. This makes steps on a large network of messages cheap.
 *
 * <p>Most steps lead to a state that is known, or beyond the model's bounds. Their sets need no lasting number. They get
 * a negative one, which is valid until the same worker changes a set of this table again.
 */
class SetTable extends ValueTable {
    /** In the order of TLC, which can compare all of them. */
    final ValueTable elements;

    /** For each set, the numbers of its elements, in the order in which TLC enumerates them. */
    private final Slots<int[]> sets = new Slots<>();

    private int size = 1;

    /** The sets by hash: half of each entry is the hash, the other half the number. 0 marks a free place. */
    private volatile long[] index = new long[128];

    /** The sets with negative numbers: one array for each worker and length, because new arrays take most of the time. */
    private final Slots<int[]> brief = new Slots<>();

    /** The elements that a step adds and removes. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Change(int[] added, int[] removed) {}

    SetTable(String variable, Symmetry symmetry) {
        super(variable, symmetry, false);
        elements = new ValueTable(variable, symmetry, false) {
            @Override
            void admit(Value element) {
                if (isFullyRanked()) {
                    throw new Relayout(variable, Trait.OPAQUE);
                }

                // Sets compare their elements by number here. That would hide TLC's error for values of different
                // types.
                try {
                    place(element);
                } catch (RuntimeException e) {
                    throw new Relayout(variable, Trait.OPAQUE);
                }
            }

            @Override
            void added(int number) {
                rank(number);
                addedElement(number);
            }
        };
    }

    /** Called before the number of a new element is handed out. */
    void addedElement(int element) {}

    /** The table of the sets that a quantifier ranges over: these, or for functions their domains. */
    SetTable domains() {
        return this;
    }

    /** The element of a domain that a member of a set stands for. */
    int keyOf(int member) {
        return member;
    }

    /** The number of a possible element of a domain. */
    int key(Value key) {
        return elements.number(key);
    }

    /** The member of a set that stands for an element of a domain; negative if there is none. */
    int find(int set, int key) {
        return contains(members(set), key) ? key : -1;
    }

    /** What an evaluation finds for this member: the element, or the function's result. */
    Value resultOf(int member) {
        return elements.value(member);
    }

    /** The change that an evaluation has made to a hidden set. */
    Change change(Map<Integer, Value> changes, ReadTracker.Part part) {
        IntArrayList added = new IntArrayList();
        IntArrayList removed = new IntArrayList();
        changes.forEach((key, element) -> (element == null ? removed : added).add((int) key));
        return new Change(added.toIntArray(), removed.toIntArray());
    }

    @Override
    final Difference difference(int one, int other) {
        // A set with a negative number results from a change, so it differs from the one before.
        return one == other ? Difference.SAME : Difference.DIFFERENT;
    }

    @Override
    int number(Value value) {
        if (!(value.toSetEnum() instanceof SetEnumValue set)) {
            throw new Relayout(variable, Trait.OPAQUE);
        }
        set.normalize();
        if (set.elems.size() > MOST_RANKED && !symmetry.isWide) {
            throw new EngineRefusal("%s has more than %,d elements".formatted(variable, MOST_RANKED));
        }
        int[] members = new int[set.elems.size()];
        for (int i = 0; i < members.length; i++) {
            members[i] = elements.number(set.elems.elementAt(i));
        }
        return number(members, members.length);
    }

    /** The lasting number of a set. */
    final int lasting(int set) {
        return set < 0 ? number(members(set), members(set).length) : set;
    }

    /** The lasting number of the set that consists of the first of some elements. These must be sorted. */
    final int number(int[] members, int length) {
        long mixed = length;
        for (int i = 0; i < length; i++) {
            mixed = (mixed ^ members[i]) * 0x9E3779B97F4A7C15L;
            mixed ^= mixed >>> Integer.SIZE;
        }
        int known = find((int) mixed, members, length);
        return known > 0 ? known : add((int) mixed, Arrays.copyOf(members, length));
    }

    /** The number of a set; 0 if it has none. */
    private int find(int hash, int[] members, int length) {
        long[] places = index;
        int mask = places.length - 1;
        for (int at = hash & mask; ; at = at + 1 & mask) {
            long entry = places[at];
            if (entry == 0 || ((int) (entry >>> Integer.SIZE) == hash && isSet((int) entry, members, length))) {
                return (int) entry;
            }
        }
    }

    private boolean isSet(int set, int[] members, int length) {
        int[] known = sets.get(set);
        return known != null && Arrays.equals(known, 0, known.length, members, 0, length);
    }

    private synchronized int add(int hash, int[] members) {
        // Another worker may have been quicker.
        int known = find(hash, members, members.length);
        if (known > 0) {
            return known;
        } else if (2 * size >= index.length) {
            long[] more = new long[2 * index.length];
            for (int i = 0; i < index.length; i++) {
                if (index[i] != 0) {
                    put(more, index[i]);
                }
            }
            index = more;
        }
        sets.set(size, members);
        put(index, (long) hash << Integer.SIZE | size);
        return size++;
    }

    private static void put(long[] places, long entry) {
        int mask = places.length - 1;
        int at = (int) (entry >>> Integer.SIZE) & mask;
        while (places[at] != 0) {
            at = at + 1 & mask;
        }
        // See Slots.
        VarHandle.releaseFence();
        places[at] = entry;
    }

    /** The numbers of a set's elements, in TLC's order. */
    final int[] members(int set) {
        return set < 0 ? brief.get(~set) : sets.get(set);
    }

    static boolean contains(int[] members, int element) {
        return contains(members, 0, members.length, element);
    }

    private static boolean contains(int[] numbers, int from, int to, int wanted) {
        for (int i = from; i < to; i++) {
            if (numbers[i] == wanted) {
                return true;
            }
        }
        return false;
    }

    /**
     * The set that results from a change.
     *
     * @param change contains, from an index on, how many elements are added and removed, and these elements
     * @return the number of the same set if nothing changes; otherwise a negative one
     */
    final int after(int set, int[] change, int from, Worker worker) {
        int[] members = members(set);
        int firstAdded = from + 2;
        int firstRemoved = firstAdded + change[from];
        int end = firstRemoved + change[from + 1];
        int[] after = worker.buffer(members.length + change[from]);
        int length = 0;
        for (int member : members) {
            if (!contains(change, firstRemoved, end, member)) {
                after[length++] = member;
            }
        }
        boolean isChanged = length < members.length;
        for (int i = firstAdded; i < firstRemoved; i++) {
            if (!contains(after, 0, length, change[i])) {
                insert(after, length++, change[i]);
                isChanged = true;
            }
        }
        if (!isChanged) {
            return set;
        }
        int number = worker.own(length);
        if (brief.get(number) == null) {
            brief.set(number, new int[length]);
        }
        System.arraycopy(after, 0, brief.get(number), 0, length);
        return ~number;
    }

    private void insert(int[] sorted, int length, int element) {
        int from = 0;
        int to = length;
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (elements.compare(element, sorted[middle]) < 0) {
                to = middle;
            } else {
                from = middle + 1;
            }
        }
        System.arraycopy(sorted, from, sorted, from + 1, length - from);
        sorted[from] = element;
    }

    @Override
    Value value(int set) {
        int[] members = members(set);
        Value[] whole = new Value[members.length];
        Arrays.setAll(whole, i -> elements.value(members[i]));
        return new SetEnumValue(whole, true);
    }
}
