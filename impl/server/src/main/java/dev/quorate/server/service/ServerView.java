package dev.quorate.server.service;

import dev.quorate.server.replica.ReplicaStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** A server and its cluster, as the clients of etcd and ZooKeeper see and change them. */
public interface ServerView {
    /**
     * A member of the cluster.
     *
     * @param address host and port for other servers
     * @param clients host and port for etcd's clients, if this server knows them
     * @param isLearner whether the member does not vote: not yet, or no longer
     */
    record Member(String name, String address, Optional<String> clients, boolean isLearner) {}

    /** The name of the cluster. */
    String cluster();

    /** The random id of the cluster, once it has one. */
    default OptionalLong clusterId() {
        return OptionalLong.empty();
    }

    /** The id of this server. */
    default String id() {
        return status().node().name();
    }

    /** The members, and the servers that are being added or removed. */
    List<Member> members();

    /** The members by this server's log. So they are up to date after a linearizable read. */
    default List<Member> membersInLog() {
        return members();
    }

    /** The address of each member, by its id. */
    default Map<String, String> addresses() {
        return members().stream().collect(Collectors.toMap(Member::name, Member::address));
    }

    /** Whether one of these names is that of a removed server, and none is that of a member. */
    default boolean wasRemoved(Set<String> names) {
        return false;
    }

    /** Like {@link #wasRemoved}, but also true if this server cannot know yet, because it is new or has just started. */
    default boolean mayBeRemoved(Set<String> names) {
        return false;
    }

    /** The names of all removed servers. */
    default Set<String> formerMembers() {
        return Set.of();
    }

    ReplicaStatus status();

    /** See {@link dev.quorate.server.replica.Turns#isImpaired}. */
    default boolean isImpaired() {
        return false;
    }

    /** Whether others refuse this server: it was removed, or waits to be added. */
    default boolean isRefused() {
        return false;
    }

    /** How many other voters are connected to this server, and fully take part. */
    default long followers() {
        return 0;
    }

    /**
     * Adds a server that was started with an empty data folder.
     *
     * @param address where other servers reach it
     * @return completes when it is a member
     */
    CompletableFuture<?> add(String address, boolean isLearner);

    /** Lets a learner vote. */
    CompletableFuture<?> promote(String name);

    /**
     * Changes the members of the cluster. The result is complete when everything is done. It fails with an {@link
     * UnsupportedOperationException} if the protocol cannot do this, and otherwise with the reason.
     *
     * @param joining the ids of servers to add. One that is a member already is replaced, as after a lost disk
     * @param leaving the ids of servers to remove. Those that the leader does not list are skipped
     */
    CompletableFuture<?> change(Set<String> joining, Set<String> leaving);

    /** Lets another server lead. Done when this one has heard that it does. */
    CompletableFuture<?> transfer(String name);
}
