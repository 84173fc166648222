package dev.quorate.replication.majority;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import java.util.Optional;
import java.util.Set;

/**
 * The messages between nodes. A message goes to every node in {@code to}; each of them may receive it or not.
 * {@code operation} is the number of the operation that the message belongs to; each node numbers its own operations.
 */
public sealed interface Message {
    NodeId from();

    Set<NodeId> to();

    int operation();

    /** Asks the receivers to store a value. */
    record Write(NodeId from, Set<NodeId> to, int operation, Command value) implements Message {
        public Write {
            to = Set.copyOf(to);
        }
    }

    /** The sender has accepted that write or a later one of the same node. */
    record Ack(NodeId from, Set<NodeId> to, int operation) implements Message {
        public Ack {
            to = Set.copyOf(to);
        }
    }

    /** Asks which value the receivers store. */
    record Read(NodeId from, Set<NodeId> to, int operation) implements Message {
        public Read {
            to = Set.copyOf(to);
        }
    }

    /** Reports the value that the sender stores. */
    record Reply(NodeId from, Set<NodeId> to, int operation, Optional<Command> value) implements Message {
        public Reply {
            to = Set.copyOf(to);
        }
    }
}
