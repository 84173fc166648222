package tlc2.tool.impl;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Limits a speculative evaluation: one that the engine makes and TLC would not. It may never end, although the spec is
 * fine.
 */
public final class Speculation {
    /** Enough for the usual conditions and arguments, and cheap enough for each element of a set. */
    public static final int SHORT = 10_000;

    private static final ThreadLocal<Speculation> CURRENT = new ThreadLocal<>();

    /** The number of speculations on all threads. It is mostly 0, and faster to read than the thread-local. */
    private static final AtomicInteger RUNNING = new AtomicInteger();

    private long left;

    private Speculation(int expressions) {
        left = expressions;
    }

    /** The result; empty if it needs the values of more than this many expressions. */
    public static <R> Optional<R> within(int expressions, Supplier<R> evaluation) {
        Speculation outer = CURRENT.get();
        Speculation own = new Speculation(expressions);
        CURRENT.set(own);
        RUNNING.incrementAndGet();
        try {
            return Optional.of(evaluation.get()).filter(result -> own.left >= 0);
        } catch (TooLong | RuntimeException e) {
            // An operator in Java wraps whatever is thrown below it.
            if (own.left >= 0) {
                throw e;
            }
            return Optional.empty();
        } finally {
            RUNNING.decrementAndGet();
            CURRENT.set(outer);
        }
    }

    /** Whether the present one has taken too long. */
    public static boolean isOver() {
        return CURRENT.get().left < 0;
    }

    /** Called for each expression that TLC has evaluated. */
    public static void count() {
        Speculation own = RUNNING.getPlain() == 0 ? null : CURRENT.get();
        if (own != null && --own.left < 0) {
            throw new TooLong();
        }
    }

    /** An error, so that TLC does not take it for a problem of the spec. */
    private static final class TooLong extends Error {
        private static final long serialVersionUID = 1L;

        TooLong() {
            super(null, null, false, false);
        }
    }
}
