package dev.quorate.paxos.multi.complete;

import static dev.quorate.core.Sets.minus;
import static dev.quorate.core.Sets.plus;
import static dev.quorate.paxos.multi.complete.Role.CANDIDATE;
import static dev.quorate.paxos.multi.complete.Role.LEADER;
import static dev.quorate.paxos.multi.complete.Role.PRE_CANDIDATE;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import dev.quorate.core.Protocol;
import dev.quorate.core.Quorum;
import dev.quorate.core.Step;
import dev.quorate.paxos.Ballots;
import dev.quorate.paxos.multi.complete.Message.Accept;
import dev.quorate.paxos.multi.complete.Message.Accepted;
import dev.quorate.paxos.multi.complete.Message.CatchUp;
import dev.quorate.paxos.multi.complete.Message.Commit;
import dev.quorate.paxos.multi.complete.Message.CommitReply;
import dev.quorate.paxos.multi.complete.Message.InstallSnapshot;
import dev.quorate.paxos.multi.complete.Message.PreVote;
import dev.quorate.paxos.multi.complete.Message.PreVoteReply;
import dev.quorate.paxos.multi.complete.Message.Prepare;
import dev.quorate.paxos.multi.complete.Message.Promise;
import dev.quorate.paxos.multi.complete.Message.Refusal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Multi-Paxos: a replicated log in which Paxos chooses the command of every slot. A leader runs phase 1 once for all
 * open slots; after that, each command needs only phase 2.
 *
 * <p>Read it beside {@code specs/paxos/MultiPaxosComplete.tla}: actions and helpers have the same names as in the spec, in the
 * same order. In each method, {@code n} is the node and {@code s} is its state.
 * The textbook version, {@link dev.quorate.paxos.multi.MultiPaxos}, explains the rules that both share.
 *
 * <p>Sources: L. Lamport, "Paxos Made Simple" (2001; cited as PMS) and "The Part-Time Parliament" (1998; PTP); T.
 * Chandra, R. Griesemer, J. Redstone, "Paxos Made Live" (2007; PML); R. van Renesse, D. Altinbuken, "Paxos Made
 * Moderately Complex" (2015). The spec's header lists the differences from the papers.
 */
@SuppressWarnings("NullAway") // Its maps are the spec's functions, read only within their domains.
public final class MultiPaxosComplete implements Protocol<Node, Event, Message> {
    /** A command that changes nothing. A new leader fills gaps in the log with it; clients never send it. */
    public static final Command NO_OP = new Command("NoOp");

    /** The window, unless another one is given. */
    public static final int WINDOW = 1024;

    /** About how many bytes a server's window holds. A smaller value would misread existing disks: see {@link #durable}. */
    private static final int WINDOW_BYTES = 2 << 20;

    final Set<NodeId> nodes;
    final int window;
    final Ballots ballots;
    private final ToIntFunction<Command> windowBySize;
    private final UnaryOperator<List<Command>> condense;

    /** A cluster of these nodes. Snapshots keep all commands, as in the spec. */
    public MultiPaxosComplete(Set<NodeId> nodes) {
        this(nodes, WINDOW, UnaryOperator.identity());
    }

    /**
     * A cluster of these nodes.
     *
     * @param window the maximum number of slots in a log that its node does not know to be chosen. This also limits the
     *     slots in a promise, and those with which a leader answers a follower that is catching up
     * @param condense replaces the commands of a snapshot by fewer ones that lead to the same state
     */
    public MultiPaxosComplete(Set<NodeId> nodes, int window, UnaryOperator<List<Command>> condense) {
        this(nodes, window, MultiPaxosComplete::windowBySize, condense);
    }

    /** The usual limit on large commands. */
    public static int windowBySize(Command command) {
        return 1 + WINDOW_BYTES / Math.max(command.name().length(), 1);
    }

