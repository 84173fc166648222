package com.lmax.disruptor.dsl;

import com.alipay.sofa.jraft.util.NamedThreadFactory;
import com.lmax.disruptor.EventFactory;
import com.lmax.disruptor.EventHandler;
import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import com.lmax.disruptor.WaitStrategy;
import dev.quorate.judge.rafts.jraft.Machine;
import java.lang.reflect.Field;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;

/** Replaces LMAX's class of this name. The ring is the real one, but its consumer is a task of the {@link Machine}. */
public final class Disruptor<T> implements WaitStrategy {
    private final RingBuffer<T> ring;
    private final String thread;
    private final Sequence consumed = new Sequence();
    private EventHandler<T> handler;
    private ExceptionHandler<T> failures;

    public Disruptor(EventFactory<T> events, int size, ThreadFactory threads, ProducerType type, WaitStrategy unused) {
        thread = ((NamedThreadFactory) threads).name;
        ring = RingBuffer.create(type, events, size, this);
        ring.addGatingSequences(consumed);
    }

    public EventHandlerGroup<T> handleEventsWith(EventHandler<T>[] handlers) {
        handler = handlers[0];
        return null;
    }

    public void setDefaultExceptionHandler(ExceptionHandler<T> failures) {
        this.failures = failures;
    }

    public RingBuffer<T> start() {
        return ring;
    }

    @Override
    public long waitFor(long sequence, Sequence cursor, Sequence dependent, SequenceBarrier barrier) {
        throw new UnsupportedOperationException("no thread waits for this ring");
    }

    /** The ring calls this after each event is published. */
    @Override
    public void signalAllWhenBlocking() {
        Machine.current().execute(thread, this::consume);
        try {
            consumeWhenAwaited(ring.get(ring.getCursor()));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this release has other events", e);
        }
    }

    /** A producer may block on a latch in its event's closure. Then the consumer must run at that moment. */
    private void consumeWhenAwaited(T event) throws ReflectiveOperationException {
        Field done = event.getClass().getDeclaredField("done");
        done.setAccessible(true);
        Object closure = done.get(event);
        for (Field field : closure == null ? new Field[0] : closure.getClass().getDeclaredFields()) {
            if (field.getType() == CountDownLatch.class) {
                field.setAccessible(true);
                field.set(closure, new CountDownLatch(1) {
                    @Override
                    public void await() {
                        consume();
                        if (getCount() > 0) {
                            throw new IllegalStateException("a thread waits for ever for " + thread);
                        }
                    }
                });
            }
        }
    }

    private void consume() {
        long last = ring.getCursor();
        for (long next = consumed.get() + 1; next <= last; next++) {
            try {
                handler.onEvent(ring.get(next), next, next == last);
            } catch (Exception e) {
                failures.handleEventException(e, next, ring.get(next));
            }
        }
        consumed.set(last);
    }
}
