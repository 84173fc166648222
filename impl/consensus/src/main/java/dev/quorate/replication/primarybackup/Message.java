package dev.quorate.replication.primarybackup;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import java.util.Set;

/** The messages between nodes. A message goes to every node in {@code to}; each of them may receive it or not. */
public sealed interface Message {
    NodeId from();

    Set<NodeId> to();

    int index();

    /** The last command in the primary's log, and its index. */
    record Copy(NodeId from, Set<NodeId> to, int index, Command command) implements Message {
        public Copy {
            to = Set.copyOf(to);
        }
    }

    /** The sender's log is equal to the primary's up to this index. */
    record Copied(NodeId from, Set<NodeId> to, int index) implements Message {
        public Copied {
            to = Set.copyOf(to);
        }
    }
}
