package dev.quorate.server.backup;

import dev.quorate.testing.Await;
import java.io.IOException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** A client that writes the numbers from 1 on, one after the other, while something else happens. */
public interface Writer {

    /** Returns when the number is acknowledged. */
    void write(int number) throws IOException;

    /** What happens meanwhile. */
    interface Action {
        void run() throws Exception;
    }

    /** Returns the last number that was acknowledged before the action began. That is at least {@code first}. */
    default int during(int first, Action action) throws Exception {
        AtomicInteger acknowledged = new AtomicInteger();
        AtomicBoolean stop = new AtomicBoolean();
        FutureTask<Boolean> writing = new FutureTask<>(() -> {
            while (!stop.get()) {
                write(acknowledged.get() + 1);
                acknowledged.incrementAndGet();
            }
            return true;
        });
        new Thread(writing, "writer").start();
        try {
            Await.until("the client writes", Site.PATIENCE, () -> acknowledged.get() >= first || writing.isDone());
            int before = acknowledged.get();
            action.run();
            return before;
        } finally {
            stop.set(true);
            writing.get();
        }
    }
}