    /**
     * A cluster with another limit on large commands.
     *
     * @param windowBySize the window for a command, if that is less than {@code window}; at least 1
     */
    public MultiPaxosComplete(
            Set<NodeId> nodes, int window, ToIntFunction<Command> windowBySize, UnaryOperator<List<Command>> condense) {
        if (window < 1) {
            throw new IllegalArgumentException("expected a window of at least one slot, found " + window);
        }
        this.nodes = new TreeSet<>(nodes);
        this.window = window;
        this.windowBySize = windowBySize;
        this.condense = condense;
        ballots = new Ballots(nodes);
    }

    @Override
    public Node initial(NodeId node) {
        return Node.INITIAL;
    }

    @Override
    public Step<Node, Message> step(Node s, Event event) {
        NodeId n = event.node();
        return switch (event) {
            case Event.Timeout _ -> timeout(n, s);
            case Event.Suspect _ -> suspect(n, s);
            case Event.CheckQuorum check -> checkQuorum(n, s, check.round());
            case Event.ClientRequest request -> clientRequest(n, s, request.command());
            case Event.ReadIndex _ -> readIndex(n, s);
            case Event.SendAccept send -> sendAccept(n, s, send.peer(), send.slot());
            case Event.SendChosen send -> sendChosen(n, s, send.peer(), send.slot());
            case Event.SendCommit send -> sendCommit(n, s, send.peer());
            case Event.Compact compact -> compact(s, compact.index());
            case Event.Restart _ -> restart(s);
            case Event.LoseTail loss -> loseTail(s, loss.index());
            case Event.Replace replace -> replace(replace.ballot());
            case Event.Receive receive -> receive(n, s, receive.message());
        };
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Helpers.

    private Set<NodeId> peers(NodeId n) {
        return minus(nodes, n);
    }

    /** The i-th proposal, counted from 1. After the end of the list there are only holes. */
    private static Proposal elementAt(List<Proposal> proposals, int i) {
        return i <= proposals.size() ? proposals.get(i - 1) : Proposal.HOLE;
    }

    /** The proposals of s after slot {@code index}. The slots after it must not be compacted. */
    private static List<Proposal> logAfter(Node s, long index) {
        long compacted = index - s.snapshot().lastIndex();
        return PersistentList.from(s.log())
                .after((int) Math.min(compacted, s.log().size()));
    }

    /**
     * Stores a proposal in a slot, in place of any earlier one. Slots may be skipped. A compacted slot does not change,
     * because its command is chosen.
     */
    private static Node put(Node s, long slot, Proposal proposal) {
        long k = slot - s.snapshot().lastIndex();
        if (k < 1) {
            return s;
        }
        PersistentList<Proposal> log = PersistentList.from(s.log());
        if (k <= log.size()) {
            return s.withLog(log.with((int) k - 1, proposal));
        }
        return s.withLog(log.plusAll(Collections.nCopies(Math.toIntExact(k - 1 - log.size()), Proposal.HOLE))
                .plus(proposal));
    }

    /** s after it has replaced all slots up to {@code index} by a snapshot. */
    private Node compacted(Node s, long index) {
        return s.withSnapshot(new Snapshot(index, condense.apply(s.commands(index))), logAfter(s, index));
    }

    /** s as a follower, without the fields that only a candidate or a leader uses. */
    private static Node follower(Node s) {
        return Node.INITIAL
                .withBallot(s.ballot())
                .withRecovering(s.recovering())
                .withSnapshot(s.snapshot(), s.log())
                .withCommitIndex(s.commitIndex());
    }

    /**
     * Moves to {@code ballot} if it is higher. From then on the node takes part in no lower ballot, so it no longer
     * leads in one (PMS, §2.2, P1a).
     */
    private static Node adopt(Node s, long ballot) {
        return ballot > s.ballot() ? follower(s).withBallot(ballot) : s;
    }

    /**
     * Whether s has promised a higher ballot than this one.
     *
     * <p>Suppose that n3 promises n2's ballot, and then accepts n1's proposal of a lower one. That command is chosen,
     * but n2 has not heard of it, and proposes another. See {@code quorate show multi-paxos-complete/accept-late}.
     */
    private static boolean outdated(Node s, long ballot) {
        return ballot < s.ballot();
    }

    /**
     * Whether a snapshot covers slots that s does not yet know to be chosen.
     *
     * <p>Suppose that n1 has compacted slots 1 and 2, and a late snapshot of slot 1 arrives. If n1 installed it, n1
     * would lose slot 2. See {@code quorate show multi-paxos-complete/late-snapshot}.
     */
    private static boolean isNews(Node s, Snapshot snapshot) {
        return snapshot.lastIndex() > s.commitIndex();
    }

    /**
     * s after it has installed a snapshot. Later slots stay, because others may rely on what s has accepted there.
     *
     * <p>Suppose that n1 has accepted slots 1 and 2, and a snapshot of slot 1 replaces both. A command may be chosen in
     * slot 2, and n1's next promise would not report it. See {@code quorate show multi-paxos-complete/whole-log}.
     */
    private static Node installed(Node s, Snapshot snapshot) {
        return follower(s).withSnapshot(snapshot, logAfter(s, snapshot.lastIndex()));
    }

    /**
     * How many slots after the commit index a command may be.
     *
     * <p>Suppose that only slots were counted, and that each has 1 MB. A promise would take many election timeouts to
     * arrive, so every candidate would give up before that.
     */
    private int windowOf(Command command) {
        return Math.min(window, windowBySize.applyAsInt(command));
    }

    /** Whether a node with this commit index may have this command in this slot. */
    boolean fits(long commitIndex, long slot, Command command) {
        return slot <= commitIndex + windowOf(command);
    }

    /** The lowest commit index with which s could have accepted all that is in its log. */
    private long leastCommitIndex(Node s) {
        long least = Math.max(s.lastSlot() - window, 0);
        for (long slot = s.lastSlot(); slot > least; slot--) {
            least = Math.max(
                    least,
                    slot - s.proposalAt(slot).command().map(this::windowOf).orElse(window));
        }
        return least;
    }

    /** The state after a restart (PMS, §2.5). The commit index is not on disk, but the log shows how high it was at least. */
    private Node durable(Node s) {
        return follower(s).withCommitIndex(Math.max(s.snapshot().lastIndex(), leastCommitIndex(s)));
    }

    /**
     * Whether s still has its proposals from this slot on, so that it can report them.
     *
     * <p>Suppose that n1 has compacted slot 1, and its promise to n2 reports that slot as empty. n2 would propose a
     * no-op where a command is chosen. See {@code quorate show multi-paxos-complete/compacted-as-empty}.
     */
    private static boolean canTell(Node s, long firstOpenSlot) {
        return firstOpenSlot > s.snapshot().lastIndex();
    }

    /** Whether s may promise to a candidate whose first open slot this is. If not, the candidate lacks too much. */
    private boolean mayPromise(Node s, long firstOpenSlot) {
        return !s.recovering() && leastCommitIndex(s) < firstOpenSlot;
    }

    /** Whether s says yes to a pre-vote. It must have lost its leader, too. */
    private boolean grantsPreVote(Node s, PreVote m) {
        return s.role() == PRE_CANDIDATE && mayPromise(s, m.firstOpenSlot());
    }

    /** s after a heartbeat of its leader. */
    private static Node reassured(Node s) {
        return s.role() == PRE_CANDIDATE ? follower(s) : s;
    }

    /**
     * The proposals that a promise reports: all from the candidate's first open slot on.
     *
     * <p>Suppose that n1 and n3 have chosen a command in slot 2, and n3's promise covers only slot 1. The new leader n2
     * would propose another command in slot 2. See {@code quorate show multi-paxos-complete/uncovered-slot}.
     */
    private static List<Proposal> told(Node s, long firstOpenSlot) {
        return logAfter(s, firstOpenSlot - 1);
    }

    /**
     * Whether a promise reports the slots that candidate s has asked for. If its disk was replaced, it may have used
     * this ballot before, and asked for others.
     *
     * <p>Suppose that n1 asks for the slots from 2 on, and counts a promise that begins at slot 1. It would propose the
     * command of slot 1 in slot 2, where another one may be chosen. See
     * {@code quorate show multi-paxos-complete/any-promise}.
     */
    private static boolean answers(Node s, Promise m) {
        return m.firstOpenSlot() == s.commitIndex() + 1;
    }

    /**
     * The proposal with the higher ballot. A new leader must respect it, because it may be chosen (P2c).
     *
     * <p>Suppose that only n1 has accepted a in ballot 1, and n2 and n3 have chosen b in ballot 2. The next leader may
     * hear of both, and must propose b. See {@code quorate show multi-paxos-complete/old-proposal}.
     */
    private static Proposal higher(Proposal p, Proposal q) {
        return q.ballot() > p.ballot() ? q : p;
    }

    /** The proposals that a candidate knows of after one more promise, slot by slot. */
    private static List<Proposal> merge(List<Proposal> adopted, List<Proposal> accepted) {
        List<Proposal> merged = new ArrayList<>();
        for (int i = 1; i <= Math.max(adopted.size(), accepted.size()); i++) {
            merged.add(higher(elementAt(adopted, i), elementAt(accepted, i)));
        }
        return merged;
    }

    /**
     * A new leader's proposal for a slot where it knows of p: the same command or, for a hole, a no-op, so that later
     * slots can be applied.
     */
    private static Proposal proposed(long ballot, Proposal p) {
        return new Proposal(ballot, p.command().orElse(NO_OP));
    }

    /** Commits slots in order, as long as a quorum has accepted the leader's proposal. */
    private Node advanceCommitIndex(Node s) {
        int chosen = 0;
        while (chosen < s.acks().size() && Quorum.isMajority(s.acks().get(chosen), nodes)) {
            chosen++;
        }
        if (chosen == 0) {
            return s;
        }
        return s.withCommitIndex(s.commitIndex() + chosen)
                .withAcks(PersistentList.from(s.acks()).after(chosen));
    }

    /**
     * The last slot in which an earlier leader may have had a command chosen, if s has just become leader.
     *
     * <p>Suppose that n1 commits a command, and n2 is elected before it hears of that. Until n2 has committed that slot
     * again, a read would miss the command. See {@code quorate show multi-paxos-complete/early-read}.
     */
    private static long takenOver(Node s) {
        return s.lastSlot();
    }

    /** A candidate leads once a quorum has promised its ballot. It makes new proposals for all open slots (PMS, §3). */
    private Node lead(NodeId n, Node s) {
        if (!Quorum.isMajority(s.promises(), nodes)) {
            return s;
        }
        List<Proposal> proposals =
                s.adopted().stream().map(p -> proposed(s.ballot(), p)).toList();
        Node leader = s.withRole(LEADER)
                .withLog(PersistentList.from(s.log())
                        .first(Math.toIntExact(s.commitIndex() - s.snapshot().lastIndex()))
                        .plusAll(proposals))
                .withPromises(Set.of())
                .withAdopted(List.of())
                .withAcks(Collections.nCopies(proposals.size(), Set.of(n)));
        return advanceCommitIndex(leader.withFloor(takenOver(leader)));
    }

    /**
     * A follower's commit index after a heartbeat of this ballot. The leader proposes one command per slot, so a
     * proposal that the follower has accepted in this ballot is the one that the leader knows to be chosen.
     *
     * <p>Suppose that n1 has accepted a in ballot 1, and n2 and n3 choose b in ballot 2. When n1 hears that the slot is
     * chosen, it must not apply a. See {@code quorate show multi-paxos-complete/any-proposal}.
     */
    private static long learned(Node s, long ballot, long commitIndex) {
        long k = s.commitIndex();
        while (k < commitIndex && s.proposalAt(k + 1).ballot() == ballot) {
            k++;
        }
        return k;
    }

    /** Leader n asks p to accept the command that n has in a slot, as a proposal of n's own ballot. */
    private static Accept askToAccept(NodeId n, Node s, NodeId p, long slot) {
        return new Accept(n, p, s.ballot(), slot, s.proposalAt(slot).command().orElseThrow());
    }

    /** The state of leader n after it has started one more round of reads. */
    private Node begun(NodeId n, Node s) {
        long round = s.reading().round();
        return s.withReading(round == 0 ? Reading.first(peers(n)) : s.reading().withRound(round + 1));
    }

    /** The nodes that have confirmed leader n in this round or a later one. */
    private Set<NodeId> heard(NodeId n, Node s, long round) {
        return nodes.stream()
                .filter(p -> p.equals(n) || s.reading().acked().get(p) >= round)
                .collect(Collectors.toSet());
    }

    /**
     * Confirms the rounds of reads that a quorum has answered, if the leader has committed all that earlier leaders may
     * have.
     *
     * <p>Suppose that n2 and n3 have chosen a command in a higher ballot, and n1 still believes that it leads. If it
     * asked nobody, its read would miss the command. See {@code quorate show multi-paxos-complete/unasked-read}.
     */
    private Node confirm(NodeId n, Node s) {
        Reading reading = s.reading();
        if (s.commitIndex() < s.floor()) {
            return s;
        }
        long answered = Quorum.reached(
                nodes, p -> p.equals(n) ? reading.round() : reading.acked().getOrDefault(p, 0L));
        return s.withReading(reading.withConfirmed(Math.max(reading.confirmed(), answered)));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // The actions: one method for each event at a node.

    /**
     * Node n has not heard from a leader, and becomes a candidate in a new ballot: phase 1a for all slots (PMS, §3).
     */
    private Step<Node, Message> timeout(NodeId n, Node s) {
        if (s.role() == LEADER || s.recovering()) {
            return Step.to(s);
        }
        long firstOpenSlot = s.commitIndex() + 1;
        Node candidate = follower(s)
                .withBallot(ballots.next(n, s.ballot()))
                .withRole(CANDIDATE)
                .withPromises(Set.of(n))
                .withAdopted(logAfter(s, s.commitIndex()));
        return Step.toEach(lead(n, candidate), peers(n), p -> new Prepare(n, p, candidate.ballot(), firstOpenSlot));
    }

    /**
     * Node n has not heard from a leader, and asks whether the others have lost theirs, too.
     *
     * <p>Suppose that n3 can send but not receive, and begins a ballot at each timeout. It never leads, but each of its
     * ballots deposes the leader of n1 and n2. See {@code quorate show paxos-pre-vote}.
     */
    private Step<Node, Message> suspect(NodeId n, Node s) {
        if (s.role() == LEADER || s.recovering()) {
            return Step.to(s);
        }
        return Step.toEach(
                follower(s).withRole(PRE_CANDIDATE).withPromises(Set.of(n)),
                peers(n),
                p -> new PreVote(n, p, s.ballot(), s.commitIndex() + 1));
    }

    /**
     * Leader n steps down unless a quorum has answered a round of reads that it began an election timeout ago.
     *
     * <p>Suppose that leader n1 can send but not receive, and stays. It commits nothing, and its heartbeats keep n2 and
     * n3 from electing another leader. See {@code quorate show paxos-deaf-leader}.
     */
    private Step<Node, Message> checkQuorum(NodeId n, Node s, long round) {
        if (round > s.reading().round()) {
            return Step.to(s);
        }
        return Step.to(Quorum.isMajority(heard(n, s, round), nodes) ? s : follower(s));
    }

    /**
     * A client sends a command to node n. If n leads or still believes that it does, and its window is not full, it
     * appends the command to its log.
     */
    private Step<Node, Message> clientRequest(NodeId n, Node s, Command c) {
        if (s.role() != LEADER || !fits(s.commitIndex(), s.lastSlot() + 1, c)) {
            return Step.to(s);
        }
        return Step.to(advanceCommitIndex(s.withLog(PersistentList.from(s.log()).plus(new Proposal(s.ballot(), c)))
                .withAcks(PersistentList.from(s.acks()).plus(Set.of(n)))));
    }

    /** Leader n asks p to accept its proposal in a slot, for the first time or again: phase 2a. */
    private static Step<Node, Message> sendAccept(NodeId n, Node s, NodeId p, long slot) {
        if (s.role() != LEADER
                || slot <= s.commitIndex()
                || slot > s.lastSlot()
                || s.acksOf(slot).contains(p)) {
            return Step.to(s);
        }
        return Step.sending(s, askToAccept(n, s, p, slot));
    }

    /**
     * Leader n sends a chosen slot to p, which lags behind, before p asks for it.
     *
     * <p>Suppose that n3 must ask for each window of slots. In that round trip, n1 and n2 can choose another window, so n3
     * never catches up. See {@code quorate show paxos-send-ahead}.
     */
    private static Step<Node, Message> sendChosen(NodeId n, Node s, NodeId p, long slot) {
        if (s.role() != LEADER || p.equals(n) || slot <= s.snapshot().lastIndex() || slot > s.commitIndex()) {
            return Step.to(s);
        }
        return Step.sending(s, askToAccept(n, s, p, slot));
    }

    /** A client asks leader n for a read, which starts a new round. */
    private Step<Node, Message> readIndex(NodeId n, Node s) {
        if (s.role() != LEADER) {
            return Step.to(s);
        }
        return Step.to(confirm(n, begun(n, s)));
    }

    /** Leader n tells p up to which slot the log is chosen. This is also the heartbeat. */
    private static Step<Node, Message> sendCommit(NodeId n, Node s, NodeId p) {
        if (s.role() != LEADER || p.equals(n)) {
            return Step.to(s);
        }
        return Step.sending(
                s,
                new Commit(
                        n,
                        p,
                        s.ballot(),
                        s.commitIndex(),
                        s.floor(),
                        s.reading().round()));
    }

    /**
     * The node has applied the slots up to {@code index} and replaces them by a snapshot (PML, §5.5).
     *
     * <p>These slots must be chosen. Suppose that n1 compacts a command that only it has accepted. The next leader may
     * choose another one, and n1 could never replace its own. See
     * {@code quorate show multi-paxos-complete/compact-unchosen}.
     */
    private Step<Node, Message> compact(Node s, long index) {
        if (index <= s.snapshot().lastIndex() || index > s.commitIndex()) {
            return Step.to(s);
        }
        return Step.to(compacted(s, index));
    }

    /** The node restarts with what it has on disk. */
    private Step<Node, Message> restart(Node s) {
        return Step.to(durable(s));
    }

    /**
     * Whether all proposals after {@code index} may be on their way to the disk.
     *
     * <p>Chosen slots must be on the disk. Suppose that n1 commits a command that n3 has on disk and n1 only in memory.
     * If n1 crashes, n1 and n2 can choose another one. See {@code quorate show multi-paxos-complete/commits-unsynced}.
     */
    private static boolean mayBeUnsynced(Node s, long index) {
        return s.role() == LEADER && index >= Math.max(s.commitIndex(), s.floor());
    }

    /** A leader restarts, and its proposals after {@code index} have not reached its disk. */
    private Step<Node, Message> loseTail(Node s, long index) {
        if (index >= s.lastSlot() || !mayBeUnsynced(s, index)) {
            return Step.to(s);
        }
        int kept = Math.toIntExact(index - s.snapshot().lastIndex());
        return restart(follower(s).withLog(PersistentList.from(s.log()).first(kept)));
    }

    /**
     * The node has lost its disk, and starts again with an empty one. Until it has learned all that may have been
     * chosen before, it accepts proposals, but it makes no promises and does not become a candidate. The spec says why
     * this is safe.
     *
     * <p>Suppose that n1 and n3 have chosen a command, and n3 loses its disk. If n3 promised at once, n2 could lead
     * without hearing of the command, and choose another. See
     * {@code quorate show multi-paxos-complete/replaced-votes-early}.
     *
     * @param ballot a higher ballot than any other node had seen when the disk was lost
     */
    private static Step<Node, Message> replace(long ballot) {
        return Step.to(Node.INITIAL.withBallot(ballot).withRecovering(true));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Message handlers.

    /**
     * An acceptor promises to take part in no lower ballot, and reports its accepted proposals: phase 1b. If it has
     * compacted some of the open slots, it sends its snapshot instead. If the candidate lacks too many slots, it gets no
     * answer, and another node will lead.
     */
    private Step<Node, Message> handlePrepare(NodeId n, Node old, Prepare m) {
        Node s = adopt(old, m.ballot());
        if (outdated(s, m.ballot())) {
            return Step.sending(s, new Refusal(n, m.from(), s.ballot()));
        }
        if (!canTell(s, m.firstOpenSlot())) {
            return Step.sending(s, new InstallSnapshot(n, m.from(), m.ballot(), s.snapshot()));
        }
        if (!mayPromise(s, m.firstOpenSlot())) {
            return Step.to(s);
        }
        return Step.sending(s, new Promise(n, m.from(), m.ballot(), m.firstOpenSlot(), told(s, m.firstOpenSlot())));
    }

    /** A candidate counts the promises of its current ballot. */
    private Step<Node, Message> handlePromise(NodeId n, Node s, Promise m) {
        boolean counts = m.ballot() == s.ballot() && s.role() == CANDIDATE && answers(s, m);
        if (!counts) {
            return Step.to(s);
        }
        return Step.to(
                lead(n, s.withPromises(plus(s.promises(), m.from())).withAdopted(merge(s.adopted(), m.accepted()))));
    }

    /**
     * An acceptor accepts a proposal unless it has promised a higher ballot, or must first learn what is chosen in
     * earlier slots: phase 2b.
     */
    private Step<Node, Message> handleAccept(NodeId n, Node old, Accept m) {
        Node s = adopt(old, m.ballot());
        if (outdated(s, m.ballot())) {
            return Step.sending(s, new Refusal(n, m.from(), s.ballot()));
        }
        if (!fits(s.commitIndex(), m.slot(), m.command())) {
            return Step.to(s);
        }
        return Step.sending(
                put(s, m.slot(), new Proposal(m.ballot(), m.command())),
                new Accepted(n, m.from(), m.ballot(), m.slot()));
    }

    /**
     * A leader counts the nodes that have accepted its proposal.
     *
     * <p>Suppose that n1 restarts, leads again, and counts n2's late answer from its earlier ballot. It would commit a
     * slot that no quorum has accepted in its new ballot. See {@code quorate show multi-paxos-complete/old-acceptance}.
     */
    private Step<Node, Message> handleAccepted(NodeId n, Node s, Accepted m) {
        boolean counts = m.ballot() == s.ballot() && s.role() == LEADER && m.slot() > s.commitIndex();
        if (!counts) {
            return Step.to(s);
        }
        int i = Math.toIntExact(m.slot() - s.commitIndex() - 1);
        Set<NodeId> acks = plus(s.acks().get(i), m.from());
        return Step.to(confirm(
                n, advanceCommitIndex(s.withAcks(PersistentList.from(s.acks()).with(i, acks)))));
    }

    /**
     * A follower learns which slots are chosen, and asks for the commands that it is missing (PML, §4.2). If its disk
     * was replaced, it may vote again once it has everything that this leader took over.
     */
    private static Step<Node, Message> handleCommit(NodeId n, Node old, Commit m) {
        Node s = adopt(old, m.ballot());
        long learned = learned(s, m.ballot(), m.commitIndex());
        if (outdated(s, m.ballot())) {
            return Step.sending(s, new Refusal(n, m.from(), s.ballot()));
        }
        Set<Message> answers = new LinkedHashSet<>();
        if (learned < m.commitIndex()) {
            answers.add(new CatchUp(n, m.from(), m.ballot(), learned + 1));
        }
        if (m.round() > 0) {
            answers.add(new CommitReply(n, m.from(), m.ballot(), m.round()));
        }
        return new Step<>(
                reassured(s).withCommitIndex(learned).withRecovering(s.recovering() && learned < m.floor()), answers);
    }

    /** A leader counts the answers to a round of reads. An answer also counts for all earlier rounds. */
    private Step<Node, Message> handleCommitReply(NodeId n, Node s, CommitReply m) {
        boolean counts = m.ballot() == s.ballot() && s.role() == LEADER;
        if (!counts) {
            return Step.to(s);
        }
        long acked = Math.max(s.reading().acked().get(m.from()), m.round());
        return Step.to(confirm(n, s.withReading(s.reading().withAcked(m.from(), acked))));
    }

    /**
     * A leader sends chosen slots to a follower that is missing them: its snapshot if necessary, or else the slots
     * as proposals of its own ballot.
     *
     * <p>Suppose that the next slots came with the snapshot. A server fetches a snapshot in pieces, and ignores those slots
     * meanwhile. If they are long, the pieces wait behind them until the follower gives up and asks again.
     */
    private Step<Node, Message> handleCatchUp(NodeId n, Node s, CatchUp m) {
        boolean counts = m.ballot() == s.ballot() && s.role() == LEADER;
        if (!counts) {
            return Step.to(s);
        }
        long first = m.firstOpenSlot();
        if (first <= s.snapshot().lastIndex()) {
            return Step.sending(s, new InstallSnapshot(n, m.from(), s.ballot(), s.snapshot()));
        }
        Set<Message> chosen = new LinkedHashSet<>();
        for (long i = first; i <= Math.min(s.commitIndex(), first + window - 1); i++) {
            Accept accept = askToAccept(n, s, m.from(), i);
            if (fits(first - 1, i, accept.command())) {
                chosen.add(accept);
            }
        }
        return new Step<>(s, chosen);
    }

    /** A node that needs compacted slots installs a snapshot. A candidate then gives up its ballot and starts again. */
    private static Step<Node, Message> handleInstallSnapshot(NodeId n, Node old, InstallSnapshot m) {
        Node s = adopt(old, m.ballot());
        if (outdated(s, m.ballot())) {
            return Step.sending(s, new Refusal(n, m.from(), s.ballot()));
        }
        return Step.to(s.role() != LEADER && isNews(s, m.snapshot()) ? installed(s, m.snapshot()) : s);
    }

    /** The node learns of a higher ballot and no longer leads. Its own next ballot will be higher still (PMS, §2.5). */
    private static Step<Node, Message> handleRefusal(Node s, Refusal m) {
        return Step.to(adopt(s, m.ballot()));
    }

    /** A node answers a pre-vote. This changes nothing, so a node that asks in vain disturbs nobody. */
    private Step<Node, Message> handlePreVote(NodeId n, Node s, PreVote m) {
        if (outdated(s, m.ballot())) {
            return Step.sending(s, new Refusal(n, m.from(), s.ballot()));
        }
        return grantsPreVote(s, m) ? Step.sending(s, new PreVoteReply(n, m.from(), m.ballot())) : Step.to(s);
    }

    /** A pre-candidate begins a ballot once a quorum has said yes. */
    private Step<Node, Message> handlePreVoteReply(NodeId n, Node s, PreVoteReply m) {
        boolean counts = m.ballot() == s.ballot() && s.role() == PRE_CANDIDATE;
        if (!counts) {
            return Step.to(s);
        }
        Set<NodeId> agreed = plus(s.promises(), m.from());
        return Quorum.isMajority(agreed, nodes) ? timeout(n, s) : Step.to(s.withPromises(agreed));
    }

    private Step<Node, Message> receive(NodeId n, Node s, Message m) {
        return switch (m) {
            case Prepare prepare -> handlePrepare(n, s, prepare);
            case Promise promise -> handlePromise(n, s, promise);
            case Accept accept -> handleAccept(n, s, accept);
            case Accepted accepted -> handleAccepted(n, s, accepted);
            case Commit commit -> handleCommit(n, s, commit);
            case CommitReply reply -> handleCommitReply(n, s, reply);
            case CatchUp lagging -> handleCatchUp(n, s, lagging);
            case InstallSnapshot install -> handleInstallSnapshot(n, s, install);
            case Refusal refusal -> handleRefusal(s, refusal);
            case PreVote question -> handlePreVote(n, s, question);
            case PreVoteReply reply -> handlePreVoteReply(n, s, reply);
        };
    }
}
