package dev.quorate.server.zookeeper;

import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Counters of a port since the start. Used by the port's thread; any thread may read {@link #faults}. */
final class PortStatistics {
    /** The number of packets. */
    long received;

    long sent;

    /** How long the answered requests took. */
    final LongSummaryStatistics nanos = new LongSummaryStatistics();

    /** How many connections were closed because of a bug in Quorate. */
    final AtomicLong faults = new AtomicLong();

    long minMillis() {
        return nanos.getCount() == 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(nanos.getMin());
    }

    double averageMillis() {
        return nanos.getAverage() / 1e6;
    }

    long maxMillis() {
        return TimeUnit.NANOSECONDS.toMillis(Math.max(0, nanos.getMax()));
    }
}
