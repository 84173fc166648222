package dev.quorate.checker.compiler.search;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.function.IntConsumer;

/** Threads that do the same work at once, again and again. The caller is the first of them. */
final class Crew implements AutoCloseable {
    /** Only what is used of a stack takes memory. A recursion of a spec may go 100,000 calls deep. */
    static final long STACK_BYTES = 1L << 30;

    private final List<Thread> threads = new ArrayList<>();
    private final Phaser phaser = new Phaser(1);
    private IntConsumer work = _ -> {};
    private int active;

    /** @param each gets the number of its thread, and must not throw */
    void run(int size, IntConsumer each) {
        if (size == 1) {
            each.accept(0);
            return;
        }
        work = each;
        active = size;
        while (threads.size() + 1 < size) {
            int number = threads.size() + 1;
            phaser.register();
            threads.add(Thread.ofPlatform()
                    .name("search " + number)
                    .daemon()
                    .stackSize(STACK_BYTES)
                    .start(() -> serve(number)));
        }
        phaser.arriveAndAwaitAdvance();
        each.accept(0);
        int phase = phaser.arrive();
        try {
            phaser.awaitAdvanceInterruptibly(phase);
        } catch (InterruptedException e) {
            threads.forEach(Thread::interrupt);
            phaser.awaitAdvance(phase);
            Thread.currentThread().interrupt();
        }
    }

    private void serve(int number) {
        while (phaser.arriveAndAwaitAdvance() >= 0) {
            if (number < active) {
                work.accept(number);
            }
            phaser.arriveAndAwaitAdvance();
        }
    }

    @Override
    public void close() {
        phaser.forceTermination();
    }
}
