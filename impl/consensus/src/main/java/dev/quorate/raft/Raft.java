package dev.quorate.raft;

import static dev.quorate.core.Sequences.subSeq;
import static dev.quorate.core.Sets.except;
import static dev.quorate.core.Sets.filter;
import static dev.quorate.core.Sets.function;
import static dev.quorate.core.Sets.minus;
import static dev.quorate.core.Sets.plus;
import static dev.quorate.raft.Role.CANDIDATE;
import static dev.quorate.raft.Role.FOLLOWER;
import static dev.quorate.raft.Role.LEADER;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import dev.quorate.core.Protocol;
import dev.quorate.core.Quorum;
import dev.quorate.core.Step;
import dev.quorate.raft.Message.AppendEntries;
import dev.quorate.raft.Message.AppendEntriesReply;
import dev.quorate.raft.Message.RequestVote;
import dev.quorate.raft.Message.RequestVoteReply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Raft: a leader replicates a log, and elections replace a leader that fails.
 *
 * <p>Read it beside {@code specs/raft/Raft.tla}: actions and helpers have the same names as in the spec, in the same
 * order. In each method, {@code n} is the node and {@code s} is its state.
 *
 * <p>Source: D. Ongaro and J. Ousterhout, "In Search of an Understandable Consensus Algorithm" (USENIX ATC 2014,
 * extended version); § refers to its sections. The spec's header lists the differences from the paper.
 */
@SuppressWarnings("NullAway") // Its maps are the spec's functions, read only within their domains.
public final class Raft implements Protocol<Node, Event, Message> {
    private final Set<NodeId> nodes;

