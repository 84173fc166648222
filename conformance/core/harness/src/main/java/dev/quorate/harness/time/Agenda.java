package dev.quorate.harness.time;

import java.util.PriorityQueue;

/**
 * The scheduled actions of a simulation, in the order of virtual time. Actions for the same time run in the order in
 * which they were scheduled.
 */
public final class Agenda {
    private final PriorityQueue<Item> items = new PriorityQueue<>();
    private long now;
    private long count;

    private record Item(long time, long number, Runnable action) implements Comparable<Item> {
        @Override
        public int compareTo(Item other) {
            return time != other.time ? Long.compare(time, other.time) : Long.compare(number, other.number);
        }
    }

    /** The current virtual time, in microseconds. */
    public long now() {
        return now;
    }

    /** Schedules an action that runs after a delay in microseconds. */
    public void in(long micros, Runnable action) {
        items.add(new Item(now + micros, count++, action));
    }

    /** Lets time pass, and runs nothing. Actions that have become due in the meantime are late. */
    public void skip(long micros) {
        now += micros;
    }

    /** The time of the next action, in microseconds; {@link Long#MAX_VALUE} if nothing is scheduled. */
    public long nextTime() {
        return items.isEmpty() ? Long.MAX_VALUE : items.element().time;
    }

    /** Runs the next action. Returns false if there is none. */
    public boolean next() {
        Item item = items.poll();
        if (item == null) {
            return false;
        }
        now = Math.max(now, item.time);
        item.action.run();
        return true;
    }
}
