package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.values.Heap;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The expansion of some states in a row, by any number of workers. Each takes the next block. Whoever finds the first
 * open block complete enters it into the search. So blocks are entered in order, and no result depends on the workers.
 */
final class Round {
    /** States in a row share most of their values, so one worker takes as many as the balance of the round allows. */
    private static final int BLOCKS = 32;

    private static final int LEAST_IN_A_BLOCK = 4;

    private final States states;
    private final int[] page;
    private final long first;
    private final int count;
    private final int blockSize;
    private final int level;
    private final Graph graph;
    private final Deque<Block> spare;
    private final @Nullable Block[] complete;
    private int taken;
    private int entered;
    private boolean isEntering;
    private boolean isOver;
    private boolean isCutShort;
    private @Nullable Throwable thrown;

    /**
     * A round for states of one page and one level.
     *
     *  @param spare blocks that can be used again
     */
    Round(long first, int count, int level, Graph graph, Deque<Block> spare) {
        states = graph.states;
        page = states.page(first);
        this.first = first;
        this.count = count;
        this.level = level;
        this.graph = graph;
        this.spare = spare;
        blockSize = Math.max(LEAST_IN_A_BLOCK, count / BLOCKS);
        complete = new Block[Math.ceilDiv(count, blockSize)];
    }

    int blocks() {
        return complete.length;
    }

    /** The first state whose successors are not entered. */
    long end() {
        return first + Math.min(count, entered * blockSize);
    }

    /** Whether a worker has given up a block, because the heap was full or because it needs to be alone. */
    boolean isCutShort() {
        if (thrown instanceof Error error) {
            throw error;
        } else if (thrown != null) {
            throw (RuntimeException) thrown;
        }
        return isCutShort;
    }

    void work(Worker worker) {
        try {
            for (Block block = take(); block != null; block = take()) {
                int size = (int) Math.min(blockSize, first + count - block.first);
                worker.expand(block, page, states.offset(block.first), size, level, null);
                for (Block next = deliver(block); next != null; ) {
                    next = afterEntering(next, graph.enter(next));
                }
            }
        } catch (RuntimeException | Error e) {
            stop(e);
        }
    }

    private synchronized void stop(Throwable why) {
        isCutShort = true;
        thrown = thrown != null || why instanceof Heap.Full ? thrown : why;
    }

    private synchronized @Nullable Block take() {
        if (isOver || isCutShort || taken == complete.length) {
            return null;
        }
        Block block = spare.isEmpty() ? graph.newBlock() : spare.pop();
        block.clear(first + (long) blockSize * taken++);
        return block;
    }

    /** Returns the block that the caller must enter, if there is one. */
    private synchronized @Nullable Block deliver(Block block) {
        complete[(int) ((block.first - first) / blockSize)] = block;
        return isEntering ? null : toEnter();
    }

    private synchronized @Nullable Block afterEntering(Block block, boolean goesOn) {
        spare.push(block);
        entered++;
        isOver = !goesOn;
        return toEnter();
    }

    private @Nullable Block toEnter() {
        Block next = isOver || entered == complete.length ? null : complete[entered];
        isEntering = next != null;
        return next;
    }
}
