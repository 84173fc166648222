package dev.quorate.zab.complete;

import static dev.quorate.core.Sets.difference;
import static dev.quorate.core.Sets.except;
import static dev.quorate.core.Sets.filter;
import static dev.quorate.core.Sets.intersection;
import static dev.quorate.core.Sets.plus;
import static dev.quorate.zab.complete.Phase.BROADCAST;
import static dev.quorate.zab.complete.Phase.DISCOVERY;
import static dev.quorate.zab.complete.Phase.ELECTION;
import static dev.quorate.zab.complete.Phase.SYNCHRONIZATION;
import static dev.quorate.zab.complete.Stage.ACCEPTED;
import static dev.quorate.zab.complete.Stage.ACTIVE;
import static dev.quorate.zab.complete.Stage.ANSWERED;
import static dev.quorate.zab.complete.Stage.CONNECTED;
import static dev.quorate.zab.complete.Stage.SYNCHRONIZED;
import static dev.quorate.zab.complete.Stage.SYNCHRONIZING;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Quorum;
import dev.quorate.core.Step;
import dev.quorate.zab.Zxid;
import dev.quorate.zab.complete.Message.Ack;
import dev.quorate.zab.complete.Message.AckEpoch;
import dev.quorate.zab.complete.Message.AckLeader;
import dev.quorate.zab.complete.Message.CEpoch;
import dev.quorate.zab.complete.Message.Commit;
import dev.quorate.zab.complete.Message.CommitLeader;
import dev.quorate.zab.complete.Message.Continue;
import dev.quorate.zab.complete.Message.Diff;
import dev.quorate.zab.complete.Message.NewEpoch;
import dev.quorate.zab.complete.Message.NewLeader;
import dev.quorate.zab.complete.Message.Ping;
import dev.quorate.zab.complete.Message.PingReply;
import dev.quorate.zab.complete.Message.Propose;
import dev.quorate.zab.complete.Message.Snap;
import dev.quorate.zab.complete.Message.Trunc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Zab after the election: a new leader brings its followers up to date, then broadcasts transactions, which all servers
 * deliver in the same order.
 *
 * <p>Read it beside {@code specs/zab/ZabComplete.tla}: actions and helpers have the same names as in the spec, in the same
 * order. In each method, {@code n} is the server and {@code s} is its state.
 * The textbook version, {@link dev.quorate.zab.Zab}, explains the rules that both share.
 *
 * <p>Source: F. Junqueira, B. Reed, M. Serafini, "Zab: High-performance broadcast for primary-backup systems" (DSN
 * 2011). Comments refer to the steps in its section IV. The spec's header lists the differences from the paper.
 */
@SuppressWarnings("NullAway") // Its maps are the spec's functions, read only within their domains.
public final class ZabComplete implements Protocol<Node, Event, Message> {
    /** A command of this many bytes is large. So a batch of 32 has less than 2 MiB before its last command. */
    private static final int LARGE = 1 << 16;

    private final Set<NodeId> voters;
    private final Set<NodeId> observers;
    private final int maxBatch;
    private final int window;
    private final Predicate<Command> isLarge;
    private final UnaryOperator<List<Command>> condense;

    /** A cluster in which commands of 64 KiB are large. */
    public ZabComplete(
            Set<NodeId> nodes, Set<NodeId> observers, int maxBatch, int window, UnaryOperator<List<Command>> condense) {
        this(nodes, observers, maxBatch, window, command -> command.name().length() >= LARGE, condense);
    }

    /**
     * A cluster of these servers.
     *
     * @param observers the servers among them that follow but count in no quorum
     * @param maxBatch maximum number of transactions in a message
     * @param window a leader sends no further batch while this many bytes are on their way to a follower
     * @param isLarge whether a command ends a batch
     * @param condense replaces the commands of a snapshot by fewer ones that lead to the same state
     */
    public ZabComplete(
            Set<NodeId> nodes,
            Set<NodeId> observers,
            int maxBatch,
            int window,
            Predicate<Command> isLarge,
            UnaryOperator<List<Command>> condense) {
        this.observers = Set.copyOf(observers);
        this.maxBatch = maxBatch;
        this.window = window;
        this.isLarge = isLarge;
        this.condense = condense;
        voters = difference(nodes, observers);
    }

