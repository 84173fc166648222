package dev.quorate.harness.relay;

import dev.quorate.core.NodeId;
import java.util.Optional;
import java.util.Set;

/** The state of a node: {@code nodes[n]} in {@code Relay.tla}. */
record Node(Optional<NodeId> leader, int number, Set<NodeId> followers) {
    static final Node INITIAL = new Node(Optional.empty(), 0, Set.of());
}
