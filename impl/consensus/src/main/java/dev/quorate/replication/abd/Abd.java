package dev.quorate.replication.abd;

import static dev.quorate.core.Sets.plus;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Quorum;
import dev.quorate.core.Step;
import dev.quorate.replication.abd.Message.Ack;
import dev.quorate.replication.abd.Message.Propagate;
import dev.quorate.replication.abd.Message.Query;
import dev.quorate.replication.abd.Message.Report;
import java.util.Optional;
import java.util.Set;

/**
 * ABD: an atomic register on several nodes, without consensus. Each read and each write first asks a quorum for the
 * latest version, then has a quorum store the version that it returns or writes.
 *
 * <p>Read it beside {@code specs/replication/Abd.tla}: actions and helpers have the same names as in the spec, in the
 * same order. In each method, {@code n} is the node and {@code s} is its state.
 *
 * <p>Sources: H. Attiya, A. Bar-Noy, D. Dolev, "Sharing Memory Robustly in Message-Passing Systems" (JACM 1995); N.
 * Lynch, A. Shvartsman, "Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged Broadcasts" (FTCS 1997).
 * The spec's header lists the differences from the papers.
 */
public final class Abd implements Protocol<Node, Event, Message> {
    private final Set<NodeId> nodes;

    /** A cluster of these nodes. */
    public Abd(Set<NodeId> nodes) {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("there is no node");
        }
        this.nodes = Set.copyOf(nodes);
    }

    @Override
    public Node initial(NodeId node) {
        return Node.INITIAL;
    }

    @Override
    public Step<Node, Message> step(Node s, Event event) {
        NodeId n = event.node();
        return switch (event) {
            case Event.ClientWrite write -> clientWrite(n, s, write.value());
            case Event.ClientRead _ -> clientRead(n, s);
            case Event.Retry _ -> retry(n, s);
            case Event.Restart _ -> restart(s);
            case Event.Receive receive -> receive(n, s, receive.message());
        };
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Helpers.

    private boolean isQuorum(Set<NodeId> members) {
        return Quorum.isMajority(members, nodes);
    }

    private static Version later(Version a, Version b) {
        return a.timestamp().precedes(b.timestamp()) ? b : a;
    }

    /** The version that node n writes, if {@code latest} is the latest one reported to it. */
    private static Version written(NodeId n, Version latest, Command value) {
        return new Version(latest.timestamp().next(n), Optional.of(value));
    }

    /** The state after a restart. On disk are the stored version and the number of the latest operation. */
    private static Node durable(Node s) {
        return new Node(s.stored(), s.operation(), Phase.IDLE, Optional.empty(), Version.NONE, Set.of());
    }

    /** Whether a message answers the node's current operation and phase. */
    private static boolean isAwaited(Node s, Message m, Phase phase) {
        return s.phase() == phase && s.operation() == m.operation();
    }

    /** Whether a node may start an operation. It handles one operation at a time. */
    private static boolean isFree(Node s) {
        return s.phase() == Phase.IDLE || s.phase() == Phase.DONE;
    }

    /** Starts an operation for a client: a write of {@code request}, or a read if that is empty. */
    private static Node begin(Node s, Optional<Command> request) {
        return new Node(s.stored(), s.operation() + 1, Phase.QUERY, request, s.stored(), Set.of());
    }

    /**
     * Node n starts the second phase. It stores the version itself first, so that a restart does not reuse its
     * timestamp.
     */
    private static Node proceed(NodeId n, Node s, Version latest) {
        Version version = s.request().map(value -> written(n, latest, value)).orElse(latest);
        return s.inPhase(Phase.PROPAGATION).withLatest(version).withStored(later(s.stored(), version));
    }

    /** Completes the operation and answers the client. A read returns the value of {@code latest}. */
    private static Node end(Node s) {
        return s.inPhase(Phase.DONE);
    }

    /** The request that node n sends in its current phase, if any. */
    private Set<Message> asks(NodeId n, Node s) {
        return switch (s.phase()) {
            case QUERY -> Set.of(new Query(n, nodes, s.operation()));
            case PROPAGATION -> Set.of(new Propagate(n, nodes, s.operation(), s.latest()));
            case IDLE, DONE -> Set.of();
        };
    }

    // ---------------------------------------------------------------------------------------------------------------
    // The actions: one method for each event at a node.

    /** A client asks node n to write v. */
    private Step<Node, Message> clientWrite(NodeId n, Node s, Command v) {
        if (!isFree(s)) {
            return Step.to(s);
        }
        Node t = begin(s, Optional.of(v));
        return new Step<>(t, asks(n, t));
    }

    /** A client asks node n to read. */
    private Step<Node, Message> clientRead(NodeId n, Node s) {
        if (!isFree(s)) {
            return Step.to(s);
        }
        Node t = begin(s, Optional.empty());
        return new Step<>(t, asks(n, t));
    }

    /** Node n repeats its request. */
    private Step<Node, Message> retry(NodeId n, Node s) {
        return new Step<>(s, asks(n, s));
    }

    /** The node restarts with what it has on disk. */
    private static Step<Node, Message> restart(Node s) {
        return Step.to(durable(s));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Message handlers.

    /** A node reports the version that it stores. */
    private static Step<Node, Message> handleQuery(NodeId n, Node s, Query m) {
        return Step.sending(s, new Report(n, Set.of(m.from()), m.operation(), s.stored()));
    }

    /** A node starts the second phase once a quorum has reported. */
    private Step<Node, Message> handleReport(NodeId n, Node s, Report m) {
        if (!isAwaited(s, m, Phase.QUERY)) {
            return Step.to(s);
        }
        Version latest = later(s.latest(), m.version());
        Set<NodeId> heard = plus(s.heard(), m.from());
        if (!isQuorum(heard)) {
            return Step.to(s.withLatest(latest).withHeard(heard));
        }
        Node t = proceed(n, s, latest);
        return new Step<>(t, asks(n, t));
    }

    /** A node stores a version if it is later than its own, and acknowledges it in any case. */
    private static Step<Node, Message> handlePropagate(NodeId n, Node s, Propagate m) {
        return Step.sending(s.withStored(later(s.stored(), m.version())), new Ack(n, Set.of(m.from()), m.operation()));
    }

    /** A node completes the operation once a quorum stores the version or a later one. */
    private Step<Node, Message> handleAck(Node s, Ack m) {
        if (!isAwaited(s, m, Phase.PROPAGATION)) {
            return Step.to(s);
        }
        Set<NodeId> heard = plus(s.heard(), m.from());
        return Step.to(isQuorum(heard) ? end(s) : s.withHeard(heard));
    }

    private Step<Node, Message> receive(NodeId n, Node s, Message m) {
        return switch (m) {
            case Query query -> handleQuery(n, s, query);
            case Report report -> handleReport(n, s, report);
            case Propagate propagate -> handlePropagate(n, s, propagate);
            case Ack ack -> handleAck(s, ack);
        };
    }
}
