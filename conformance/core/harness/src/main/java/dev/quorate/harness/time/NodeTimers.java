package dev.quorate.harness.time;

import dev.quorate.core.Timing.Timers;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.LongBinaryOperator;

/**
 * The timers of one node.
 *
 * <p>Most timers are restarted before they expire. A restart leaves the old alarm on the agenda. When that alarm goes
 * off, it checks whether the timer has really expired, and otherwise sets a new alarm.
 */
public final class NodeTimers implements Timers {
    private static final long NEVER = Long.MAX_VALUE;

    private final Agenda agenda;
    private final LongBinaryOperator duration;
    private final IntConsumer end;
    private final long[] starts;
    private final long[] earliest;
    private final long[] deadlines;

    /** The time of each timer's valid alarm on the agenda. */
    private final long[] alarms;

    /**
     * Timers that are all stopped.
     *
     * @param duration chooses how long a timer runs, given its minimum and maximum
     * @param end called with the number of a timer that has expired
     */
    public NodeTimers(int timers, Agenda agenda, LongBinaryOperator duration, IntConsumer end) {
        this.agenda = agenda;
        this.duration = duration;
        this.end = end;
        starts = new long[timers];
        earliest = new long[timers];
        deadlines = new long[timers];
        alarms = new long[timers];
        Arrays.fill(deadlines, NEVER);
        Arrays.fill(alarms, NEVER);
    }

    @Override
    public void start(int timer, long min, long max) {
        starts[timer] = agenda.now();
        earliest[timer] = agenda.now() + min;
        deadlines[timer] = agenda.now() + duration.applyAsLong(min, max);
        if (alarms[timer] > deadlines[timer]) {
            setAlarm(timer);
        }
    }

    private void setAlarm(int timer) {
        long alarm = deadlines[timer];
        alarms[timer] = alarm;
        agenda.in(alarm - agenda.now(), () -> ring(timer, alarm));
    }

    private void ring(int timer, long alarm) {
        if (alarms[timer] != alarm) {
            return;
        }
        alarms[timer] = NEVER;
        if (deadlines[timer] > agenda.now()) {
            if (deadlines[timer] != NEVER) {
                setAlarm(timer);
            }
        } else {
            deadlines[timer] = NEVER;
            end.accept(timer);
        }
    }

    @Override
    public void stop(int timer) {
        deadlines[timer] = NEVER;
    }

    public boolean isRunning(int timer) {
        return deadlines[timer] != NEVER;
    }

    /** When a running timer was started, in microseconds. */
    public long startOf(int timer) {
        return starts[timer];
    }

    /** When a running timer expires, in microseconds. */
    public long endOf(int timer) {
        return deadlines[timer];
    }

    /** How far a running timer has run. It stays at 99 if it is overdue, as on a node that is slow. */
    int percent(int timer) {
        return (int) Math.min(99, 100 * (agenda.now() - starts[timer]) / Math.max(1, deadlines[timer] - starts[timer]));
    }

    /** The microseconds until a running timer has run for its minimum. */
    long untilEarliestEnd(int timer) {
        return Math.max(0, earliest[timer] - agenda.now());
    }

    public void stopAll() {
        Arrays.fill(deadlines, NEVER);
    }
}
