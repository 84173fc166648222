package dev.quorate.zab.zookeeper;

import static dev.quorate.core.Sets.filter;
import static dev.quorate.core.Sets.minus;
import static dev.quorate.core.Sets.plus;

import dev.quorate.core.NodeId;
import dev.quorate.core.Quorum;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the largest quorum of servers that all hear each other, so that they can elect a leader among themselves.
 *
 * <p>Suppose that n5 has the best history of five servers, and hears only n1. All adopt its vote, it never learns that it
 * has won, and every later election ends the same way. See {@code quorate bugs server/unreachable-winner}.
 *
 * <p>Each server chooses the best clique that it belongs to. It knows all of these, because their members report to it.
 * All servers order cliques in the same way. So the members of the best one of all agree, and no quorum is left without
 * them. Hazelcast and VoltDB use cliques to decide which servers stay in a cluster (M. Alfatafta et al., "Toward a Generic
 * Fault Tolerance Technique for Partial Network Partitioning", OSDI 2020). Here, the others may still follow.
 */
final class SurvivingClique {
    private static final Comparator<Set<NodeId>> ORDER =
            Comparator.<Set<NodeId>>comparingInt(Set::size).thenComparing(clique -> new TreeSet<>(clique).toString());

    private SurvivingClique() {}

    /**
     * The clique of server n; empty if it belongs to none that is a quorum.
     *
     * @param reports for each other server that n hears, whom that one hears
     */
    static Optional<Set<NodeId>> of(NodeId n, Map<NodeId, Set<NodeId>> reports, Set<NodeId> servers) {
        return best(n, filter(reports.keySet(), p -> reports.get(p).contains(n)), reports, servers);
    }

    /** Each level of the recursion leaves out one server, so its depth is that of a minority. */
    private static Optional<Set<NodeId>> best(
            NodeId n, Set<NodeId> others, Map<NodeId, Set<NodeId>> reports, Set<NodeId> servers) {
        if (!Quorum.isMajority(plus(others, n), servers)) {
            return Optional.empty();
        }
        for (NodeId p : others) {
            for (NodeId q : others) {
                if (!p.equals(q) && !reports.get(p).contains(q)) {
                    return Stream.of(p, q)
                            .flatMap(left -> best(n, minus(others, left), reports, servers).stream())
                            .max(ORDER);
                }
            }
        }
        return Optional.of(plus(others, n));
    }
}
