package dev.quorate.spark;

import dev.quorate.checker.engine.BlockEngine;
import dev.quorate.checker.engine.BlockEngine.Source;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.function.Function;

/** Keeps the engine of this process from task to task, because it is fast only once it has seen most kinds of steps. */
final class Engines {
    /** If long-lived objects fill this share of their space, the engine forgets what it has evaluated. */
    private static final double FULL = 0.6;

    /** The engine that the next task uses, or null. */
    private static Open current;

    /** An engine, and the number of calls that use it. */
    private static final class Open {
        final Source source;
        final BlockEngine engine;
        int users;

        Open(Source source) {
            this.source = source;
            engine = BlockEngine.open(source);
        }
    }

    private Engines() {}

    /** Does some work with the engine of a model. */
    static <T> T use(Source source, Function<BlockEngine, T> work) {
        Open open = acquire(source);
        try {
            return work.apply(open.engine);
        } finally {
            release(open);
        }
    }

    private static synchronized Open acquire(Source source) {
        if (current == null || !current.source.equals(source)) {
            close();
            current = new Open(source);
        }
        current.users++;
        return current;
    }

    @SuppressWarnings("ReferenceEquality") // An engine of the same model may have taken its place.
    private static synchronized void release(Open open) {
        open.users--;
        if (open == current && Thread.currentThread().isInterrupted()) {
            // An interruption may have left TLC in any state.
            current = null;
        } else if (isFull()) {
            // Much of it may be garbage.
            System.gc();
            if (isFull()) {
                open.engine.forget();
            }
        }
    }

    /** Frees the memory of the engine. If a cancelled task still uses it, the garbage collector does that later. */
    static synchronized void close() {
        if (current != null && current.users == 0) {
            current.engine.close();
        }
        current = null;
    }

    private static boolean isFull() {
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            // Only the pool of long-lived objects has a threshold.
            if (pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported()) {
                MemoryUsage usage = pool.getUsage();
                return usage.getMax() > 0 && usage.getUsed() > FULL * usage.getMax();
            }
        }
        return false;
    }
}
