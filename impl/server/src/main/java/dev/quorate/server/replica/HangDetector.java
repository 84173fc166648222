package dev.quorate.server.replica;

import java.util.function.LongSupplier;

/** Notices that work in the background makes no progress. Slow work is fine, as long as each piece takes a few seconds at most. */
final class HangDetector {
    /** In microseconds. With the next election, this is less than the ten election timeouts that a fault may cost. */
    private static final long LIMIT = 4_000_000;

    /** Of a longer time between two looks, only this much counts. The whole process may have been paused. */
    static final long LONGEST_STEP = 1_000_000;

    private final LongSupplier progress;
    private long seen;
    private long lookedAt;
    private long waited;

    /** @param progress a number that grows while the work goes on, such as its bytes */
    HangDetector(LongSupplier progress) {
        this.progress = progress;
    }

    /** @param isAwaited whether somebody waits for the work now */
    void look(long micros, boolean isAwaited) {
        long now = progress.getAsLong();
        waited = isAwaited && now == seen ? waited + Math.min(micros - lookedAt, LONGEST_STEP) : 0;
        seen = now;
        lookedAt = micros;
    }

    /** For how many microseconds the work has made no progress. */
    long waited() {
        return waited;
    }

    boolean hangs() {
        return waited > LIMIT;
    }
}
