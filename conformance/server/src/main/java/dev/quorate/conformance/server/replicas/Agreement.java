package dev.quorate.conformance.server.replicas;

import dev.quorate.core.NodeId;
import dev.quorate.harness.simulation.Violation;
import dev.quorate.server.replica.AppliedState;
import dev.quorate.summary.StateSummary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Checks that all servers are in the same state after the same log entry, even if some have received a snapshot. It also
 * knows the latest state that any of them has reached.
 */
final class Agreement {
    private final Map<Long, Reached> states = new HashMap<>();
    private final List<Consumer<Object>> observers = new ArrayList<>();
    private long index;
    private long revision;

    private record Reached(NodeId node, StateSummary summary) {}

    /** Calls back with the replicated state whenever a server has come further than all before it. */
    void observe(Consumer<Object> observer) {
        observers.add(observer);
    }

    /** A server has finished a turn. */
    void reached(NodeId node, AppliedState<?, ?> machine) {
        if (machine.isLoading()) {
            return;
        }
        long applied = machine.applied();
        Reached known = states.putIfAbsent(applied, new Reached(node, machine.summary()));
        if (known != null && !known.summary().equals(machine.summary())) {
            throw new Violation(
                    "StateMachineSafety",
                    "two servers differ after log entry %,d".formatted(applied),
                    "%s has %s; %s had %s".formatted(node, machine.summary(), known.node(), known.summary()));
        }
        if (applied > index) {
            index = applied;
            Object state = machine.state();
            revision = state instanceof dev.quorate.etcd.State keys
                    ? keys.revision()
                    : ((dev.quorate.zookeeper.State) state).zxid();
            observers.forEach(observer -> observer.accept(state));
        }
    }

    /** The latest revision of etcd's keys, or zxid of ZooKeeper's tree, at any server. */
    long revision() {
        return revision;
    }
}
