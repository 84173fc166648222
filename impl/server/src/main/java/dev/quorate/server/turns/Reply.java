package dev.quorate.server.turns;

import dev.quorate.core.NodeId;
import java.util.Optional;

/** A replica's reply to a client's request. */
public sealed interface Reply {

    /** The current state. It includes all commands that were acknowledged before the request. */
    record Current(Object state) implements Reply {}

    /** The replica has started the leadership transfer. */
    record Begun() implements Reply {}

    /**
     * The request had no effect, because this replica could not act as the leader.
     *
     * @param leader the current leader, if known; this replica itself, if it leads but could not do what was asked
     */
    record NotLeader(Optional<NodeId> leader) implements Reply {}

    /** The request was refused and had no effect. */
    record Refused(String why) implements Reply {}
}
