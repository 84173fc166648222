package dev.quorate.core;

import java.util.Arrays;
import java.util.Set;

/** Majority quorums: sets of more than half of the nodes. Any two of them share a node. */
public final class Quorum {
    private Quorum() {}

    /** Whether {@code members} are more than half of {@code nodes}. */
    public static boolean isMajority(Set<NodeId> members, Set<NodeId> nodes) {
        return 2 * members.size() > nodes.size();
    }

    /**
     * The highest number that a majority of the nodes has reached, such as the log index that a quorum holds. A leader
     * asks for it after every command and every answer, so the cost does not depend on how high the numbers are.
     *
     * @param each the number that each node of the cluster has reached; at least one
     */
    public static long reached(long... each) {
        long[] ascending = each.clone();
        Arrays.sort(ascending);
        return ascending[(ascending.length - 1) / 2];
    }
}
