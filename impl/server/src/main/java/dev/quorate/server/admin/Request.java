package dev.quorate.server.admin;

import dev.quorate.core.NodeId;
import dev.quorate.server.wire.Utf8;

/** A request of an operator to a server. */
public sealed interface Request {
    /** Asks for the server's status. */
    record Status() implements Request {}

    /** Asks for the members of the cluster. */
    record Members() implements Request {}

    /** Asks a new server to found the cluster with this code. Repeat it until it is answered with {@link Response.Begun}. */
    record Found(@Utf8 String code) implements Request {}

    /** A step of a change of the members. Each can be repeated. */
    enum MemberStep {
        /** A voter or learner leaves the quorum. */
        LEAVE,
        /** The cluster accepts the data folder of a new server, which then takes part. */
        ADMIT,
        /** A member receives the log, but does not vote yet. */
        LEARN,
        /** A member votes. */
        VOTE,
        /** All servers refuse a server that has left the quorum. */
        FORGET
    }

    /** Asks the leader for one step. It may take some time, or not be possible yet; see {@link Members}. */
    record ChangeMember(NodeId member, MemberStep step) implements Request {}

    /** Asks the leader to transfer the leadership to another server. */
    record Transfer(NodeId to) implements Request {}

    /** Asks any server to begin a backup. */
    record BeginBackup() implements Request {}

    /** Asks the same server for the next piece of a backup. Must not be repeated. */
    record ContinueBackup(long number) implements Request {}
}
