package dev.quorate.conformance.server.replicas;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.AbstractScheduledEventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Ticker;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/** The thread of a front end, in virtual time. It runs its tasks in order, and only while its process runs. */
final class SimulatedThread extends AbstractScheduledEventExecutor implements EventLoop {
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final SimulatedProcess process;
    private final Ticker ticker;
    private boolean isAwake;

    /** The earliest deadline for which a wake-up is planned, in nanoseconds. */
    private long alarm = Long.MAX_VALUE;

    SimulatedThread(SimulatedProcess process) {
        this.process = process;
        ticker = new Ticker() {
            @Override
            public long initialNanoTime() {
                return 0;
            }

            @Override
            public long nanoTime() {
                return process.now() * 1000;
            }

            @Override
            public void sleep(long delay, TimeUnit unit) {
                throw new UnsupportedOperationException("a front end must not sleep");
            }
        };
    }

    @Override
    public Ticker ticker() {
        return ticker;
    }

    /** As on a real thread, the task waits until something else wakes the thread. */
    @Override
    public void lazyExecute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (!isAwake) {
            isAwake = true;
            process.soon(this::run);
        }
    }

    private void run() {
        for (Runnable due = pollScheduledTask(); due != null; due = pollScheduledTask()) {
            due.run();
            if (due instanceof Future<?> future && future.cause() != null && !future.isCancelled()) {
                throw new IllegalStateException(future.cause());
            }
        }
        while (!tasks.isEmpty()) {
            tasks.poll().run();
        }
        isAwake = false;
        long deadline = nextScheduledTaskDeadlineNanos();
        if (deadline >= 0 && deadline < alarm) {
            alarm = deadline;
            process.in(Math.max(0, deadline / 1000 - process.now()) + 1, () -> {
                if (alarm == deadline) {
                    alarm = Long.MAX_VALUE;
                    run();
                }
            });
        }
    }

    @Override
    public ChannelFuture register(Channel channel) {
        return register(new DefaultChannelPromise(channel, this));
    }

    @Override
    public ChannelFuture register(ChannelPromise promise) {
        promise.channel().unsafe().register(this, promise);
        return promise;
    }

    @Override
    @Deprecated
    public ChannelFuture register(Channel channel, ChannelPromise promise) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean inEventLoop(Thread thread) {
        return true;
    }

    @Override
    public EventLoopGroup parent() {
        return this;
    }

    @Override
    public EventLoop next() {
        return this;
    }

    // The thread ends with its process, and in no other way.

    @Override
    public boolean isShuttingDown() {
        return false;
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return false;
    }

    @Override
    public Future<?> terminationFuture() {
        return newPromise();
    }

    @Override
    public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
        throw new UnsupportedOperationException();
    }

    @Override
    @Deprecated
    public void shutdown() {
        throw new UnsupportedOperationException();
    }
}
