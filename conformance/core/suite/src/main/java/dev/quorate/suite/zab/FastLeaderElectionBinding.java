package dev.quorate.suite.zab;

import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClusterStep;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.zab.election.Event;
import dev.quorate.zab.election.FastLeaderElection;
import dev.quorate.zab.election.Message;
import dev.quorate.zab.election.Node;
import dev.quorate.zab.election.Stand;
import dev.quorate.zab.election.State;
import dev.quorate.zab.election.Vote;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** {@link FastLeaderElection} and {@code specs/zab/FastLeaderElection.tla}. */
public final class FastLeaderElectionBinding extends Binding<Node, Event, Message> {
    public FastLeaderElectionBinding() {
        super(
                "fast-leader-election",
                Node.class,
                Event.class,
                Message.class,
                constants -> new FastLeaderElection(constants.role("ServerSet")));
    }

    @Override
    public Simulation<Node, Event, ?> simulation(Constants constants) {
        return simulated(() -> new FastLeaderElectionTiming(Set.copyOf(constants.nodes())))
                .ghost(VoteGhost.INITIAL, (ghost, node, before, event, after) -> ghost.after(node, after))
                .step(
                        "VoteMonotonic",
                        (before, event, after) -> !before.isLooking()
                                || !after.isLooking()
                                || after.round() != before.round()
                                || after.vote()
                                                .orElseThrow()
                                                .compareTo(before.vote().orElseThrow())
                                        >= 0)
                .step(
                        "RoundMonotonic",
                        (before, event, after) -> after.state() != State.LOOKING
                                || after.round() >= before.round()
                                || event instanceof Event.Restart)
                .invariant("VoteOrderIsTotal", m -> m.after().vote().stream().allMatch(vote -> isTotal(m, vote)))
                .invariant(
                        "Validity",
                        m -> m.after().vote().equals(m.before().vote())
                                || m.after().vote().stream().allMatch(m.ghost()::isFromItsLeader))
                .invariant(
                        "LatestHistory",
                        m -> !m.after().isLooking()
                                || !new Vote(
                                                m.node(),
                                                m.after().epoch(),
                                                m.after().zxid())
                                        .isOfLaterHistoryThan(m.after().vote().orElseThrow()))
                .invariant(
                        "LeadersLead",
                        m -> !hasDecided(m)
                                || (m.after().state() == State.LEADING)
                                        == vote(m).leader().equals(m.node()))
                .invariant(
                        "QuorumSupport",
                        m -> !hasDecided(m)
                                || isMajority(
                                        m, m.ghost().voters(m.names(), m.after().round(), vote(m))))
                .invariant("JoinsALeader", m -> !hasDecided(m) || joinsALeader(m))
                .counting(
                        "leaders elected",
                        (before, event, after) ->
                                event instanceof Event.Decide && decides(before, after, State.LEADING))
                .counting(
                        "followers elected",
                        (before, event, after) ->
                                event instanceof Event.Decide && decides(before, after, State.FOLLOWING))
                .counting("followers joined", (before, event, after) -> decides(before, after, State.FOLLOWING))
                .counting(
                        "rounds caught up with",
                        (before, event, after) ->
                                before.isLooking() && after.isLooking() && after.round() > before.round())
                .until(FastLeaderElectionBinding::isLeaderFollowed);
    }

    private static boolean decides(Node before, Node after, State state) {
        return before.isLooking() && after.state() == state;
    }

    private static boolean hasDecided(ClusterStep<Node, Event, VoteGhost> m) {
        return m.after().vote().isPresent() && m.after().state() != State.LOOKING;
    }

    private static Vote vote(ClusterStep<Node, Event, VoteGhost> m) {
        return m.after().vote().orElseThrow();
    }

    private static boolean isMajority(ClusterStep<Node, Event, VoteGhost> m, Set<NodeId> members) {
        return 2 * members.size() > m.names().size();
    }

    private static boolean isTotal(ClusterStep<Node, Event, VoteGhost> m, Vote vote) {
        return m.nodes().stream()
                .flatMap(node -> node.vote().stream())
                .allMatch(other -> other.equals(vote)
                        ? vote.compareTo(other) == 0
                        : Integer.signum(vote.compareTo(other)) * Integer.signum(other.compareTo(vote)) < 0);
    }

    /** A server follows a leader that a quorum supports, as far as it knows, or one that leads already. */
    private static boolean joinsALeader(ClusterStep<Node, Event, VoteGhost> m) {
        Node before = m.before();
        return before.state() != State.LOOKING
                || m.after().state() != State.FOLLOWING
                || (before.vote().equals(m.after().vote())
                        && 2
                                        * (before.supporters().size()
                                                + (before.supporters().contains(m.node()) ? 0 : 1))
                                > m.names().size())
                || m.ghost()
                        .allLeaders()
                        .contains(new Stand(vote(m).leader(), m.after().round(), vote(m)));
    }

    /** The spec's LeaderFollowed: one server leads, and all others follow it. */
    private static boolean isLeaderFollowed(List<Node> states) {
        return states.stream().anyMatch(s -> s.state() == State.LEADING)
                && states.stream()
                                .map(s -> s.state() == State.LOOKING
                                        ? Optional.<NodeId>empty()
                                        : s.vote().map(Vote::leader))
                                .distinct()
                                .count()
                        == 1;
    }
}
