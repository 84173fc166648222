package dev.quorate.zab.election;

import dev.quorate.core.NodeId;
import dev.quorate.zab.Zxid;
import java.util.Comparator;

/**
 * A vote for a leader. Of two votes, the greater one is better: the later epoch wins, then the later zxid, then the
 * higher id of the leader.
 *
 * @param leader the server that the vote is for
 * @param epoch the leader's current epoch
 * @param zxid the last zxid of the leader's history
 */
public record Vote(NodeId leader, long epoch, Zxid zxid) implements Comparable<Vote> {
    private static final Comparator<Vote> BY_HISTORY =
            Comparator.comparingLong(Vote::epoch).thenComparing(Vote::zxid);
    private static final Comparator<Vote> ORDER = BY_HISTORY.thenComparing(Vote::leader);

    public Vote {
        if (epoch < 0) {
            throw new IllegalArgumentException("epoch " + epoch);
        }
    }

    @Override
    public int compareTo(Vote other) {
        return ORDER.compare(this, other);
    }

    /** Whether this vote's leader has a later history than the other's: the spec's {@code LaterHistory}. */
    public boolean isOfLaterHistoryThan(Vote other) {
        return BY_HISTORY.compare(this, other) > 0;
    }
}
