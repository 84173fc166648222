package dev.quorate.server.replica;

import io.netty.channel.EventLoop;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Takes turns on the event loop that also serves the sockets, by the machine's monotonic clock. To wake another thread would
 * cost more than most turns do.
 */
public final class ReplicaLoop implements AutoCloseable {
    private final Turns turns;
    private final EventLoop loop;
    private final Consumer<Throwable> failed;
    private final long origin = System.nanoTime();
    private volatile boolean isTurning;

    // Only for the loop's thread.
    private Future<?> timer;
    private long timerAt = Long.MAX_VALUE;
    private boolean stopped;

    /**
     * Starts the turns.
     *
     * @param failed receives the exception if the replica fails
     */
    public ReplicaLoop(Turns turns, EventLoop loop, Consumer<Throwable> failed) {
        this.turns = turns;
        this.loop = loop;
        this.failed = failed;
        timer = loop.newSucceededFuture(true);
        turns.mailbox().onWake(this::wake);
        wake();
    }

    private void wake() {
        try {
            loop.execute(isTurning ? () -> turnAgainBy(micros()) : this::turn);
        } catch (RejectedExecutionException closed) {
            // A write or a snapshot has ended while the server shuts down.
        }
    }

    private void turn() {
        if (stopped) {
            return;
        }
        isTurning = true;
        turns.mailbox().listen();
        try {
            turnAgainBy(TurnEvent.take(turns, micros()));
        } catch (RuntimeException | Error e) {
            stopped = true;
            failed.accept(e);
        }
        isTurning = false;
    }

    /**
     * Also for a turn that is due at once. Suppose that it were an ordinary task. While one turn led to the next, Netty would
     * not read its sockets for up to a second.
     */
    private void turnAgainBy(long time) {
        if (time < timerAt) {
            timer.cancel(false);
            timerAt = time;
            timer = loop.schedule(this::ring, time - micros(), TimeUnit.MICROSECONDS);
        }
    }

    private void ring() {
        timerAt = Long.MAX_VALUE;
        turn();
    }

    private long micros() {
        return (System.nanoTime() - origin) / 1000;
    }

    /** Ends the turns, and waits for the current one. Must not be called on the loop. */
    @Override
    public void close() {
        loop.submit(() -> stopped = true).awaitUninterruptibly();
    }
}
