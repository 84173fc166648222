package dev.quorate.server.etcd;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

/** Hands values from one thread to another. A value that still waits is replaced by the next one, unless it was kept. */
final class ConflatingQueue<T> {
    private final Executor thread;
    private final BiConsumer<T, Boolean> receiver;

    /** The value of the last task; null if that has taken it. Only the sender replaces this holder. */
    private volatile AtomicReference<T> last = new AtomicReference<>();

    /** @param receiver gets each value on that thread, and whether it was kept */
    ConflatingQueue(Executor thread, BiConsumer<T, Boolean> receiver) {
        this.thread = thread;
        this.receiver = receiver;
    }

    @SuppressWarnings("ReferenceEquality")
    void add(T value) {
        AtomicReference<T> holder = last;
        if (holder.getAndSet(value) == null) {
            thread.execute(() -> receiver.accept(holder.getAndSet(null), holder != last));
        }
    }

    void keepLast() {
        last = new AtomicReference<>();
    }
}
