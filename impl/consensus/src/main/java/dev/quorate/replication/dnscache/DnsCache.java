package dev.quorate.replication.dnscache;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Step;
import dev.quorate.replication.dnscache.Message.Query;
import dev.quorate.replication.dnscache.Message.Response;
import dev.quorate.replication.dnscache.Node.Entry;
import java.util.Optional;
import java.util.Set;

/**
 * Caches with a time to live, as in the Domain Name System: one authority holds a value, and resolvers answer with
 * copies of it for a limited time. An answer may be stale, but it was correct at some time in the last {@code ttl}
 * ticks.
 *
 * <p>Read it beside {@code specs/replication/DnsCache.tla}: actions and helpers have the same names as in the spec, in
 * the same order. In each method, {@code n} is the node and {@code s} is its state.
 *
 * <p>Sources: P. Mockapetris, RFC 1034 (1987; § refers to its sections) and RFC 1035. The spec's header lists the
 * differences from them.
 */
public final class DnsCache implements Protocol<Node, Event, Message> {
    private final NodeId authority;
    private final Set<NodeId> resolvers;
    private final int ttl;

    /**
     * A cluster of these nodes.
     *
     * @param authority the node that holds the value
     * @param resolvers the nodes that cache it
     * @param ttl the time to live of a cached value in ticks; at least 1
     * @throws IllegalArgumentException if the authority is also a resolver, or {@code ttl} is less than 1
     */
    public DnsCache(NodeId authority, Set<NodeId> resolvers, int ttl) {
        if (resolvers.contains(authority)) {
            throw new IllegalArgumentException(authority + " is the authority, and needs no cache");
        } else if (ttl < 1) {
            throw new IllegalArgumentException("the time to live must be at least 1 tick, found " + ttl);
        }
        this.authority = authority;
        this.resolvers = Set.copyOf(resolvers);
        this.ttl = ttl;
    }

    @Override
    public Node initial(NodeId node) {
        return new Node(0, Optional.empty(), Optional.empty(), false);
    }

    @Override
    public Step<Node, Message> step(Node s, Event event) {
        NodeId n = event.node();
        return switch (event) {
            case Event.Write write -> write(n, s, write.value());
            case Event.Read _ -> read(n, s);
            case Event.AnswerFromCache _ -> answerFromCache(s);
            case Event.SendQuery _ -> sendQuery(n, s);
            case Event.Tick _ -> tick(s);
            case Event.Restart _ -> restart(s);
            case Event.Receive receive -> receive(s, receive.message());
        };
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Helpers.

    /** The state after a restart. The authority's value is on disk, and the clock has kept running. */
    private static Node durable(Node s) {
        return s.withCache(Optional.empty()).withReading(false);
    }

    /** Drops the cached value when its time to live is over (§3.6, TTL). */
    private Node expire(Node s) {
        return s.withCache(s.cache().filter(entry -> s.clock() < entry.since() + ttl));
    }

    /**
     * Caches a value, unless it has expired already. Its time to live starts when the query is sent, not when the
     * response arrives.
     */
    private Node remember(Node s, Optional<Command> value, int at) {
        return expire(s.withCache(Optional.of(new Entry(value, at))));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // The actions: one method for each event at a node.

    /** A client writes a value at the authority, which answers at once. Resolvers are not told. */
    private Step<Node, Message> write(NodeId n, Node s, Command v) {
        return n.equals(authority) ? Step.to(s.withValue(Optional.of(v))) : Step.to(s);
    }

    /** A client asks resolver n for the value. */
    private Step<Node, Message> read(NodeId n, Node s) {
        return resolvers.contains(n) ? Step.to(s.withReading(true)) : Step.to(s);
    }

    /** The resolver answers from its cache (§5.3.3, step 1). */
    private static Step<Node, Message> answerFromCache(Node s) {
        return s.cache().isPresent() ? Step.to(s.withReading(false)) : Step.to(s);
    }

    /** The resolver has no cached value, so it asks the authority, repeatedly if necessary (§5.3.3, step 3). */
    private Step<Node, Message> sendQuery(NodeId n, Node s) {
        if (!s.reading() || s.cache().isPresent()) {
            return Step.to(s);
        }
        return Step.sending(s, new Query(n, authority, s.clock()));
    }

    /** The node's clock advances by one tick. */
    private Step<Node, Message> tick(Node s) {
        return Step.to(expire(s.withClock(s.clock() + 1)));
    }

    /** The node restarts. */
    private static Step<Node, Message> restart(Node s) {
        return Step.to(durable(s));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Message handlers.

    /** The authority answers with its value. */
    private static Step<Node, Message> handleQuery(Node s, Query m) {
        return Step.sending(s, new Response(m.to(), m.from(), m.at(), s.value()));
    }

    /**
     * The resolver caches the value and answers the waiting client (§5.3.3, step 4). It ignores a response that has
     * expired, or that comes when a value is already cached.
     */
    private Step<Node, Message> handleResponse(Node s, Response m) {
        Node t = remember(s, m.value(), m.at());
        if (s.cache().isPresent() || t.cache().isEmpty()) {
            return Step.to(s);
        }
        return Step.to(t.withReading(false));
    }

    private Step<Node, Message> receive(Node s, Message m) {
        if (m instanceof Query query) {
            return handleQuery(s, query);
        } else {
            return handleResponse(s, (Response) m);
        }
    }
}
