package dev.quorate.checker.compiler.search;

import dev.quorate.checker.tlc.TimeLimit;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs work with the stack that a spec needs, for a caller that cannot choose its own, such as a task of Spark. */
final class DeepStack {
    private DeepStack() {}

    /**
     * Waits for some work. If the caller is interrupted, or if its consumer throws, the work is interrupted.
     *
     * @param consumer gets what the work puts out, on the caller's thread. It may depend on that thread's credentials
     */
    static <T, R> R run(Function<Consumer<T>, R> work, Consumer<T> consumer) {
        BlockingQueue<Optional<T>> items = new ArrayBlockingQueue<>(1);
        FutureTask<R> task = new FutureTask<>(() -> {
            try {
                return work.apply(item -> put(items, Optional.of(item)));
            } finally {
                put(items, Optional.empty());
            }
        });
        Thread thread = Thread.ofPlatform()
                .name("search of a block")
                .daemon()
                .stackSize(Crew.STACK_BYTES)
                .start(task);
        try {
            for (Optional<T> item = items.take(); item.isPresent(); item = items.take()) {
                consumer.accept(item.get());
            }
            return task.get();
        } catch (InterruptedException e) {
            throw interrupted(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException thrown) {
                throw thrown;
            }
            throw e.getCause() instanceof Error error ? error : new AssertionError(e);
        } finally {
            thread.interrupt();
        }
    }

    private static <T> void put(BlockingQueue<T> items, T item) {
        try {
            items.put(item);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Throws {@link TimeLimit.Over}. */
    private static AssertionError interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        TimeLimit.check();
        return new AssertionError(cause);
    }
}
