package dev.quorate.replication.abd;

import dev.quorate.core.NodeId;
import java.util.Set;

/**
 * The messages between nodes. A message goes to every node in {@code to}; each of them may receive it or not.
 * {@code operation} is the number of the operation that the message belongs to; each node numbers its own operations.
 */
public sealed interface Message {
    NodeId from();

    Set<NodeId> to();

    int operation();

    /** Query phase: asks which version the receivers store. */
    record Query(NodeId from, Set<NodeId> to, int operation) implements Message {
        public Query {
            to = Set.copyOf(to);
        }
    }

    /** Reports the version that the sender stores. */
    record Report(NodeId from, Set<NodeId> to, int operation, Version version) implements Message {
        public Report {
            to = Set.copyOf(to);
        }
    }

    /** Propagation phase: asks the receivers to store a version. */
    record Propagate(NodeId from, Set<NodeId> to, int operation, Version version) implements Message {
        public Propagate {
            to = Set.copyOf(to);
        }
    }

    /** The sender stores that version or a later one. */
    record Ack(NodeId from, Set<NodeId> to, int operation) implements Message {
        public Ack {
            to = Set.copyOf(to);
        }
    }
}
