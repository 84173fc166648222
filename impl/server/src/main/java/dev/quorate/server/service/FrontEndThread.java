package dev.quorate.server.service;

import io.netty.util.concurrent.AbstractEventExecutor;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;

/**
 * The thread that runs a front end and its connections. To wake a thread costs more than to answer a write. So this one
 * and the replica's wake each other once for many requests.
 */
public final class FrontEndThread {
    private final AbstractEventExecutor thread;

    /** Whether there is something to do because of the present turn. Only for the replica's thread. */
    private boolean waiting;

    /** The requests of the packets that have arrived together. Only for this thread. */
    private List<Runnable> requests = new ArrayList<>();

    public FrontEndThread(EventExecutor thread) {
        this.thread = (AbstractEventExecutor) thread;
    }

    /** Lets this thread do something after the replica's turn. Only for the replica's thread. */
    public void afterTurn(Runnable task) {
        thread.lazyExecute(task);
        waiting = true;
    }

    /** Must be called at the end of each turn. */
    public void turnEnded() {
        if (waiting) {
            waiting = false;
            thread.execute(() -> {});
        }
    }

    /** Sends a request to the replica when all packets that are here have been read. Only for this thread. */
    public void request(Runnable request) {
        if (requests.isEmpty()) {
            thread.execute(this::sendAll);
        }
        requests.add(request);
    }

    private void sendAll() {
        List<Runnable> together = requests;
        requests = new ArrayList<>();
        together.forEach(Runnable::run);
    }
}
