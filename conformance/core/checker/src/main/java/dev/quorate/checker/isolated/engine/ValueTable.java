package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.isolated.TlcMaker;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.isolated.engine.Relayout.Trait;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.Value;

/**
 * Numbers the values that a part of the state can have, so that a state is an array of integers. Values are
 * distinguished by 64-bit fingerprints. If all values are records with the same fields, the values of each field are
 * numbered as well.
 *
 * <p>Thread-safe. Everything about a value is stored before its number is handed out, so it is read without a lock.
 */
class ValueTable {
    /** A new rank takes time in proportion to the number of the others. */
    static final int MOST_RANKED = 100_000;

    /** The distance between ranks, which leaves room for values in between. */
    private static final long DISTANCE = 1L << 40;

    final Symmetry symmetry;

    /** The variable that holds the values. */
    final String variable;

    private final boolean byField;
    private final Map<Long, Integer> numbers = new ConcurrentHashMap<>();
    private final Slots<Entry> entries = new Slots<>();

    /** Values are in TLC's order if their ranks are. A rank is 0 if it is not known yet, and never changes in an array. */
    private volatile long[] ranks = new long[0];

    /** The numbers of the values with a rank, in TLC's order. */
    private final IntArrayList ranked = new IntArrayList();

    /** One table for each field; null if the values are not all records with the same fields. */
    private volatile ValueTable[] fields;

    /** The numbers of the fields' values, for all records in a row. */
    private volatile int[] fieldNumbers = new int[64];

    /**
     * A value.
     *
     * @param fingerprints one for each renaming
     * @param renamed its number after each renaming, plus 1; 0 if it is not known yet
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Entry(Value value, long[] fingerprints, AtomicIntegerArray renamed) {}

    /**
     * An empty table.
     *
     * @param byField whether to number the fields of records as well
     */
    ValueTable(String variable, Symmetry symmetry, boolean byField) {
        this.variable = variable;
        this.symmetry = symmetry;
        this.byField = byField;
    }

    /** The number of a value. A new value gets the next free number. */
    int number(Value value) {
        long fingerprint = TlcValues.fingerprint(value);
        Integer known = numbers.get(fingerprint);
        int number = known != null ? known : numberNew(value, fingerprint);
        return symmetry.isWide ? confirmed(number, TlcValues.fingerprint(value, Symmetry.SALT)) : number;
    }

    private synchronized int numberNew(Value value, long fingerprint) {
        Integer known = numbers.get(fingerprint);
        return known != null ? known : add((Value) TlcMaker.whole(value, null));
    }

    /** The number of the value with a wide fingerprint; -1 if it has none yet. */
    final int numberOf(long first, long second) {
        Integer known = numbers.get(first);
        return known == null ? -1 : confirmed(known, second);
    }

    /** Without this, the 128 bits of a state would be no better than the 64 bits of its values. */
    private int confirmed(int number, long second) {
        if (fingerprint(number, symmetry.size()) != second) {
            throw new EngineRefusal("two values of " + variable + " have the same fingerprint");
        }
        return number;
    }

    private int add(Value value) {
        value.deepNormalize();
        admit(value);
        long[] renamings = symmetry.fingerprints(value);
        int number = numbers.size();
        entries.set(
                number,
                new Entry(value, renamings, renamings.length > 1 ? new AtomicIntegerArray(renamings.length) : null));
        added(number);
        numbers.put(renamings[0], number);
        return number;
    }

    /** Throws a {@link Relayout} if a new value does not fit the table. It has no number yet, so this may be repeated. */
    void admit(Value value) {
        if (fields != null && !(value instanceof RecordValue record && Arrays.equals(record.names, shape().names))) {
            throw new Relayout(variable, Trait.UNLIKE_RECORDS);
        }
    }

    /** Numbers the fields of a new value. */
    void added(int number) {
        Value value = value(number);
        if (number == 0 && byField && value instanceof RecordValue record) {
            ValueTable[] tables = new ValueTable[record.names.length];
            Arrays.setAll(tables, i -> new ValueTable(variable, symmetry, false));
            fields = tables;
        }
        if (fields == null) {
            return;
        }
        RecordValue record = (RecordValue) value;
        int at = number * fields.length;
        int[] all = fieldNumbers;
        if (at + fields.length > all.length) {
            all = Arrays.copyOf(all, Math.max(all.length * 2, at + fields.length));
        }
        for (int i = 0; i < fields.length; i++) {
            all[at + i] = fields[i].number(record.values[i]);
        }
        fieldNumbers = all;
    }

