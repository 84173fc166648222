package dev.quorate.raft.complete;

import dev.quorate.core.Command;
import dev.quorate.core.PersistentList;
import java.util.List;

/**
 * The state that replaces the first entries of a log.
 *
 * @param lastIndex the index of the last entry that it covers; 0 if there is none
 * @param lastTerm the term of that entry
 * @param state commands that lead to the state after that entry, if they are applied in order from the initial state
 * @param configuration the configuration in force after that entry
 */
public record Snapshot(long lastIndex, long lastTerm, List<Command> state, Configuration configuration) {
    public Snapshot {
        state = PersistentList.from(state);
    }
}
