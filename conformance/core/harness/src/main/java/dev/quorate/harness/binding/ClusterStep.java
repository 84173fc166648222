package dev.quorate.harness.binding;

import dev.quorate.core.NodeId;
import java.util.List;
import java.util.function.Predicate;

/**
 * A step that one node of a cluster has just taken.
 *
 * @param names the nodes, in order
 * @param nodes the new states of all nodes; valid only during the call
 * @param index the index of the node that took the step
 * @param before the old state of that node
 * @param ghostBefore the old ghost variables
 * @param ghost the new ghost variables
 */
public record ClusterStep<S, E, G>(
        List<NodeId> names, List<S> nodes, int index, S before, E event, G ghostBefore, G ghost) {
    /** The node that took the step. */
    public NodeId node() {
        return names.get(index);
    }

    /** The new state of that node. */
    public S after() {
        return nodes.get(index);
    }

    /** The new state of any node. */
    public S state(NodeId node) {
        return nodes.get(names.indexOf(node));
    }

    /** Whether the step changes the ghost variables. What a step does not change stays the same object. */
    @SuppressWarnings("ReferenceEquality")
    public boolean changesGhost() {
        return ghost != ghostBefore;
    }

    /** Whether the states of more than half of the nodes are like this. */
    public boolean isAtMajority(Predicate<S> like) {
        return 2 * nodes.stream().filter(like).count() > nodes.size();
    }
}
