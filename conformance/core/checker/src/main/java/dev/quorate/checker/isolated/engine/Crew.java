package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.engine.StepEngine.Task;
import dev.quorate.checker.tlc.HeapReserve;
import dev.quorate.checker.tlc.TimeLimit;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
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
    /** For how long the JVM's compiler is watched before it counts as busy or idle. */
    private static final long WINDOW_MILLIS = 400;

    private final Task task;
    private long watchedSince = System.nanoTime();
    private long compiledMillis = -1;
    private boolean isCompiling = true;

    private final ExecutorService threads = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, "engine worker");
        thread.setDaemon(true);
        return thread;
    });

    Crew(Task task) {
        this.task = task;
    }

    /**
     * How many threads should work now. While the JVM compiles, it gets a core of its own. Code that waits to be compiled
     * counts its calls in shared memory, and two threads run it slower than one.
     */
    int size() {
        int cores = task.threads();
        if (cores == 1 || task.workers().isPresent()) {
            return cores;
        }
        long millis = (System.nanoTime() - watchedSince) / 1_000_000;
        if (millis > WINDOW_MILLIS) {
            CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
            long total = compiler == null || !compiler.isCompilationTimeMonitoringSupported()
                    ? 0
                    : compiler.getTotalCompilationTime();
            isCompiling = compiledMillis < 0 || total - compiledMillis > millis / 3;
            compiledMillis = total;
            watchedSince = System.nanoTime();
        }
        return isCompiling ? cores - 1 : cores;
    }

    /** Applies the work to all elements in parallel. This thread takes the first element. */
    <T> void run(List<T> tools, Consumer<T> work) {
        List<Future<?>> others = new ArrayList<>();
        for (T tool : tools.subList(1, tools.size())) {
            others.add(threads.submit(HeapReserve.sharedWith(() -> {
                EngineMode.set(true);
                work.accept(tool);
            })));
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
