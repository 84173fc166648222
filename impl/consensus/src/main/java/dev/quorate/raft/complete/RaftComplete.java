package dev.quorate.raft.complete;

import static dev.quorate.core.Sets.except;
import static dev.quorate.core.Sets.function;
import static dev.quorate.core.Sets.intersection;
import static dev.quorate.core.Sets.minus;
import static dev.quorate.core.Sets.plus;
import static dev.quorate.raft.complete.Role.CANDIDATE;
import static dev.quorate.raft.complete.Role.FOLLOWER;
import static dev.quorate.raft.complete.Role.LEADER;
import static dev.quorate.raft.complete.Role.PRE_CANDIDATE;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Quorum;
import dev.quorate.core.Step;
import dev.quorate.raft.complete.Configuration.Membership;
import dev.quorate.raft.complete.Message.AppendEntries;
import dev.quorate.raft.complete.Message.AppendEntriesReply;
import dev.quorate.raft.complete.Message.InstallSnapshot;
import dev.quorate.raft.complete.Message.PreVote;
import dev.quorate.raft.complete.Message.PreVoteReply;
import dev.quorate.raft.complete.Message.RequestVote;
import dev.quorate.raft.complete.Message.RequestVoteReply;
import dev.quorate.raft.complete.Message.TimeoutNow;
import dev.quorate.raft.complete.Node.Leading;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * Raft with the features that a production cluster needs: snapshots, membership changes, leadership transfer, PreVote,
 * and reads without a log entry.
 *
 * <p>Read it beside {@code specs/raft/RaftComplete.tla} and the modules that it extends: actions and helpers have the
 * same names as in the spec, in the same order. In each method, {@code n} is the node and {@code s} is its state.
 * The textbook version, {@link dev.quorate.raft.Raft}, explains the rules that both share.
 *
 * <p>Source: D. Ongaro, "Consensus: Bridging Theory and Practice" (thesis, Stanford 2014). § refers to sections of the
 * Raft paper, which is chapter 3 of the thesis. The specs explain the differences.
 */
@SuppressWarnings("NullAway") // Its maps are the spec's functions, read only within their domains.
public final class RaftComplete implements Protocol<Node, Event, Message> {
    private final Configuration initial;
    private final int maxBatch;
    private final int window;
    private final ByteLimits bytes;
    private final UnaryOperator<List<Command>> condense;

    /**
     * A cluster.
     *
     * @param initialVoters the initial members; not empty
     * @param maxBatch the maximum number of entries in a message; at least 1
     * @param window the maximum number of entries in flight to a follower; at least 1
     * @param bytes the limits on their size; {@link RaftTiming} needs {@link ByteLimits#DEFAULT}
     * @param condense replaces the commands of a snapshot by fewer ones that lead to the same state
     */
    public RaftComplete(
            Set<NodeId> initialVoters,
            int maxBatch,
            int window,
            ByteLimits bytes,
            UnaryOperator<List<Command>> condense) {
        if (initialVoters.isEmpty() || maxBatch < 1 || window < 1) {
            throw new IllegalArgumentException("a cluster needs a voter, a batch and a window: " + initialVoters + ", "
                    + maxBatch + ", " + window);
        }
        initial = new Configuration(initialVoters, Set.of());
        this.maxBatch = maxBatch;
        this.window = window;
        this.bytes = bytes;
        this.condense = condense;
    }

    /** A cluster with a server's limits on bytes. */
    public RaftComplete(Set<NodeId> initialVoters, int maxBatch, int window, UnaryOperator<List<Command>> condense) {
        this(initialVoters, maxBatch, window, ByteLimits.DEFAULT, condense);
    }

    /** A cluster whose snapshots keep all commands, as in the spec. */
    public RaftComplete(Set<NodeId> initialVoters, int maxBatch, int window) {
        this(initialVoters, maxBatch, window, UnaryOperator.identity());
    }

    @Override
    public Node initial(NodeId node) {
        Log log = new Log(new Snapshot(0, 0, List.of(), initial), List.of());
        return Node.onDisk(0, Optional.empty(), log);
    }

