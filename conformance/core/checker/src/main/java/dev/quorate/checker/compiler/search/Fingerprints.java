package dev.quorate.checker.compiler.search;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * The fingerprints of the states that were found. As in TLC, they have 64 bits, and a state whose fingerprint is there
 * is taken for known. One thread adds. Others may look meanwhile, and may miss the latest ones.
 */
final class Fingerprints {
    static final int ABSENT = -1;
    private static final int MOST_LENGTH = 1 << 30;

    private final Disk disk;
    private final long mostBytes;
    private volatile Table table;
    private int inTable;

    /** Those that no longer fit into memory, in a table of the same kind. */
    private Disk.@Nullable Area older;

    private long onDisk;

    /** Open addressing, by the upper bits. So a table is nearly sorted, and moving it to another one reads both in order. */
    private static final class Table {
        final long[] prints;

        /** The number of each state; empty if nobody asks for them. */
        final int[] numbers;

        final int shift;

        Table(int length, boolean hasNumbers) {
            prints = new long[length];
            numbers = new int[hasNumbers ? length : 0];
            shift = Long.numberOfLeadingZeros(length - 1L);
        }

        /** Where a fingerprint is, or else where it belongs. */
        int find(long print) {
            int at = (int) (print >>> shift);
            while (prints[at] != 0 && prints[at] != print) {
                at = (at + 1) & (prints.length - 1);
            }
            return at;
        }

        void put(int at, long print, int number) {
            if (numbers.length > 0) {
                numbers[at] = number;
                VarHandle.releaseFence();
            }
            prints[at] = print;
        }
    }

    /** @param hasNumbers whether to keep the number of each state. Then nothing goes to disk */
    Fingerprints(Disk disk, long mostBytes, boolean hasNumbers) {
        this.disk = disk;
        this.mostBytes = hasNumbers ? Long.MAX_VALUE : mostBytes;
        table = new Table(1 << 10, hasNumbers);
    }

    /** Reads where some fingerprints belong, so that the processor waits for all its cache misses at once. */
    long touch(long[] prints, int from, int to) {
        Table now = table;
        long sum = 0;
        for (int i = from; i < to; i++) {
            sum += now.prints[(int) (prints[i] >>> now.shift)];
        }
        return sum;
    }

    /** The number of a state, or {@link #ABSENT}. It is 0 for each known state if numbers are not kept. */
    int find(long print) {
        Table now = table;
        int at = now.find(print);
        if (now.prints[at] != print) {
            return ABSENT;
        }
        VarHandle.acquireFence();
        return now.numbers.length == 0 ? 0 : now.numbers[at];
    }

    /** Adds a fingerprint, which is not 0. Returns what {@link #find} would have. */
    int add(long print, int number) {
        Table now = table;
        int at = now.find(print);
        if (now.prints[at] != 0) {
            return now.numbers.length == 0 ? 0 : now.numbers[at];
        } else if (older != null && older.memory().getAtIndex(JAVA_LONG, find(older.memory(), print)) != 0) {
            return 0;
        }
        now.put(at, print, number);
        if (++inTable > now.prints.length / 10 * 7) {
            makeRoom(now);
        }
        return ABSENT;
    }

    void save(DataOutput out) throws IOException {
        out.writeLong(inTable + onDisk);
        for (long i = 0; older != null && i < older.memory().byteSize() / Long.BYTES; i++) {
            long print = older.memory().getAtIndex(JAVA_LONG, i);
            if (print != 0) {
                out.writeLong(print);
            }
        }
        for (int i = 0; i < table.prints.length; i++) {
            if (table.prints[i] != 0) {
                out.writeLong(table.prints[i]);
                if (table.numbers.length > 0) {
                    out.writeInt(table.numbers[i]);
                }
            }
        }
    }

    /** They come nearly sorted, and would crowd at the start of a table that has to grow. So all room is made first. */
    void load(DataInput in) throws IOException {
        long count = in.readLong();
        long length = 4 * Long.highestOneBit(Math.max(count, table.prints.length));
        boolean hasNumbers = table.numbers.length > 0;
        if (hasNumbers || (length <= MOST_LENGTH && length * Long.BYTES <= mostBytes)) {
            table = new Table((int) Math.min(length, MOST_LENGTH), hasNumbers);
            for (long i = 0; i < count; i++) {
                add(in.readLong(), hasNumbers ? in.readInt() : 0);
            }
        } else {
            older = disk.allocate(length * Long.BYTES);
            for (; onDisk < count; onDisk++) {
                put(older.memory(), in.readLong());
            }
        }
    }

    private void makeRoom(Table full) {
        boolean hasNumbers = full.numbers.length > 0;
        if (full.prints.length == MOST_LENGTH && hasNumbers) {
            throw new OutOfMemoryError("too many states for a check of liveness");
        } else if (full.prints.length == MOST_LENGTH || 2L * Long.BYTES * full.prints.length > mostBytes) {
            moveToDisk(full.prints);
            return;
        }
        Table larger = new Table(2 * full.prints.length, hasNumbers);
        for (int i = 0; i < full.prints.length; i++) {
            if (full.prints[i] != 0) {
                larger.put(larger.find(full.prints[i]), full.prints[i], hasNumbers ? full.numbers[i] : 0);
            }
        }
        table = larger;
    }

    private void moveToDisk(long[] prints) {
        onDisk += inTable;
        inTable = 0;
        Disk.Area area = older;
        if (area == null || onDisk * Long.BYTES > area.memory().byteSize() / 10 * 7) {
            area = disk.allocate(4 * Long.highestOneBit(onDisk) * Long.BYTES);
            for (long i = 0; older != null && i < older.memory().byteSize() / Long.BYTES; i++) {
                put(area.memory(), older.memory().getAtIndex(JAVA_LONG, i));
            }
            if (older != null) {
                disk.free(older);
            }
            older = area;
        }
        for (int i = 0; i < prints.length; i++) {
            put(area.memory(), prints[i]);
            prints[i] = 0;
        }
    }

    private static void put(MemorySegment file, long print) {
        if (print != 0) {
            file.setAtIndex(JAVA_LONG, find(file, print), print);
        }
    }

    private static long find(MemorySegment file, long print) {
        long mask = file.byteSize() / Long.BYTES - 1;
        long at = print >>> Long.numberOfLeadingZeros(mask);
        while (file.getAtIndex(JAVA_LONG, at) != 0 && file.getAtIndex(JAVA_LONG, at) != print) {
            at = (at + 1) & mask;
        }
        return at;
    }
}
