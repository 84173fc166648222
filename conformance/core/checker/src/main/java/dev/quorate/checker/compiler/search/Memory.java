package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.values.Collector;
import dev.quorate.checker.compiler.values.Heap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/** A search's share of the JVM's memory, and what it does when its values fill their heap. */
final class Memory implements AutoCloseable {
    private static final int CORES = Runtime.getRuntime().availableProcessors();
    private static final AtomicInteger SEARCHES = new AtomicInteger();

    /** A smaller heap is not worth a collection, which empties all memos. */
    private static final long SMALL_HEAP = 40L << 20;

    private static final double NEARLY_FULL = 0.85;
    private static final double ROOMY = 0.5;

    final Disk disk = new Disk();
    private final Heap heap;
    private final long mostBytes;

    Memory(Heap heap, long mostBytes) {
        this.heap = heap;
        this.mostBytes = mostBytes;
        SEARCHES.incrementAndGet();
    }

    /** The searches that run at once share the cores. */
    static int freeCores() {
        return Math.max(1, CORES / SEARCHES.get());
    }

    /** An array needs its old and its new size while it grows, so half of the JVM's memory stays free. */
    long bytes() {
        return Math.min(mostBytes, Runtime.getRuntime().maxMemory() / 2 / SEARCHES.get());
    }

    boolean isNearlyFull() {
        return heap.load() > NEARLY_FULL;
    }

    /** Whether the values and this much more take all that they may. */
    boolean isShort(long moreBytes) {
        return 2 * heap.bytes() + moreBytes > bytes() / 2;
    }

    boolean isWorthCollecting() {
        return heap.bytes() > SMALL_HEAP || isShort(0);
    }

    void collect(Consumer<IntUnaryOperator> roots) {
        Collector.collect(heap, roots);
    }

    boolean isRoomy() {
        return heap.load() <= ROOMY;
    }

    void grow() {
        heap.growTo(ROOMY);
    }

    @Override
    public void close() {
        SEARCHES.decrementAndGet();
        disk.close();
    }
}
