package dev.quorate.suite.zab;

import static dev.quorate.zab.Phase.BROADCAST;
import static dev.quorate.zab.Phase.ELECTION;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ChannelRules;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.harness.binding.Simulation.Property;
import dev.quorate.zab.Event;
import dev.quorate.zab.Message;
import dev.quorate.zab.Node;
import dev.quorate.zab.Transaction;
import dev.quorate.zab.Zab;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** {@link Zab} and {@code specs/zab/Zab.tla}. */
public final class ZabBinding extends Binding<Node, Event, Message> {
    public ZabBinding() {
        super("zab", Node.class, Event.class, Message.class, constants -> {
            if (constants.nodes("Node").size() < 2) {
                throw new BadInputException("zab needs at least two nodes; try zab-complete");
            }
            return new Zab(constants.nodes("Node"));
        });
    }

    @Override
    public Optional<ChannelRules<Node, Message>> connections() {
        return Optional.of(new ChannelRules<>(
                Message.CEpoch.class,
                Message.NewEpoch.class,
                Set.of("Restart"),
                Optional.of(new ChannelRules.Alone<>("phase", Node::phase, ELECTION))));
    }

    @Override
    public Simulation<Node, Event, ?> simulation(Constants constants) {
        return simulated(() -> new TextbookTiming(constants.nodes()))
                .serving(new ClientService.Log<>(
                        s -> ClientService.view(List.of(), s.history(), s.lastCommitted(), Transaction::command)))
                .ghost(
                        new ZabGhost(List.of(), Set.of()),
                        (ghost, node, before, event, after) -> ghost.after(node, before, after))
                .checking(List.of(new Property<>(ZabProperties.NAMES, false, ZabProperties::broken)))
                .counting(
                        "leaders established",
                        (before, event, after) -> leads(event.node(), after) && before.phase() != BROADCAST)
                .counting(
                        "leaders that gave up",
                        (before, event, after) ->
                                leads(event.node(), before) && !after.leader().equals(before.leader()))
                .counting(
                        "histories cut",
                        (before, event, after) ->
                                after.history().size() < before.history().size());
    }

    /** Whether a node is an established leader. */
    private static boolean leads(NodeId node, Node s) {
        return s.phase() == BROADCAST && s.leader().equals(Optional.of(node));
    }
}
