package dev.quorate.server.replica;

import dev.quorate.core.Command;
import java.util.List;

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

    /** Called in each turn while a log is received. */
    void look(List<List<Command>> snapshots, long index, long recordedBytes) {
        if (!snapshots.equals(beginning)) {
            beginning = snapshots;
            attempts = 1;
            ended();
        }
        if (index < firstIndex) {
            firstIndex = index;
            recordedBefore = recordedBytes;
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

    /** Their memory. */
    long bytes(long index, long recordedBytes) {
        return recordedBytes - recordedBefore + entries(index) * AppliedState.ENTRY_BYTES;
    }

    /** One more than how often a log with this beginning was broken off. */
    int attempts() {
        return attempts;
    }
}
