package dev.quorate.harness.binding;

import dev.quorate.core.LinearizableReads;
import dev.quorate.core.LinearizableReads.Fate;
import dev.quorate.core.LinearizableReads.Ticket;
import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import dev.quorate.harness.binding.Simulation.GhostStep;
import dev.quorate.harness.binding.Simulation.Property;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * A replicated log as its nodes have it. What all such protocols promise follows from it. The properties look only at
 * what a step has changed, because they held before it; by induction that is no weaker than the spec's own wording.
 *
 * @param term the term, ballot or epoch of a node
 * @param leads whether a node leads in its term
 * @param commitIndex the number of entries that a node knows to be committed
 * @param compacted the number of entries that a snapshot has replaced; they are committed
 * @param entries the entries after those. It should be the same object as long as nothing changes
 * @param <S> the state of one node
 * @param <T> the entries
 */
public record LogView<S, T>(
        ToLongFunction<S> term,
        Predicate<S> leads,
        ToLongFunction<S> commitIndex,
        ToLongFunction<S> compacted,
        Function<S, List<T>> entries) {
    /**
     * The ghost variables of a replicated log.
     *
     * @param origin the index at which the log began: 0, or a {@link dev.quorate.core.HeadStart}
     * @param committed every entry ever committed after that, in order
     * @param reads the linearizable reads that wait for a quorum
     * @param heard for leases: the latest round of reads that each node has heard from a leader
     */
    public record Ghost<T>(
            long origin, PersistentList<Committed<T>> committed, List<Read> reads, Map<NodeId, Ticket> heard) {
        /** Nothing is committed, and nobody reads. */
        public static <T> Ghost<T> initial() {
            return initial(0);
        }

        /** Nothing is committed after an index, and nobody reads. */
        public static <T> Ghost<T> initial(long origin) {
            return new Ghost<>(origin, PersistentList.empty(), List.of(), Map.of());
        }

        /** The index of the last committed entry. */
        public long last() {
            return origin + committed.size();
        }

        /** The number of entries after the origin, up to an index. */
        public int count(long index) {
            return Math.toIntExact(Math.max(0, index - origin));
        }

        /** A committed entry, whose index counts from 1. */
        public T at(long index) {
            return get(index).entry;
        }

        private Committed<T> get(long index) {
            return committed.get(count(index) - 1);
        }
    }

    /**
     * A committed entry.
     *
     * @param by the term of the leader that committed it
     */
    public record Committed<T>(T entry, long by) {}

    /**
     * A read that waits for a quorum.
     *
     * @param floor the number of entries that were committed when it began
     */
    public record Read(NodeId node, Ticket ticket, long floor) {}

    /** The index of a node's last entry. */
    public long lastIndex(S s) {
        return compacted.applyAsLong(s) + entries.apply(s).size();
    }

    /** An entry that is not compacted. */
    public T entry(S s, long index) {
        return entries.apply(s).get(Math.toIntExact(index - compacted.applyAsLong(s) - 1));
    }

    /** Whether a node becomes a leader in a step. */
    public boolean wins(S before, Object event, S after) {
        return !leads.test(before) && leads.test(after);
    }

    /** Whether a node ceases to be a leader in a step. */
    public boolean isDeposed(S before, Object event, S after) {
        return leads.test(before) && !leads.test(after);
    }

    /** Whether a node receives a message because of which it gives up its last entry. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isTruncated(S before, Object event, S after) {
        long last = lastIndex(before);
        return Binding.isReceipt(event)
                && entries.apply(after) != entries.apply(before)
                && last > Math.max(compacted.applyAsLong(before), compacted.applyAsLong(after))
                && (lastIndex(after) < last || !entry(after, last).equals(entry(before, last)));
    }

    /** Keeps the ghost variables of a protocol without linearizable reads. */
    public <E> GhostStep<S, E, Ghost<T>> next() {
        return (ghost, node, before, event, after) -> committed(ghost, after, ghost.reads);
    }

    /** Keeps the ghost variables. */
    public <E> GhostStep<S, E, Ghost<T>> next(LinearizableReads<S, E> protocol) {
        return (ghost, node, before, event, after) -> {
            List<Read> reads = new ArrayList<>(reads(protocol, ghost, node, before, after));
            reads.removeIf(read -> read.node.equals(node) && protocol.fate(after, read.ticket) != Fate.WAITING);
            return committed(ghost, after, reads);
        };
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged list is the same list.
    private Ghost<T> committed(Ghost<T> ghost, S after, List<Read> reads) {
        PersistentList<Committed<T>> grown = ghost.committed;
        long last = Math.min(commitIndex.applyAsLong(after), lastIndex(after));
        for (long i = ghost.last(); i < last && i >= compacted.applyAsLong(after); i++) {
            grown = grown.plus(new Committed<>(entry(after, i + 1), term.applyAsLong(after)));
        }
        return grown == ghost.committed && reads.equals(ghost.reads)
                ? ghost
                : new Ghost<>(ghost.origin, grown, reads, ghost.heard);
    }

    /** The pending reads, and the one that a step begins. */
    private static <S> List<Read> reads(
            LinearizableReads<S, ?> protocol, Ghost<?> ghost, NodeId node, S before, S after) {
        return protocol.begun(before, after)
                .map(ticket -> {
                    List<Read> more = new ArrayList<>(ghost.reads);
                    more.add(new Read(node, ticket, ghost.last()));
                    return more;
                })
                .orElse(ghost.reads);
    }

    /** ReadsLinearizable: a read that a quorum has confirmed sees all that was committed before it began. */
    public <E> boolean readsLinearizable(LinearizableReads<S, E> protocol, Ghost<T> old, ClusterStep<S, E, ?> m) {
        return reads(protocol, old, m.node(), m.before(), m.after()).stream()
                .filter(read -> read.node.equals(m.node()) && read.floor > commitIndex.applyAsLong(m.after()))
                .noneMatch(read -> protocol.fate(m.after(), read.ticket) == Fate.DONE);
    }

    /**
     * The properties of the Raft paper, by name.
     *
     * @param termOf the term of an entry
     */
    public <E> List<Property<S, E, Ghost<T>>> raftProperties(ToLongFunction<T> termOf) {
        return List.of(
                Property.step(
                        "LeaderAppendOnly",
                        (before, event, after) -> !leads.test(before)
                                || !leads.test(after)
                                || agreement(before, after) == lastIndex(before)),
                Property.step(
                        "TermMonotonic", (before, event, after) -> term.applyAsLong(after) >= term.applyAsLong(before)),
                Property.step("CommitIndexMonotonic", this::keepsCommitIndex),
                Property.invariant("ElectionSafety", this::electionSafety),
                Property.invariant("LogMatching", m -> logMatching(m, termOf)),
                Property.invariant("LeaderCompleteness", this::leaderCompleteness),
                Property.invariant("StateMachineSafety", m -> stateMachineSafety(m, m.ghost())));
    }

    /** CommitIndexMonotonic: a node forgets what is committed only when it restarts. It never forgets a snapshot. */
    public boolean keepsCommitIndex(S before, Object event, S after) {
        return compacted.applyAsLong(after) >= compacted.applyAsLong(before)
                && (commitIndex.applyAsLong(after) >= commitIndex.applyAsLong(before)
                        || Binding.isRestart(event)
                        || Binding.losesTail(event));
    }

    /** At most one leader in a term. */
    private boolean electionSafety(ClusterStep<S, ?, ?> m) {
        return !leads.test(m.after())
                || m.nodes().stream()
                                .filter(s -> leads.test(s) && term.applyAsLong(s) == term.applyAsLong(m.after()))
                                .count()
                        == 1;
    }

    /** Two logs that have an entry of the same index and term are the same up to it, as far as neither is compacted. */
    private boolean logMatching(ClusterStep<S, ?, ?> m, ToLongFunction<T> termOf) {
        S s = m.after();
        long old = agreement(m.before(), s);
        for (int n = 0; n < m.nodes().size() && old < lastIndex(s); n++) {
            S other = m.nodes().get(n);
            long first = Math.max(old, Math.max(compacted.applyAsLong(s), compacted.applyAsLong(other)) + 1);
            long i = Math.min(lastIndex(s), lastIndex(other));
            while (i > old && i >= first && termOf.applyAsLong(entry(s, i)) != termOf.applyAsLong(entry(other, i))) {
                i--;
            }
            // If the entries at the index "old" are the same, so are those before it: that held already.
            for (long k = first; k <= i && i > old; k++) {
                if (!entry(s, k).equals(entry(other, k))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** An entry that was committed in a term is in the log of each leader of a later term. */
    private boolean leaderCompleteness(ClusterStep<S, ?, Ghost<T>> m) {
        boolean ledOn = leads.test(m.before()) && term.applyAsLong(m.before()) == term.applyAsLong(m.after());
        for (int n = 0; n < m.nodes().size(); n++) {
            S s = m.nodes().get(n);
            Ghost<T> known = n == m.index() && !ledOn ? Ghost.initial(m.ghost().origin) : m.ghostBefore();
            if (leads.test(s) && !holdsAll(m, n, known, m.ghost(), by -> by < term.applyAsLong(s))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether a node has the entries that were committed.
     *
     * @param known those that it had before the step
     * @param terms selects the entries by the term of the leader that committed them
     */
    public boolean holdsAll(ClusterStep<S, ?, ?> m, int node, Ghost<T> known, Ghost<T> ghost, LongPredicate terms) {
        S s = m.nodes().get(node);
        long old = known.last();
        for (long i = Math.max(ghost.origin, node == m.index() ? Math.min(old, agreement(m.before(), s)) : old);
                i < ghost.last();
                i++) {
            Committed<T> committed = ghost.get(i + 1);
            if (terms.test(committed.by) && !holds(s, i + 1, committed.entry)) {
                return false;
            }
        }
        return true;
    }

    /** StateMachineSafety: what a node has as committed is what was committed. */
    public boolean stateMachineSafety(ClusterStep<S, ?, ?> m, Ghost<T> ghost) {
        S s = m.after();
        if (commitIndex.applyAsLong(s) > ghost.last()) {
            return false;
        }
        long old = Math.min(agreement(m.before(), s), commitIndex.applyAsLong(m.before()));
        for (long i = Math.max(old, ghost.origin) + 1; i <= commitIndex.applyAsLong(s); i++) {
            if (!holds(s, i, ghost.at(i))) {
                return false;
            }
        }
        return true;
    }

    private boolean holds(S s, long index, T entry) {
        return index <= compacted.applyAsLong(s)
                || (index <= lastIndex(s) && entry(s, index).equals(entry));
    }

    /** The index up to which a node still has the entries that it had, or has compacted them. */
    @SuppressWarnings("ReferenceEquality")
    public long agreement(S before, S after) {
        if (entries.apply(before) == entries.apply(after)) {
            return lastIndex(before);
        }
        long index = Math.max(compacted.applyAsLong(before), compacted.applyAsLong(after));
        long last = Math.min(lastIndex(before), lastIndex(after));
        if (compacted.applyAsLong(before) == compacted.applyAsLong(after)
                && entries.apply(before) instanceof PersistentList<T> old
                && entries.apply(after) instanceof PersistentList<T> now) {
            index += old.shared(now);
        }
        while (index < last && entry(before, index + 1).equals(entry(after, index + 1))) {
            index++;
        }
        return Math.min(index, lastIndex(before));
    }
}
