package dev.quorate.server.replica;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.function.Consumer;

/** Takes turns in a thread of its own, by the machine's monotonic clock. */
public final class ReplicaThread implements AutoCloseable {
    private static final long LONGEST_WAIT_NANOS = 1_000_000_000L;

    private final Turns turns;
    private final Thread thread;
    private final long origin = System.nanoTime();
    private volatile boolean stopped;

    /**
     * Starts the thread.
     *
     * @param failed receives the exception if the replica fails
     */
    public ReplicaThread(Turns turns, Consumer<Throwable> failed) {
        this.turns = turns;
        thread = new Thread(() -> run(failed), "replica-" + turns.status().node());
        thread.start();
    }

    private void run(Consumer<Throwable> failed) {
        try {
            while (!stopped) {
                long next = TurnEvent.take(turns, micros());
                long wait = next == Long.MAX_VALUE ? LONGEST_WAIT_NANOS : (next - micros()) * 1000;
                turns.mailbox().await(Math.min(wait, LONGEST_WAIT_NANOS));
            }
        } catch (RuntimeException | Error e) {
            failed.accept(e);
        }
    }

    private long micros() {
        return (System.nanoTime() - origin) / 1000;
    }

    /** Stops the thread, and waits until the current turn is over. */
    @Override
    public void close() {
        stopped = true;
        turns.mailbox().wake();
        if (thread != Thread.currentThread()) {
            Uninterruptibles.joinUninterruptibly(thread);
        }
    }
}
