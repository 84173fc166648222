package dev.quorate.checker.compiler.values;

import static dev.quorate.checker.compiler.values.Heap.HEADER;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/**
 * Frees the values that nothing refers to, and slides the others together. A bit marks each live block of {@link
 * Heap#HEADER} cells, so a value's new address follows from the number of marks before it.
 */
public final class Collector {
    private final Heap heap;
    private final int[] cells;
    private final long[] marks;

    /** The number of marks before each word of {@link #marks}. */
    private final int[] before;

    private Collector(Heap heap) {
        this.heap = heap;
        cells = heap.cells;
        marks = new long[(heap.used - heap.pinned) / HEADER / Long.SIZE + 1];
        before = new int[marks.length];
    }

    /**
     * Collects a heap in which no evaluation is running.
     *
     * @param roots replaces each value that must stay by what the given function returns for it. It is called twice
     */
    public static void collect(Heap heap, Consumer<IntUnaryOperator> roots) {
        heap.retireChunks();
        heap.caches.forEach(Runnable::run);
        Collector collector = new Collector(heap);
        roots.accept(collector::mark);
        for (int word = 1; word < collector.marks.length; word++) {
            collector.before[word] = collector.before[word - 1] + Long.bitCount(collector.marks[word - 1]);
        }
        roots.accept(collector::moved);
        collector.keepPinned();
        collector.slide();
    }

    private boolean canMove(int value) {
        return !Values.isSmall(value) && Values.address(value) >= heap.pinned;
    }

    private int block(int address) {
        return (address - heap.pinned) / HEADER;
    }

    private boolean isMarked(int block) {
        return (marks[block >>> 6] & (1L << block)) != 0;
    }

    private int mark(int value) {
        int address = Values.address(value);
        if (canMove(value) && !isMarked(block(address))) {
            int size = Values.sizeIn(cells[address]);
            for (int block = block(address); block < block(address + Values.room(size)); block++) {
                marks[block >>> 6] |= 1L << block;
            }
            if (Values.kindIn(cells[address]).hasValues()) {
                for (int i = 0; i < size; i++) {
                    mark(cells[address + HEADER + i]);
                }
            }
        }
        return value;
    }

    private int moved(int value) {
        if (!canMove(value)) {
            return value;
        }
        int block = block(Values.address(value));
        int rank = before[block >>> 6] + Long.bitCount(marks[block >>> 6] & ((1L << block) - 1));
        return ((heap.pinned + rank * HEADER) << 1) | (value & Values.TAG);
    }

    private void keepPinned() {
        LongArrayList kept = new LongArrayList();
        for (long entry : heap.table) {
            if (entry != 0 && !canMove((int) entry)) {
                kept.add(entry);
                cells[Values.address((int) entry) + Values.NOTE] = 0;
            }
        }
        Arrays.fill(heap.table, 0);
        kept.forEach(heap::enter);
        heap.count = kept.size();
    }

    private void slide() {
        int to = heap.pinned;
        for (int from = heap.pinned; from < heap.used; ) {
            if (!isMarked(block(from))) {
                from += HEADER;
                continue;
            }
            int size = Values.sizeIn(cells[from]);
            Kind kind = Values.kindIn(cells[from]);
            System.arraycopy(cells, from, cells, to, HEADER + size);
            cells[to + Values.NOTE] = 0;
            for (int i = 0; i < size && kind.hasValues(); i++) {
                cells[to + HEADER + i] = moved(cells[to + HEADER + i]);
            }
            heap.enter(Values.entry(
                    cells[to + Values.UPPER_HASH], (to << 1) | Values.tagOf(kind, cells, to + HEADER, size)));
            heap.count++;
            from += Values.room(size);
            to += Values.room(size);
        }
        heap.used = to;
    }
}
