package com.alipay.sofa.jraft.util;

import dev.quorate.judge.rafts.jraft.Machine;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Replaces the library's class of this name, and hands the tasks of all its pools to the {@link Machine}. */
public final class MetricThreadPoolExecutor extends ThreadPoolExecutor {
    public MetricThreadPoolExecutor(
            int core,
            int max,
            long keepAlive,
            TimeUnit unit,
            BlockingQueue<Runnable> queue,
            ThreadFactory threads,
            RejectedExecutionHandler rejected,
            String name) {
        super(core, max, keepAlive, unit, queue, threads, rejected);
    }

    @Override
    public void execute(Runnable task) {
        Machine.current().execute("pool", task);
    }

    /** Returns no future, which would hide the task's exception. */
    @Override
    public Future<?> submit(Runnable task) {
        execute(task);
        return null;
    }
}
