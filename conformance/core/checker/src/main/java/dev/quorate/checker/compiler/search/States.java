package dev.quorate.checker.compiler.search;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.quorate.checker.compiler.values.Packer;
import dev.quorate.checker.compiler.values.Values;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/**
 * States in the order in which they were found, in pages. As the queue of a search, it drops the pages that are done,
 * and can put waiting ones on disk, together with their values.
 */
final class States {
    static final int PAGE = 1 << 13;
    private static final int[] GONE = {};

    private final int width;
    private final Disk disk;
    private final List<int[]> pages = new ArrayList<>();
    private final Map<Integer, Stored> stored = new HashMap<>();
    private int firstPage;
    private long size;

    /** A packed page. The last one of a file frees it. */
    private record Stored(Disk.Area file, long start, int length, boolean isLast) {}

    States(int width, Disk disk) {
        this.width = width;
        this.disk = disk;
    }

    int width() {
        return width;
    }

    long size() {
        return size;
    }

    void add(int[] states, int start) {
        int offset = offset(size);
        if (size % PAGE == 0) {
            pages.add(new int[(pages.isEmpty() ? 16 : PAGE) * width]);
        } else if (offset == pages.getLast().length) {
            pages.set(pages.size() - 1, Arrays.copyOf(pages.getLast(), 2 * offset));
        }
        System.arraycopy(states, start, pages.getLast(), offset, width);
        size++;
    }

    /** The page of a state, which must be in memory. */
    int[] page(long state) {
        return pages.get((int) (state / PAGE));
    }

    /** Where a state begins in its page. */
    int offset(long state) {
        return (int) (state % PAGE) * width;
    }

    int[] get(long state) {
        return Arrays.copyOfRange(page(state), offset(state), offset(state) + width);
    }

    /** Drops the pages before that of a state, and brings that one into memory. */
    void advanceTo(long state, Values values) {
        while (firstPage < state / PAGE) {
            pages.set(firstPage++, GONE);
        }
        Stored page = stored.remove(firstPage);
        if (page != null) {
            int[] packed = new int[page.length];
            MemorySegment.copy(page.file.memory(), JAVA_INT, page.start, packed, 0, packed.length);
            pages.set(firstPage, Packer.unpack(values, packed));
            if (page.isLast) {
                disk.free(page.file);
            }
        }
    }

    long bytesInMemory() {
        return (long) (pages.size() - firstPage - stored.size()) * PAGE * width * Integer.BYTES;
    }

    /** Puts all pages on disk but the first and the last. */
    void spill(Values values) {
        Stored last = null;
        int lastPage = 0;
        for (int page = firstPage + 1; page < pages.size() - 1; page++) {
            if (stored.containsKey(page)) {
                continue;
            }
            int[] packed = Packer.pack(values, pages.set(page, GONE), PAGE * width);
            long bytes = (long) packed.length * Integer.BYTES;
            long start = last == null ? 0 : last.start + (long) last.length * Integer.BYTES;
            Disk.Area file;
            if (last == null || start + bytes > last.file.memory().byteSize()) {
                // A file takes room only where it is written.
                file = disk.allocate(16 * bytes + (16 << 20));
                start = 0;
            } else {
                file = last.file;
                stored.put(lastPage, new Stored(file, last.start, last.length, false));
            }
            MemorySegment.copy(packed, 0, file.memory(), JAVA_INT, start, packed.length);
            last = new Stored(file, start, packed.length, true);
            lastPage = page;
            stored.put(page, last);
        }
    }

    /** Replaces the values in memory, for a collection of the heap. */
    void moveValues(IntUnaryOperator move) {
        for (int[] page : pages.subList(firstPage, pages.size())) {
            for (int i = 0; i < page.length; i++) {
                page[i] = move.applyAsInt(page[i]);
            }
        }
    }
}
