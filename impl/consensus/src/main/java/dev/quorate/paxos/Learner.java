package dev.quorate.paxos;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A learner of Basic and Fast Paxos. It collects the acceptors' votes, and learns a value once a quorum has voted for
 * it in one ballot. Read it beside {@code specs/paxos/Learner.tla}.
 *
 * <p>Source: L. Lamport, "Paxos Made Simple" (2001), section 2.3.
 *
 * @param votes the latest known vote of each acceptor; empty once a value is learned
 * @param learned the chosen value, once this learner knows it
 */
public record Learner(Set<Vote> votes, Optional<Command> learned) {
    /** A learner that has received no votes. */
    public static final Learner INITIAL = new Learner(Set.of(), Optional.empty());

    public Learner {
        votes = Set.copyOf(votes);
    }

    /**
     * This learner after it has received a vote.
     *
     * @param isQuorum whether these acceptors are a quorum of the vote's ballot
     */
    public Learner learn(Vote vote, Predicate<Set<NodeId>> isQuorum) {
        if (learned.isPresent()) {
            return this;
        }
        boolean stale =
                votes.stream().anyMatch(v -> v.acceptor().equals(vote.acceptor()) && v.ballot() >= vote.ballot());
        Set<Vote> heard = stale ? votes : latest(votes, vote);
        Set<NodeId> agreed = heard.stream()
                .filter(v -> v.ballot() == vote.ballot() && v.value().equals(vote.value()))
                .map(Vote::acceptor)
                .collect(Collectors.toSet());
        return isQuorum.test(agreed) ? new Learner(Set.of(), vote.value()) : new Learner(heard, learned);
    }

    /** Adds a vote, in place of the same acceptor's earlier one. */
    public static Set<Vote> latest(Set<Vote> votes, Vote vote) {
        Set<Vote> latest = new HashSet<>(votes);
        latest.removeIf(v -> v.acceptor().equals(vote.acceptor()));
        latest.add(vote);
        return latest;
    }
}