    @Override
    public Node initial(NodeId node) {
        return Node.onDisk(0, 0, History.EMPTY, false);
    }

    @Override
    public Step<Node, Message> step(Node s, Event event) {
        NodeId n = event.node();
        return switch (event) {
            case Event.Elect election -> elect(n, s, election.leader());
            case Event.Timeout _ -> timeout(s);
            case Event.ClientRequest request -> clientRequest(n, s, request.command());
            case Event.ReadIndex _ -> readIndex(n, s);
            case Event.Compact compaction -> compact(s, compaction.index());
            case Event.Restart _ -> restart(s);
            case Event.LoseTail loss -> loseTail(n, s, loss.index());
            case Event.Replace replacement -> replace(replacement.epoch());
            case Event.Receive receive -> receive(n, s, receive.message());
        };
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Helpers.

    /**
     * Whether these servers include more than half of the voters.
     *
     * <p>Suppose that observer o1 counted. Then n1 could begin epoch 1 with n2, and n3 the same epoch with o1. See
     * {@code quorate show zab-complete/observers-count}.
     */
    private boolean isQuorum(Set<NodeId> members) {
        return Quorum.isMajority(intersection(members, voters), voters);
    }

    /**
     * Whether a history is later than another: by its server's current epoch, then by its last zxid (Phase 1, step
     * l.1.2).
     *
     * <p>Suppose that only n1 has a transaction of epoch 1, and n2 and n3 begin epoch 2 without it. By zxid alone, n1's
     * history is the latest, and the lost transaction would come back. See {@code quorate show zab-complete/by-zxid}.
     */
    private static boolean isLater(long epoch, Zxid zxid, long otherEpoch, Zxid otherZxid) {
        return epoch > otherEpoch || (epoch == otherEpoch && otherZxid.precedes(zxid));
    }

    /** s during an election, without the fields that only a follower or a leader uses. */
    private static Node looking(Node s) {
        return Node.onDisk(s.acceptedEpoch(), s.currentEpoch(), s.history(), s.replaced())
                .withLastCommitted(s.lastCommitted());
    }

    /**
     * The state after a restart. On disk are the epochs and the history. Compacted transactions have been delivered.
     */
    private static Node durable(Node s) {
        return looking(s).withLastCommitted(s.history().snapshot().lastIndex());
    }

    /** s with another history. The compacted transactions in it have been delivered. */
    private static Node holding(Node s, History history) {
        return s.withHistory(history)
                .withLastCommitted(
                        Math.max(s.lastCommitted(), history.snapshot().lastIndex()));
    }

    /** A leader's followers after p has reached a stage. */
    private static Map<NodeId, Learner> with(Map<NodeId, Learner> learners, NodeId p, Stage stage, Zxid zxid) {
        return except(learners, p, new Learner(stage, zxid));
    }

    /** The followers that are in this stage. */
    private static Set<NodeId> at(Node s, Stage stage) {
        return filter(s.learners().keySet(), p -> s.learners().get(p).stage() == stage);
    }

    /** Whether leader s has chosen its epoch. */
    private static boolean hasChosen(Node s) {
        return s.acceptedEpoch() == s.newEpoch();
    }

    /**
     * Whether a caller has accepted a later epoch than the established leader s, from a leader that never got a quorum.
     * It can never follow s, so s gives up, and takes that epoch.
     *
     * <p>Suppose that n3 is 20 epochs ahead and far away, and leader n1 only gives up. n1 and n2 begin the next epoch
     * before n3 calls again, so n3 causes 20 elections. See {@code quorate show zab-caller-ahead}.
     */
    private static boolean isAhead(Node s, CEpoch m) {
        return s.phase() == BROADCAST && m.acceptedEpoch() > s.newEpoch();
    }

    /** A leader that knows which epochs a quorum has accepted chooses one later than all of them (step l.1.1). */
    private Node chooseEpoch(NodeId n, Node s) {
        return isQuorum(plus(s.learners().keySet(), n)) ? s.withAcceptedEpoch(s.newEpoch()) : s;
    }

    /**
     * The servers that have accepted leader n's epoch. A server with a replaced disk does not count, because it has
     * forgotten what it accepted before.
     *
     * <p>Suppose that n1 and n2 have delivered a transaction, and n2 loses its disk and is elected. If it counted
     * itself, n3 would complete its quorum, and the transaction would be lost. See
     * {@code quorate show zab-complete/replaced-leads}.
     */
    private static Set<NodeId> accepting(NodeId n, Node s) {
        return s.replaced() ? at(s, ACCEPTED) : plus(at(s, ACCEPTED), n);
    }

    /**
     * Once a quorum has accepted a leader's epoch, the leader's history is the initial history of the epoch (step
     * l.1.2). No server of this quorum has a later one.
     */
    private Node takeOver(NodeId n, Node s) {
        return hasChosen(s) && isQuorum(accepting(n, s))
                ? s.withPhase(SYNCHRONIZATION).withCurrentEpoch(s.newEpoch()).withReplaced(false)
                : s;
    }

    /**
     * A leader delivers its initial history and starts to broadcast, once a quorum has it on disk (step l.2.2).
     *
     * <p>Suppose that n1 has delivered a transaction, and n2 restarts with it and leads. Unless n2 delivers it first, a
     * read at n2 misses it. See {@code quorate show zab-complete/read-undelivered}.
     */
    private Node establish(NodeId n, Node s) {
        return s.phase() == SYNCHRONIZATION && isQuorum(plus(at(s, ACTIVE), n))
                ? s.withPhase(BROADCAST).withLastCommitted(s.history().length())
                : s;
    }

    /** A leader delivers the transactions that a quorum has acknowledged in its epoch (step l.3.2). */
    private Node deliver(NodeId n, Node s) {
        Map<NodeId, Long> holders = new HashMap<>();
        at(s, ACTIVE)
                .forEach(p ->
                        holders.put(p, s.history().countUpTo(s.learners().get(p).zxid())));
        long held = quorumHas(n, s.history().length(), holders);
        return s.withLastCommitted(Math.max(s.lastCommitted(), held));
    }

    /** The highest number that a quorum has reached, where n has reached {@code own} and others as in {@code known}. */
    private long quorumHas(NodeId n, long own, Map<NodeId, Long> known) {
        return Quorum.reached(voters, p -> p.equals(n) ? own : known.getOrDefault(p, 0L));
    }

    /**
     * Whether a follower counts towards the quorum that accepts an epoch. It does once for each epoch, unless its disk
     * was replaced: then it has forgotten what it accepted before.
     *
     * <p>Suppose that n1 and n3 both choose epoch 1, and n2 counts for both. Each then has a quorum, and both lead that
     * epoch. See {@code quorate show zab-complete/accept-again}.
     */
    private static boolean accepts(Node s, long epoch) {
        return epoch > s.acceptedEpoch() && !s.replaced();
    }

    /**
     * The history that a leader passes on to its followers.
     *
     * <p>It includes the undelivered transactions. Suppose that n2 restarts, leads, and passes on only those that it
     * has delivered since. n1 would drop a transaction that it has delivered. See
     * {@code quorate show zab-complete/mistaken-trunc}.
     */
    private static History known(Node s) {
        return s.history();
    }

    /**
     * The transactions after the first ones, as many as one message holds. A batch ends with its first large command.
     * Suppose that n3 lacks 32 commands of 1 MB, and its link carries 6 MB a second. As one message, they would take longer
     * than n3 waits for its leader. It would start again, and never catch up.
     */
    private List<Transaction> batch(History history, long first) {
        List<Transaction> most = history.between(first, Math.min(first + maxBatch, history.length()));
        long small = most.stream().takeWhile(t -> !isLarge.test(t.command())).count();
        return most.subList(0, (int) Math.min(small + 1, most.size()));
    }

    /**
     * The next message on the way to make p's history equal to the leader's (step l.2.1). {@code zxid} is the last one
     * in p's history. If p is missing compacted transactions, it gets the snapshot. If p has transactions that the
     * leader does not have, it must drop them. Then it gets what it is missing, in batches.
     *
     * <p>Suppose that n1 has compacted transaction 1, and sends n3 only the later ones. n3 would deliver transaction 2
     * without transaction 1. See {@code quorate show zab-complete/diff-across-gap}.
     */
    private Message missing(NodeId n, Node s, NodeId p, Zxid zxid) {
        History history = known(s);
        if (!history.reachesBack(zxid)) {
            return new Snap(n, p, history.snapshot());
        }
        long common = history.countUpTo(zxid);
        Zxid last = history.zxidAt(common);
        if (!last.equals(zxid)) {
            return new Trunc(n, p, last);
        }
        return common == history.length() ? new NewLeader(n, p, s.newEpoch()) : new Diff(n, p, batch(history, common));
    }

    private static long bytes(List<Transaction> transactions) {
        return transactions.stream().mapToLong(t -> t.command().name().length()).sum();
    }

    private static Zxid endOf(Diff diff) {
        return diff.transactions().getLast().zxid();
    }

    /**
     * Whether NewLeader follows a batch even if the window is full.
     *
     * <p>Suppose that leader n1 waits until n3 has confirmed the last batch. If clients write in each round trip, there is
     * always one more batch, and n3 never joins. See {@code quorate show zab-join-under-load}.
     */
    private static boolean completes(Node s, Diff diff) {
        return s.phase() == BROADCAST && endOf(diff).equals(known(s).lastZxid());
    }

    /** The messages that p gets without asking again. With one batch in each round trip, it could lag behind for ever. */
    private List<Message> burst(NodeId n, Node s, NodeId p, Zxid zxid) {
        List<Message> messages = new ArrayList<>(List.of(missing(n, s, p, zxid)));
        long sent = 0;
        while (messages.getLast() instanceof Diff diff) {
            sent += bytes(diff.transactions());
            if (sent >= window && !completes(s, diff)) {
                break;
            }
            messages.add(missing(n, s, p, endOf(diff)));
        }
        return messages;
    }

    /** What a leader knows of a follower after a burst. After several batches, it notes where they end. */
    private static Learner afterBurst(List<Message> messages) {
        Message last = messages.getLast();
        return last instanceof NewLeader
                ? new Learner(SYNCHRONIZED, Zxid.NONE)
                : new Learner(SYNCHRONIZING, messages.size() > 1 ? endOf((Diff) last) : Zxid.NONE);
    }

    /** Whether a Continue answers the last message that leader s has sent. */
    private static boolean endsBurst(Node s, Continue m) {
        return at(s, SYNCHRONIZING).contains(m.from())
                && !m.zxid().precedes(s.learners().get(m.from()).zxid());
    }

    /**
     * The followers that get the initial history once their leader has one: also those that it did not count.
     *
     * <p>Suppose that n2 has already accepted the epoch that n1 chooses, so it does not count. If n1 left it out for
     * this reason, n2 would never follow. See {@code quorate show zab-complete/forgotten}.
     */
    private static Set<NodeId> waiting(Node s) {
        Set<NodeId> waiting = at(s, ANSWERED);
        waiting.addAll(at(s, ACCEPTED));
        return waiting;
    }

    /**
     * The followers that get new proposals: all that have been sent the earlier transactions.
     *
     * <p>Suppose that n1 proposes while its NewLeader is on the way to n2, and leaves n2 out. n2 would miss this
     * transaction, and deliver the next one. See {@code quorate show zab-complete/leave-out}.
     */
    private static Set<NodeId> proposees(Node s) {
        Set<NodeId> proposees = at(s, SYNCHRONIZED);
        proposees.addAll(at(s, ACTIVE));
        return proposees;
    }

    /**
     * The number of transactions that a follower may deliver, if its leader has delivered those up to {@code zxid}.
     *
     * <p>Suppose that observer o1 joins, and delivers all that it has, including n1's latest proposal. No quorum has
     * that one, so the next leader may drop it. See {@code quorate show zab-complete/deliver-uncommitted}.
     */
    private static long deliverable(Node s, Zxid zxid) {
        return s.history().countUpTo(zxid);
    }

    /**
     * A follower takes over the initial history of an epoch. On disk, the history must come before the epoch.
     *
     * <p>Suppose that n1 writes epoch 2 first, and stops. Its old history now looks like the latest, with a transaction
     * that epoch 2 has dropped. See {@code quorate show zab-complete/epoch-first}.
     */
    private static Node adopt(Node s, long epoch) {
        return holding(s, s.initialHistory())
                .withInitialHistory(History.EMPTY)
                .withCurrentEpoch(epoch)
                .withReplaced(false);
    }

    /**
     * Whether a server may compact its first {@code index} transactions. It must have delivered them. It must not be
     * receiving an initial history, because that starts with its own uncompacted one.
     *
     * <p>Suppose that n1 compacts a transaction that only it has. The next leader tells n1 to drop it, and a snapshot
     * cannot be cut. See {@code quorate show zab-complete/cut-snapshot}.
     */
    private static boolean mayCompact(Node s, long index) {
        return s.initialHistory().length() == 0
                && index > s.history().snapshot().lastIndex()
                && index <= s.lastCommitted();
    }

    /**
     * A leader confirms the rounds of reads that a quorum has answered.
     *
     * <p>Suppose that n2 and n3 have delivered a transaction in a later epoch, and n1 still believes that it leads. If
     * it asked nobody, its read would miss the transaction. See {@code quorate show zab-complete/read-without-round}.
     */
    private Node confirm(NodeId n, Node s) {
        long answered = quorumHas(n, s.round(), s.acked());
        return s.withConfirmed(Math.max(s.confirmed(), answered));
    }

    /**
     * A server with an empty disk, in place of one that had accepted no later epoch than this.
     *
     * <p>Suppose that n2 leaves n1 for epoch 2, loses its disk, and begins in epoch 0. It could follow n1 again, and n1
     * would deliver a transaction that epoch 2 lacks. See {@code quorate show zab-complete/replaced-without-epoch}.
     */
    private static Node blank(long epoch) {
        return Node.onDisk(epoch, 0, History.EMPTY, true);
    }

    // ---------------------------------------------------------------------------------------------------------------
    // The actions: one method for each event at a server.

    /** The election tells server n to lead or to follow p (Phase 1). Safety does not depend on its result. */
    private Step<Node, Message> elect(NodeId n, Node s, NodeId p) {
        if (s.phase() != ELECTION || observers.contains(p)) {
            return Step.to(s);
        }
        Node elected = s.withPhase(DISCOVERY).withLeader(Optional.of(p));
        if (!p.equals(n)) {
            return Step.sending(elected, new CEpoch(n, p, s.acceptedEpoch()));
        }
        Node leading = elected.withNewEpoch(s.acceptedEpoch() + 1);
        return Step.to(establish(n, takeOver(n, chooseEpoch(n, leading))));
    }

    /** For too long, the server has not heard from its leader or, if it leads, from a quorum of followers. */
    private static Step<Node, Message> timeout(Node s) {
        return Step.to(s.phase() == ELECTION ? s : looking(s));
    }

    /** A client sends a command to leader n, which broadcasts it (step l.3.1). */
    private Step<Node, Message> clientRequest(NodeId n, Node s, Command c) {
        if (!leads(n, s) || s.phase() != BROADCAST) {
            return Step.to(s);
        }
        Zxid last = s.history().lastZxid();
        long counter = last.epoch() == s.newEpoch() ? last.counter() + 1 : 1;
        Transaction transaction = new Transaction(new Zxid(s.newEpoch(), counter), c);
        return Step.toEach(
                deliver(n, s.withHistory(s.history().extended(List.of(transaction)))),
                proposees(s),
                p -> new Propose(n, p, transaction));
    }

    /** Leader n starts a round of reads: it asks its followers whether they still follow it. */
    private Step<Node, Message> readIndex(NodeId n, Node s) {
        if (!leads(n, s) || s.phase() != BROADCAST) {
            return Step.to(s);
        }
        long round = s.round() + 1;
        return Step.toEach(confirm(n, s.withRound(round)), at(s, ACTIVE), p -> new Ping(n, p, round));
    }

    /** The server replaces its first {@code index} transactions by a snapshot. */
    private Step<Node, Message> compact(Node s, long index) {
        return Step.to(mayCompact(s, index) ? s.withHistory(s.history().compacted(index, condense)) : s);
    }

    /** The server restarts with what it has on disk. */
    private static Step<Node, Message> restart(Node s) {
        return Step.to(durable(s));
    }

    /**
     * Whether all transactions after {@code index} may be on their way to the disk.
     *
     * <p>Delivered transactions must be on the disk. Suppose that n1 delivers one that n2 has on disk and n1 only in
     * memory. If n1 crashes, n1 and n3 can begin an epoch without it. See
     * {@code quorate show zab-complete/commits-unsynced}.
     */
    private static boolean mayBeUnsynced(NodeId n, Node s, long index) {
        return leads(n, s) && s.phase() == BROADCAST && index >= s.lastCommitted();
    }

    /** Leader n restarts, and its transactions after {@code index} have not reached its disk. */
    private static Step<Node, Message> loseTail(NodeId n, Node s, long index) {
        if (index >= s.history().length() || !mayBeUnsynced(n, s, index)) {
            return Step.to(s);
        }
        return restart(s.withHistory(s.history().upTo(index)));
    }

    /** The server has lost its disk, and starts again with an empty one. No other server has accepted a later epoch. */
    private static Step<Node, Message> replace(long epoch) {
        return Step.to(blank(epoch));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Message handlers. They do not check whether a message can arrive in the current phase: the spec's InPlace says
    // which messages can.

    /**
     * Leader n learns which epoch a new follower has accepted, and sends its own once it has chosen one (step l.1.1).
     */
    private Step<Node, Message> handleCEpoch(NodeId n, Node s, CEpoch m) {
        if (!leads(n, s)) {
            return Step.to(s);
        } else if (isAhead(s, m)) {
            return Step.to(looking(s).withAcceptedEpoch(m.acceptedEpoch()));
        }
        Node connected = s.withLearners(with(s.learners(), m.from(), CONNECTED, Zxid.NONE));
        if (hasChosen(s)) {
            return Step.sending(connected, new NewEpoch(n, m.from(), s.newEpoch()));
        }
        Node t = chooseEpoch(n, connected.withNewEpoch(Math.max(s.newEpoch(), m.acceptedEpoch() + 1)));
        Set<NodeId> invited = hasChosen(t) ? new TreeSet<>(t.learners().keySet()) : Set.of();
        return Step.toEach(t, invited, p -> new NewEpoch(n, p, t.newEpoch()));
    }

    /**
     * A follower accepts its leader's epoch and tells how late its history is. If it has accepted a later epoch, it
     * returns to the election (step f.1.2).
     *
     * <p>Suppose that n2 begins epoch 2 with n3, and then accepts n1's epoch 1. n1 could deliver a transaction that
     * epoch 2 lacks. See {@code quorate show zab-complete/accept-earlier}.
     */
    private static Step<Node, Message> handleNewEpoch(NodeId n, Node s, NewEpoch m) {
        if (s.phase() != DISCOVERY) {
            return Step.to(s);
        } else if (m.epoch() < s.acceptedEpoch()) {
            return Step.to(looking(s));
        }
        Zxid last = s.history().lastZxid();
        return Step.sending(
                s.withAcceptedEpoch(m.epoch()).withPhase(SYNCHRONIZATION).withInitialHistory(s.history()),
                new AckEpoch(n, m.from(), accepts(s, m.epoch()), s.currentEpoch(), last));
    }

    /** Leader n sends some followers what each is missing next. {@code ends} has the last zxid of their histories. */
    private Step<Node, Message> synchronize(NodeId n, Node s, Map<NodeId, Zxid> ends) {
        Map<NodeId, Learner> learners = new HashMap<>(s.learners());
        Set<Message> messages = new LinkedHashSet<>();
        ends.forEach((p, zxid) -> {
            List<Message> next = burst(n, s, p, zxid);
            messages.addAll(next);
            learners.put(p, afterBurst(next));
        });
        return new Step<>(s.withLearners(learners), messages);
    }

    /**
     * Leader n learns that a follower has accepted its epoch, and how late the follower's history is. Once a quorum
     * without a later history has accepted, n brings all followers to its own history. Later ones get it at once (steps
     * l.1.2 and l.2.1).
     *
     * <p>Suppose that n1 and n2 have delivered a transaction that n3 lacks, and n3 is elected. If n3 counted n1, it
     * would make n1 drop the transaction. See {@code quorate show zab-complete/own-history}.
     */
    private Step<Node, Message> handleAckEpoch(NodeId n, Node s, AckEpoch m) {
        if (s.phase() != DISCOVERY) {
            return synchronize(n, s, Map.of(m.from(), m.zxid()));
        }
        boolean counts = m.accepts()
                && !isLater(
                        m.currentEpoch(),
                        m.zxid(),
                        s.currentEpoch(),
                        s.history().lastZxid());
        Node t = takeOver(n, s.withLearners(with(s.learners(), m.from(), counts ? ACCEPTED : ANSWERED, m.zxid())));
        if (t.phase() == DISCOVERY) {
            return Step.to(t);
        }
        Map<NodeId, Zxid> ends = new TreeMap<>();
        waiting(t).forEach(p -> ends.put(p, t.learners().get(p).zxid()));
        return synchronize(n, t, ends);
    }

    /** A follower keeps the initial history in memory until it has all of it, and asks for what comes next. */
    private static Step<Node, Message> keep(Node s, Message m, History history) {
        return Step.sending(s.withInitialHistory(history), new Continue(m.to(), m.from(), history.lastZxid()));
    }

    /** A follower receives transactions that it is missing from the initial history. */
    private static Step<Node, Message> handleDiff(Node s, Diff m) {
        return keep(s, m, s.initialHistory().extended(m.transactions()));
    }

    /** A follower drops the transactions that are not part of the initial history. */
    private static Step<Node, Message> handleTrunc(Node s, Trunc m) {
        History history = s.initialHistory();
        return keep(s, m, history.upTo(history.countUpTo(m.zxid())));
    }

    /** A follower receives the snapshot with which the initial history starts. */
    private static Step<Node, Message> handleSnap(Node s, Snap m) {
        return keep(s, m, new History(m.snapshot(), List.of()));
    }

    /** Leader n learns how much of the initial history a follower has received. If that is all it sent, it sends more. */
    private Step<Node, Message> handleContinue(NodeId n, Node s, Continue m) {
        return endsBurst(s, m) ? synchronize(n, s, Map.of(m.from(), m.zxid())) : Step.to(s);
    }

    /**
     * A follower has received the whole initial history, writes it to disk and acknowledges it (step f.2.1).
     *
     * <p>Suppose that n2 acknowledges a transaction that it has only in memory, and n1 delivers it. If n2 then loses
     * it, n2 and n3 can begin an epoch without it. See {@code quorate show zab-complete/ack-early}.
     */
    private static Step<Node, Message> handleNewLeader(NodeId n, Node s, NewLeader m) {
        Node t = adopt(s, m.epoch());
        return Step.sending(t, new AckLeader(n, m.from(), t.history().lastZxid()));
    }

    /**
     * Leader n learns that a follower has the initial history on disk. Once a quorum has it, n is established and these
     * followers may deliver the history. Later followers are told at once how far to deliver (step l.2.2).
     */
    private Step<Node, Message> handleAckLeader(NodeId n, Node s, AckLeader m) {
        Node active = s.withLearners(with(s.learners(), m.from(), ACTIVE, m.zxid()));
        Node t = s.phase() == BROADCAST ? deliver(n, active) : establish(n, active);
        if (t.phase() != BROADCAST) {
            return Step.to(t);
        }
        Zxid zxid = lastDelivered(t);
        Set<NodeId> told = s.phase() == BROADCAST ? Set.of(m.from()) : at(t, ACTIVE);
        Set<NodeId> receivers = new LinkedHashSet<>(told);
        if (t.lastCommitted() > s.lastCommitted()) {
            receivers.addAll(at(t, ACTIVE));
        }
        return Step.toEach(t, receivers, p -> told.contains(p) ? new CommitLeader(n, p, zxid) : new Commit(n, p, zxid));
    }

    /** A follower delivers what its leader has delivered, and enters the broadcast phase (step f.2.2). */
    private static Step<Node, Message> handleCommitLeader(Node s, CommitLeader m) {
        return Step.to(s.withPhase(BROADCAST).withLastCommitted(deliverable(s, m.zxid())));
    }

    /** A follower writes the leader's proposal to disk and acknowledges it (step f.3.2). */
    private static Step<Node, Message> handlePropose(NodeId n, Node s, Propose m) {
        return Step.sending(
                s.withHistory(s.history().extended(List.of(m.transaction()))),
                new Ack(n, m.from(), m.transaction().zxid()));
    }

    /** Leader n counts an acknowledgement, and delivers what a quorum has acknowledged (step l.3.2). */
    private Step<Node, Message> handleAck(NodeId n, Node s, Ack m) {
        Node t = deliver(n, s.withLearners(with(s.learners(), m.from(), ACTIVE, m.zxid())));
        Set<NodeId> told = t.lastCommitted() > s.lastCommitted() ? at(t, ACTIVE) : Set.of();
        return Step.toEach(t, told, p -> new Commit(n, p, lastDelivered(t)));
    }

    /** A follower delivers what its leader has delivered (step f.3.3). */
    private static Step<Node, Message> handleCommit(Node s, Commit m) {
        return Step.to(s.withLastCommitted(deliverable(s, m.zxid())));
    }

    /** A follower confirms that it still follows its leader. */
    private static Step<Node, Message> handlePing(NodeId n, Node s, Ping m) {
        return Step.sending(s, new PingReply(n, m.from(), m.round()));
    }

    /** Leader n learns that a follower was still following it when it answered this round. */
    private Step<Node, Message> handlePingReply(NodeId n, Node s, PingReply m) {
        return Step.to(confirm(n, s.withAcked(except(s.acked(), m.from(), m.round()))));
    }

    private Step<Node, Message> receive(NodeId n, Node s, Message m) {
        return switch (m) {
            case CEpoch cEpoch -> handleCEpoch(n, s, cEpoch);
            case NewEpoch newEpoch -> handleNewEpoch(n, s, newEpoch);
            case AckEpoch ackEpoch -> handleAckEpoch(n, s, ackEpoch);
            case Diff diff -> handleDiff(s, diff);
            case Trunc trunc -> handleTrunc(s, trunc);
            case Snap snap -> handleSnap(s, snap);
            case Continue next -> handleContinue(n, s, next);
            case NewLeader newLeader -> handleNewLeader(n, s, newLeader);
            case AckLeader ackLeader -> handleAckLeader(n, s, ackLeader);
            case CommitLeader commitLeader -> handleCommitLeader(s, commitLeader);
            case Propose propose -> handlePropose(n, s, propose);
            case Ack ack -> handleAck(n, s, ack);
            case Commit commit -> handleCommit(s, commit);
            case Ping ping -> handlePing(n, s, ping);
            case PingReply reply -> handlePingReply(n, s, reply);
        };
    }

    private static boolean leads(NodeId n, Node s) {
        return s.leader().equals(Optional.of(n));
    }

    private static Zxid lastDelivered(Node s) {
        return s.history().zxidAt(s.lastCommitted());
    }
}
