package dev.quorate.suite.zab;

import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import dev.quorate.harness.binding.LogView.Ghost;
import dev.quorate.zab.complete.Event;
import dev.quorate.zab.complete.History;
import dev.quorate.zab.complete.Node;
import dev.quorate.zab.complete.Phase;
import dev.quorate.zab.complete.Transaction;
import java.util.List;
import java.util.Optional;

/**
 * The ghost variables of {@code ZabComplete.tla}.
 *
 * @param log every transaction ever delivered, in order, and the pending reads
 * @param primaries the leaders that came to broadcast
 */
record ZabCompleteGhost(Ghost<Transaction> log, PersistentList<Primary> primaries) {
    static ZabCompleteGhost initial(long origin) {
        return new ZabCompleteGhost(Ghost.initial(origin), PersistentList.empty());
    }

    /**
     * A leader that has begun to broadcast.
     *
     * @param initial the number of transactions that it had delivered when it began
     */
    record Primary(long epoch, NodeId leader, int initial, PersistentList<Transaction> history) {
        /** The transactions that it has broadcast, in order. */
        List<Transaction> broadcast() {
            return history.after(initial);
        }

        boolean holds(int i, Transaction t) {
            return i < history.size() && history.get(i).equals(t);
        }
    }

    /** The spec's Record: adds newly delivered transactions, and those that a leader has broadcast. */
    @SuppressWarnings("ReferenceEquality") // What a step does not change stays the same object.
    static ZabCompleteGhost after(ZabCompleteGhost ghost, NodeId n, Node before, Event event, Node s) {
        Ghost<Transaction> log =
                ZabCompleteBinding.LOG.next(ZabCompleteBinding.READS).after(ghost.log, n, before, event, s);
        ZabCompleteGhost delivered = log == ghost.log ? ghost : new ZabCompleteGhost(log, ghost.primaries);
        return s.phase() == Phase.BROADCAST && s.leader().equals(Optional.of(n)) ? delivered.led(n, s) : delivered;
    }

    @SuppressWarnings("ReferenceEquality") // What a step does not change stays the same object.
    private ZabCompleteGhost led(NodeId n, Node s) {
        int i = primaries.size() - 1;
        while (i >= 0
                && !(primaries.get(i).epoch == s.newEpoch()
                        && primaries.get(i).leader.equals(n))) {
            i--;
        }
        Primary known = i < 0
                ? new Primary(s.newEpoch(), n, log.count(s.lastCommitted()), PersistentList.empty())
                : primaries.get(i);
        PersistentList<Transaction> history = known.history;
        while (history.size()
                < compacted(s.history()) + s.history().transactions().size()) {
            history = history.plus(whole(s.history(), history.size()));
        }
        if (i >= 0 && history == known.history) {
            return this;
        }
        Primary grown = new Primary(known.epoch, n, known.initial, history);
        return new ZabCompleteGhost(log, i < 0 ? primaries.plus(grown) : primaries.with(i, grown));
    }

    /** An element of the spec's Whole: a history as it was before it was compacted. */
    Transaction whole(History history, int i) {
        int compacted = compacted(history);
        return i < compacted
                ? log.committed().get(i).entry()
                : history.transactions().get(i - compacted);
    }

    private int compacted(History history) {
        return Math.min(
                log.count(history.snapshot().lastIndex()), log.committed().size());
    }
}
