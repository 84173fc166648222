package dev.quorate.server.grpc;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Shortens the turns of a port's connections when they ask for more than fits into memory. The thread reads all sockets before any answer leaves, so
 * limits for each connection alone would add up. Only for the port's thread.
 */
final class Crowd {
    /** When this many surplus answers wait, the connections share this many calls. */
    static final int CALLS_PER_ROUND = 4_000;

    static final int CALLS_PER_TURN = 1_000;

    /** A connection may always begin this many. */
    static final int FEW_CALLS = 8;

    /** Twice the window of flow control. Go's client gives up a connection whose socket stays full. */
    static final int READ_AHEAD_BYTES = 2 << 20;

    /** This many connections may read that far ahead. More must share. */
    private static final int READING_AHEAD = 4;

    /** Answers are forgotten in batches, which spares a calm port a task for each. */
    private static final int BATCH = 250;

    private int surplus;
    private int waiting;

    /** Counts a surplus answer, such as a refusal. It stays in a queue until the thread has made its round. */
    void count(ScheduledExecutorService thread) {
        if (++surplus % BATCH == 0) {
            inNextRound(thread, () -> surplus -= BATCH);
        }
    }

    /** Whether many surplus answers wait. Every frame counts as a call then, because it may be a request on an open stream. */
    boolean isFull() {
        return surplus >= CALLS_PER_ROUND;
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
        var _ = thread.schedule(task, 0, TimeUnit.NANOSECONDS);
    }
}
