package dev.quorate.server.replica;

import dev.quorate.core.Command;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Measures the log that a follower of Zab collects before it joins its leader. None of it can be compacted. Suppose that the
 * follower is hardly faster than the clients. The leader's log moves on, and this one would grow until it fills the heap.
 */
final class ReceivedLog {
    /** The snapshots of the core during the last attempt. They say where the log begins. */
    private List<List<Command>> beginning = List.of();

    private int attempts;
    private long firstIndex = Long.MAX_VALUE;
    private long recordedBefore;

    /**
     * Called in each turn while a log is received.
     *
     * @param keptBytes measures the part that the follower had before, which takes a while
     */
    void look(List<List<Command>> snapshots, long index, long recordedBytes, LongSupplier keptBytes) {
        if (!snapshots.equals(beginning)) {
            beginning = snapshots;
            attempts = 1;
            ended();
        }
        if (index < firstIndex) {
            firstIndex = index;
            recordedBefore = recordedBytes - keptBytes.getAsLong();
        }
    }

    void ended() {
        firstIndex = Long.MAX_VALUE;
    }

    void brokenOff() {
        attempts++;
        ended();
    }

    /** How many entries were received, if the log ends at this index. */
    long entries(long index) {
        return Math.max(0, index - firstIndex);
    }

    /** The memory of the whole log; 0 between two attempts. */
    long bytes(long index, long recordedBytes) {
        return firstIndex == Long.MAX_VALUE
                ? 0
                : recordedBytes - recordedBefore + entries(index) * AppliedState.ENTRY_BYTES;
    }

    /** One more than how often a log with this beginning was broken off. */
    int attempts() {
        return attempts;
    }
}
