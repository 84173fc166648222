package dev.quorate.histories;

import java.util.concurrent.atomic.AtomicLong;

/** The time and memory that remain for checking one history. All threads that search the history share one budget. */
final class Budget {
    private static final int TIME_CHECK_INTERVAL = 1024;

    private final SearchLimits limits;
    private final long start;
    private final AtomicLong configurations;
    // How many more configurations this slice may use.
    private long slice;

    Budget(SearchLimits limits) {
        this(limits, System.nanoTime(), new AtomicLong(), Long.MAX_VALUE);
    }

    private Budget(SearchLimits limits, long start, AtomicLong configurations, long slice) {
        this.limits = limits;
        this.start = start;
        this.configurations = configurations;
        this.slice = slice;
    }

    /** A share of this budget for one thread, which ends after {@code count} configurations. */
    Budget slice(long count) {
        return new Budget(limits, start, configurations, count);
    }

    /** Allows this slice {@code count} more configurations. */
    void extend(long count) {
        slice = count;
    }

    /** Whether the shared budget is used up, not just this slice. */
    boolean isSpent() {
        return configurations.get() > limits.configurations()
                || System.nanoTime() - start >= limits.time().toNanos();
    }

    /** Whether the search may take one more step. The clock is read only once in a while, because that is slow. */
    boolean allows(long steps) {
        return steps % TIME_CHECK_INTERVAL != 0
                || System.nanoTime() - start < limits.time().toNanos();
    }

    /** Reserves room for one more configuration. Returns false if there is none. */
    boolean takeConfiguration() {
        return configurations.incrementAndGet() <= limits.configurations() && --slice >= 0;
    }

    /** Returns the room of configurations that are no longer remembered. */
    void giveBack(long count) {
        configurations.addAndGet(-count);
    }

    /** Says why a search has stopped. */
    String exceeded() {
        if (!isSpent()) {
            return "no answer before another object was found to be wrong";
        }
        return configurations.get() > limits.configurations()
                ? "the limit of %,d configurations".formatted(limits.configurations())
                : "the time limit";
    }
}
