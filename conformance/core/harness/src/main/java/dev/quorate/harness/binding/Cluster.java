package dev.quorate.harness.binding;

import static dev.quorate.core.Sets.difference;
import static dev.quorate.core.Sets.minus;
import static dev.quorate.core.Sets.plus;

import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.harness.binding.Choice.AtNode;
import dev.quorate.harness.binding.Network.Break;
import dev.quorate.harness.binding.Network.Incident;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An immutable state of a cluster whose nodes run the Java code. The safety properties are checked in each step.
 *
 * <p>A cluster has no time and no randomness. Its user makes each {@link Choice}: the simulator draws it, a scenario
 * names it, and a reader of the viewer clicks on it.
 *
 * @param states the states of the nodes, in order
 * @param ghost the variables that a spec keeps only for its properties
 * @param crashed the nodes that have crashed. To the specs, such a node is one that does nothing until it restarts
 * @param cut the pairs of nodes that cannot reach each other
 * @param cause the choice that has led to this state; empty at first
 * @param violated the name of a property that this choice violates
 */
public record Cluster<S, E, M, G>(
        World<S, E, M, G> world,
        List<S> states,
        G ghost,
        Set<NodeId> crashed,
        Set<Set<NodeId>> cut,
        Transit<M> transit,
        Optional<Choice<E, M>> cause,
        Optional<String> violated) {
    /** The initial state. */
    public static <S, E, M, G> Cluster<S, E, M, G> initial(World<S, E, M, G> world) {
        return new Cluster<>(
                world,
                world.nodes().stream().map(world.protocol()::initial).toList(),
                world.simulation().ghost(),
                Set.of(),
                Set.of(),
                new Transit<>(Network.initial(world.binding()), List.of(), Set.of()),
                Optional.empty(),
                Optional.empty());
    }

    /** The state of a node. */
    public S state(NodeId node) {
        return states.get(world.nodes().indexOf(node));
    }

    /** The states of all nodes but one, in order. */
    public List<S> others(NodeId node) {
        return world.nodes().stream()
                .filter(other -> !other.equals(node))
                .map(this::state)
                .toList();
    }

    /** The states of all nodes, in order. */
    public Map<NodeId, S> byNode() {
        Map<NodeId, S> all = new LinkedHashMap<>();
        world.nodes().forEach(node -> all.put(node, state(node)));
        return all;
    }

    // Links.

    /** The links between each of these groups and all nodes outside it. */
    public Set<Set<NodeId>> between(List<Set<NodeId>> groups) {
        Set<Set<NodeId>> links = new HashSet<>();
        for (Set<NodeId> group : groups) {
            Set<NodeId> others = difference(world.nodes(), group);
            group.forEach(one -> others.forEach(other -> links.add(Set.of(one, other))));
        }
        return links;
    }

    /** Whether a message between these nodes is lost, because the link is cut or the receiver has crashed. */
    public boolean isCut(NodeId from, NodeId to) {
        return crashed.contains(to) || (!from.equals(to) && cut.contains(Set.of(from, to)));
    }

    /** The running nodes that a node can reach directly, including itself, in order. */
    public List<NodeId> reached(NodeId from) {
        return world.nodes().stream().filter(to -> !isCut(from, to)).toList();
    }

    // What can happen next.

    /** The break of a connection that a crash or a cut link has doomed. It happens before anything else. */
    public Optional<Choice<E, M>> forced() {
        for (Incident<NodeId, M> incident : transit.network().incidents()) {
            if (incident instanceof Break<NodeId, M> broken
                    && (isCut(broken.one(), broken.other()) || isCut(broken.other(), broken.one()))) {
                return Optional.of(new Choice.InNetwork<>(incident));
            }
        }
        return Optional.empty();
    }

    /** Whether a message may arrive now. In a connection, it must be the oldest. */
    public boolean mayArrive(AddressedMessage<NodeId, M> letter) {
        return !isCut(letter.from(), letter.to()) && transit.network().delivers(letter);
    }

    /** The arrival of the oldest message that is on its way and not late. */
    public Optional<Choice<E, M>> nextArrival() {
        return transit.letters().stream()
                .filter(letter -> mayArrive(letter) && !transit.late().contains(letter))
                .findFirst()
                .map(letter -> arrival(letter.to(), letter.message()));
    }

    /** The arrival of a message at one of its receivers. */
    public AtNode<E, M> arrival(NodeId to, M message) {
        return new AtNode<>(to, world.binding().receive(to, message), Optional.of(message));
    }

    /** Whether the code can execute an event, and it changes anything. */
    public boolean hasEffect(AtNode<E, M> choice) {
        try {
            return reaction(choice).hasEffect();
        } catch (RuntimeException e) {
            // A trace of a planted bug may lead to a state for which the code was never meant.
            return false;
        }
    }

    /** Executes the code of a node, which may throw anything. */
    public Reaction<S, E, M> reaction(AtNode<E, M> choice) {
        S before = state(choice.node());
        Step<S, M> step = world.protocol().step(before, choice.event());
        return new Reaction<>(
                choice,
                before,
                step.state(),
                step.messages(),
                NetworkEffect.of(world.binding(), choice.node(), choice.message(), before, choice.event(), step),
                world.simulation().service().answer(before, choice.event(), step.state()));
    }

    // The next state.

    /** The state after a choice. A message of a set is lost as soon as it {@link #isCut}. */
    public Cluster<S, E, M, G> after(Choice<E, M> choice) {
        if (choice instanceof AtNode<E, M> event) {
            return after(reaction(event));
        }
        return new Cluster<>(
                        world,
                        states,
                        ghost,
                        choice instanceof Choice.Crash<E, M> crash ? plus(crashed, crash.node()) : crashed,
                        choice instanceof Choice.Partition<E, M> partition ? partition.cut() : cut,
                        messagesAfter(choice),
                        Optional.of(choice),
                        Optional.empty())
                .withoutLost();
    }

    private Transit<M> messagesAfter(Choice<E, M> fault) {
        return switch (fault) {
            case Choice.InNetwork<E, M> inNetwork ->
                transit.with(transit.network().after(inNetwork.incident()));
            case Choice.Delay<E, M> delay -> transit.delaying(delay.letter());
            case Choice.Drop<E, M> drop -> transit.without(drop.letter());
            case Choice.Duplicate<E, M> duplicate -> transit.with(duplicate.letter());
            default -> transit;
        };
    }

    /** This state without the messages that can no longer arrive. */
    public Cluster<S, E, M, G> withoutLost() {
        return crashed.isEmpty() && cut.isEmpty() && transit.late().isEmpty()
                ? this
                : with(transit.losing(letter -> isCut(letter.from(), letter.to())));
    }

    /** This state, and then one for each connection that is {@link #forced} to break. */
    public List<Cluster<S, E, M, G>> andForced() {
        List<Cluster<S, E, M, G>> all = new ArrayList<>(List.of(this));
        forced().ifPresent(choice -> all.addAll(after(choice).andForced()));
        return all;
    }

    /** The state after an event whose code was executed already. */
    public Cluster<S, E, M, G> after(Reaction<S, E, M> reaction) {
        Network<NodeId, M> network = transit.network().after(reaction.traffic());
        return afterAtNode(reaction.choice(), reaction.after())
                .with(transit.after(reaction.traffic(), network))
                .withoutLost();
    }

    /**
     * The state after an event has taken a node to a new state. The messages are left to the caller: the simulator gives
     * each of them a time of arrival, and a trace has recorded them.
     */
    public Cluster<S, E, M, G> afterAtNode(AtNode<E, M> choice, S after) {
        int index = world.nodes().indexOf(choice.node());
        List<S> changed = new ArrayList<>(states);
        S before = changed.set(index, after);
        List<S> all = Collections.unmodifiableList(changed);
        G next = world.simulation().next().after(ghost, choice.node(), before, choice.event(), after);
        return new Cluster<>(
                world,
                all,
                next,
                crashed.contains(choice.node()) ? minus(crashed, choice.node()) : crashed,
                cut,
                transit,
                Optional.of(choice),
                world.simulation()
                        .broken(new ClusterStep<>(world.nodes(), all, index, before, choice.event(), ghost, next)));
    }

    /** This state with other messages. */
    public Cluster<S, E, M, G> with(Transit<M> messages) {
        return new Cluster<>(world, states, ghost, crashed, cut, messages, cause, violated);
    }

    /** This state with nodes that have changed without a step, as when a model renumbers the ballots. */
    public Cluster<S, E, M, G> with(List<S> nodes) {
        return new Cluster<>(world, nodes, ghost, crashed, cut, transit, Optional.empty(), Optional.empty());
    }
}
