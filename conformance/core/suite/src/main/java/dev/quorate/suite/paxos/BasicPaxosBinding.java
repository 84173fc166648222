package dev.quorate.suite.paxos;

import dev.quorate.core.NodeId;
import dev.quorate.core.Quorum;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.paxos.basic.BasicPaxos;
import dev.quorate.paxos.basic.Event;
import dev.quorate.paxos.basic.Message;
import dev.quorate.paxos.basic.Node;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** {@link BasicPaxos} and {@code specs/paxos/BasicPaxos.tla}. */
public final class BasicPaxosBinding extends Binding<Node, Event, Message> {
    public BasicPaxosBinding() {
        super(
                "basic-paxos",
                Node.class,
                Event.class,
                Message.class,
                constants -> new BasicPaxos(
                        role(constants, "ProposerSet", 'p'), acceptors(constants), role(constants, "Learners", 'l')));
    }

    /**
     * The nodes with a role. If no constant names them, every node has every role, unless the nodes have names such as
     * p1, a1 and l1: proposers, acceptors and, optionally, learners. {@code TraceBasicPaxos.tla} has the same rule.
     */
    private static Set<NodeId> role(Constants constants, String name, char initial) {
        Set<NodeId> nodes = new TreeSet<>(constants.role(name));
        Set<Character> initials = nodes.stream().map(BasicPaxosBinding::initial).collect(Collectors.toSet());
        if (!constants.has(name) && (initials.equals(Set.of('p', 'a')) || initials.equals(Set.of('p', 'a', 'l')))) {
            nodes.removeIf(node -> initial(node) != initial);
        }
        return nodes;
    }

    /** Only a letter before a digit names a role, so that paris and athens are ordinary nodes. */
    private static char initial(NodeId node) {
        return node.name().matches("[pal][0-9].*") ? node.name().charAt(0) : '?';
    }

    private static Set<NodeId> acceptors(Constants constants) {
        return role(constants, "Acceptor", 'a');
    }

    @Override
    public Simulation<Node, Event, ?> simulation(Constants constants) {
        Set<NodeId> acceptors = acceptors(constants);
        return simulated(BasicPaxosTiming::new)
                .serving(new ClientService.Decision<>(s -> s.learner().learned(), false))
                .ghost(
                        VoteGhost.INITIAL,
                        (ghost, node, before, event, after) -> ghost.after(
                                node,
                                after.proposer().request(),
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
                                        && after.proposer().ballot()
                                                >= before.proposer().ballot())
                .checking(VoteGhost.consensus(
                        s -> s.learner().learned(), (ballot, members) -> Quorum.isMajority(members, acceptors)))
                .invariant(
                        "OneValuePerBallot", m -> !m.changesGhost() || m.ghost().hasOneValuePerBallot(ballot -> true))
                .counting(
                        "ballots after the first",
                        (before, event, after) -> event instanceof Event.StartBallot
                                && before.proposer().ballot() > 0)
                .counting(
                        "own value learned",
                        (before, event, after) -> learns(before, after)
                                && after.proposer()
                                        .request()
                                        .equals(after.learner().learned()))
                .counting("another's value learned", (before, event, after) -> learns(before, after))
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
