package dev.quorate.zab;

import static dev.quorate.core.Sets.except;
import static dev.quorate.core.Sets.filter;
import static dev.quorate.zab.Phase.BROADCAST;
import static dev.quorate.zab.Phase.DISCOVERY;
import static dev.quorate.zab.Phase.ELECTION;
import static dev.quorate.zab.Phase.SYNCHRONIZATION;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import dev.quorate.core.Protocol;
import dev.quorate.core.Quorum;
import dev.quorate.core.Step;
import dev.quorate.zab.Message.Ack;
import dev.quorate.zab.Message.AckEpoch;
import dev.quorate.zab.Message.AckLeader;
import dev.quorate.zab.Message.CEpoch;
import dev.quorate.zab.Message.Commit;
import dev.quorate.zab.Message.CommitLeader;
import dev.quorate.zab.Message.NewEpoch;
import dev.quorate.zab.Message.NewLeader;
import dev.quorate.zab.Message.Propose;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Zab as its paper tells it: a primary broadcasts transactions, and all servers deliver them in the same order.
 *
 * <p>Read it beside {@code specs/zab/Zab.tla}: actions and helpers have the same names as in the spec, in the same
 * order. In each method, {@code n} is the server and {@code s} is its state.
 *
 * <p>Source: F. Junqueira, B. Reed, M. Serafini, "Zab: High-performance broadcast for primary-backup systems" (DSN
 * 2011). Comments refer to the steps in its section IV. The spec's header lists the differences from the paper.
 */
@SuppressWarnings("NullAway") // Its maps are the spec's functions, read only within their domains.
public final class Zab implements Protocol<Node, Event, Message> {
    private final Set<NodeId> nodes;

    /** A cluster of these servers, at least two. */
    public Zab(Set<NodeId> nodes) {
        if (nodes.size() < 2) {
            throw new IllegalArgumentException("a cluster needs two servers");
        }
        this.nodes = new TreeSet<>(nodes);
    }

    @Override
    public Node initial(NodeId node) {
        return new Node(0, 0, List.of(), 0, ELECTION, Optional.empty(), Map.of(), Map.of(), Map.of());
    }

