package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.engine.StepEngine;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.Objects;

/**
 * Decides whether remembering pays. A search goes in periods, each either with memos or plain, and the way that was faster gets
 * nearly all of them. Both ways find the same states and the same verdict.
 */
final class Economy {
    private static final long PERIOD_NANOS = 50_000_000;

    /** A search begins with this many periods with memos. Most models end within them. */
    private static final int WARM_UP = 10;

    /** After a trial that the other way has lost, the next one comes twice as late, up to this many periods. */
    private static final int LONGEST_RUN = 160;

    private static final int MOST_STATES = 1 << 13;
    private static final long HEAP = Runtime.getRuntime().maxMemory();

    private final StepEngine.Way way;
    private long portions;
    private long periods;
    private boolean isPlainBetter;
    private int run = WARM_UP;

    /** The periods until the next trial of the other way; 0 or less during that. */
    private int left = WARM_UP;

    /** The recent time for a state or a step in the better way, in nanoseconds. */
    private double cost;

    private long nanos;
    private long work;
    private int portion = 1;
    private long patience = WARM_UP * PERIOD_NANOS;

    Economy(StepEngine.Way way) {
        this.way = way;
    }

    /** Whether the next states are to be expanded without memos. */
    boolean isPlain() {
        return switch (way) {
            case MEMOS -> false;
            case FASTER -> isPlainBetter != (left <= 0);
            case ALTERNATING -> portions % 5 == 1 || portions % 11 == 3;
        };
    }

    /** Whether a portion that has taken this many nanoseconds must go on without memos. One state can have thousands of steps. */
    boolean isLate(long time) {
        return switch (way) {
            case MEMOS -> false;
            case FASTER -> time > patience;
            case ALTERNATING -> portions % 4 == 2;
        };
    }

    /** How many states to expand next. */
    int portion() {
        return way == StepEngine.Way.ALTERNATING ? 5 : portion;
    }

    /** Notes the states and steps of a portion, and its time in nanoseconds. */
    void spent(int states, long steps, long time) {
        portion = (int)
                Math.max(1, Math.min(Math.min(MOST_STATES, 4L * portion), states * PERIOD_NANOS / Math.max(1, time)));
        portions++;
        nanos += time;
        work += states + steps;
        if (nanos >= PERIOD_NANOS * 9 / 10) {
            if (!isPlainBetter && left > 0 && time > patience) {
                // Try the plain way at once. Double the patience, because the spec or a GC pause may be the cause.
                left = 1;
                cost = 0;
                patience *= 2;
            }
            endPeriod((double) nanos / work);
            nanos = 0;
            work = 0;
        }
    }

    private void endPeriod(double measured) {
        periods++;
        if (left > 0) {
            // A pause of the garbage collector must not decide.
            cost = cost == 0 ? measured : (cost + Math.min(measured, 2 * cost)) / 2;
            left--;
            // The other way may be a hundred times slower.
            portion = left == 0 ? 1 + portion / 16 : portion;
            return;
        }
        boolean isWon = measured < cost;
        if (!isWon && isPlainBetter && --left >= -run / 32) {
            // Memos need some time to learn.
            return;
        }
        isPlainBetter ^= isWon;
        cost = Math.min(cost, measured);
        run = isWon ? 2 : Math.min(LONGEST_RUN, 2 * run);
        left = run;
    }

    /** Whether memos of this many bytes must go, because they take too much of the heap. */
    boolean drops(long bytes) {
        return switch (way) {
            case MEMOS -> false;
            case FASTER -> bytes > HEAP / 8 || (bytes > HEAP / 64 && isHeapFull());
            case ALTERNATING -> portions % 7 == 3;
        };
    }

    /** Whether the search should give up. A short one goes on, because it is another search that fills the heap. */
    boolean isOutOfMemory() {
        return way == StepEngine.Way.FASTER && periods > 2 * WARM_UP && isHeapFull();
    }

    /** Whether the JVM would do little but collect garbage. */
    private static boolean isHeapFull() {
        Runtime jvm = Runtime.getRuntime();
        long most = HEAP / 4 * 3;
        if (jvm.totalMemory() - jvm.freeMemory() < most || survivors() < most) {
            return false;
        }
        // They may be those of an earlier search.
        System.gc();
        return survivors() >= most;
    }

    private static long survivors() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .map(MemoryPoolMXBean::getCollectionUsage)
                .filter(Objects::nonNull)
                .mapToLong(MemoryUsage::getUsed)
                .sum();
    }
}
