package dev.quorate.checker.check;

import dev.quorate.checker.model.Model;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs many tasks in parallel, as many at a time as there are cores. */
public final class ParallelTasks {
    /** The number of tasks that run at a time by default. */
    public static final int CORES = Runtime.getRuntime().availableProcessors();

    private ParallelTasks() {}

    /** Sorts models by their number of states, largest first, so that the cores finish at about the same time. */
    public static List<Model> longestFirst(List<Model> models) {
        return models.stream()
                .sorted(Comparator.comparingLong(
                                (Model model) -> model.expectation().distinct().orElse(0))
                        .reversed())
                .toList();
    }

    /**
     * Runs the tasks, starting them in order.
     *
     * @param task processes one element; called on several threads
     * @param done receives each result as soon as it is ready, on the caller's thread
     */
    public static <T, R> void run(List<T> things, Function<T, R> task, Consumer<R> done) {
        run(CORES, things, task, done);
    }

    /** Runs at most this many tasks at a time. */
    public static <T, R> void run(int atOnce, List<T> things, Function<T, R> task, Consumer<R> done) {
        ExecutorService cores = Executors.newFixedThreadPool(atOnce);
        try {
            CompletionService<R> outcomes = new ExecutorCompletionService<>(cores);
            things.forEach(thing -> outcomes.submit(() -> task.apply(thing)));
            for (int i = 0; i < things.size(); i++) {
                done.accept(outcomes.take().get());
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } finally {
            cores.shutdownNow();
        }
    }
}
