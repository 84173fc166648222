package dev.quorate.zab.election;

import dev.quorate.core.NodeId;
import java.util.Set;

/** The messages between servers. A message goes to every server in {@code to}; each of them may receive it or not. */
public sealed interface Message {
    NodeId from();

    Set<NodeId> to();

    /** The state, round and vote of the sender. */
    record Notification(NodeId from, Set<NodeId> to, State state, long round, Vote vote) implements Message {
        public Notification {
            to = Set.copyOf(to);
        }
    }
}
