package dev.quorate.checker.tlc;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Limits the time of any work. The work runs on a thread of its own, which is interrupted when the time is over. The
 * caller does not rely on the work to notice that, so the limit holds in every phase.
 */
public final class TimeLimit {
    /** The time that interrupted work gets to say how far it has come. A garbage collection may be in the way. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private TimeLimit() {}

    /** Ends interrupted work. It is an error, so that nobody takes it for a problem of the spec. */
    public static final class Over extends Error {
        private static final long serialVersionUID = 1L;

        private Over() {
            super("the time is over");
        }
    }

    /** Throws {@link Over} if this thread was interrupted. Work also gives way here, see {@link HeapReserve}. */
    public static void check() {
        if (Thread.currentThread().isInterrupted()) {
            throw new Over();
        }
        HeapReserve.check();
    }

    /** Says why work was interrupted. */
    public static String message(Optional<Duration> limit) {
        return limit.map(time -> "the time limit of %d s is over".formatted(time.toSeconds()))
                .orElse("the check was interrupted");
    }

    /**
     * Does some work.
     *
     * @param otherwise the result if the work has none in time
     */
    public static <T> T within(Optional<Duration> limit, Supplier<T> work, Supplier<T> otherwise) {
        return limit.isEmpty() ? work.get() : within(limit, 0, work, otherwise);
    }

    /** The same on a thread with a stack of this size, also if there is no limit. */
    public static <T> T within(Optional<Duration> limit, long stackBytes, Supplier<T> work, Supplier<T> otherwise) {
        FutureTask<T> task = new FutureTask<>(work::get);
        Thread thread = new Thread(null, task, "work with a time limit", stackBytes);
        thread.setDaemon(true);
        thread.start();
        try {
            return task.get(limit.map(Duration::toMillis).orElse(Long.MAX_VALUE), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return interrupt(thread, task).orElseGet(otherwise);
        } catch (InterruptedException e) {
            Optional<T> result = interrupt(thread, task);
            Thread.currentThread().interrupt();
            return result.orElseGet(otherwise);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) e.getCause();
        }
    }

    private static <T> Optional<T> interrupt(Thread thread, FutureTask<T> task) {
        thread.interrupt();
        try {
            return Optional.of(task.get(GRACE.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            // An outer limit often ends at the same moment.
            Optional<T> result = interrupt(thread, task);
            Thread.currentThread().interrupt();
            return result;
        } catch (ExecutionException | TimeoutException e) {
            // Interrupted work may fail in any way.
            return Optional.empty();
        }
    }
}
