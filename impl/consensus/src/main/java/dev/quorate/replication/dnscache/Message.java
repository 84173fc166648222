package dev.quorate.replication.dnscache;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import java.util.Optional;

/** The messages between nodes. */
public sealed interface Message {
    NodeId from();

    NodeId to();

    int at();

    /**
     * A resolver asks for the value.
     *
     * @param at the resolver's clock
     */
    record Query(NodeId from, NodeId to, int at) implements Message {}

    /**
     * The authority answers.
     *
     * @param at the time in the query
     * @param value the value; empty if nothing was written yet
     */
    record Response(NodeId from, NodeId to, int at, Optional<Command> value) implements Message {}
}
