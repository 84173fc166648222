package dev.quorate.replication.gossip;

import java.util.Set;

/**
 * The state of one node: the spec's {@code nodes[n]}. All of it is durable: it must be on disk before a write is
 * answered.
 *
 * @param versions the node's copy of the value
 */
public record Node(Set<Version> versions) {
    public Node {
        versions = Set.copyOf(versions);
    }
}
