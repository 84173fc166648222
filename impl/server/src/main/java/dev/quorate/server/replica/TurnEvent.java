package dev.quorate.server.replica;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import jdk.jfr.Category;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Threshold;
import jdk.jfr.Timespan;

/** A long turn of a replica. In this time, it has answered nobody. Costs nothing unless the JVM's flight recorder runs. */
@Name(TurnEvent.NAME)
@Label("Turn of a replica")
@Category("Quorate")
@Threshold("1 ms")
@StackTrace(false)
public final class TurnEvent extends Event {
    public static final String NAME = "quorate.Turn";
    public static final String CPU = "cpu";

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** Without the time for other threads on a busy machine. */
    @Label("CPU time")
    @Timespan
    @SuppressWarnings("UnusedVariable") // The flight recorder reads it.
    private long cpu;

    /** Takes a turn. */
    static long take(Turns turns, long micros) {
        TurnEvent event = new TurnEvent();
        if (!event.isEnabled()) {
            return turns.turn(micros);
        }
        long start = THREADS.getCurrentThreadCpuTime();
        event.begin();
        long next = turns.turn(micros);
        event.end();
        event.cpu = THREADS.getCurrentThreadCpuTime() - start;
        event.commit();
        return next;
    }
}
