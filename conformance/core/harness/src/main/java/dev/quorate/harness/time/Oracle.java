package dev.quorate.harness.time;

import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Choice.AtNode;
import dev.quorate.harness.binding.Cluster;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Names the leader for a protocol that leaves this to an oracle, as Zab does in its event {@code Elect}. Its timers
 * guess at random. Without randomness they would name the same server for ever, even one that has crashed.
 */
final class Oracle<S, E, M> {
    /** The leader that each node has named last, unless the node has given up since. */
    private final Map<NodeId, NodeId> named = new HashMap<>();

    void saw(AtNode<E, M> step) {
        if (Clock.isTimeout(step.event())) {
            named.remove(step.node());
        }
        leader(step).ifPresent(leader -> named.put(step.node(), leader));
    }

    /** Whether an event may happen. A node names a leader that it can reach, and joins its neighbours if they have one. */
    boolean allows(AtNode<E, M> step, Cluster<S, E, M, ?> cluster) {
        Optional<NodeId> leader = leader(step);
        if (leader.isEmpty()) {
            return true;
        }
        List<NodeId> reached = cluster.reached(step.node());
        List<NodeId> votes = reached.stream()
                .filter(node -> !node.equals(step.node()))
                .map(named::get)
                .filter(other -> other != null && reached.contains(other))
                .toList();
        return votes.stream()
                .max(Comparator.comparingLong(
                        candidate -> votes.stream().filter(candidate::equals).count()))
                .map(leader.get()::equals)
                .orElse(reached.contains(leader.get()));
    }

    private Optional<NodeId> leader(AtNode<E, M> step) {
        return step.event().getClass().getSimpleName().equals("Elect")
                ? Optional.of((NodeId) Binding.arguments(step.event()).get(1))
                : Optional.empty();
    }
}
