package dev.quorate.suite.paxos;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.LogView;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.paxos.multi.Event;
import dev.quorate.paxos.multi.Message;
import dev.quorate.paxos.multi.MultiPaxos;
import dev.quorate.paxos.multi.Node;
import dev.quorate.paxos.multi.Role;
import java.util.Set;

/** {@link MultiPaxos} and {@code specs/paxos/MultiPaxos.tla}. */
public final class MultiPaxosBinding extends Binding<Node, Event, Message> {
    private static final LogView<Node, Command> LOG = new LogView<>(
            Node::ballot, s -> s.role() == Role.LEADER, s -> s.log().size(), s -> 0, Node::log);

    public MultiPaxosBinding() {
        super("multi-paxos", Node.class, Event.class, Message.class, constants -> new MultiPaxos(members(constants)));
    }

    private static Set<NodeId> members(Constants constants) {
        Set<NodeId> members = constants.nodes("Node");
        if (members.size() < 2) {
            throw new BadInputException("multi-paxos needs at least two nodes; try multi-paxos-complete");
        }
        return members;
    }

    @Override
    public Simulation<Node, Event, ?> simulation(Constants constants) {
        return simulated(TextbookTiming::new)
                .serving(new ClientService.Log<>(Node::log))
                .ghost(LogView.Ghost.initial(), LOG.next())
                .step("Nontriviality", MultiPaxosProperties::nontriviality)
                .step("BallotMonotonic", (before, event, after) -> after.ballot() >= before.ballot())
                .step(
                        "LogMonotonic",
                        (before, event, after) ->
                                after.log().size() >= before.log().size() || event instanceof Event.Restart)
                .invariant("OneProposalPerBallot", MultiPaxosProperties::oneProposalPerBallot)
                .invariant("ChosenStays", MultiPaxosProperties::chosenStays)
                .invariant("Consistency", m -> LOG.stateMachineSafety(m, m.ghost()))
                .counting(
                        "elections won with gaps to fill",
                        (before, event, after) -> LOG.wins(before, event, after) && fillsGap(after))
                .counting("elections won", LOG::wins)
                .counting("leaders deposed", LOG::isDeposed);
    }

    private static boolean fillsGap(Node leader) {
        return leader.acks().keySet().stream()
                .anyMatch(slot -> leader.accepted().get(slot).command().equals(MultiPaxos.NO_OP));
    }
}
