package dev.quorate.harness.scenario;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.trace.Trace;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.AddressedMessage;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Choice;
import dev.quorate.harness.binding.Cluster;
import dev.quorate.harness.binding.Code;
import dev.quorate.harness.binding.FifoNetwork;
import dev.quorate.harness.binding.Reaction;
import dev.quorate.harness.binding.World;
import dev.quorate.harness.time.Clock;
import dev.quorate.harness.trace.Scenes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Drives a {@link Cluster} as a scenario says, and keeps its states. */
final class PlayedCluster<S, E, M, G> {
    private Cluster<S, E, M, G> cluster;
    private final List<Cluster<S, E, M, G>> history = new ArrayList<>();

    private final Set<String> reported = new HashSet<>();

    /**
     * A step that a node has taken.
     *
     * @param refused whether the event was not possible, so that nothing has happened
     * @param lost the messages that cannot arrive, because their receiver cannot be reached
     * @param violated the name of a property that the step violates, the first time
     * @param state the index of the state after the step
     */
    record Taken<S, E, M>(
            Reaction<S, E, M> reaction,
            boolean refused,
            List<AddressedMessage<NodeId, M>> lost,
            Optional<String> violated,
            int state) {
        NodeId node() {
            return reaction.choice().node();
        }
    }

    PlayedCluster(World<S, E, M, G> world) {
        add(Cluster.initial(world));
    }

    private void add(Cluster<S, E, M, G> next) {
        history.addAll(next.andForced());
        cluster = history.getLast();
    }

    Cluster<S, E, M, G> now() {
        return cluster;
    }

    /** All states so far, as a trace has them. */
    List<Trace.State> trace() {
        return Scenes.of(history, Clock.timers(history));
    }

    /** The number of states so far. */
    int size() {
        return history.size();
    }

    /** The messages that are on their way, oldest first. */
    List<AddressedMessage<NodeId, M>> inTransit() {
        return inTransit(cluster.crashed());
    }

    private List<AddressedMessage<NodeId, M>> inTransit(Set<NodeId> crashed) {
        // If a node crashes, its channel to itself is lost, too, although no connection breaks.
        boolean hasChannels = cluster.transit().network() instanceof FifoNetwork;
        return cluster.transit().letters().stream()
                .filter(letter -> !(hasChannels && crashed.contains(letter.to())))
                .toList();
    }

    /** A message arrives. */
    Taken<S, E, M> deliver(AddressedMessage<NodeId, M> letter) {
        return step(cluster.arrival(letter.to(), letter.message()));
    }

    /** A node takes a step, unless it refuses the event. */
    Taken<S, E, M> step(Choice.AtNode<E, M> choice) {
        Reaction<S, E, M> reaction;
        try {
            reaction = cluster.reaction(choice);
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            throw new BadInputException(Code.thrown(e, cluster.world().protocol()), e);
        }
        if (choice.message().isEmpty()
                && !reaction.hasEffect()
                && !cluster.crashed().contains(choice.node())
                && !Binding.isRestart(choice.event())) {
            return new Taken<>(reaction, true, List.of(), Optional.empty(), size() - 1);
        }
        Cluster<S, E, M, G> next = cluster.after(reaction);
        Optional<String> violated = next.violated().filter(reported::add);
        int state = size();
        add(next);
        List<AddressedMessage<NodeId, M>> left = inTransit();
        List<AddressedMessage<NodeId, M>> lost = reaction.traffic().sent().stream()
                .filter(sent -> !left.contains(new AddressedMessage<>(sent.from(), sent.to(), sent.message())))
                .toList();
        return new Taken<>(reaction, false, lost, violated, state);
    }

    /** A fault happens. Returns the messages that are lost. */
    List<AddressedMessage<NodeId, M>> fault(Choice<E, M> fault) {
        Cluster<S, E, M, G> next = cluster.after(fault);
        List<AddressedMessage<NodeId, M>> lost = new ArrayList<>(inTransit(next.crashed()));
        add(next);
        inTransit().forEach(lost::remove);
        return lost;
    }
}
