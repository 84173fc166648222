package dev.quorate.conformance.server.replicas;

import dev.quorate.checker.verdict.Failure;
import dev.quorate.conformance.server.tracing.ProtocolSpecs;
import dev.quorate.core.NodeId;
import dev.quorate.harness.simulation.Violation;
import dev.quorate.server.Tracing;
import dev.quorate.server.replica.ProtocolAdapter;
import dev.quorate.server.replica.Tracer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that one server's disk has what the spec's Restart keeps. It fails at the restart that loses a vote, long before
 * a second vote could elect two leaders. It also fails at a message that leaves before its step is on disk, although no
 * crash may follow.
 */
final class Durability implements Tracing {
    /** The last state of the core with each number of records on disk, since the last sync. */
    private final NavigableMap<Long, Object> states = new TreeMap<>();

    /** Whether a message of the core waits for records that are not synced. */
    private boolean awaitsSync;

    /** How many turns the server has undone, because its disk was full or hung. */
    long undone;

    /** The server gives a message of the core to the network. */
    void sends(NodeId node) {
        if (awaitsSync) {
            throw new Violation("Durability", "a message leaves before its step is on disk", "at " + node);
        }
    }

    @Override
    public <S, E, M> Tracer<S, E, M> tracer(NodeId node, ProtocolAdapter<S, E, M> adapter) {
        ProtocolSpecs<S, E, M> specs = new ProtocolSpecs<>(adapter);
        return new Tracer<>() {
            private Map.Entry<Long, Object> synced;

            @Override
            public void replaced(S initial, E event, long position) {
                states.clear();
            }

            @Override
            @SuppressWarnings("unchecked") // All lives of a server run the same protocol.
            public void started(S state, long position) {
                if (!states.isEmpty() && position < states.firstKey()) {
                    throw new Violation(
                            "Durability",
                            "a restart loses records that were synced",
                            "%s finds %,d of %,d".formatted(node, position, states.firstKey()));
                }
                if (states.containsKey(position)) {
                    S kept = adapter.protocol()
                            .step((S) states.get(position), adapter.log().restart(node))
                            .state();
                    if (!specs.states(kept).equals(specs.states(state))) {
                        throw new Violation(
                                "Durability",
                                Failure.of("Durability: the disk lacks something that Restart keeps")
                                        .node("%s should have %s".formatted(node, kept))
                                        .node("%s has %s".formatted(node, state)));
                    }
                }
                states.clear();
                states.put(position, state);
                kept();
            }

            @Override
            public Map<NodeId, Long> stepped(E event, S before, S after, Set<M> sent, long position) {
                states.put(position, after);
                awaitsSync |= !sent.isEmpty() && position > synced.getKey();
                return Map.of();
            }

            @Override
            public void kept() {
                awaitsSync = false;
                synced = states.lastEntry();
                states.headMap(synced.getKey()).clear();
            }

            /** The messages of the undone steps still must not leave. */
            @Override
            public void takeBack() {
                undone++;
                states.clear();
                states.put(synced.getKey(), synced.getValue());
            }
        };
    }
}
