package dev.quorate.suite.paxos;

import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.paxos.fast.Event;
import dev.quorate.paxos.fast.FastPaxos;
import dev.quorate.paxos.fast.Message;
import dev.quorate.paxos.fast.Node;
import java.util.Set;

/** {@link FastPaxos} and {@code specs/paxos/FastPaxos.tla}. */
public final class FastPaxosBinding extends Binding<Node, Event, Message> {
    public FastPaxosBinding() {
        super("fast-paxos", Node.class, Event.class, Message.class, FastPaxosBinding::code);
    }

    /** The protocol, with the usual quorums if the constants do not say how large they are. */
    private static FastPaxos code(Constants given) {
        Set<NodeId> coordinators = given.role("CoordinatorSet");
        Set<NodeId> acceptors = given.role("Acceptor");
        Set<NodeId> learners = given.role("Learners");
        return given.has("FastQuorum")
                ? new FastPaxos(
                        coordinators,
                        acceptors,
                        learners,
                        given.number("ClassicQuorum", 0),
                        given.number("FastQuorum", 0))
                : FastPaxos.ofMajorities(coordinators, acceptors, learners);
    }

    @Override
    public Simulation<Node, Event, ?> simulation(Constants constants) {
        return simulated(FastPaxosTiming::new)
                // Clients write straight to acceptors.
                .serving(new ClientService.Decision<>(s -> s.learner().learned(), true))
                .ghost(
                        VoteGhost.INITIAL,
                        (ghost, node, before, event, after) -> ghost.after(
                                node,
                                after.request(),
                                after.acceptor().ballot(),
                                after.acceptor().value()))
                .step(
                        "Stability",
                        (before, event, after) -> event instanceof Event.Restart
                                || before.learner().learned().isEmpty()
                                || before.learner()
                                        .learned()
                                        .equals(after.learner().learned()))
                .step(
                        "BallotMonotonic",
                        (before, event, after) ->
                                after.acceptor().promised() >= before.acceptor().promised()
                                        && after.coordinator().ballot()
                                                >= before.coordinator().ballot())
                .checking(VoteGhost.consensus(s -> s.learner().learned(), code(constants)::isQuorum))
                .invariant(
                        "OneValuePerClassicBallot",
                        m -> !m.changesGhost() || m.ghost().hasOneValuePerBallot(ballot -> !FastPaxos.isFast(ballot)))
                .invariant(
                        "OneVotePerBallot", m -> !m.changesGhost() || m.ghost().hasOneVotePerBallot())
                .counting(
                        "values learned in a fast ballot",
                        (before, event, after) -> learns(before, after)
                                && event instanceof Event.Receive receive
                                && FastPaxos.isFast(receive.message().ballot()))
                .counting("values learned in a classic ballot", (before, event, after) -> learns(before, after))
                .counting(
                        "collisions recovered from",
                        (before, event, after) -> event instanceof Event.Receive receive
                                && receive.message() instanceof Message.Accepted
                                && after.coordinator().ballot()
                                        > before.coordinator().ballot())
                .counting(
                        "votes for another value",
                        (before, event, after) -> before.acceptor().ballot() > 0
                                && !before.acceptor()
                                        .value()
                                        .equals(after.acceptor().value()));
    }

    private static boolean learns(Node before, Node after) {
        return before.learner().learned().isEmpty() && after.learner().learned().isPresent();
    }
}
