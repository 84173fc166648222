package dev.quorate.checker.compiler.code;

import dev.quorate.checker.compiler.values.Hashes;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The results of one term, under a hash of its {@link Keys}. All threads share them, and a failure is never kept.
 *
 * <p>Whether that pays depends on the spec and on the processor's caches, so it is measured: now and then, both the
 * lookup and the evaluation are timed. The table grows while that helps, and is given up if it saves less than it
 * costs. None of this can change a result.
 */
final class Memo {
    // What each frame counts for itself.
    private static final int USES = 0;
    private static final int MISSES = 1;
    private static final int STARTED = 2;
    static final int COUNTERS = 3;

    private static final int FIRST_LENGTH = 64;
    private static final int FAIR_TRIAL = 1 << 13;
    private static final int MOST_LENGTH = 1 << 18;

    /** The uses between two samples, and the samples between two reviews. */
    private static final int PERIOD = 512;

    private static final int SAMPLES = 48;

    /** Longer times are mostly those of the garbage collector or of another process. */
    private static final int LONGEST_LOOKUP = 400;

    private static final int LONGEST_EVALUATION = 20_000;

    /** Whether the term is always evaluated. */
    boolean isOff;

    private long[] entries = new long[FIRST_LENGTH];
    private int period = PERIOD;
    private final int counters;
    private final int price;
    private final AtomicLong bytesLeft;

    // Since the last review. They change together, or a review could find a count without its times.
    private long uses;
    private long misses;
    private int samples;
    private long lookupNanos;
    private long evaluationNanos;

    /** Since the table has last grown. */
    private long allMisses;

    /**
     * A memo without entries.
     *
     * @param counters the index of its {@link #COUNTERS} in the frame
     * @param price the nanoseconds that it takes to compute its key
     * @param bytesLeft what all memos of the program may still take
     */
    Memo(int counters, int price, AtomicLong bytesLeft) {
        this.counters = counters;
        this.price = price;
        this.bytesLeft = bytesLeft;
    }

    /** The result, or 0. Then the caller evaluates the term, and calls {@link #put}. */
    int get(int[] frame, long key) {
        return ++frame[counters + USES] < period ? Hashes.get(entries, key) : beginSample(frame, key);
    }

    int put(int result, int[] frame, long key) {
        if (frame[counters + STARTED] != 0) {
            endSample((int) System.nanoTime() - frame[counters + STARTED]);
            frame[counters + STARTED] = 0;
        } else if (++frame[counters + MISSES] > entries.length && entries.length < FAIR_TRIAL) {
            frame[counters + MISSES] = 0;
            resize(4 * entries.length);
        }
        return Hashes.put(entries, key, result);
    }

    private int beginSample(int[] frame, long key) {
        long first = System.nanoTime();
        long second = System.nanoTime();
        boolean isMiss = Hashes.get(entries, key) == 0;
        long third = System.nanoTime();
        long clock = second - first;
        synchronized (this) {
            lookupNanos += Math.clamp(third - second - clock, 0, LONGEST_LOOKUP);
            uses += frame[counters + USES];
            misses += frame[counters + MISSES] + (isMiss ? 1 : 0);
        }
        frame[counters + USES] = 0;
        frame[counters + MISSES] = 0;
        frame[counters + STARTED] = (int) (System.nanoTime() + clock) | 1;
        return 0;
    }

    private synchronized void endSample(int nanos) {
        evaluationNanos += Math.clamp(nanos, 0, LONGEST_EVALUATION);
        // A sample may cost a nanosecond for each use, if the lookups hit.
        period = misses > uses / 8 ? PERIOD : Math.clamp(nanos, PERIOD, 100 * LONGEST_EVALUATION);
        if (++samples == SAMPLES) {
            review();
        }
    }

    private void review() {
        double missed = Math.min(1, misses / (uses + 1.0));
        double evaluation = evaluationNanos / (samples + 1.0);
        double lookup = price + lookupNanos / (samples + 1.0);
        allMisses += misses;
        boolean isCrowded = allMisses > entries.length / 2;
        boolean canGrow = entries.length < MOST_LENGTH && bytesLeft.get() > 0;
        // A table that can grow may still get better.
        double saved = evaluation * (canGrow || !isCrowded ? 1 - 0.9 * missed : 1 - missed);
        if (saved < lookup) {
            isOff = true;
            resize(FIRST_LENGTH);
        } else if (isCrowded && canGrow && missed * evaluation > lookup / 4) {
            resize(Math.min(MOST_LENGTH, 4 * entries.length));
        }
        uses = 0;
        misses = 0;
        samples = 0;
        lookupNanos = 0;
        evaluationNanos = 0;
    }

    private void resize(int length) {
        long[] old = entries;
        entries = Hashes.resized(old, length);
        allMisses = 0;
        bytesLeft.addAndGet((long) Long.BYTES * (old.length - length));
    }

    /** Gives it another chance. The states of a search change their character as it goes on. */
    void retry() {
        isOff = false;
    }

    void forget() {
        Arrays.fill(entries, 0);
    }
}
