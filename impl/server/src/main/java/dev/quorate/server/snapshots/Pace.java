package dev.quorate.server.snapshots;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Slows down long transfers, so that the log and the clients do not have to wait for them. The threads that share a pace
 * share its bandwidth.
 */
public interface Pace {
    /** No limit. For tests and simulations, whose background tasks must not wait. */
    Pace UNLIMITED = bytes -> {};

    /** Waits until this many more bytes may be written, read or sent. */
    void take(long bytes);

    /** Lifts the limit while others must wait for the transfer, or restores it. */
    default void hurry(boolean urgent) {}

    /** A pace of this many bytes per second. */
    static Pace of(long bytesPerSecond) {
        return new Pace() {
            private final AtomicLong next = new AtomicLong(System.nanoTime());
            private volatile boolean urgent;

            @Override
            public void take(long bytes) {
                long nanos = urgent ? 0 : reserve(bytes) - System.nanoTime();
                // A short sleep takes much longer than it should, and a checkpoint may have a million records.
                if (nanos > TimeUnit.MILLISECONDS.toNanos(1)) {
                    LockSupport.parkNanos(nanos);
                }
            }

            @Override
            public void hurry(boolean now) {
                urgent = now;
            }

            /* Returns when the transfer may start. */
            private long reserve(long bytes) {
                long now = System.nanoTime();
                long nanos = bytes * 1_000_000_000L / bytesPerSecond;
                return next.updateAndGet(free -> Math.max(free, now) + nanos) - nanos;
            }
        };
    }
}
