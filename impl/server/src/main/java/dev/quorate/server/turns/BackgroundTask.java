package dev.quorate.server.turns;

import dev.quorate.server.storage.DiskException;
import dev.quorate.server.storage.DiskFullException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Runs work that takes long beside the replica, one task at a time. The replica picks up each result in a later turn.
 *
 * @param <T> the type of the results
 */
public final class BackgroundTask<T> {
    private final Executor background;
    private final Runnable finished;
    private boolean idle = true;
    private volatile Optional<Supplier<T>> result = Optional.empty();

    /** @param finished called on the background thread when there is a result; lets the replica take another turn */
    public BackgroundTask(Executor background, Runnable finished) {
        this.background = background;
        this.finished = finished;
    }

    /** Whether a task can be started: there is none, and the result of the last one was picked up. */
    public boolean isIdle() {
        return idle;
    }

    /** Starts a task. Only when {@link #isIdle}. */
    public void start(Supplier<T> task) {
        idle = false;
        background.execute(() -> {
            result = Optional.of(attempt(task));
            finished.run();
        });
    }

    private static <T> Supplier<T> attempt(Supplier<T> task) {
        try {
            T value = task.get();
            return () -> value;
        } catch (DiskException | DiskFullException | UncheckedIOException e) {
            return () -> {
                throw e;
            };
        }
    }

    /** The result of the task, when it has ended. If the disk failed or was full, throws the task's exception. */
    public Optional<T> poll() {
        Optional<Supplier<T>> now = result;
        if (now.isEmpty()) {
            return Optional.empty();
        }
        result = Optional.empty();
        idle = true;
        return Optional.of(now.get().get());
    }
}
