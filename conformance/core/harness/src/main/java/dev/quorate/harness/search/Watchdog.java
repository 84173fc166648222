package dev.quorate.harness.search;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;

/**
 * Notices when a call of the user's code does not return.
 *
 * @param <R> the run that makes the calls
 */
public final class Watchdog<R> {
    private final Duration limit;
    private R run;

    /** When the current call began, or 0. It is written after {@link #run}, so that both are seen together. */
    private volatile long since;

    /** Nobody waits for the thread any more. If its call returns after all, it must not go on. */
    private volatile boolean isAbandoned;

    private static final class Abandoned extends Error {
        private static final long serialVersionUID = 1L;
    }

    public Watchdog(Duration limit) {
        this.limit = limit;
    }

    /** A call begins. */
    public void begin(R caller) {
        run = caller;
        since = System.nanoTime() | 1;
    }

    /** The call has returned. */
    public void end() {
        since = 0;
        if (isAbandoned) {
            throw new Abandoned();
        }
    }

    /**
     * Does some work in another thread.
     *
     * @param hanging makes the exception for a call that takes too long, from a description and its run
     */
    public void over(Runnable work, BiFunction<String, R, RuntimeException> hanging) {
        FutureTask<Void> task = new FutureTask<>(work, null);
        Thread thread = new Thread(task, "code under test");
        thread.setDaemon(true);
        thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
        thread.start();
        while (true) {
            try {
                task.get(100, TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                long began = since;
                if (began != 0 && System.nanoTime() - began > limit.toNanos()) {
                    String place = placeOf(thread.getStackTrace());
                    isAbandoned = true;
                    thread.interrupt();
                    throw hanging.apply(
                            "the last call has not returned after %.1f s%s".formatted(limit.toMillis() / 1000.0, place),
                            run);
                }
            } catch (InterruptedException e) {
                isAbandoned = true;
                thread.interrupt();
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted", e);
            } catch (ExecutionException e) {
                if (e.getCause() instanceof RuntimeException exception) {
                    throw exception;
                } else if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw new IllegalStateException(e.getCause());
            }
        }
    }

    /** The first line of a stack that is not in the JDK, as " at File.java:7"; empty if there is no such line. */
    public static String placeOf(StackTraceElement[] trace) {
        return Arrays.stream(trace)
                .filter(frame -> !frame.getClassName().matches("(java|jdk|sun)\\..*"))
                .findFirst()
                .map(frame -> " at %s:%d".formatted(frame.getFileName(), frame.getLineNumber()))
                .orElse("");
    }
}