    @Override
    public Step<Node, Message> step(Node s, Event event) {
        NodeId n = event.node();
        return switch (event) {
            case Event.Timeout _ -> timeout(n, s);
            case Event.CheckQuorum _ -> checkQuorum(n, s);
            case Event.TransferLeadership transfer -> transferLeadership(n, s, transfer.peer());
            case Event.AbortTransfer _ -> abortTransfer(s);
            case Event.ReadIndex _ -> readIndex(n, s);
            case Event.LeaseExpires _ -> leaseExpires(s);
            case Event.ClientRequest request -> clientRequest(n, s, request.command());
            case Event.SendAppendEntries send -> sendAppendEntries(n, s, send.peer());
            case Event.Compact compact -> compact(s, compact.index());
            case Event.ChangeMembership change -> changeMembership(n, s, change.member(), change.as());
            case Event.Restart _ -> restart(s);
            case Event.LoseTail loss -> loseTail(s, loss.index());
            case Event.Receive receive -> receive(n, s, receive.message());
        };
    }

    // ---------------------------------------------------------------------------------------------------------------
    // RaftNodes.tla

    /** s as a follower out of contact with any leader, without the fields that only a candidate or a leader uses. */
    private static Node follower(Node s) {
        return Node.onDisk(s.currentTerm(), s.votedFor(), s.log()).withCommitIndex(s.commitIndex());
    }

    /** Moves to {@code term} if it is higher. The node is a follower in it and has not voted in it yet (§5.1). */
    private static Node adopt(Node s, long term) {
        return term > s.currentTerm() ? follower(s).withCurrentTerm(term).withVotedFor(Optional.empty()) : s;
    }

    /**
     * A node learns of a term from an answer. A follower that is in contact with a leader ignores it: it asked in an
     * earlier role, and its leader's lease may now rely on it.
     *
     * <p>Suppose that n2 follows n1, and a late refusal tells it of n3's higher term. If n2 adopted that term, it would
     * forget n1, and help to elect n3 during n1's lease. See {@code quorate show raft-late-refusal}.
     */
    private static Node informed(Node s, long term) {
        return s.role() == FOLLOWER && s.leader().isPresent() ? s : adopt(s, term);
    }

    /** The state after a restart. On disk are the term, the vote and the log. Compacted entries are committed. */
    private static Node durable(Node s) {
        return follower(s).withCommitIndex(s.log().snapshot().lastIndex());
    }

    /** The configuration that a node uses: the last one in its log, committed or not (thesis, section 4.1). */
    private static Configuration configuration(Node s) {
        return s.log().configurationAt(s.log().lastIndex());
    }

    /** The voters other than node n. */
    private static Set<NodeId> otherVoters(NodeId n, Node s) {
        return minus(configuration(s).voters(), n);
    }

    /** Whether a leader has committed an entry of its own term, and with it all that earlier leaders did (§5.4.2). */
    private static boolean hasCommittedInTerm(Node s) {
        return s.log().termAt(s.commitIndex()) == s.currentTerm();
    }

    /**
     * A leader commits its log up to the last entry of its own term that a quorum has. It steps down once it has
     * committed a configuration in which it is not a voter (thesis, section 4.2.2).
     *
     * <p>Suppose that n1 removes itself, and keeps leading. Its heartbeats keep the remaining voters from electing one
     * of themselves. See {@code quorate show raft-complete/never-leave}.
     */
    private static Node advanceCommitIndex(NodeId n, Node s) {
        Configuration configuration = configuration(s);
        long agreed =
                quorumHas(n, configuration, s.leading().matchIndex(), s.log().lastIndex());
        Node committed = s.withCommitIndex(Math.max(s.commitIndex(), agreed));
        // Terms never decrease in a log. So if the last entry that a quorum has is of an earlier term, all before it
        // are, too.
        Node advanced = hasCommittedInTerm(committed) ? committed : s;
        boolean left = !configuration.voters().contains(n)
                && s.log().lastChange(s.log().lastIndex()) <= advanced.commitIndex();
        return left ? follower(advanced) : advanced;
    }

    // ---------------------------------------------------------------------------------------------------------------
    // RaftElections.tla

    /** Whether a candidate's log is at least as up to date as this one (§5.4.1). */
    private static boolean upToDate(Log log, long lastLogIndex, long lastLogTerm) {
        long own = log.termAt(log.lastIndex());
        return lastLogTerm > own || (lastLogTerm == own && lastLogIndex >= log.lastIndex());
    }

