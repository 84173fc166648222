package dev.quorate.judge.cores;

import dev.quorate.core.Timing;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.Random;

/** The timers of one node, on a clock that advances only in ticks. Times are in microseconds. */
final class TickedTimers implements Timing.Timers {
    private static final long STOPPED = Long.MAX_VALUE;

    private final long[] deadlines;
    private final long tick;
    private final Random random;
    private long now;

    TickedTimers(int count, long tick, Random random) {
        this.tick = tick;
        this.random = random;
        deadlines = new long[count];
        stopAll();
    }

    @Override
    public void start(int timer, long min, long max) {
        deadlines[timer] = now + (min == max ? min : random.nextLong(min, max + 1));
    }

    @Override
    public void stop(int timer) {
        deadlines[timer] = STOPPED;
    }

    void stopAll() {
        Arrays.fill(deadlines, STOPPED);
    }

    void tick() {
        now += tick;
    }

    long now() {
        return now;
    }

    /** Stops the timer that has expired first, if any has, and returns it. */
    OptionalInt takeExpired() {
        int first = 0;
        for (int timer = 1; timer < deadlines.length; timer++) {
            first = deadlines[timer] < deadlines[first] ? timer : first;
        }
        if (deadlines[first] > now) {
            return OptionalInt.empty();
        }
        stop(first);
        return OptionalInt.of(first);
    }
}
