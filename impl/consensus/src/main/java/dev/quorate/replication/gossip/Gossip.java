package dev.quorate.replication.gossip;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Step;
import dev.quorate.replication.gossip.Message.Exchange;
import dev.quorate.replication.gossip.Message.Request;
import dev.quorate.replication.gossip.Message.Update;
import java.util.Set;

/**
 * Gossip, or anti-entropy: each node accepts writes by itself, and nodes exchange their copies in pairs. When writes
 * stop, all copies become equal.
 *
 * <p>Read it beside {@code specs/replication/Gossip.tla}: actions and helpers have the same names as in the spec, in
 * the same order. In each method, {@code n} is the node and {@code s} is its state.
 *
 * <p>Source: A. Demers et al., "Epidemic Algorithms for Replicated Database Maintenance" (PODC 1987), section 1.3. The
 * spec's header lists the differences from the paper.
 */
public final class Gossip implements Protocol<Node, Event, Message> {
    private final Set<NodeId> nodes;
    private final Versioning versioning;

    /** A cluster of these nodes, with this order of versions. */
    public Gossip(Set<NodeId> nodes, Versioning versioning) {
        this.nodes = Set.copyOf(nodes);
        this.versioning = versioning;
    }

    @Override
    public Node initial(NodeId node) {
        return new Node(Set.of());
    }

    @Override
    public Step<Node, Message> step(Node s, Event event) {
        NodeId n = event.node();
        return switch (event) {
            case Event.Write write -> write(n, s, write.value());
            case Event.Read _ -> read(s);
            case Event.Push push -> push(n, s, push.peer());
            case Event.Pull pull -> pull(n, s, pull.peer());
            case Event.PushPull both -> pushPull(n, s, both.peer());
            case Event.Restart _ -> restart(s);
            case Event.Receive receive -> receive(n, s, receive.message());
        };
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Helpers.

    /** The state after a restart. Everything is on disk. */
    private static Node durable(Node s) {
        return s;
    }

    // ---------------------------------------------------------------------------------------------------------------
    // The actions: one method for each event at a node.

    /** A client writes v at node n, which answers at once. */
    private Step<Node, Message> write(NodeId n, Node s, Command v) {
        return Step.to(new Node(Set.of(new Version(v, versioning.nextStamp(n, s.versions(), nodes)))));
    }

    /** A client reads at the node, which answers at once from its own copy. */
    private static Step<Node, Message> read(Node s) {
        return Step.to(s);
    }

    /** Node n sends its copy to p. */
    private static Step<Node, Message> push(NodeId n, Node s, NodeId p) {
        return p.equals(n) ? Step.to(s) : Step.sending(s, new Update(n, p, s.versions()));
    }

    /** Node n asks p for its copy. */
    private static Step<Node, Message> pull(NodeId n, Node s, NodeId p) {
        return p.equals(n) ? Step.to(s) : Step.sending(s, new Request(n, p));
    }

    /** Node n sends its copy to p and asks for the merged copy. */
    private static Step<Node, Message> pushPull(NodeId n, Node s, NodeId p) {
        return p.equals(n) ? Step.to(s) : Step.sending(s, new Exchange(n, p, s.versions()));
    }

    /** The node restarts with what it has on disk. */
    private static Step<Node, Message> restart(Node s) {
        return Step.to(durable(s));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Message handlers.

    /** A node merges another node's copy into its own. */
    private static Step<Node, Message> handleUpdate(Node s, Update m) {
        return Step.to(new Node(Version.merge(s.versions(), m.versions())));
    }

    /** A node sends its copy to a node that has asked for it. */
    private static Step<Node, Message> handleRequest(NodeId n, Node s, Request m) {
        return Step.sending(s, new Update(n, m.from(), s.versions()));
    }

    /** A node merges the sender's copy into its own and returns the result. */
    private static Step<Node, Message> handleExchange(NodeId n, Node s, Exchange m) {
        Node merged = new Node(Version.merge(s.versions(), m.versions()));
        return Step.sending(merged, new Update(n, m.from(), merged.versions()));
    }

    private static Step<Node, Message> receive(NodeId n, Node s, Message m) {
        if (m instanceof Update update) {
            return handleUpdate(s, update);
        } else if (m instanceof Request request) {
            return handleRequest(n, s, request);
        } else {
            return handleExchange(n, s, (Exchange) m);
        }
    }
}