    /**
     * Whether a node ignores a vote request because it has a leader, unless the leader itself wants the election.
     *
     * <p>Suppose that n1 has just been elected, and n2 asks for votes in the next term. Without this rule, n1 steps
     * down, even if n2's log is too short to win. See {@code quorate show raft-complete/regards}.
     */
    private static boolean disregards(Node s, RequestVote m) {
        return s.leader().isPresent() && m.term() > s.currentTerm() && !m.transfer();
    }

    /** Whether a node says yes to a pre-vote. */
    private static boolean grantsPreVote(Node s, PreVote m) {
        return m.term() >= s.currentTerm()
                && s.leader().isEmpty()
                && upToDate(s.log(), m.lastLogIndex(), m.lastLogTerm());
    }

    /**
     * Whether node n may start an election: it votes in a configuration that may be in force (thesis, section 4.2.2).
     *
     * <p>Suppose that n1 has founded the cluster alone, has added n2, and returns with an empty disk. It only knows the
     * first configuration, in which n1 is a quorum. Under its old name, it would elect itself and commit other entries.
     * So a new disk is a new node, which no earlier configuration names. The trace {@code raft-complete/emptied} shows
     * the harm, and the scenario {@code raft-emptied-disk} the remedy.
     *
     * <p>The last configuration is not enough. Suppose that n1 makes itself a learner, and restarts before n2 has this
     * entry. n2 needs n1's vote, but has the shorter log. So n1 must stand. See
     * {@code quorate show raft-complete/only-voters-stand}.
     */
    private static boolean mayStand(NodeId n, Node s) {
        return LongStream.rangeClosed(s.commitIndex(), s.log().lastIndex())
                .anyMatch(i -> s.log().configurationAt(i).voters().contains(n));
    }

    /** A candidate leads once a quorum has voted for it. It first appends an empty entry (thesis, section 6.4). */
    private static Node tally(NodeId n, Node s) {
        if (!configuration(s).isQuorum(s.votesGranted())) {
            return s;
        }
        Set<NodeId> members = minus(configuration(s).members(), n);
        Leading leading = Leading.NOT
                .withNextIndex(forAll(members, Map.of(), s.log().lastIndex() + 1))
                .withMatchIndex(forAll(members, Map.of(), 0))
                .withAcked(forAll(members, Map.of(), 0));
        return advanceCommitIndex(
                n,
                s.withRole(LEADER)
                        .withLeader(Optional.of(n))
                        .withVotesGranted(Set.of())
                        .withLog(s.log().plus(new Entry.NoOp(s.currentTerm())))
                        .withLeading(leading));
    }

    /**
     * Node n starts an election in the next term.
     *
     * @param transfer whether the leader has asked n to take over
     */
    private static Step<Node, Message> campaign(NodeId n, Node s, boolean transfer) {
        Node candidate = follower(s)
                .withCurrentTerm(s.currentTerm() + 1)
                .withVotedFor(Optional.of(n))
                .withRole(CANDIDATE)
                .withVotesGranted(Set.of(n));
        long index = s.log().lastIndex();
        return Step.toEach(
                tally(n, candidate),
                otherVoters(n, s),
                p -> new RequestVote(
                        n, p, candidate.currentTerm(), index, s.log().termAt(index), transfer));
    }

    /** Node n asks for pre-votes. If its own is already a quorum, it starts an election. */
    private static Step<Node, Message> ask(NodeId n, Node s) {
        if (configuration(s).isQuorum(s.votesGranted())) {
            return campaign(n, s, false);
        }
        long index = s.log().lastIndex();
        return Step.toEach(
                s,
                otherVoters(n, s),
                p -> new PreVote(n, p, s.currentTerm(), index, s.log().termAt(index)));
    }

    /** Tells the node that should take over to start an election, once it has the whole log (thesis, section 3.10). */
    private static Set<Message> timeoutNowIfCaughtUp(NodeId n, Node s) {
        Optional<NodeId> p = s.leading().transferee();
        return p.isPresent() && s.leading().matchIndex().get(p.get()) == s.log().lastIndex()
                ? Set.of(new TimeoutNow(n, p.get(), s.currentTerm()))
                : Set.of();
    }

