package dev.quorate.server.grpc;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Shortens the turns of a port's connections when many calls are refused. The thread reads all sockets before any answer leaves, so
 * limits for each connection alone would add up. Only for the port's thread.
 */
final class Crowd {
    /** When this many refusals wait, the connections share this many calls. */
    static final int CALLS_PER_ROUND = 4_000;

    static final int CALLS_PER_TURN = 1_000;

    /** A connection may always begin this many. */
    static final int FEW_CALLS = 8;

    /** Twice the window of flow control. Go's client gives up a connection whose socket stays full. */
    static final int READ_AHEAD_BYTES = 2 << 20;

    /** This many connections may read that far ahead. More must share. */
    private static final int READING_AHEAD = 4;

    /** Refusals are forgotten in batches, which spares a calm port a task for each. */
    private static final int BATCH = 250;

    private int refusals;
    private int waiting;

    /** A call or a watch was refused, or a call cancelled. Until the thread has made its round, it stays in a queue. */
    void countRefusal(ScheduledExecutorService thread) {
        if (++refusals % BATCH == 0) {
            inNextRound(thread, () -> refusals -= BATCH);
        }
    }

    /** Whether many refusals wait. Every frame counts as a call then, because it may be a request on an open stream. */
    boolean isFull() {
        return refusals >= CALLS_PER_ROUND;
    }

    /** How many calls a connection may begin in this turn. To get a share of a full round, it must have waited. */
    int maxCalls(boolean hasWaited) {
        if (!isFull()) {
            return CALLS_PER_TURN;
        }
        int share = Math.min(CALLS_PER_TURN, CALLS_PER_ROUND / (waiting + 1));
        return hasWaited ? Math.max(FEW_CALLS, share) : FEW_CALLS;
    }

    /** How many bytes a connection may take from its socket while it waits. */
    int maxReadAhead() {
        return READING_AHEAD * READ_AHEAD_BYTES / Math.max(READING_AHEAD, waiting);
    }

    void awaitTurn(ScheduledExecutorService thread, Runnable turn) {
        waiting++;
        inNextRound(thread, () -> {
            waiting--;
            turn.run();
        });
    }

    /** Unlike an ordinary task, this one runs only after those that are queued now. */
    private static void inNextRound(ScheduledExecutorService thread, Runnable task) {
        var unused = thread.schedule(task, 0, TimeUnit.NANOSECONDS);
    }
}
