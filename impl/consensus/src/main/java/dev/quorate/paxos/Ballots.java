package dev.quorate.paxos;

import dev.quorate.core.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Assigns ballot numbers to proposers so that no two share one: the proposers take turns, in the order of their names.
 * Ballots start at 1; 0 means no ballot. Read it beside {@code specs/paxos/Ballots.tla}.
 *
 * <p>Source: L. Lamport, "Paxos Made Simple" (2001), section 2.5.
 */
public final class Ballots {
    private final List<NodeId> proposers;

    /**
     * The ballots of these proposers.
     *
     * @throws IllegalArgumentException if there is no proposer
     */
    public Ballots(Set<NodeId> proposers) {
        if (proposers.isEmpty()) {
            throw new IllegalArgumentException("there is no proposer");
        }
        this.proposers = List.copyOf(new TreeSet<>(proposers));
    }

    /** The proposer that owns a ballot. */
    public NodeId owner(long ballot) {
        return proposers.get((int) ((ballot - 1) % proposers.size()));
    }

    /**
     * The lowest ballot above {@code ballot} that {@code proposer} owns.
     *
     * @throws IllegalArgumentException if {@code proposer} is not one of the proposers
     */
    public long next(NodeId proposer, long ballot) {
        int rank = proposers.indexOf(proposer);
        if (rank < 0) {
            throw new IllegalArgumentException(proposer + " is not a proposer");
        }
        return ballot + 1 + Math.floorMod(rank - ballot, proposers.size());
    }

    /** The same for the textbook protocols, whose ballots have 32 bits. */
    public int next(NodeId proposer, int ballot) {
        return Math.toIntExact(next(proposer, (long) ballot));
    }
}
