package dev.quorate.server.turns;

import java.util.Collection;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToIntFunction;

/**
 * A bounded queue of inputs for a replica. Any thread may add an item. One thread takes everything that is waiting, so
 * that it can be written to disk together. If the mailbox is full, adding fails at once.
 *
 * @param <T> the type of the items
 */
public final class Mailbox<T> {

    /** Votes and acknowledgements are smaller than this, so long commands cannot crowd them out. */
    private static final int SMALL_BYTES = 1024;

    private final int capacity;
    private final long maxBytes;
    private final ToIntFunction<? super T> bytesOf;
    private final ConcurrentLinkedQueue<T> queue = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    /** Whether the consumer was woken, and has not called {@link #listen} since. */
    private final AtomicBoolean woken = new AtomicBoolean();

    private volatile Runnable onWake = () -> {};

    /**
     * Creates an empty mailbox.
     *
     * @param capacity maximum number of items
     * @param maxBytes while this many wait, only small items are taken in. Each thread that adds may exceed it by one item
     * @param bytesOf the memory that an item holds, unless its sender limits that
     */
    public Mailbox(int capacity, long maxBytes, ToIntFunction<? super T> bytesOf) {
        this.capacity = capacity;
        this.maxBytes = maxBytes;
        this.bytesOf = bytesOf;
    }

    /** Adds an item. Returns false if the mailbox is full. */
    public boolean offer(T item) {
        int itsBytes = bytesOf.applyAsInt(item);
        if (itsBytes > SMALL_BYTES && bytes.get() >= maxBytes) {
            return false;
        }
        // Reserve a place before adding. The size never exceeds the capacity, so a refused item cannot block others.
        int before;
        do {
            before = size.get();
            if (before >= capacity) {
                return false;
            }
        } while (!size.compareAndSet(before, before + 1));
        bytes.addAndGet(itsBytes);
        queue.add(item);
        wake();
        return true;
    }

    /** Moves at most {@code max} waiting items into a collection, in order. Only for the thread that takes. */
    public void drain(Collection<? super T> into, int max) {
        T item;
        for (int taken = 0; taken < max && (item = queue.poll()) != null; taken++) {
            into.add(item);
            // Free each place at once, so that others can add items meanwhile.
            size.decrementAndGet();
            bytes.addAndGet(-bytesOf.applyAsInt(item));
        }
    }

    /** The number of waiting items. Any thread may ask. */
    public int size() {
        return size.get();
    }

    /** Whether no item is waiting. */
    public boolean isEmpty() {
        return queue.isEmpty();
    }

    /** Sets the task that wakes the consumer. Any thread may run it, at most once after each {@link #listen}. */
    public void onWake(Runnable wake) {
        onWake = wake;
    }

    /** The consumer is about to look for work, and must be woken again for whatever comes from now on. */
    public void listen() {
        woken.set(false);
    }

    /** Wakes the consumer, even if there is no item. */
    public void wake() {
        if (!woken.get() && woken.compareAndSet(false, true)) {
            onWake.run();
        }
    }
}