    /**
     * Node n has not heard from a leader. It asks for pre-votes before it starts an election (thesis, section 9.6). A
     * node that may not start one forgets its leader, so that it can vote for others.
     *
     * <p>Suppose that n2 is cut off, and raises its term at each timeout. When it returns, its term deposes a leader
     * that works. See {@code quorate show raft-complete/stands-at-once}.
     */
    private static Step<Node, Message> timeout(NodeId n, Node s) {
        if (s.role() == LEADER) {
            return Step.to(s);
        } else if (!mayStand(n, s)) {
            return Step.to(follower(s));
        }
        return ask(n, follower(s).withRole(PRE_CANDIDATE).withVotesGranted(Set.of(n)));
    }

    /**
     * Leader n steps down if it has not heard from a quorum since the last check (thesis, section 6.2).
     *
     * <p>Suppose that leader n1 can send but not receive, and stays. It commits nothing, and its heartbeats keep n2 and
     * n3 from electing another leader. See {@code quorate show raft-complete/deaf-leader}.
     */
    private static Step<Node, Message> checkQuorum(NodeId n, Node s) {
        if (s.role() != LEADER) {
            return Step.to(s);
        }
        return Step.to(
                configuration(s).isQuorum(plus(s.leading().active(), n))
                        ? s.withLeading(s.leading().withActive(Set.of()))
                        : follower(s));
    }

    /**
     * Leader n prepares to hand over to voter p. It accepts no commands, so that p can catch up (thesis, section 3.10).
     *
     * <p>Suppose that n1 hands over to n2, and keeps its lease. n2 is elected and commits before that lease ends, so
     * n1's reads are stale. See {@code quorate show raft-complete/lease-through-transfer}.
     */
    private static Step<Node, Message> transferLeadership(NodeId n, Node s, NodeId p) {
        if (s.role() != LEADER
                || s.leading().transferee().isPresent()
                || !otherVoters(n, s).contains(p)) {
            return Step.to(s);
        }
        Node next = s.withLeading(s.leading().withTransferee(Optional.of(p)).withTransferred(true));
        return new Step<>(next, timeoutNowIfCaughtUp(n, next));
    }

    /** The transfer has taken too long, so the leader continues to lead and accepts commands again. */
    private static Step<Node, Message> abortTransfer(Node s) {
        return Step.to(s.withLeading(s.leading().withTransferee(Optional.empty())));
    }

    /** Answers a pre-vote. This changes no state and does not count as contact with a leader. */
    private static Step<Node, Message> handlePreVote(NodeId n, Node s, PreVote m) {
        boolean granted = grantsPreVote(s, m);
        return Step.sending(s, new PreVoteReply(n, m.from(), granted ? m.term() : s.currentTerm(), granted));
    }

    /** A pre-candidate counts the pre-votes, and starts an election once a quorum has said yes. */
    private static Step<Node, Message> handlePreVoteReply(NodeId n, Node old, PreVoteReply m) {
        Node s = m.granted() ? old : informed(old, m.term());
        boolean counts = m.granted() && m.term() == s.currentTerm() && s.role() == PRE_CANDIDATE;
        if (!counts) {
            return Step.to(s);
        }
        Node asked = s.withVotesGranted(plus(s.votesGranted(), m.from()));
        return configuration(s).isQuorum(asked.votesGranted()) ? campaign(n, s, false) : Step.to(asked);
    }

    /**
     * A node votes as in the paper (§5.2, §5.4.1), but ignores requests while it has a leader (thesis, section 4.2.3).
     *
     * <p>It votes even if it believes that it is no voter. Suppose that n1 makes n3 a voter, and fails when only n2 has
     * this entry. Then n2 needs n3's vote. See {@code quorate show raft-complete/learner-refuses}.
     */
    private static Step<Node, Message> handleRequestVote(NodeId n, Node old, RequestVote m) {
        if (disregards(old, m)) {
            return Step.to(old);
        }
        Node s = adopt(old, m.term());
        boolean granted = m.term() == s.currentTerm()
                && (s.votedFor().isEmpty() || s.votedFor().get().equals(m.from()))
                && upToDate(s.log(), m.lastLogIndex(), m.lastLogTerm());
        return Step.sending(
                granted ? s.withVotedFor(Optional.of(m.from())) : s,
                new RequestVoteReply(n, m.from(), s.currentTerm(), granted));
    }

    /** A candidate counts the votes of its current term (§5.2). */
    private static Step<Node, Message> handleRequestVoteReply(NodeId n, Node old, RequestVoteReply m) {
        Node s = informed(old, m.term());
        boolean counts = m.granted() && m.term() == s.currentTerm() && s.role() == CANDIDATE;
        return Step.to(counts ? tally(n, s.withVotesGranted(plus(s.votesGranted(), m.from()))) : s);
    }

