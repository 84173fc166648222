package dev.quorate.server.admin;

import dev.quorate.core.NodeId;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.turns.Configuration;
import dev.quorate.server.wire.Utf8;
import java.util.List;
import java.util.Optional;

/** A server's response to an operator. */
public sealed interface Response {
    /**
     * The status of the server.
     *
     * @param connected the peers that it is connected to
     * @param trouble why the server does not take part in the cluster, or why others refuse it; empty if all is well
     * @param joined whether it takes part
     * @param load how much it has done
     */
    record ServerStatus(
            ReplicaStatus status,
            List<NodeId> connected,
            @Utf8 String version,
            @Utf8 String trouble,
            boolean joined,
            Load load)
            implements Response {
        /** The server's role in the cluster. */
        public String role() {
            return joined ? status.leads() ? "leader" : "follower" : "waiting to join";
        }
    }

    /**
     * How much a server has done. Two of these, taken one after the other, give its speed in between.
     *
     * @param operations the reads and writes that it has answered since it started
     * @param nanos the time that these took, all together
     * @param diskBytes the size of its data folder
     */
    record Load(long operations, long nanos, long diskBytes) {}

    /** The server has started the leadership transfer, or a change of the members. */
    record Begun() implements Response {}

    /** The server could found a cluster, but that has another code than the request. */
    record OtherCode(@Utf8 String code) implements Response {}

    /** The server has begun a backup, which has this number there. */
    record BackupBegun(long number) implements Response {}

    /**
     * The next piece of a backup.
     *
     * @param bytes one character for each byte; empty at the end
     */
    record BackupPiece(String bytes) implements Response {}

    /**
     * The members of the cluster.
     *
     * @param fixed whether the protocol cannot add or remove members
     * @param committed whether the last change is committed, so that the next one may begin
     */
    record Members(boolean fixed, boolean committed, List<MemberStatus> members) implements Response {}

    /** The leader's knowledge about a member, or about a server that wants to be one. */
    record MemberStatus(NodeId id, @Utf8 String address, Configuration.Role role, Condition condition) {}

    /** The present condition of a server. */
    enum Condition {
        CONNECTED,
        AWAY,
        /** It has a new data folder, and waits until somebody adds or replaces it. */
        NEW,
        /** It was added or replaced, but does not take part yet. Or its disk is full, or hangs. */
        JOINING,
        /** The roster has no data folder for it: it votes or learns without one, or a change is not saved yet. */
        UNKNOWN
    }

    /**
     * The request had no effect, because this server is not the leader.
     *
     * @param leader the current leader, if the server knows it
     */
    record NotLeader(Optional<Member> leader) implements Response {}

    /**
     * A server of the cluster.
     *
     * @param address such as {@code 127.0.0.1:7101}
     */
    record Member(NodeId node, @Utf8 String address) {}

    /** Why a request was refused. */
    enum Cause {
        /** Retry later, or on another server. */
        NOT_NOW,
        /** Invalid request. Do not retry it. */
        INVALID
    }

    /** The request was refused and had no effect. */
    record Refused(Cause cause, @Utf8 String why) implements Response {}
}
