package dev.quorate.spark;

import dev.quorate.checker.compiler.search.BlockEngine;
import dev.quorate.checker.compiler.search.BlockEngine.Source;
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

    private record Open(Source source, BlockEngine engine) {}

    private Engines() {}

    /** Does some work with the engine of a model. */
    static <T> T use(Source source, Function<BlockEngine, T> work) {
        BlockEngine engine = engineOf(source);
        try {
            return work.apply(engine);
        } finally {
            makeRoom(engine);
        }
    }

    private static synchronized BlockEngine engineOf(Source source) {
        if (current == null || !current.source.equals(source)) {
            close();
            current = new Open(source, new BlockEngine(source));
        }
        return current.engine;
    }

    private static synchronized void makeRoom(BlockEngine engine) {
        if (isFull()) {
            // Much of it may be garbage.
            System.gc();
            if (isFull()) {
                engine.forget();
            }
        }
    }

    /** Lets the garbage collector free the engine, once no task uses it. */
    static synchronized void close() {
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
