package tlc2.tool;

import dev.quorate.checker.tlc.LivenessSchedule;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import tlc2.output.EC;
import tlc2.tool.liveness.ILiveCheck;
import tlc2.tool.queue.IStateQueue;
import tlc2.util.SetOfStates;

/**
 * Lets the bundled TLC look for cycles during a search, which may never end. TLC itself would ask the clock when to do so. This
 * counts states, as the engine does. It is in TLC's package, because it reads protected fields.
 */
public final class EarlyLiveness {

    /** The workers add to the graph together. A check needs it alone. */
    private static final ReadWriteLock GRAPH = new ReentrantReadWriteLock();

    /** How many states of this level the workers have taken, besides the first. */
    private static final AtomicLong TAKEN = new AtomicLong();

    private static LivenessSchedule schedule = new LivenessSchedule(Long.MAX_VALUE);
    private static long most = Long.MAX_VALUE;
    private static volatile int level;

    /** True during a check. One that finds a cycle, or fails, leaves the graph unusable. */
    private static volatile boolean isSpent;

    private EarlyLiveness() {}

    /**
     * Prepares the next search.
     *
     * @param first the product of distinct states and depth for the first check
     * @param limit the number of states after which the search ends with an error, at the start of a level
     */
    public static void plan(long first, long limit) {
        schedule = new LivenessSchedule(first);
        most = limit;
        level = 0;
        isSpent = false;
    }

    /**
     * Turns off TLC's periodic check. It would suspend the workers for nothing, and may miss the moment at which the
     * last one stops.
     */
    public static boolean isDueByClock(ILiveCheck graph) {
        return false;
    }

    /** Whether this thread works for a check, whose worker waits for it with the monitor of the search. */
    public static boolean isChecking() {
        return isSpent && !(Thread.currentThread() instanceof Worker);
    }

    /** A worker's next state; null if the search is over. */
    public static TLCState dequeue(IStateQueue queue, ModelChecker search) throws Exception {
        TLCState next = queue.sDequeue();
        if (next == null || (next.getLevel() <= level && TAKEN.incrementAndGet() % LivenessSchedule.STRIDE != 0)) {
            return next;
        }
        GRAPH.writeLock().lock();
        try {
            boolean beginsLevel = next.getLevel() > level;
            if (beginsLevel) {
                TAKEN.set(0);
            }
            level = Math.max(level, next.getLevel());
            // No other worker may print a counterexample meanwhile.
            synchronized (search) {
                int code = search.done || isSpent ? EC.NO_ERROR : check(search, beginsLevel);
                if (code == EC.NO_ERROR) {
                    return next;
                }
                search.setErrState(next, null, false, code);
                return null;
            }
        } finally {
            GRAPH.writeLock().unlock();
        }
    }

    private static int check(ModelChecker search, boolean beginsLevel) throws Exception {
        long distinct = search.theFPSet.size();
        if (search.checkLiveness
                && (beginsLevel ? schedule.isDue(distinct, level) : schedule.isOverdue(distinct, level))) {
            isSpent = true;
            int code = search.liveCheck.check(search.tool, true);
            if (code != EC.NO_ERROR) {
                return code;
            }
            isSpent = false;
        }
        return beginsLevel && distinct > most ? EC.GENERAL : EC.NO_ERROR;
    }

    /** Adds the steps of a state to the graph, between two checks. */
    public static void add(ILiveCheck graph, ITool tool, TLCState state, long fingerprint, SetOfStates successors)
            throws IOException {
        GRAPH.readLock().lock();
        try {
            if (!isSpent) {
                graph.addNextState(tool, state, fingerprint, successors);
            }
        } finally {
            GRAPH.readLock().unlock();
        }
    }
}
