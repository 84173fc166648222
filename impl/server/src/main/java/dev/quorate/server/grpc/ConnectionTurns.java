package dev.quorate.server.grpc;

import io.netty.channel.Channel;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Runs the steps of one connection's calls in order, and lets the other connections go first from time to time. Thousands of
 * expensive requests fit into one read from a socket. Only for the port's thread.
 */
final class ConnectionTurns {
    static final long TURN_NANOS = 10_000_000;

    private static final AttributeKey<ConnectionTurns> KEY = AttributeKey.valueOf("turns");

    private final ScheduledExecutorService thread;
    private final LongSupplier nanos;
    private final Queue<Runnable> steps = new ArrayDeque<>();
    private long busyNanos;

    /** Whether a turn is running or scheduled. */
    private boolean isBusy;

    ConnectionTurns(ScheduledExecutorService thread, LongSupplier nanos) {
        this.thread = thread;
        this.nanos = nanos;
    }

    static ConnectionTurns of(Channel connection) {
        Attribute<ConnectionTurns> own = connection.attr(KEY);
        if (own.get() == null) {
            own.set(new ConnectionTurns(connection.eventLoop(), System::nanoTime));
        }
        return own.get();
    }

    /** Runs a step, usually at once. */
    void run(Runnable step) {
        steps.add(step);
        if (!isBusy) {
            turn();
        }
    }

    private void turn() {
        isBusy = true;
        try {
            while (!steps.isEmpty() && busyNanos < TURN_NANOS) {
                long start = nanos.getAsLong();
                steps.remove().run();
                busyNanos += nanos.getAsLong() - start;
            }
        } finally {
            isBusy = !steps.isEmpty();
            if (isBusy) {
                busyNanos = 0;
                // Unlike an ordinary task, this one runs only after the thread has read its sockets.
                var _ = thread.schedule(this::turn, 0, TimeUnit.NANOSECONDS);
            }
        }
    }
}
