package dev.quorate.server.replica;

import dev.quorate.core.NodeId;
import java.util.Set;
import java.util.TreeSet;

/**
 * The members of a cluster, as the protocol counts them.
 *
 * @param voters the members that vote
 * @param learners the members that receive the log but do not vote
 * @param committed whether this configuration is committed, so that the next change may begin
 */
public record Configuration(Set<NodeId> voters, Set<NodeId> learners, boolean committed) {
    /** The part of one server. */
    public enum Role {
        VOTER,
        LEARNER,
        REMOVED
    }

    /** All members, voters and learners. */
    public Set<NodeId> members() {
        Set<NodeId> members = new TreeSet<>(voters);
        members.addAll(learners);
        return members;
    }

    /** Whether it is committed that a server is no member. */
    public boolean excludes(NodeId node) {
        return committed && role(node) == Role.REMOVED;
    }

    /** The role of a server. */
    public Role role(NodeId node) {
        return voters.contains(node) ? Role.VOTER : learners.contains(node) ? Role.LEARNER : Role.REMOVED;
    }
}
