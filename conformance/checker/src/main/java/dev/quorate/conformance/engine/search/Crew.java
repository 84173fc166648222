package dev.quorate.conformance.engine.search;

import dev.quorate.conformance.tlc.TimeLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import tlc2.tool.impl.EngineMode;

/** The threads that help a search. They are started only if there is enough work. */
final class Crew implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, "engine worker");
        thread.setDaemon(true);
        return thread;
    });

    /** Does some work with each of the tools, at the same time. The first one is used on this thread. */
    <T> void run(List<T> tools, Consumer<T> work) {
        List<Future<?>> others = new ArrayList<>();
        for (T tool : tools.subList(1, tools.size())) {
            others.add(threads.submit(() -> {
                EngineMode.set(true);
                work.accept(tool);
            }));
        }
        work.accept(tools.get(0));
        try {
            for (Future<?> other : others) {
                other.get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            TimeLimit.check();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Error error ? error : new AssertionError(e);
        }
    }

    /** Interrupts the threads, which are still at work only if the time is over. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
