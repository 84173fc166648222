package dev.quorate.replication.majority;

import static dev.quorate.core.Sets.except;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Quorum;
import dev.quorate.core.Step;
import dev.quorate.replication.majority.Message.Ack;
import dev.quorate.replication.majority.Message.Read;
import dev.quorate.replication.majority.Message.Reply;
import dev.quorate.replication.majority.Message.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A register that is written to a majority of the nodes and read from a majority, without timestamps. It shows that
 * majorities alone are not enough: nothing tells a reader which answer is the latest, so it has to guess. {@code abd}
 * adds the timestamps.
 *
 * <p>Read it beside {@code specs/replication/MajorityRegister.tla}: actions and helpers have the same names as in the
 * spec, in the same order. In each method, {@code n} is the node and {@code s} is its state. The spec's header names
 * the sources and explains our choices where they leave something open.
 */
@SuppressWarnings("NullAway") // Its maps are the spec's functions, read only within their domains.
public final class MajorityRegister implements Protocol<Node, Event, Message> {
    private final Set<NodeId> nodes;

    /** A cluster of these nodes. */
    public MajorityRegister(Set<NodeId> nodes) {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("there is no node");
        }
        this.nodes = Set.copyOf(nodes);
    }

    @Override
    public Node initial(NodeId node) {
        Map<NodeId, Integer> taken = nodes.stream().collect(Collectors.toMap(n -> n, n -> 0));
        return new Node(Optional.empty(), taken, 0, Phase.IDLE, Optional.empty(), List.of());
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

    /** Whether a node accepts a write: it must be later than all writes accepted from the same sender. */
    private static boolean takes(Node s, Write m) {
        return m.operation() > s.taken().get(m.from());
    }

    /**
     * The state after a restart. On disk are the value, the accepted writes, and the number of the latest operation.
     */
    private static Node durable(Node s) {
        return new Node(s.value(), s.taken(), s.operation(), Phase.IDLE, Optional.empty(), List.of());
    }

    /** Whether a message answers the node's current operation and phase. */
    private static boolean isAwaited(Node s, Message m, Phase phase) {
        return s.phase() == phase && s.operation() == m.operation();
    }

    /** The nodes that have answered. */
    private static Set<NodeId> voices(List<Heard> heard) {
        return heard.stream().map(Heard::node).collect(Collectors.toSet());
    }

    /** Whether a node may start an operation. It handles one operation at a time. */
    private static boolean isFree(Node s) {
        return s.phase() == Phase.IDLE || s.phase() == Phase.DONE;
    }

    /** Starts an operation for a client: a write of {@code request}, or a read if that is empty. */
    private static Node begin(Node s, Optional<Command> request) {
        Phase phase = request.isPresent() ? Phase.WRITE : Phase.READ;
        return new Node(s.value(), s.taken(), s.operation() + 1, phase, request, List.of());
    }

    /** A node counts an answer. The operation is complete once a quorum has answered. */
    private Node hear(Node s, NodeId from, Optional<Command> value) {
        List<Heard> heard = new ArrayList<>(s.heard());
        if (!voices(heard).contains(from)) {
            heard.add(new Heard(from, value));
        }
        return s.withHeard(heard, isQuorum(voices(heard)) ? Phase.DONE : s.phase());
    }

    /** The request that node n sends in its current phase, if any. */
    private Set<Message> asks(NodeId n, Node s) {
        return switch (s.phase()) {
            case WRITE -> Set.of(new Write(n, nodes, s.operation(), s.request().orElseThrow()));
            case READ -> Set.of(new Read(n, nodes, s.operation()));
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

    /** A node stores the value in place of its old one, unless the write is outdated, and always acknowledges it. */
    private static Step<Node, Message> handleWrite(NodeId n, Node s, Write m) {
        Set<Message> ack = Set.of(new Ack(n, Set.of(m.from()), m.operation()));
        if (!takes(s, m)) {
            return new Step<>(s, ack);
        }
        return new Step<>(s.withValue(m.value(), except(s.taken(), m.from(), m.operation())), ack);
    }

    /** A write is complete once a quorum has acknowledged it. */
    private Step<Node, Message> handleAck(Node s, Ack m) {
        return Step.to(isAwaited(s, m, Phase.WRITE) ? hear(s, m.from(), s.request()) : s);
    }

    /** A node reports the value that it stores. */
    private static Step<Node, Message> handleRead(NodeId n, Node s, Read m) {
        return Step.sending(s, new Reply(n, Set.of(m.from()), m.operation(), s.value()));
    }

    /** A read is complete once a quorum has answered. It returns the guess. */
    private Step<Node, Message> handleReply(Node s, Reply m) {
        return Step.to(isAwaited(s, m, Phase.READ) ? hear(s, m.from(), m.value()) : s);
    }

    private Step<Node, Message> receive(NodeId n, Node s, Message m) {
        return switch (m) {
            case Write write -> handleWrite(n, s, write);
            case Ack ack -> handleAck(s, ack);
            case Read read -> handleRead(n, s, read);
            case Reply reply -> handleReply(s, reply);
        };
    }
}
