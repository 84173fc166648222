package dev.quorate.checker.compiler.search;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A list of numbers that only grows. It goes on on disk when it has used up its memory. */
final class Ints {
    private static final int PAGE_BITS = 14;
    private static final int PAGE = 1 << PAGE_BITS;
    private static final int FILE_BITS = 24;
    private static final int FILE = 1 << FILE_BITS;

    private final Disk disk;
    private final long inMemory;
    private final List<IntBuffer> files = new ArrayList<>();
    private int[][] pages = new int[1][];
    private long size;

    Ints(Disk disk, long bytes) {
        this.disk = disk;
        inMemory = bytes / Integer.BYTES;
    }

    long size() {
        return size;
    }

    void add(int number) {
        if (size >= inMemory) {
            addOnDisk(number);
        } else {
            int page = (int) (size >>> PAGE_BITS);
            if ((size & (PAGE - 1)) == 0) {
                pages = page < pages.length ? pages : Arrays.copyOf(pages, 2 * page);
                pages[page] = new int[PAGE];
            }
            pages[page][(int) size & (PAGE - 1)] = number;
        }
        size++;
    }

    private void addOnDisk(int number) {
        if (((size - inMemory) & (FILE - 1)) == 0) {
            files.add(disk.allocate((long) FILE * Integer.BYTES)
                    .memory()
                    .asByteBuffer()
                    .order(ByteOrder.nativeOrder())
                    .asIntBuffer());
        }
        files.getLast().put(number);
    }

    int get(long index) {
        return index < inMemory
                ? pages[(int) (index >>> PAGE_BITS)][(int) index & (PAGE - 1)]
                : files.get((int) ((index - inMemory) >>> FILE_BITS)).get((int) (index - inMemory) & (FILE - 1));
    }

    void save(DataOutput out) throws IOException {
        out.writeLong(size);
        for (long i = 0; i < size; i++) {
            out.writeInt(get(i));
        }
    }

    void load(DataInput in) throws IOException {
        for (long left = in.readLong(); left > 0; left--) {
            add(in.readInt());
        }
    }
}
