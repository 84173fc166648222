package dev.quorate.server.zookeeper;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Limits the time for which the port's thread sends events, and so reads no pings. Suppose that one write had a million events
 * at each server. The sessions of all clients would expire, even of those without watches.
 */
final class EventBudget {
    /** The shortest session lasts 4 s, and its client pings after a third of that. */
    private static final long MAX_NANOS = 1_500_000_000;

    /** One change rarely takes longer. More likely the process has paused, which is not the fault of a watch. */
    private static final long LONGEST_CHANGE_NANOS = 200_000_000;

    private final LongSupplier nanos;
    private final Executor afterSockets;
    private long spent;
    private long lastAt;

    EventBudget(LongSupplier nanos, Executor afterSockets) {
        this.afterSockets = afterSockets;
        this.nanos = nanos;
    }

    /** The thread reads its sockets. */
    void renew() {
        spent = 0;
    }

    /** The events of another transaction begin. */
    void resume() {
        lastAt = nanos.getAsLong();
    }

    /** Must be called after each change. */
    boolean allowsMore() {
        long now = nanos.getAsLong();
        boolean wasFresh = spent < LONGEST_CHANGE_NANOS;
        spent += Math.min(now - lastAt, LONGEST_CHANGE_NANOS);
        if (wasFresh && spent >= LONGEST_CHANGE_NANOS) {
            afterSockets.execute(this::renew);
        }
        lastAt = now;
        return spent <= MAX_NANOS;
    }
}
