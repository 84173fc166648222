package dev.quorate.zab.zookeeper;

import static dev.quorate.core.Sets.filter;
import static dev.quorate.core.Sets.minus;
import static dev.quorate.core.Sets.plus;
import static java.util.Objects.requireNonNull;

import dev.quorate.core.NodeId;
import dev.quorate.core.Quorum;
import dev.quorate.zab.zookeeper.ServerMessage.Connectivity;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds a quorum of servers that all hear each other, so that they can elect a leader among themselves.
 *
 * <p>Suppose that n5 has the best history of five servers, and hears only n1. All adopt its vote, it never learns that it
 * has won, and every later election ends the same way. See {@code quorate bugs server/unreachable-winner}.
 *
 * <p>Or suppose that all hear n5, but it is so far away that they give up before it is established. Again it wins every
 * time. So a clique is better if its worst member has failed less often as a leader. Then the larger one is better. This is
 * the counter of M. Aguilera et al., "On Implementing Omega with Weak Reliability and Synchrony Assumptions" (PODC 2003),
 * except that each server counts its own failures.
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
     * @param failures the number that n reports itself
     * @param reports the last report of each other server that n hears
     */
    static Optional<Set<NodeId>> of(NodeId n, long failures, Map<NodeId, Connectivity> reports, Set<NodeId> servers) {
        Set<NodeId> linked = filter(
                reports.keySet(), p -> requireNonNull(reports.get(p)).heard().contains(n));
        return Stream.concat(
                        Stream.of(failures),
                        reports.values().stream().map(Connectivity::failures).filter(more -> more > failures))
                .distinct()
                .sorted()
                .map(limit -> filter(linked, p -> requireNonNull(reports.get(p)).failures() <= limit))
                .flatMap(others -> largest(n, others, reports, servers).stream())
                .findFirst();
    }

    /** Each level of the recursion leaves out one server, so its depth is that of a minority. */
    private static Optional<Set<NodeId>> largest(
            NodeId n, Set<NodeId> others, Map<NodeId, Connectivity> reports, Set<NodeId> servers) {
        if (!Quorum.isMajority(plus(others, n), servers)) {
            return Optional.empty();
        }
        for (NodeId p : others) {
            for (NodeId q : others) {
                if (!p.equals(q) && !requireNonNull(reports.get(p)).heard().contains(q)) {
                    return Stream.of(p, q)
                            .flatMap(left -> largest(n, minus(others, left), reports, servers).stream())
                            .max(ORDER);
                }
            }
        }
        return Optional.of(plus(others, n));
    }
}
