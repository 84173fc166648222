package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.isolated.engine.Expander.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Shares states of one level of the search among the workers, in blocks. Their findings are handed on in the order of
 * the states, one at a time. So the search goes exactly as with one worker.
 */
final class Level {
    private static final int MOST_STATES = 32;

    /** The number of states in a block. */
    private final int size;

    private final List<int[]> states;
    private final Consumer<Finding> findings;
    private final Runnable afterBlock;
    private final AtomicInteger taken = new AtomicInteger();

    /** The blocks that are done, but not handed on. */
    private final Map<Integer, Block> waiting = new HashMap<>();

    /** The first block that is not handed on. Only the worker that has it, or has got to it, hands on findings. */
    private volatile int head;

    /** What has ended the search; null while it goes on. */
    private volatile Throwable end;

    /** The findings of a block that are kept back, and the exception after them, if any. */
    private final class Block implements Consumer<Finding> {
        private final int number;
        private final List<Finding> kept = new ArrayList<>();
        private Throwable failure;

        Block(int number) {
            this.number = number;
        }

        @Override
        public void accept(Finding finding) {
            if (head == number) {
                handOn();
                findings.accept(finding);
            } else {
                kept.add(finding);
            }
        }

        private void handOn() {
            if (!kept.isEmpty()) {
                List<Finding> all = List.copyOf(kept);
                kept.clear();
                all.forEach(findings);
            }
        }
    }

    /**
     * Prepares the work.
     *
     * @param states are dropped from this list when they are expanded
     * @param findings gets them in order, and may end the search with an exception
     * @param afterBlock is called in turn with that, and may do so, too
     */
    Level(List<int[]> states, Consumer<Finding> findings, Runnable afterBlock) {
        this.states = states;
        size = Math.max(1, Math.min(MOST_STATES, states.size() / MOST_STATES));
        this.findings = findings;
        this.afterBlock = afterBlock;
    }

    int blocks() {
        return (states.size() + size - 1) / size;
    }

    /** Expands blocks until none is left. Each worker calls this. */
    void work(BiConsumer<int[], Consumer<Finding>> expander) {
        for (int number = taken.getAndIncrement(); number < blocks() && end == null; number = taken.getAndIncrement()) {
            Block block = new Block(number);
            try {
                for (int i = number * size; i < Math.min((number + 1) * size, states.size()) && end == null; i++) {
                    expander.accept(states.set(i, null), block);
                }
            } catch (RuntimeException | Error e) {
                // An earlier block may end the search in another way, and then this never happened.
                block.failure = e;
            }
            finish(block);
            if (block.failure != null) {
                return;
            }
        }
    }

    private void finish(Block done) {
        try {
            for (Block block = offer(done); block != null && end == null; block = advance()) {
                block.handOn();
                if (block.failure != null) {
                    end = block.failure;
                    return;
                }
                afterBlock.run();
            }
        } catch (RuntimeException | Error e) {
            end = e;
        }
    }

    /** Returns the block if it is its turn. Otherwise it is left to the worker that gets to it. */
    private synchronized Block offer(Block block) {
        if (block.number == head) {
            return block;
        }
        waiting.put(block.number, block);
        return null;
    }

    /** Returns the next block if it is done. */
    private synchronized Block advance() {
        head = head + 1;
        return waiting.remove(head);
    }

    /** Throws what has ended the search, if anything has. Call it when all workers have returned. */
    void rethrow() {
        if (end instanceof Error error) {
            throw error;
        } else if (end != null) {
            throw (RuntimeException) end;
        }
    }
}
