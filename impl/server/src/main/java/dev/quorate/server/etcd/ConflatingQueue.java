package dev.quorate.server.etcd;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Hands values from one thread to another. A value that still waits is replaced by the next one, unless it was kept. */
final class ConflatingQueue<T> {
    private final Executor thread;
    private final Consumer<T> receiver;

    /** The value of the last task; null if that has taken it. Only the sender replaces this holder. */
    private AtomicReference<T> last = new AtomicReference<>();

    /** @param receiver gets each value on that thread */
    ConflatingQueue(Executor thread, Consumer<T> receiver) {
        this.thread = thread;
        this.receiver = receiver;
    }

    void add(T value) {
        AtomicReference<T> holder = last;
        if (holder.getAndSet(value) == null) {
            thread.execute(() -> receiver.accept(holder.getAndSet(null)));
        }
    }

    void keepLast() {
        last = new AtomicReference<>();
    }
}
