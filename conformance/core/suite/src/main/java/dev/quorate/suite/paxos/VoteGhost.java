package dev.quorate.suite.paxos;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.ClusterStep;
import dev.quorate.harness.binding.Simulation.Property;
import dev.quorate.paxos.Vote;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.pcollections.HashTreePSet;
import org.pcollections.PSet;

/**
 * The ghost variables of {@code BasicPaxos.tla} and {@code FastPaxos.tla}, and the properties that both specs have.
 *
 * @param asked the values that clients have asked for
 * @param allVotes all votes ever cast
 */
public record VoteGhost(PSet<Command> asked, PSet<Vote> allVotes) {
    /** Nobody has asked or voted. */
    public static final VoteGhost INITIAL = new VoteGhost(HashTreePSet.empty(), HashTreePSet.empty());

    /**
     * The ghosts after a step of node {@code n}.
     *
     * @param request the value that clients have asked the node for
     * @param ballot the ballot of its latest vote
     * @param value the value of its latest vote
     */
    @SuppressWarnings("ReferenceEquality")
    public VoteGhost after(NodeId n, Optional<Command> request, int ballot, Optional<Command> value) {
        PSet<Command> requests = request.map(asked::plus).orElse(asked);
        PSet<Vote> votes = value.map(v -> allVotes.plus(Vote.of(n, ballot, v))).orElse(allVotes);
        return requests == asked && votes == allVotes ? this : new VoteGhost(requests, votes);
    }

    /**
     * Nontriviality and Agreement.
     *
     * @param learned the value that a node has learned
     * @param isQuorum whether a set of acceptors is a quorum of a ballot
     */
    public static <S, E> List<Property<S, E, VoteGhost>> consensus(
            Function<S, Optional<Command>> learned, BiPredicate<Integer, Set<NodeId>> isQuorum) {
        return List.of(new Property<>(
                List.of("Nontriviality", "Agreement"),
                false,
                m -> !m.changesGhost() && learned.apply(m.before()).equals(learned.apply(m.after()))
                        ? Optional.empty()
                        : broken(m, learned, isQuorum)));
    }

    private static <S> Optional<String> broken(
            ClusterStep<S, ?, VoteGhost> m,
            Function<S, Optional<Command>> learned,
            BiPredicate<Integer, Set<NodeId>> isQuorum) {
        Set<Command> asked = m.ghost().asked;
        Set<Command> chosen = new HashSet<>();
        m.ghost().allVotes.stream()
                .collect(groupingBy(Vote::ballot, groupingBy(Vote::value, mapping(Vote::acceptor, toSet()))))
                .forEach((ballot, values) -> values.forEach((value, voters) -> {
                    if (isQuorum.test(ballot, voters)) {
                        value.ifPresent(chosen::add);
                    }
                }));
        Set<Command> known =
                m.nodes().stream().map(learned).flatMap(Optional::stream).collect(toSet());
        if (!asked.containsAll(chosen) || !asked.containsAll(known)) {
            return Optional.of("Nontriviality");
        }
        return chosen.size() > 1 || !chosen.containsAll(known) ? Optional.of("Agreement") : Optional.empty();
    }

    /** Whether all votes of a ballot are for one value, in each ballot that passes the test. */
    public boolean hasOneValuePerBallot(IntPredicate ballots) {
        Map<Integer, Optional<Command>> values = new HashMap<>();
        return allVotes.stream()
                .filter(vote -> ballots.test(vote.ballot()))
                .allMatch(vote -> values.computeIfAbsent(vote.ballot(), ballot -> vote.value())
                        .equals(vote.value()));
    }

    /** Whether no acceptor votes for two values in a ballot. */
    public boolean hasOneVotePerBallot() {
        return allVotes.stream()
                        .map(vote -> List.of(vote.acceptor(), vote.ballot()))
                        .distinct()
                        .count()
                == allVotes.size();
    }
}