    @Override
    public Step<Node, Message> step(Node s, Event event) {
        NodeId n = event.node();
        return switch (event) {
            case Event.Elect election -> elect(n, s, election.leader());
            case Event.Timeout _ -> timeout(s);
            case Event.Restart _ -> restart(s);
            case Event.ClientRequest request -> clientRequest(n, s, request.command());
            case Event.Receive receive -> receive(n, s, receive.message());
        };
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Helpers.

    private boolean isQuorum(Set<NodeId> members) {
        return Quorum.isMajority(members, nodes);
    }

    /** The zxid of the last transaction. */
    private static Zxid lastZxid(List<Transaction> history) {
        return history.isEmpty() ? Zxid.NONE : history.getLast().zxid();
    }

    /** The transactions that a server has delivered. */
    private static List<Transaction> delivered(Node s) {
        return s.history().subList(0, s.lastCommitted());
    }

    /** s without a leader, and without the fields that only a leader uses. */
    private static Node looking(Node s) {
        return new Node(
                s.acceptedEpoch(),
                s.currentEpoch(),
                s.history(),
                s.lastCommitted(),
                ELECTION,
                Optional.empty(),
                Map.of(),
                Map.of(),
                Map.of());
    }

    /**
     * The state after a restart. On disk are both epochs and the history.
     *
     * <p>Suppose that n2 accepts epoch 1 from n1, restarts, and forgets this. n3 can then get the same epoch with n2's
     * help, and two leaders give the same zxids to different transactions. See {@code quorate show zab/wiped}.
     */
    private static Node durable(Node s) {
        return looking(s).withLastCommitted(0);
    }

    /** The followers that a leader works with: the paper's Q. */
    private static Set<NodeId> followers(Node s) {
        Set<NodeId> followers = new TreeSet<>(s.promises().keySet());
        s.leader().ifPresent(followers::remove);
        return followers;
    }

    /** Whether n leads and may broadcast. */
    private static boolean isPrimary(NodeId n, Node s) {
        return s.leader().equals(Optional.of(n)) && s.phase() == BROADCAST;
    }

    /**
     * The latest history that a leader knows of: by current epoch, then by last zxid (step l.1.2).
     *
     * <p>Suppose that n1 and n2 have delivered a transaction that n3 lacks, and n3 is elected. Unlike Raft, Zab allows
     * this, so n3 must fetch the history of n1 or n2. With its own, the transaction would be lost. See
     * {@code quorate show zab/own-history}.
     */
    private static List<Transaction> initialHistory(Node s) {
        Comparator<History> later =
                Comparator.comparingInt(History::currentEpoch).thenComparing(known -> lastZxid(known.history()));
        return Collections.max(s.histories().values(), later).history();
    }

    /** A leader delivers what a quorum has acknowledged in its epoch (steps l.2.2 and l.3.2). */
    private Node deliver(Node s) {
        int delivered = s.history().size();
        while (delivered > s.lastCommitted()
                && !isQuorum(holders(s, s.history().get(delivered - 1).zxid()))) {
            delivered--;
        }
        return s.withLastCommitted(delivered);
    }

    /** A follower delivers the transactions up to a zxid (steps f.2.2 and f.3.3). */
    private static Node deliverUpTo(Node s, Zxid zxid) {
        int delivered = s.history().size();
        while (delivered > 0 && zxid.precedes(s.history().get(delivered - 1).zxid())) {
            delivered--;
        }
        return s.withLastCommitted(delivered);
    }

    // ---------------------------------------------------------------------------------------------------------------
    // The actions: one method for each event at a server.

    /** The election is over: server n leads, or follows p (step f.1.1). */
    private static Step<Node, Message> elect(NodeId n, Node old, NodeId p) {
        if (old.phase() != ELECTION) {
            return Step.to(old);
        }
        Node s = old.withPhase(DISCOVERY).withLeader(Optional.of(p));
        return p.equals(n)
                ? Step.to(s.withPromises(except(s.promises(), n, s.acceptedEpoch())))
                : Step.sending(s, new CEpoch(n, p, s.acceptedEpoch()));
    }

    /** The server has not heard from its leader, or from a quorum, for too long. It closes its connections. */
    private static Step<Node, Message> timeout(Node s) {
        return Step.to(s.phase() == ELECTION ? s : looking(s));
    }

    /** The server restarts with what it has on disk. */
    private static Step<Node, Message> restart(Node s) {
        return Step.to(durable(s));
    }

    /** A client sends a command to n, which broadcasts it if it is the primary (step l.3.1). */
    private static Step<Node, Message> clientRequest(NodeId n, Node s, Command c) {
        if (!isPrimary(n, s)) {
            return Step.to(s);
        }
        Zxid last = lastZxid(s.history());
        Zxid zxid = new Zxid(s.currentEpoch(), last.epoch() == s.currentEpoch() ? last.counter() + 1 : 1);
        Transaction transaction = new Transaction(zxid, c);
        return Step.toEach(
                s.withHistory(PersistentList.from(s.history()).plus(transaction))
                        .withAcks(except(s.acks(), n, zxid)),
                followers(s),
                p -> new Propose(n, p, transaction));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Message handlers.

    /**
     * A leader that has heard from a quorum proposes an epoch later than any that these servers have accepted (step
     * l.1.1). A primary sends a new follower its epoch and its history at once (step l.3.3).
     */
    private Step<Node, Message> handleCEpoch(NodeId n, Node s, CEpoch m) {
        Node t = s.withPromises(except(s.promises(), m.from(), m.acceptedEpoch()));
        if (isPrimary(n, s)) {
            Set<Message> messages = new LinkedHashSet<>();
            messages.add(new NewEpoch(n, m.from(), s.currentEpoch()));
            messages.add(new NewLeader(n, m.from(), s.currentEpoch(), s.history()));
            return new Step<>(t, messages);
        } else if (!s.leader().equals(Optional.of(n)) || isQuorum(s.promises().keySet())) {
            return Step.to(s);
        } else if (!isQuorum(t.promises().keySet())) {
            return Step.to(t);
        }
        int epoch = 1 + Collections.max(t.promises().values());
        History own = new History(s.currentEpoch(), s.history());
        return Step.toEach(
                t.withAcceptedEpoch(epoch).withHistories(except(s.histories(), n, own)),
                followers(t),
                p -> new NewEpoch(n, p, epoch));
    }

    /** A follower accepts an epoch later than any before, and tells its history (step f.1.2). */
    private static Step<Node, Message> handleNewEpoch(NodeId n, Node s, NewEpoch m) {
        return m.epoch() <= s.acceptedEpoch()
                ? Step.to(s)
                : Step.sending(
                        s.withAcceptedEpoch(m.epoch()), new AckEpoch(n, m.from(), s.currentEpoch(), s.history()));
    }

    /** When a quorum accepts its epoch, a leader takes over the latest of their histories (steps l.1.2 and l.2.1). */
    private Step<Node, Message> handleAckEpoch(NodeId n, Node s, AckEpoch m) {
        if (s.phase() != DISCOVERY) {
            return Step.to(s);
        }
        Node t = s.withHistories(except(s.histories(), m.from(), new History(m.currentEpoch(), m.history())));
        if (!isQuorum(t.histories().keySet())) {
            return Step.to(t);
        }
        List<Transaction> initial = initialHistory(t);
        return Step.toEach(
                t.withPhase(SYNCHRONIZATION)
                        .withCurrentEpoch(s.acceptedEpoch())
                        .withHistory(initial)
                        .withHistories(Map.of())
                        .withAcks(except(s.acks(), n, lastZxid(initial))),
                followers(s),
                p -> new NewLeader(n, p, s.acceptedEpoch(), initial));
    }

    /**
     * A follower takes over the leader's history, unless it has accepted a later epoch (step f.2.1).
     *
     * <p>Suppose that n1 was the primary, and has a transaction that nobody else got. It may be a change to a state
     * that the new primary has changed since. So n1 must drop it, and not deliver it after the new ones. See
     * {@code quorate show zab/keep-own}.
     */
    private static Step<Node, Message> handleNewLeader(NodeId n, Node s, NewLeader m) {
        return m.epoch() != s.acceptedEpoch()
                ? Step.to(looking(s))
                : Step.sending(
                        s.withPhase(SYNCHRONIZATION)
                                .withAcceptedEpoch(m.epoch())
                                .withCurrentEpoch(m.epoch())
                                .withHistory(m.history()),
                        new AckLeader(n, m.from(), lastZxid(m.history())));
    }

    /** When a quorum has its history, a leader becomes the primary, and all deliver it (steps l.2.2 and l.3.4). */
    private Step<Node, Message> handleAckLeader(NodeId n, Node s, AckLeader m) {
        Node t = deliver(s.withAcks(except(s.acks(), m.from(), m.zxid())));
        return isQuorum(t.acks().keySet())
                ? Step.toEach(t.withPhase(BROADCAST), followers(t), p -> new CommitLeader(n, p, lastZxid(delivered(t))))
                : Step.to(t);
    }

    /** A follower delivers the initial history (step f.2.2). */
    private static Step<Node, Message> handleCommitLeader(Node s, CommitLeader m) {
        return Step.to(deliverUpTo(s, m.zxid()).withPhase(BROADCAST));
    }

    /** A follower appends a transaction to its history (step f.3.2). */
    private static Step<Node, Message> handlePropose(NodeId n, Node s, Propose m) {
        return Step.sending(
                s.withHistory(PersistentList.from(s.history()).plus(m.transaction())),
                new Ack(n, m.from(), m.transaction().zxid()));
    }

    /** A primary delivers what a quorum has acknowledged, and tells its followers (step l.3.2). */
    private Step<Node, Message> handleAck(NodeId n, Node s, Ack m) {
        Node t = deliver(s.withAcks(except(s.acks(), m.from(), m.zxid())));
        return t.lastCommitted() == s.lastCommitted()
                ? Step.to(t)
                : Step.toEach(t, followers(t), p -> new Commit(n, p, lastZxid(delivered(t))));
    }

    /** A follower delivers a transaction, and all before it (step f.3.3). */
    private static Step<Node, Message> handleCommit(Node s, Commit m) {
        return Step.to(deliverUpTo(s, m.zxid()));
    }

    private Step<Node, Message> receive(NodeId n, Node s, Message m) {
        return switch (m) {
            case CEpoch hello -> handleCEpoch(n, s, hello);
            case NewEpoch proposal -> handleNewEpoch(n, s, proposal);
            case AckEpoch ack -> handleAckEpoch(n, s, ack);
            case NewLeader leader -> handleNewLeader(n, s, leader);
            case AckLeader ack -> handleAckLeader(n, s, ack);
            case CommitLeader commit -> handleCommitLeader(s, commit);
            case Propose proposal -> handlePropose(n, s, proposal);
            case Ack ack -> handleAck(n, s, ack);
            case Commit commit -> handleCommit(s, commit);
        };
    }

    /** The servers that have a transaction on disk. */
    private static Set<NodeId> holders(Node s, Zxid zxid) {
        return filter(s.acks().keySet(), p -> !s.acks().get(p).precedes(zxid));
    }
}