    /** The tables of the fields; null if the fields are not numbered individually. */
    final ValueTable[] fields() {
        return fields;
    }

    /** The number of a field's value in a record. */
    final int fieldNumber(int number, int field) {
        return fieldNumbers[number * fields.length + field];
    }

    /** Some record, which has the same fields as all others. */
    final RecordValue shape() {
        return (RecordValue) value(0);
    }

    Value value(int number) {
        return entries.get(number).value;
    }

    /** The fingerprint of a value after a renaming. Renaming 0 is the identity. */
    final long fingerprint(int number, int renaming) {
        return entries.get(number).fingerprints[renaming];
    }

    /** The number of a value after a renaming. */
    final int renamed(int number, int renaming) {
        Entry entry = entries.get(number);
        int known = entry.renamed.get(renaming) - 1;
        if (known < 0) {
            known = number(symmetry.rename(entry.value, renaming));
            entry.renamed.set(renaming, known + 1);
        }
        return known;
    }

    /** What TLC finds if it asks whether two values are equal. */
    enum Difference {
        SAME(0),
        DIFFERENT(1),
        /** An error, such as for a number and a string. */
        INCOMPARABLE(2);

        /** Stands for it in a key. */
        final int number;

        Difference(int number) {
            this.number = number;
        }
    }

    Difference difference(int one, int other) {
        try {
            // TLC may fail in only one direction, such as for a record and a sequence.
            return one == other
                            || value(one).equals(value(other))
                            || value(other).equals(value(one))
                    ? Difference.SAME
                    : Difference.DIFFERENT;
        } catch (RuntimeException e) {
            return Difference.INCOMPARABLE;
        }
    }

    /** Compares two values as TLC does. */
    final int compare(int one, int other) {
        if (one == other) {
            return 0;
        }
        long[] known = ranks;
        long first = one < known.length ? known[one] : 0;
        long second = other < known.length ? known[other] : 0;
        return first != 0 && second != 0 ? Long.compare(first, second) : compareNew(one, other);
    }

    /** Whether no further value should get a rank. The caller has the table's lock. */
    final boolean isFullyRanked() {
        return ranked.size() >= MOST_RANKED;
    }

    private synchronized int compareNew(int one, int other) {
        if (isFullyRanked()) {
            return value(one).compareTo(value(other));
        }
        try {
            rank(one);
            rank(other);
            return Long.compare(ranks[one], ranks[other]);
        } catch (RuntimeException e) {
            // TLC cannot compare one of them with some third value.
            return value(one).compareTo(value(other));
        }
    }

    /** The position of a value among those with a rank. Fails if TLC cannot compare it with all of them. */
    final int place(Value value) {
        int from = 0;
        int to = ranked.size();
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (value.compareTo(value(ranked.getInt(middle))) < 0) {
                to = middle;
            } else {
                from = middle + 1;
            }
        }
        return from;
    }

    /** Gives a value its rank. The caller has the table's lock. */
    final void rank(int number) {
        if (number < ranks.length && ranks[number] != 0) {
            return;
        }
        int from = place(value(number));
        ranked.add(from, number);
        long before = from == 0 ? 0 : ranks[ranked.getInt(from - 1)];
        long after = from + 1 == ranked.size() ? before + 2 * DISTANCE : ranks[ranked.getInt(from + 1)];
        if (number < ranks.length && after - before > 1) {
            ranks[number] = before + (after - before) / 2;
        } else {
            long[] spread = new long[Math.max(ranks.length, 2 * numbers.size() + 64)];
            for (int i = 0; i < ranked.size(); i++) {
                spread[ranked.getInt(i)] = (i + 1) * DISTANCE;
            }
            ranks = spread;
        }
    }

    /** Sorts values as TLC does. */
    final void sort(int[] some) {
        for (int i = 1; i < some.length; i++) {
            int moved = some[i];
            int at = i;
            while (at > 0 && compare(some[at - 1], moved) > 0) {
                some[at] = some[at - 1];
                at--;
            }
            some[at] = moved;
        }
    }
}