    /** A cluster of these nodes. */
    public Raft(Set<NodeId> nodes) {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("a cluster needs a node");
        }
        this.nodes = new TreeSet<>(nodes);
    }

    @Override
    public Node initial(NodeId node) {
        return new Node(0, Optional.empty(), List.of(), FOLLOWER, Set.of(), Map.of(), Map.of(), 0);
    }

    @Override
    public Step<Node, Message> step(Node s, Event event) {
        NodeId n = event.node();
        return switch (event) {
            case Event.Timeout _ -> timeout(n, s);
            case Event.ClientRequest request -> clientRequest(n, s, request.command());
            case Event.SendAppendEntries send -> sendAppendEntries(n, s, send.peer());
            case Event.Restart _ -> restart(s);
            case Event.Receive receive -> receive(n, s, receive.message());
        };
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Helpers.

    private Set<NodeId> peers(NodeId n) {
        return minus(nodes, n);
    }

    /** The term of the entry at an index. Index 0 is before the first entry and has term 0. */
    private static int termAt(List<Entry> log, int index) {
        return index == 0 ? 0 : log.get(index - 1).term();
    }

    /** s as a follower, without the fields that only a candidate or a leader uses. */
    private static Node follower(Node s) {
        return new Node(
                s.currentTerm(), s.votedFor(), s.log(), FOLLOWER, Set.of(), Map.of(), Map.of(), s.commitIndex());
    }

    /** Moves to {@code term} if it is higher. The node is a follower in it and has not voted in it yet (§5.1). */
    private static Node adopt(Node s, int term) {
        return term > s.currentTerm() ? follower(s).withCurrentTerm(term).withVotedFor(Optional.empty()) : s;
    }

    /**
     * The state after a restart. On disk are the term, the vote and the log (Figure 2).
     *
     * <p>Suppose that n2 votes for n1, restarts, and forgets this. It can then vote for n3 in the same term. Both have
     * two of three votes, and both lead. See {@code quorate show raft/forget-vote}.
     */
    private static Node durable(Node s) {
        return follower(s).withCommitIndex(0);
    }

    /** A candidate leads once a quorum has voted for it. It assumes at first that all logs are like its own (§5.3). */
    private Node tally(NodeId n, Node s) {
        if (!Quorum.isMajority(s.votesGranted(), nodes)) {
            return s;
        }
        int next = s.log().size() + 1;
        return s.withRole(LEADER)
                .withVotesGranted(Set.of())
                .withNextIndex(function(peers(n), p -> next))
                .withMatchIndex(function(peers(n), p -> 0));
    }

    /**
     * Whether a candidate's log is at least as up to date as this one: its last term is later, or the last terms are
     * equal and it is at least as long (§5.4.1).
     *
     * <p>Suppose that n1 and n2 have a committed entry, and n3 does not. n3 needs the vote of one of them, and both
     * refuse. Without this rule, n3 could lead and overwrite the entry. See {@code quorate show raft/any-log-wins}.
     */
    private static boolean upToDate(List<Entry> log, int lastLogIndex, int lastLogTerm) {
        int own = termAt(log, log.size());
        return lastLogTerm > own || (lastLogTerm == own && lastLogIndex >= log.size());
    }

    /**
     * Whether a follower's log contains the entry before those that the leader sends (§5.3).
     *
     * <p>The index is not enough. Suppose that n2 has entry 1 from the leader of term 1, and the leader of term 2 has
     * another entry there. If n2 appended that leader's entry 2, their logs would end alike and begin differently. See
     * {@code quorate show raft/any-entry-agrees}.
     */
    private static boolean agrees(List<Entry> log, int prevLogIndex, int prevLogTerm) {
        return prevLogIndex <= log.size() && termAt(log, prevLogIndex) == prevLogTerm;
    }

    /**
     * A leader counts copies only of entries of its own term; older ones are committed with them (§5.4.2). Suppose that
     * n1 and n2 have an entry of an old term, and n3 has one of a later term in its place. Then n3 can still win n2's vote
     * and overwrite the entry, although a quorum had it. See {@code quorate show raft-figure-8}.
     */
    private static boolean mayCommit(Node s, int i) {
        return termAt(s.log(), i) == s.currentTerm();
    }

    /** The nodes that leader n knows to have entry i. */
    private Set<NodeId> holders(NodeId n, Node s, int i) {
        return plus(filter(peers(n), p -> s.matchIndex().get(p) >= i), n);
    }

    /** A leader commits its log up to the last entry of its own term that a quorum has (§5.3, §5.4.2). */
    private Node advanceCommitIndex(NodeId n, Node s) {
        for (int i = s.log().size(); i > s.commitIndex(); i--) {
            if (mayCommit(s, i) && Quorum.isMajority(holders(n, s, i), nodes)) {
                return s.withCommitIndex(i);
            }
        }
        return s;
    }

    /**
     * A follower's log after it has received the entries that follow {@code prevLogIndex}. If the log already has them,
     * it does not change, and also keeps later entries, because the message may be an old one. Otherwise they replace
     * everything after {@code prevLogIndex} (§5.3).
     *
     * <p>Suppose that n1 sends entry 1, and then entries 1 and 2. The second message reaches n2 first, so n1 commits
     * both. If n2 cut its log when the first one arrives, only n1 would have entry 2. See
     * {@code quorate show raft/stale-truncation}.
     */
    private static List<Entry> merge(List<Entry> log, int prevLogIndex, List<Entry> entries) {
        int end = Math.min(prevLogIndex + entries.size(), log.size());
        return entries.equals(subSeq(log, prevLogIndex + 1, end))
                ? log
                : PersistentList.from(log).first(prevLogIndex).plusAll(entries);
    }

    // ---------------------------------------------------------------------------------------------------------------
    // The actions: one method for each event at a node.

    /** Node n has not heard from a leader, and starts an election in a new term (§5.2). */
    private Step<Node, Message> timeout(NodeId n, Node s) {
        if (s.role() == LEADER) {
            return Step.to(s);
        }
        Node candidate = follower(s)
                .withCurrentTerm(s.currentTerm() + 1)
                .withVotedFor(Optional.of(n))
                .withRole(CANDIDATE)
                .withVotesGranted(Set.of(n));
        int lastLogIndex = s.log().size();
        return Step.toEach(
                tally(n, candidate),
                peers(n),
                p -> new RequestVote(n, p, candidate.currentTerm(), lastLogIndex, termAt(s.log(), lastLogIndex)));
    }

    /** A client sends a command to node n, which appends it to its log if it leads, or believes that it does (§5.3). */
    private Step<Node, Message> clientRequest(NodeId n, Node s, Command c) {
        if (s.role() != LEADER) {
            return Step.to(s);
        }
        Entry entry = new Entry(s.currentTerm(), c);
        return Step.to(
                advanceCommitIndex(n, s.withLog(PersistentList.from(s.log()).plus(entry))));
    }

    /** Leader n sends p the entries that p may be missing. This is also the heartbeat (§5.2, §5.3). */
    private Step<Node, Message> sendAppendEntries(NodeId n, Node s, NodeId p) {
        if (s.role() != LEADER || p.equals(n)) {
            return Step.to(s);
        }
        int prevLogIndex = s.nextIndex().get(p) - 1;
        return Step.sending(
                s,
                new AppendEntries(
                        n,
                        p,
                        s.currentTerm(),
                        prevLogIndex,
                        termAt(s.log(), prevLogIndex),
                        subSeq(s.log(), prevLogIndex + 1, s.log().size()),
                        s.commitIndex()));
    }

    /** The node restarts with what it has on disk. */
    private static Step<Node, Message> restart(Node s) {
        return Step.to(durable(s));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Message handlers.

    /** A node votes for the first candidate that asks in a term, if its log is up to date (§5.2, §5.4.1). */
    private static Step<Node, Message> handleRequestVote(NodeId n, Node old, RequestVote m) {
        Node s = adopt(old, m.term());
        boolean granted = m.term() == s.currentTerm()
                && (s.votedFor().isEmpty() || s.votedFor().get().equals(m.from()))
                && upToDate(s.log(), m.lastLogIndex(), m.lastLogTerm());
        return Step.sending(
                granted ? s.withVotedFor(Optional.of(m.from())) : s,
                new RequestVoteReply(n, m.from(), s.currentTerm(), granted));
    }

    /**
     * A candidate counts the votes of its current term (§5.2).
     *
     * <p>Suppose that n2 votes for n1 in term 1 and for n3 in term 2. If its first vote is late, and n1 counts it in
     * term 2, then n1 and n3 both lead that term. See {@code quorate show raft/count-old-votes}.
     */
    private Step<Node, Message> handleRequestVoteReply(NodeId n, Node old, RequestVoteReply m) {
        Node s = adopt(old, m.term());
        boolean counts = m.granted() && m.term() == s.currentTerm() && s.role() == CANDIDATE;
        return Step.to(counts ? tally(n, s.withVotesGranted(plus(s.votesGranted(), m.from()))) : s);
    }

    /** A follower makes its log match the leader's (§5.3). */
    private static Step<Node, Message> handleAppendEntries(NodeId n, Node old, AppendEntries m) {
        Node s = adopt(old, m.term());
        int lastNew = m.prevLogIndex() + m.entries().size();
        if (m.term() < s.currentTerm()) {
            return Step.sending(s, new AppendEntriesReply(n, m.from(), s.currentTerm(), false, 0));
        } else if (!agrees(s.log(), m.prevLogIndex(), m.prevLogTerm())) {
            int bound = Math.min(m.prevLogIndex() - 1, s.log().size());
            return Step.sending(follower(s), new AppendEntriesReply(n, m.from(), s.currentTerm(), false, bound));
        } else {
            Node next = follower(s)
                    .withLog(merge(s.log(), m.prevLogIndex(), m.entries()))
                    .withCommitIndex(Math.max(s.commitIndex(), Math.min(m.leaderCommit(), lastNew)));
            return Step.sending(next, new AppendEntriesReply(n, m.from(), s.currentTerm(), true, lastNew));
        }
    }

    /** A leader learns how far a follower's log matches its own (§5.3). */
    private Step<Node, Message> handleAppendEntriesReply(NodeId n, Node old, AppendEntriesReply m) {
        Node s = adopt(old, m.term());
        if (m.term() < s.currentTerm() || s.role() != LEADER) {
            return Step.to(s);
        }
        int match = s.matchIndex().get(m.from());
        if (m.success()) {
            int newMatch = Math.max(match, m.matchIndex());
            return Step.to(advanceCommitIndex(
                    n,
                    s.withMatchIndex(except(s.matchIndex(), m.from(), newMatch))
                            .withNextIndex(except(s.nextIndex(), m.from(), newMatch + 1))));
        }
        int next = Math.max(match + 1, Math.min(s.nextIndex().get(m.from()), m.matchIndex() + 1));
        return Step.to(s.withNextIndex(except(s.nextIndex(), m.from(), next)));
    }

    private Step<Node, Message> receive(NodeId n, Node s, Message m) {
        return switch (m) {
            case RequestVote request -> handleRequestVote(n, s, request);
            case RequestVoteReply reply -> handleRequestVoteReply(n, s, reply);
            case AppendEntries request -> handleAppendEntries(n, s, request);
            case AppendEntriesReply reply -> handleAppendEntriesReply(n, s, reply);
        };
    }
}
