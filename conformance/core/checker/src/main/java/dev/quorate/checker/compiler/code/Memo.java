package dev.quorate.checker.compiler.code;

import dev.quorate.checker.compiler.values.Hashes;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The results of one term, under a hash of its {@link Keys}. All threads share them. The table grows while that helps,
 * and gives up if it saves less than it costs. None of this can change a result, and a failure is never kept.
 */
final class Memo {
    private static final int FIRST_LENGTH = 64;
    private static final int FAIR_TRIAL = 1 << 13;
    private static final int MOST_LENGTH = 1 << 17;

    /** Whether the term is always evaluated. */
    boolean isOff;

    private long[] entries = new long[FIRST_LENGTH];

    /** Each frame counts its own uses at this index, and its misses at the next. */
    private final int counter;

    private final int cost;
    private final int price;
    private final AtomicLong bytesLeft;

    /**
     * A memo without entries.
     *
     * @param cost that of the term
     * @param price that of looking it up in a small table
     * @param bytesLeft what all memos of the program may still take
     */
    Memo(int counter, int cost, int price, AtomicLong bytesLeft) {
        this.counter = counter;
        this.cost = cost;
        this.price = price;
        this.bytesLeft = bytesLeft;
    }

    /** The result, or 0. */
    int get(int[] frame, long key) {
        frame[counter]++;
        return Hashes.get(entries, key);
    }

    int put(int result, int[] frame, long key) {
        if (++frame[counter + 1] > entries.length) {
            review(frame);
        }
        return Hashes.put(entries, key, result);
    }

    private synchronized void review(int[] frame) {
        double misses = Math.min(1, frame[counter + 1] / (double) Integer.toUnsignedLong(frame[counter]));
        frame[counter] = 0;
        frame[counter + 1] = 0;
        long[] old = entries;
        boolean canGrow = old.length < MOST_LENGTH && (old.length < FAIR_TRIAL / 8 || bytesLeft.get() > 0);
        // A large table is not in the processor's cache. One that can grow may still get better.
        double needed = canGrow ? price / 3.0 : price + old.length / 16_384.0;
        if ((old.length >= FAIR_TRIAL || !canGrow) && (1 - misses) * cost < needed) {
            isOff = true;
            entries = new long[FIRST_LENGTH];
        } else if (canGrow && misses * cost > 1) {
            entries = Hashes.grown(old, 4 * old.length);
        }
        bytesLeft.addAndGet((long) Long.BYTES * (old.length - entries.length));
    }

    void forget() {
        Arrays.fill(entries, 0);
    }
}
