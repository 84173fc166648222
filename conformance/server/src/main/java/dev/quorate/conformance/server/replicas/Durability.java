package dev.quorate.conformance.server.replicas;

import dev.quorate.checker.verdict.Failure;
import dev.quorate.conformance.server.tracing.ProtocolSpecs;
import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog.Status;
import dev.quorate.harness.simulation.Violation;
import dev.quorate.raft.complete.Node;
import dev.quorate.server.Tracing;
import dev.quorate.server.replica.ProtocolAdapter;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.replica.Tracer;
import dev.quorate.server.turns.NodeNames;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that one server's disk has what the spec's Restart keeps. It fails at the restart that loses a vote, long before
 * a second vote could elect two leaders. It also fails as soon as others learn of a step that a crash could undo, although
 * no crash may follow. Only what the spec's LoseTail may lose is exempt.
 */
final class Durability implements Tracing {
    /** The last state of the core with each number of records on disk, since the last sync. */
    private final NavigableMap<Long, Reached> states = new TreeMap<>();

    /** The steps that were ahead of the disk and have messages, by their numbers. The messages carry these as their clocks. */
    private final NavigableMap<Long, Reached> ahead = new TreeMap<>();

    private long steps;
    private long undoneSteps;

    /** How often the server has gone back to its disk, because that was full. */
    long undone;

    private record Reached(long position, Object state, Status log, boolean leads, Object members) {
        boolean isCoveredBy(Reached disk) {
            return position <= disk.position
                    || (leads
                            && disk.leads
                            && log.term() == disk.log.term()
                            && members.equals(disk.members)
                            && log.lastIndex() - disk.log.lastIndex() == position - disk.position
                            && log.commitIndex() <= disk.log.lastIndex());
        }
    }

    /** The disk has synced this many more records. */
    void synced(long records) {
        if (!states.isEmpty()) {
            states.headMap(states.firstKey() + records).clear();
        }
    }

    /** The server gives a message of the core to the network. */
    void sends(NodeId node, Map<NodeId, Long> clock) {
        if (states.isEmpty() || !clock.containsKey(node)) {
            return;
        }
        long step = clock.get(node);
        ahead.headMap(step).clear();
        if (step <= undoneSteps
                || !ahead.get(step).isCoveredBy(states.firstEntry().getValue())) {
            throw new Violation("Durability", "a message leaves before its step is on disk", "at " + node);
        }
    }

    /** The server has taken a turn. */
    void shows(ReplicaStatus status) {
        if (!states.isEmpty()
                && status.applied() > states.firstEntry().getValue().log().lastIndex()) {
            throw new Violation("Durability", "an entry is applied before it is on disk", "at " + status.node());
        }
    }

    @Override
    public <S, E, M> Tracer<S, E, M> tracer(NodeId node, ProtocolAdapter<S, E, M> adapter, String machine) {
        ProtocolSpecs<S, E, M> specs = new ProtocolSpecs<>(adapter);
        return new Tracer<>() {
            private boolean hasStarted;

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
                            .step(
                                    (S) states.get(position).state(),
                                    adapter.log().restart(node))
                            .state();
                    if (!specs.states(kept).equals(specs.states(state))) {
                        throw new Violation(
                                "Durability",
                                Failure.of("Durability: the disk lacks something that Restart keeps")
                                        .node("%s should have %s".formatted(node, kept))
                                        .node("%s has %s".formatted(node, state)));
                    }
                }
                undone += hasStarted ? 1 : 0;
                hasStarted = true;
                undoneSteps = steps;
                states.clear();
                reach(position, state);
            }

            @Override
            public Map<NodeId, Long> stepped(E event, S before, S after, Set<M> sent, long position, long awaited) {
                Reached reached = reach(position, after);
                if (sent.isEmpty() || position == states.firstKey()) {
                    return Map.of();
                }
                ahead.put(++steps, reached);
                return Map.of(NodeNames.server(node), steps);
            }

            private Reached reach(long position, S state) {
                Status log = adapter.log().status(node, state);
                Object members = state instanceof Node raft ? raft.log().configurationAt(log.lastIndex()) : "fixed";
                Reached reached = new Reached(position, state, log, log.leader().equals(Optional.of(node)), members);
                states.put(position, reached);
                return reached;
            }
        };
    }
}
