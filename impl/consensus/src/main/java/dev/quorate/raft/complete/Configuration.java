package dev.quorate.raft.complete;

import static dev.quorate.core.Sets.minus;
import static dev.quorate.core.Sets.plus;

import dev.quorate.core.NodeId;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * The members of a cluster, as in {@code specs/raft/Configurations.tla}.
 *
 * @param voters the members that vote; more than half of them are a quorum
 * @param learners the members that receive the log but count in no quorum
 */
public record Configuration(Set<NodeId> voters, Set<NodeId> learners) {
    /** The role of a node in a configuration. */
    public enum Membership {
        VOTER,
        LEARNER,
        REMOVED
    }

    public Configuration {
        // Sorted, so that equal runs produce equal bytes.
        voters = Collections.unmodifiableSet(new TreeSet<>(voters));
        learners = Collections.unmodifiableSet(new TreeSet<>(learners));
    }

    /** All members, voters and learners. */
    public Set<NodeId> members() {
        Set<NodeId> members = new TreeSet<>(voters);
        members.addAll(learners);
        return members;
    }

    /** Whether these nodes include more than half of the voters. */
    public boolean isQuorum(Set<NodeId> nodes) {
        int count = 0;
        for (NodeId voter : voters) {
            count += nodes.contains(voter) ? 1 : 0;
        }
        return 2 * count > voters.size();
    }

    /** This configuration after one node has got another role. */
    public Configuration with(NodeId node, Membership as) {
        return new Configuration(
                changed(voters, node, as == Membership.VOTER), changed(learners, node, as == Membership.LEARNER));
    }

    private static Set<NodeId> changed(Set<NodeId> nodes, NodeId node, boolean isIn) {
        return isIn ? plus(nodes, node) : minus(nodes, node);
    }
}
