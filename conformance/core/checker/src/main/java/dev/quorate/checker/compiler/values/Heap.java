package dev.quorate.checker.compiler.values;

import dev.quorate.checker.tlc.TimeLimit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The only copy of each value of one spec. Threads use it through a {@link Values} each.
 *
 * <p>A value never changes, and each thread adds values in a chunk of its own, so reading needs no lock. While threads
 * share the heap, its arrays cannot be replaced. If they are full, an evaluation ends with {@link Full}, and is repeated
 * when there is room.
 */
public final class Heap {
    /** The cells before a value's parts: size and kind, a note, and two halves of its hash. Also the alignment. */
    static final int HEADER = 4;

    private static final int CHUNK = 4096;
    private static final int MOST_CELLS = Integer.MAX_VALUE - 2 * CHUNK;

    int[] cells = new int[4 * CHUNK];

    /** Open addressing. An entry is the upper half of a value's hash, and the value. */
    long[] table = new long[2 * CHUNK];

    /** Address 0 stands for no value. */
    int used = HEADER;

    /** Compiled code refers to the values below this address, so they never move. */
    int pinned;

    int count;

    final Map<String, Integer> ranks;
    final List<Values> users = new ArrayList<>();
    final List<Runnable> caches = new CopyOnWriteArrayList<>();
    final List<Deferred> deferred = new CopyOnWriteArrayList<>();
    volatile @Nullable String missedKey;
    private boolean isShared;

    /** The body of a set or a function that is too large to be built. */
    public interface Deferred {
        /** Evaluates the body for {@code x}. The description has the values that it reads, from its third part on. */
        int at(Values values, int description, int x);
    }

    /** There is no room while threads share the heap. */
    public static final class Full extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private Full() {
            super(null, null, false, false);
        }
    }

    /** @param ranks the order of the spec's strings and model values. All others follow, in alphabetical order */
    public Heap(Map<String, Integer> ranks) {
        this.ranks = ranks;
    }

    /** The first argument of an EXCEPT that was outside the domain of its function. */
    public Optional<String> missedKey() {
        return Optional.ofNullable(missedKey);
    }

    /** Access for one more thread. */
    public synchronized Values newValues() {
        Values values = new Values(this);
        users.add(values);
        if (users.size() == 1) {
            values.addConstants();
            pin();
        }
        return values;
    }

    /** Says whether several threads are about to use the heap. */
    public void setShared(boolean value) {
        isShared = value;
    }

    /** Ends an evaluation that is about to have an effect, if threads share the heap. It is repeated by one thread. */
    public void requireOneThread() {
        if (isShared) {
            throw new Full();
        }
    }

    /** Keeps all present values, for good and in their place. */
    public void pin() {
        retireChunks();
        pinned = used;
    }

    /** Whether compiled code may refer to a value. */
    public boolean isPinned(int value) {
        return Values.address(value) < pinned;
    }

    /** Adds something that forgets its values before a collection. */
    public void addCache(Runnable forget) {
        caches.add(forget);
    }

    /** Returns the number of the code. */
    public synchronized int addDeferred(Deferred code) {
        deferred.add(code);
        return deferred.size() - 1;
    }

    /** The memory that the heap takes. */
    public long bytes() {
        return 4L * cells.length + 8L * table.length;
    }

    /** The share of the room that is taken, from 0 to 1. */
    public double load() {
        return Math.max((double) used / cells.length, (double) entriesToCome() / mostEntries());
    }

    /** Grows until at most this share of the room is taken. */
    public void growTo(double load) {
        while (used > load * cells.length && cells.length < MOST_CELLS) {
            growCells(0);
        }
        while (entriesToCome() > load * mostEntries()) {
            growTable();
        }
    }

    /** Gives a thread a new chunk, with at least this many cells. */
    synchronized void refill(Values values, int needed) {
        TimeLimit.check();
        count += values.takeAdded();
        int size = Math.max(CHUNK, needed);
        boolean lacksCells = (long) used + size > cells.length;
        boolean lacksEntries = entriesToCome() > mostEntries();
        if (isShared && (lacksCells || lacksEntries)) {
            throw new Full();
        }
        if (lacksCells) {
            growCells(size);
        }
        while (entriesToCome() > mostEntries()) {
            growTable();
        }
        values.useChunk(used, used + size);
        used += size;
    }

    /** The entries of the table when every thread has filled its chunk. */
    private long entriesToCome() {
        return count + (long) users.size() * (CHUNK / HEADER);
    }

    private int mostEntries() {
        return table.length / 4 * 3;
    }

    private void growCells(int needed) {
        if ((long) used + needed > MOST_CELLS) {
            throw new OutOfMemoryError("the values of the spec take more than 8 GB");
        }
        cells = Arrays.copyOf(cells, (int) Math.min(MOST_CELLS, Math.max(2L * cells.length, (long) used + needed)));
        users.forEach(Values::refresh);
    }

    private void growTable() {
        long[] old = table;
        table = new long[2 * old.length];
        for (long entry : old) {
            if (entry != 0) {
                enter(entry);
            }
        }
        users.forEach(Values::refresh);
    }

    /** Adds an entry that the table does not have. */
    void enter(long entry) {
        int at = (int) (entry >>> 32) & (table.length - 1);
        while (table[at] != 0) {
            at = (at + 1) & (table.length - 1);
        }
        table[at] = entry;
    }

    void retireChunks() {
        for (Values values : users) {
            count += values.takeAdded();
            values.useChunk(0, 0);
        }
    }
}
