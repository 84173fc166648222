package dev.quorate.server.etcd;

import dev.quorate.etcd.Request;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Store;
import dev.quorate.etcd.Submission;
import dev.quorate.server.service.Chores;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Decides when to forget old revisions. They are in memory, so a client that only changes one key again and again would
 * fill the server.
 *
 * <p>Clients need recent revisions, to watch from them or to read at another server than before (see {@link PagedReads}).
 * So only the oldest revisions are forgotten, and only in a state that has reached 70 % of the quota:
 *
 * <ul>
 *   <li>those that are more than five minutes old, as Kubernetes does by itself;
 *   <li>the oldest quarter of the history, if it takes half of the room that the present keys leave. The other half is for
 *       the writes that arrive until the compaction is applied.
 * </ul>
 */
final class HistoryLimit implements Chores<Submission, State> {

    /** The part of the quota in tenths below which all history is kept. Below the warning that the state is large. */
    private static final int TENTHS = 7;

    private static final long OLD_MILLIS = 300_000;

    private final LongSupplier quota;

    /** The revision of the last compaction that was requested. */
    private long requested = -1;

    /** A revision, and the time at which it will be old. */
    private long aging;

    private long oldAt;

    /** @param quota maximum size of the state in bytes */
    HistoryLimit(LongSupplier quota) {
        this.quota = quota;
    }

    private boolean isLarge(State state) {
        return state.summary().bytes() / TENTHS >= quota.getAsLong() / 10;
    }

    private boolean isCrowded(State state) {
        return isLarge(state)
                && state.store().historyBytes()
                        >= quota.getAsLong() - state.summary().bytes();
    }

    @Override
    public boolean isUrgent(State state) {
        Store store = state.store();
        return isCrowded(state) && requested <= store.compacted() && store.compacted() < store.revision();
    }

    @Override
    public List<Submission> due(State state, long millis) {
        Store store = state.store();
        long revision = isCrowded(state) ? store.revisionThatFrees(store.historyBytes() / 4) : 0;
        if (millis >= oldAt) {
            revision = Math.max(revision, isLarge(state) ? aging : 0);
            aging = store.revision();
            oldAt = millis + OLD_MILLIS;
        }
        if (revision <= Math.max(0, store.compacted())) {
            return List.of();
        }
        requested = revision;
        return List.of(new Submission(0, 0, new Request.Compact(revision)));
    }
}
