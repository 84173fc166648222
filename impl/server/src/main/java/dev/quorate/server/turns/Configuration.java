package dev.quorate.server.turns;

import dev.quorate.core.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The members of a cluster, as the protocol counts them: nodes, not servers; see {@link NodeNames}.
 *
 * @param voters the members that vote
 * @param learners the members that receive the log but do not vote
 * @param committed whether this configuration is committed, and no further change has begun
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

    /** This configuration, which does not count as committed if a newer one has other members. */
    public Configuration before(Configuration newer) {
        return hasMembersOf(newer) ? this : new Configuration(voters, learners, false);
    }

    public boolean hasMembersOf(Configuration other) {
        return voters.equals(other.voters) && learners.equals(other.learners);
    }

    public boolean contains(NodeId node) {
        return voters.contains(node) || learners.contains(node);
    }

    /** The members that are data folders of a server, including lost ones. */
    public List<NodeId> nodesOf(NodeId server) {
        return members().stream()
                .filter(node -> NodeNames.server(node).equals(server))
                .toList();
    }

    /** Whether it is committed that no data folder of a server is a member. */
    public boolean excludes(NodeId server) {
        return committed && role(server) == Role.REMOVED;
    }

    /** The role of a server. */
    public Role role(NodeId server) {
        List<NodeId> nodes = nodesOf(server);
        return nodes.isEmpty() ? Role.REMOVED : nodes.stream().anyMatch(voters::contains) ? Role.VOTER : Role.LEARNER;
    }
}