    /**
     * The leader of this term asks n to take over. n starts an election at once, without pre-votes.
     *
     * <p>Suppose that the request reaches n3 a term late, and n3 obeys. The others would vote although they have a
     * leader, which may hold a lease. See {@code quorate show raft-complete/old-transfer}.
     */
    private static Step<Node, Message> handleTimeoutNow(NodeId n, Node old, TimeoutNow m) {
        Node s = adopt(old, m.term());
        boolean stands =
                m.term() == s.currentTerm() && configuration(s).voters().contains(n);
        return stands ? campaign(n, s, true) : Step.to(s);
    }

    // ---------------------------------------------------------------------------------------------------------------
    // RaftReads.tla

    /**
     * Whether a leader may start a read: it has committed an entry itself, so it knows what earlier leaders did.
     *
     * <p>Suppose that n1 commits an entry, and n2 is elected before it hears of that. n2 has the entry, but has not
     * applied it, so a read would miss it. See {@code quorate show raft-complete/read-early}.
     */
    private static boolean mayRead(Node s) {
        return hasCommittedInTerm(s);
    }

    /**
     * Confirms the rounds of reads that a quorum has answered.
     *
     * <p>Suppose that n2 and n3 have elected n2 and committed an entry, and n1 still believes that it leads. If it
     * asked nobody, its read would miss the entry. See {@code quorate show raft-complete/nobody-is-asked}.
     */
    private static Node confirm(NodeId n, Node s) {
        Leading leading = s.leading();
        long answered = quorumHas(n, configuration(s), leading.acked(), leading.round());
        return answered > leading.confirmed() ? s.withLeading(leading.withConfirmed(answered)) : s;
    }

    /** A client asks leader n for a read, which starts a new round. n answers the read once the round is confirmed. */
    private static Step<Node, Message> readIndex(NodeId n, Node s) {
        if (s.role() != LEADER || !mayRead(s)) {
            return Step.to(s);
        }
        return Step.to(
                confirm(n, s.withLeading(s.leading().withRound(s.leading().round() + 1))));
    }

