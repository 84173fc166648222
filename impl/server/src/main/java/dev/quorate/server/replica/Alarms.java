package dev.quorate.server.replica;

import dev.quorate.core.Timing;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * The timers of one node. If the node did not run for a while (its process was stopped, or the machine slept or was
 * overloaded), it could not hear from others. So its timers are extended by that time, and by a moment in which it can
 * read what waits in its sockets.
 */
final class Alarms implements Timing.Timers {
    /** The deadline of a timer that does not run. */
    static final long NEVER = Long.MAX_VALUE;

    /** If a timer is checked this many microseconds after its deadline, the node did not run in between. */
    private static final long AWAY = 200_000;

    /** By how many microseconds the timers are extended in addition. */
    private static final long TO_COME_BACK = 50_000;

    private final RandomGenerator random;
    private final long[] deadlines;
    private long now;

    /** When the last moment to come back ends. */
    private long backAt = -1;

    Alarms(int timers, RandomGenerator random) {
        this.random = random;
        deadlines = new long[timers];
        stopAll();
    }

    void now(long micros) {
        long due = next();
        long away = micros - due;
        now = Math.max(now, micros);
        if (away > AWAY) {
            // Suppose that it got a moment each time, and never ran that long at a stretch. No timer would ever expire.
            long moment = due == backAt ? 0 : TO_COME_BACK;
            backAt = micros + TO_COME_BACK;
            for (int timer = 0; timer < deadlines.length; timer++) {
                if (deadlines[timer] != NEVER) {
                    deadlines[timer] += away + moment;
                }
            }
        }
    }

    long now() {
        return now;
    }

    @Override
    public void start(int timer, long min, long max) {
        deadlines[timer] = now + (min == max ? min : random.nextLong(min, max));
    }

    @Override
    public void stop(int timer) {
        deadlines[timer] = NEVER;
    }

    void stopAll() {
        Arrays.fill(deadlines, NEVER);
    }

    /** Whether a timer has expired. If so, it is stopped. */
    boolean ends(int timer) {
        boolean ends = deadlines[timer] <= now;
        if (ends) {
            stop(timer);
        }
        return ends;
    }

    /** The earliest deadline. */
    long next() {
        long next = NEVER;
        for (long deadline : deadlines) {
            next = Math.min(next, deadline);
        }
        return next;
    }
}
