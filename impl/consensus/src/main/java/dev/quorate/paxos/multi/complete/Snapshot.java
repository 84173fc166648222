package dev.quorate.paxos.multi.complete;

import dev.quorate.core.Command;
import dev.quorate.core.PersistentList;
import java.util.List;

/**
 * The state that replaces the first slots of a log.
 *
 * @param lastIndex the last slot that it covers; 0 if there is none
 * @param state the commands of these slots, or fewer ones that lead to the same state
 */
public record Snapshot(long lastIndex, List<Command> state) {
    /** The snapshot of a log in which nothing is compacted. */
    public static final Snapshot NONE = new Snapshot(0, List.of());

    public Snapshot {
        state = PersistentList.from(state);
        if (lastIndex < 0) {
            throw new IllegalArgumentException("a snapshot up to slot " + lastIndex);
        }
    }
}