    /** By the leader's clock, all rounds that have started so far are too old to support a lease. */
    private static Step<Node, Message> leaseExpires(Node s) {
        return Step.to(s.withLeading(s.leading().withExpired(s.leading().round())));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // RaftReplication.tla

    /** Whether a follower that needs the entry at this index must get the snapshot. */
    private static boolean isCompacted(Log log, long index) {
        return index <= log.snapshot().lastIndex();
    }

    /**
     * Whether a node already knows that everything in a snapshot is committed. The message may be an old one.
     *
     * <p>Suppose that n1 sends two snapshots, and the older one arrives last. If n2 installed it, n2's commit index
     * would go back. See {@code quorate show raft-complete/late-snapshot}.
     */
    private static boolean isLate(Node s, Snapshot snapshot) {
        return snapshot.lastIndex() <= s.commitIndex();
    }

    /**
     * A node refuses a message, and tells its sender the last entry that the two may share. The sender skips its own
     * entries of later terms, so each further refusal names an earlier term.
     *
     * <p>Suppose that the leader went back by one entry for each refusal. A follower with 1,000 conflicting entries
     * would need 1,000 round trips. See {@code quorate show raft-complete/slow-backtracking}.
     */
    private static AppendEntriesReply refusal(Node s, Message m, long index, long round) {
        return new AppendEntriesReply(
                m.to(), m.from(), s.currentTerm(), false, index, s.log().termAt(index), round);
    }

    /**
     * The answer to a message of an earlier term. It has the node's own term, and the sender may lead again in that
     * term. So it repeats nothing from the message, and only says where the node's log ends.
     *
     * <p>Suppose that n2 refuses n1's heartbeat of term 1, and repeats its round. If n1 now leads term 2, it counts the
     * answer for a read that has not even begun. See {@code quorate show raft-old-round}.
     */
    private static AppendEntriesReply outdated(Node s, Message m) {
        return refusal(s, m, s.log().lastIndex(), 0);
    }

    /**
     * Whether a leader may send entries to p. A learner waits for the leader's first commit. Otherwise it might have a
     * better log than all surviving voters, and refuse one that needs it because of an uncommitted promotion.
     *
     * <p>Suppose that only n1 has the entry that makes n4 a voter. n2 is elected, sends its no-op only to n4, and
     * fails. Now n4 refuses n1, and n1 refuses n3. See {@code quorate show raft-complete/learner-ahead}.
     */
    static boolean mayGetEntries(Node s, NodeId p) {
        return hasCommittedInTerm(s) || configuration(s).voters().contains(p);
    }

    /**
     * The state of follower n, which hears of a commit. A demoted node may have led a term, and have the best log. So it
     * ignores the commit, and keeps its right to stand, until an entry of its last term is committed or replaced.
     *
     * <p>Suppose that n4 has led term 2. n2 leads term 3, tells n4 that its demotion is committed, and fails. If n4
     * stood no more, nobody might win: n1 may need its vote, and has an older log. See
     * {@code quorate show raft-complete/learner-gives-up}.
     */
    private static Node afterCommit(NodeId n, Node unaware, Node aware) {
        Log log = aware.log();
        return aware.commitIndex() >= log.lastIndex()
                        || log.termAt(aware.commitIndex()) == log.termAt(log.lastIndex())
                        || mayStand(n, aware)
                ? aware
                : unaware;
    }

    /** The number of entries to send to p: those that p may be missing, as far as flow control allows. */
    private long batch(Node s, NodeId p) {
        long next = s.leading().nextIndex().get(p);
        long room = s.leading().matchIndex().get(p) + window + 1 - next;
        long available = mayGetEntries(s, p) ? s.log().lastIndex() + 1 - next : 0;
        long most = Math.max(0, Math.min(maxBatch, Math.min(room, available)));
        return bytes.fitting(s.log(), s.leading().matchIndex().get(p), next, most);
    }

    /** A client sends a command to leader n, which ignores it during a leadership transfer. */
    private static Step<Node, Message> clientRequest(NodeId n, Node s, Command c) {
        if (s.role() != LEADER || s.leading().transferee().isPresent()) {
            return Step.to(s);
        }
        return Step.to(advanceCommitIndex(n, s.withLog(s.log().plus(new Entry.Client(s.currentTerm(), c)))));
    }

    /**
     * Leader n sends member p the entries that p may be missing, or its snapshot, or an empty heartbeat. It does not
     * wait for an answer before it sends more.
     */
    private Step<Node, Message> sendAppendEntries(NodeId n, Node s, NodeId p) {
        Long next = s.leading().nextIndex().get(p);
        if (s.role() != LEADER || next == null) {
            return Step.to(s);
        }
        Snapshot snapshot = s.log().snapshot();
        long round = s.leading().round();
        if (isCompacted(s.log(), next)) {
            return Step.sending(
                    withNext(s, p, snapshot.lastIndex() + 1),
                    new InstallSnapshot(n, p, s.currentTerm(), snapshot, round));
        }
        long batch = batch(s, p);
        return Step.sending(
                withNext(s, p, next + batch),
                new AppendEntries(
                        n,
                        p,
                        s.currentTerm(),
                        next - 1,
                        s.log().termAt(next - 1),
                        s.log().entriesBetween(next, next + batch - 1),
                        s.commitIndex(),
                        round));
    }

    /** The node replaces its log up to {@code index} by a snapshot. These entries must be committed. */
    private Step<Node, Message> compact(Node s, long index) {
        if (index <= s.log().snapshot().lastIndex() || index > s.commitIndex()) {
            return Step.to(s);
        }
        return Step.to(s.withLog(s.log().compacted(index, condense)));
    }

    /** A follower makes its log match the leader's (§5.3). */
    private static Step<Node, Message> handleAppendEntries(NodeId n, Node old, AppendEntries m) {
        Node s = adopt(old, m.term());
        Node follower = follower(s).withLeader(Optional.of(m.from()));
        long lastNew = m.prevLogIndex() + m.entries().size();
        if (m.term() < s.currentTerm()) {
            return Step.sending(s, outdated(s, m));
        } else if (!s.log().agrees(m.prevLogIndex(), m.prevLogTerm())) {
            long shared = Math.max(
                    s.log().snapshot().lastIndex(), s.log().agreesAtMost(m.prevLogIndex() - 1, m.prevLogTerm()));
            return Step.sending(follower, refusal(s, m, shared, m.round()));
        } else {
            Node merged = follower.withLog(s.log().merge(m.prevLogIndex(), m.entries()));
            long commit = Math.max(s.commitIndex(), Math.min(m.leaderCommit(), lastNew));
            return Step.sending(
                    afterCommit(n, merged, merged.withCommitIndex(commit)),
                    new AppendEntriesReply(n, m.from(), s.currentTerm(), true, lastNew, 0, m.round()));
        }
    }

    /**
     * A follower installs the leader's snapshot, unless it knows that everything in it is committed (thesis, figure
     * 5.3).
     */
    private static Step<Node, Message> handleInstallSnapshot(NodeId n, Node old, InstallSnapshot m) {
        Node s = adopt(old, m.term());
        long lastIndex = m.snapshot().lastIndex();
        if (m.term() < s.currentTerm()) {
            return Step.sending(s, outdated(s, m));
        }
        Node follower = isLate(s, m.snapshot())
                ? follower(s)
                : afterCommit(
                        n,
                        follower(s),
                        Node.onDisk(s.currentTerm(), s.votedFor(), s.log().installed(m.snapshot())));
        return Step.sending(
                follower.withLeader(Optional.of(m.from())),
                new AppendEntriesReply(n, m.from(), s.currentTerm(), true, lastIndex, 0, m.round()));
    }

    /** A leader learns how far a follower's log matches its own, and that the follower still follows it (§5.3). */
    private Step<Node, Message> handleAppendEntriesReply(NodeId n, Node old, AppendEntriesReply m) {
        NodeId p = m.from();
        Node s = informed(old, m.term());
        Leading leading = s.leading();
        Long match = leading.matchIndex().get(p);
        if (m.term() < s.currentTerm() || match == null) {
            return Step.to(s);
        }
        long acked = Math.max(leading.acked().get(p), m.round());
        Node heard = confirm(
                n,
                s.withLeading(
                        leading.withActive(plus(leading.active(), p)).withAcked(except(leading.acked(), p, acked))));
        if (m.success()) {
            long newMatch = Math.max(match, m.matchIndex());
            // Suppose that n2 is removed and added again, and then an old answer arrives. Its nextIndex is a guess,
            // and would count entries as in flight that were never sent. See `quorate show raft-added-again`.
            boolean isGuess = newMatch > s.log().snapshot().lastIndex()
                    && leading.nextIndex().get(p) > newMatch + 1 + window;
            long next = isGuess ? newMatch + 1 : Math.max(leading.nextIndex().get(p), newMatch + 1);
            Leading known = heard.leading()
                    .withNextIndex(except(leading.nextIndex(), p, next))
                    .withMatchIndex(except(leading.matchIndex(), p, newMatch));
            Node matched = advanceCommitIndex(n, heard.withLeading(known));
            boolean isTransferee = leading.transferee().equals(Optional.of(p));
            return new Step<>(matched, isTransferee ? timeoutNowIfCaughtUp(n, matched) : Set.of());
        }
        // Usually, the follower lacks entries that it has not acknowledged. But it may also have lost the end of its
        // log, and would then refuse every message. See `quorate show raft-complete/never-further-back`.
        long next = Math.min(leading.nextIndex().get(p), s.log().agreesAtMost(m.matchIndex(), m.matchTerm()) + 1);
        Leading known = heard.leading()
                .withNextIndex(except(leading.nextIndex(), p, next))
                .withMatchIndex(except(leading.matchIndex(), p, Math.min(match, next - 1)));
        return Step.to(heard.withLeading(known));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // RaftMembership.tla

    /**
     * Whether a leader has committed an entry of its own term. A change that an earlier leader started is then either
     * committed or will never be.
     *
     * <p>Suppose that n1 to n4 vote, and n1 starts to add n5. n2 is elected without that entry, and at once removes n1.
     * Then n1, n4 and n5 are one quorum, n2 and n3 are another, and both can commit. See
     * {@code quorate show raft-complete/two-majorities}.
     */
    private static boolean isEstablished(Node s) {
        return hasCommittedInTerm(s);
    }

    /** Whether a leader may start a change. The previous change must be committed (thesis, section 4.1). */
    private static boolean mayChange(Node s) {
        return s.role() == LEADER
                && s.leading().transferee().isEmpty()
                && s.log().lastChange(s.log().lastIndex()) <= s.commitIndex()
                && isEstablished(s);
    }

    /**
     * Whether p may become a voter. As long as it lacks much of the log, the leader might need its vote for a quorum, and
     * commit nothing (thesis, section 4.2.1).
     *
     * <p>Suppose that n1 is the only voter, and promotes n2, which has no entry yet. Every commit now waits until n2
     * has the whole log. See {@code quorate show raft-complete/empty-voter}.
     */
    private boolean hasCaughtUp(Node s, NodeId p) {
        long matched = s.leading().matchIndex().getOrDefault(p, 0L);
        return s.log().lastIndex() - matched <= window && bytes.lacksFewBytes(s.log(), matched, s.commitIndex());
    }

    /** An administrator asks leader n to make p a voter or a learner, or to remove it. This ends all leases. */
    private Step<Node, Message> changeMembership(NodeId n, Node s, NodeId p, Membership as) {
        Configuration configuration = configuration(s).with(p, as);
        if (!mayChange(s)
                || configuration.equals(configuration(s))
                || configuration.voters().isEmpty()
                || (as == Membership.VOTER && !hasCaughtUp(s, p))) {
            return Step.to(s);
        }
        Set<NodeId> members = minus(configuration.members(), n);
        Leading old = s.leading();
        Set<NodeId> active = intersection(old.active(), members);
        Leading leading = old.withNextIndex(
                        forAll(members, old.nextIndex(), s.log().lastIndex() + 1))
                .withMatchIndex(forAll(members, old.matchIndex(), 0))
                .withAcked(forAll(members, old.acked(), 0))
                .withActive(active)
                .withExpired(old.round());
        return Step.to(advanceCommitIndex(
                n,
                s.withLog(s.log().plus(new Entry.Change(s.currentTerm(), configuration)))
                        .withLeading(leading)));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // RaftComplete.tla

    /** The node restarts with what it has on disk. */
    private static Step<Node, Message> restart(Node s) {
        return Step.to(durable(s));
    }

    /**
     * Whether all entries after {@code index} may be on their way to the disk (thesis, section 10.2.1).
     *
     * <p>Committed entries must be on the disk. Suppose that n1 commits an entry that n2 has on disk and n1 only in
     * memory. If n1 crashes, no majority has it. See {@code quorate show raft-complete/commits-unsynced}.
     */
    private static boolean mayBeUnsynced(Node s, long index) {
        return s.role() == LEADER
                && index >= s.commitIndex()
                && s.log().entriesBetween(index + 1, s.log().lastIndex()).stream()
                        .allMatch(Entry.Client.class::isInstance);
    }

    /** A leader restarts, and its entries after {@code index} have not reached its disk. */
    private static Step<Node, Message> loseTail(Node s, long index) {
        if (index >= s.log().lastIndex() || !mayBeUnsynced(s, index)) {
            return Step.to(s);
        }
        Snapshot snapshot = s.log().snapshot();
        return restart(s.withLog(new Log(snapshot, s.log().entriesBetween(snapshot.lastIndex() + 1, index))));
    }

    private Step<Node, Message> receive(NodeId n, Node s, Message m) {
        return switch (m) {
            case PreVote question -> handlePreVote(n, s, question);
            case PreVoteReply reply -> handlePreVoteReply(n, s, reply);
            case RequestVote request -> handleRequestVote(n, s, request);
            case RequestVoteReply reply -> handleRequestVoteReply(n, s, reply);
            case AppendEntries request -> handleAppendEntries(n, s, request);
            case AppendEntriesReply reply -> handleAppendEntriesReply(n, s, reply);
            case InstallSnapshot snapshot -> handleInstallSnapshot(n, s, snapshot);
            case TimeoutNow order -> handleTimeoutNow(n, s, order);
        };
    }

    // Helpers that have no name in the spec.

    private static Node withNext(Node s, NodeId p, long next) {
        return s.withLeading(s.leading().withNextIndex(except(s.leading().nextIndex(), p, next)));
    }

    /** The highest number that a quorum has reached, where n has reached {@code own} and others as in {@code known}. */
    private static long quorumHas(NodeId n, Configuration configuration, Map<NodeId, Long> known, long own) {
        return Quorum.reached(
                configuration.voters(), p -> p.equals(n) ? own : Math.min(own, known.getOrDefault(p, 0L)));
    }

    private static Map<NodeId, Long> forAll(Set<NodeId> members, Map<NodeId, Long> known, long other) {
        return function(members, p -> known.getOrDefault(p, other));
    }
}
