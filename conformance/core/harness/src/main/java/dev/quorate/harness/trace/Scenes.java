package dev.quorate.harness.trace;

import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.AddressedMessage;
import dev.quorate.harness.binding.Choice;
import dev.quorate.harness.binding.Cluster;
import dev.quorate.harness.binding.FifoNetwork;
import dev.quorate.harness.binding.NetworkEffect;
import dev.quorate.harness.binding.WorldCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the states of a {@link Cluster} to those of a trace. Besides the spec's variables, they have the record
 * {@value #VARIABLE}, with what a picture needs:
 *
 * <ul>
 *   <li>{@code down}: the nodes that have crashed.
 *   <li>{@code cut}: the links that are cut, each a set of two nodes.
 *   <li>{@code transit}: the messages on their way, each {@code [message, to, late]}. The spec's set also keeps the others.
 *   <li>{@code lost}: the messages that this step loses, in the same form.
 *   <li>{@code timers}: for each node whose election timer runs, how far it has run, in percent.
 * </ul>
 */
public final class Scenes<S, E, M, G> {
    /** The name of the added variable. */
    public static final String VARIABLE = "scene";

    /** The variables of the states. */
    public static final List<String> VARIABLES = List.of("network", "nodes", VARIABLE);

    private final Codec<NodeId> ids = Codec.of(NodeId.class);
    private final Codec<M> messages;
    private final WorldCodec<S, E, M> codec;

    private Scenes(Cluster<S, E, M, G> first) {
        messages = Codec.of(first.world().binding().messageType());
        codec = new WorldCodec<>(first.world().binding());
    }

    /**
     * Converts consecutive states.
     *
     * @param timers the election timers in each of them
     */
    public static <S, E, M, G> List<Trace.State> of(
            List<Cluster<S, E, M, G>> clusters, List<Map<NodeId, Integer>> timers) {
        Scenes<S, E, M, G> scenes = new Scenes<>(clusters.get(0));
        List<Trace.State> states = new ArrayList<>();
        for (int i = 0; i < clusters.size(); i++) {
            states.add(scenes.state(clusters.get(Math.max(0, i - 1)), clusters.get(i), timers.get(i)));
        }
        return states;
    }

    /** The state after an event that changes nothing. */
    public static Trace.State after(Trace.State state, Value event) {
        Map<String, Value> values = new HashMap<>(state.values());
        Map<String, Value> scene = new HashMap<>(((Value.Rec) values.get(VARIABLE)).fields());
        scene.put("lost", Value.sequence(List.of()));
        values.put(VARIABLE, Value.record(scene));
        return new Trace.State(Optional.of(event), values);
    }

    private Trace.State state(Cluster<S, E, M, G> before, Cluster<S, E, M, G> now, Map<NodeId, Integer> timers) {
        Map<Value, Value> percents = new HashMap<>();
        timers.forEach((node, percent) -> percents.put(ids.encode(node), Value.of(percent)));
        Map<String, Value> scene = Map.of(
                "down", Value.set(now.crashed().stream().map(ids::encode).toList()),
                "cut", codec.links(now.cut()),
                "transit", letters(now, onTheirWay(now)),
                "lost", letters(now, lost(before, now)),
                "timers", Value.function(percents));
        Map<String, Value> values = new HashMap<>(codec.variables(now));
        values.put(VARIABLE, Value.record(scene));
        return new Trace.State(now.cause().map(codec::event), values);
    }

    /** A connection keeps its messages until it breaks, but those that a fault has cut off are lost already. */
    private List<AddressedMessage<NodeId, M>> onTheirWay(Cluster<S, E, M, G> cluster) {
        boolean hasChannels = cluster.transit().network() instanceof FifoNetwork;
        return cluster.transit().letters().stream()
                .filter(letter -> !(hasChannels && cluster.isCut(letter.from(), letter.to())))
                .toList();
    }

    private List<AddressedMessage<NodeId, M>> lost(Cluster<S, E, M, G> before, Cluster<S, E, M, G> now) {
        List<AddressedMessage<NodeId, M>> lost = new ArrayList<>(onTheirWay(before));
        if (now.cause().orElse(null) instanceof Choice.AtNode<E, M> step) {
            NetworkEffect<NodeId, M> traffic = before.reaction(step).traffic();
            traffic.received().ifPresent(lost::remove);
            // A message on its way no longer says which connection it has opened.
            traffic.sent().forEach(sent -> lost.add(new AddressedMessage<>(sent.from(), sent.to(), sent.message())));
        }
        onTheirWay(now).forEach(lost::remove);
        return lost;
    }

    private Value letters(Cluster<S, E, M, G> cluster, List<AddressedMessage<NodeId, M>> letters) {
        return Value.sequence(letters.stream()
                .map(letter -> Value.record(Map.of(
                        "message", messages.encode(letter.message()),
                        "to", ids.encode(letter.to()),
                        "late", Value.of(cluster.transit().late().contains(letter)))))
                .toList());
    }
}
