package dev.quorate.server.replica;

import java.util.Collection;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToIntFunction;

/**
 * A bounded queue of inputs for a replica. Any thread may add an item. One thread takes everything that is waiting, so
 * that it can be written to disk together. If the mailbox is full, adding fails at once.
 *
 * @param <T> the type of the items
 */
public final class Mailbox<T> {
    /** While this many bytes wait, only small items are taken in. Each thread that adds may exceed it by one item. */
    static final long MAX_BYTES = 64 << 20;

    /** Votes and acknowledgements are smaller than this, so long commands cannot crowd them out. */
    private static final int SMALL_BYTES = 1024;

    private final int capacity;
    private final ToIntFunction<? super T> bytesOf;
    private final Parking parking;
    private final ConcurrentLinkedQueue<T> queue = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    /** The thread that is waiting for an item, or is about to. */
    private volatile Thread waiting;

    private volatile boolean woken;

    private Runnable onWake = () -> {};

    /**
     * Creates an empty mailbox.
     *
     * @param capacity maximum number of items
     * @param bytesOf the memory that an item holds, unless its sender limits that
     */
    public Mailbox(int capacity, ToIntFunction<? super T> bytesOf) {
        this(capacity, bytesOf, new Parking() {});
    }

    /** A mailbox that blocks and wakes threads in another way, for tests. */
    public Mailbox(int capacity, ToIntFunction<? super T> bytesOf, Parking parking) {
        this.capacity = capacity;
        this.bytesOf = bytesOf;
        this.parking = parking;
    }

    /** Blocks and wakes a thread like {@link LockSupport}. A thread that is woken before it blocks does not block. */
    public interface Parking {
        default void park(Object at, long nanos) {
            LockSupport.parkNanos(at, nanos);
        }

        default void unpark(Thread thread) {
            LockSupport.unpark(thread);
        }
    }

    /** Adds an item. Returns false if the mailbox is full. */
    public boolean offer(T item) {
        int itsBytes = bytesOf.applyAsInt(item);
        if (itsBytes > SMALL_BYTES && bytes.get() >= MAX_BYTES) {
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
        wakeIfWaiting(waiting);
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

    /**
     * Waits until there is an item, {@link #wake} is called, or the time is over. Only for the thread that takes.
     *
     * @param nanos maximum time to wait; does not wait if this is not positive
     */
    public void await(long nanos) {
        if (nanos > 0) {
            waiting = Thread.currentThread();
            // Check only after setting `waiting`: an item that is added later wakes this thread.
            if (queue.isEmpty() && !woken) {
                parking.park(this, nanos);
            }
            waiting = null;
        }
        woken = false;
    }

    /** Wakes the thread that takes, even if there is no item. */
    public void wake() {
        woken = true;
        wakeIfWaiting(waiting);
    }

    /** For a taker without a thread: calls back when {@link #await} would return. Only with one thread in all. */
    public void onWake(Runnable wake) {
        onWake = wake;
    }

    private void wakeIfWaiting(Thread thread) {
        if (thread != null) {
            parking.unpark(thread);
        } else {
            onWake.run();
        }
    }
}
