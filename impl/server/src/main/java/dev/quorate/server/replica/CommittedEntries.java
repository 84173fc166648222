package dev.quorate.server.replica;

import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog;
import dev.quorate.core.ReplicatedLog.Status;

/**
 * Stops a replica before it gives up an entry that it has applied, also in an earlier process.
 *
 * <p>No protocol ever asks for that. But suppose that n2 starts from an old copy of its data folder, while only n1 has the
 * later writes. n2 and n3 elect a leader without them, which overwrites them when n1 returns. n1 alone can notice the loss.
 */
final class CommittedEntries<S> {
    private final NodeId self;
    private final ReplicatedLog<S, ?, ?> log;

    /** The entries of this state are committed up to {@link #index}. */
    private S known;

    private long index;

    /** @param index that of the bookmark. It is of no use if the disk has lost the end of the log */
    CommittedEntries(NodeId self, ReplicatedLog<S, ?, ?> log, S recovered, long index) {
        this.self = self;
        this.log = log;
        known = recovered;
        this.index = index <= log.status(self, recovered).lastIndex() ? index : 0;
    }

    /** The entries of this state were applied up to an index. */
    void applied(S state, long applied) {
        if (applied >= index) {
            known = state;
            index = applied;
        }
    }

    /** Checks the last of the entries in a new state of the core, before that reaches the disk. */
    void checkLast(S next) {
        check(next, index);
    }

    /** Checks one entry. Multi-Paxos overwrites its slots one by one, so each is checked before it is applied again. */
    void check(S next, long at) {
        if (at > index) {
            return;
        }
        Status status = log.status(self, next);
        boolean isCompacted =
                at <= Math.max(status.snapshotIndex(), log.status(self, known).snapshotIndex());
        if (!isCompacted && (at > status.lastIndex() || !log.command(next, at).equals(log.command(known, at)))) {
            throw new CannotContinueException(
                    "the leader's log lacks entry " + at + ", which was committed: acknowledged"
                            + " writes are lost there. Has a server started from an old copy of its data folder? Save this"
                            + " server's data with `quorate admin snapshot save --from FOLDER`. Then restore that, or replace this server");
        }
    }
}
