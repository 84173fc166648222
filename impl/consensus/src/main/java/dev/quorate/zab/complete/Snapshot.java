package dev.quorate.zab.complete;

import dev.quorate.core.Command;
import dev.quorate.core.PersistentList;
import dev.quorate.zab.Zxid;
import java.util.List;

/**
 * The state that replaces the first transactions of a history.
 *
 * @param lastIndex the number of transactions that it covers
 * @param lastZxid the zxid of the last of them
 * @param state the commands of these transactions, or fewer ones that lead to the same state
 */
public record Snapshot(long lastIndex, Zxid lastZxid, List<Command> state) {
    /** The snapshot of a history in which nothing is compacted. */
    public static final Snapshot NONE = new Snapshot(0, Zxid.NONE, List.of());

    public Snapshot {
        state = PersistentList.from(state);
    }
}
