package dev.quorate.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for another thread or process, by polling. An interrupt ends the wait with an {@link IllegalStateException}. */
public final class Await {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** Pauses double up to this length. Each look may cost a server time, which a benchmark would notice. */
    private static final long MAX_PAUSE_MILLIS = 100;

    private Await() {}

    /** Waits until a condition holds. Returns false if it does not hold in time. */
    public static boolean within(Duration timeout, BooleanSupplier condition) {
        long start = System.nanoTime();
        for (long pause = 1; !condition.getAsBoolean(); pause = Math.min(2 * pause, MAX_PAUSE_MILLIS)) {
            if (Duration.ofNanos(System.nanoTime() - start).compareTo(timeout) > 0) {
                return false;
            }
            sleep(pause);
        }
        return true;
    }

    /** Waits for a condition that should hold within a moment, even on a busy machine. */
    public static void until(String what, BooleanSupplier condition) {
        until(what, TIMEOUT, condition);
    }

    /** The same, and describes the state of things if it fails. */
    public static void until(String what, BooleanSupplier condition, Supplier<String> found) {
        if (!within(TIMEOUT, condition)) {
            throw failure(late(what, TIMEOUT) + ". " + found.get());
        }
    }

    /**
     * Waits until a condition holds.
     *
     * @param what the condition in words
     * @throws UncheckedIOException if it does not hold in time
     */
    public static void until(String what, Duration timeout, BooleanSupplier condition) {
        if (!within(timeout, condition)) {
            throw failure(late(what, timeout));
        }
    }

    /** The message for a condition that did not hold in time. */
    public static String late(String what, Duration timeout) {
        return "still waiting after " + timeout.toSeconds() + " s until " + what;
    }

    /** The exception for a server or client that does not do what we wait for. */
    public static UncheckedIOException failure(String message) {
        return new UncheckedIOException(message, new IOException(message));
    }

    /** Sleeps. */
    public static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
