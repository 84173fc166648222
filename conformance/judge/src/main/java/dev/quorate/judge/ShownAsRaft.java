package dev.quorate.judge;

import dev.quorate.raft.Message;
import dev.quorate.raft.Node;
import java.util.Optional;

/** An adapter whose code has the fields and messages of our own Raft, as in the exercise. Its pages show these, and not its facts. */
public interface ShownAsRaft {
    /** The present state of the node. */
    Node state();

    /** What the code has sent; empty if this message is only the adapter's. */
    Optional<Message> message(Object sent);
}
