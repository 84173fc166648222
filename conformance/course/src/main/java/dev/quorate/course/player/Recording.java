package dev.quorate.course.player;

import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.AddressedMessage;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Choice.AtNode;
import dev.quorate.harness.binding.Cluster;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.Network;
import dev.quorate.harness.binding.NetworkEffect;
import dev.quorate.harness.binding.Transit;
import dev.quorate.harness.binding.World;
import dev.quorate.harness.binding.WorldCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the states of a trace to those of a {@link Cluster}. They are taken as recorded, and not computed, because
 * the trace may be of a model with a planted fault.
 */
final class Recording<S, E, M, G> {
    private final World<S, E, M, G> world;
    private final WorldCodec<S, E, M> codec;

    Recording(World<S, E, M, G> world) {
        this.world = world;
        codec = new WorldCodec<>(world.binding());
    }

    /** The nodes of a trace, and their code. */
    static <S, E, M> World<S, E, M, ?> world(Trace trace, Binding<S, E, M> binding) {
        Map<String, Value> constants = trace.header().constants();
        // Some models name only the nodes of each role.
        Map<String, Value> all = new HashMap<>(constants);
        Value nodes = Value.set(nodes(trace.states().get(0)).keySet());
        all.putIfAbsent("Node", nodes);
        return new World<>(
                binding,
                new Constants(Map.of("Node", nodes)).nodes(),
                binding.protocol(constants),
                binding.simulation(new Constants(all)));
    }

    /** The states of a trace, up to the first one that the Java code cannot represent. */
    List<Cluster<S, E, M, G>> read(Trace trace) {
        List<Cluster<S, E, M, G>> clusters = new ArrayList<>();
        clusters.add(rewritten(Cluster.initial(world), trace.states().get(0)));
        for (Trace.State state : trace.states().subList(1, trace.states().size())) {
            try {
                clusters.add(next(clusters.getLast(), state));
            } catch (RuntimeException e) {
                // A trace of a planted bug may lead to a state that the Java classes refuse.
                break;
            }
        }
        return clusters;
    }

    private Cluster<S, E, M, G> next(Cluster<S, E, M, G> now, Trace.State state) {
        Value event = state.event().orElseThrow();
        Map<String, Value> fields = event instanceof Value.Rec record ? record.fields() : Map.of();
        if (!(fields.get("node") instanceof Value.ModelValue name) || fields.containsKey("rewrites")) {
            return codec.fault(fields).map(now::after).orElseGet(() -> rewritten(now, state));
        }
        NodeId node = new NodeId(name.name());
        AtNode<E, M> step = new AtNode<>(
                node,
                codec.event(event),
                Optional.ofNullable(fields.get("message")).map(codec::message));
        NetworkEffect<NodeId, M> traffic = now.reaction(step).traffic();
        Network<NodeId, M> before = now.transit().network();
        boolean isPossible = traffic.received().map(before::delivers).orElse(true);
        return now.afterAtNode(step, state(state, node))
                .with(recorded(
                        now.transit().after(traffic, before), isPossible ? before.after(traffic) : before, state))
                .withoutLost();
    }

    private Cluster<S, E, M, G> rewritten(Cluster<S, E, M, G> now, Trace.State state) {
        return now.with(world.nodes().stream().map(node -> state(state, node)).toList())
                .with(recorded(now.transit(), now.transit().network(), state));
    }

    /**
     * The network of a state. A message that is new in it is on its way, even if the Java code would not send it.
     *
     * @param byCode the network that the Java code leads to
     */
    private Transit<M> recorded(Transit<M> old, Network<NodeId, M> byCode, Trace.State state) {
        Network<NodeId, M> written = codec.network(state.values().get("network"));
        // A trace does not say in which order the channels were opened, and "Deliver all" follows that order.
        Network<NodeId, M> network = written.equals(byCode) ? byCode : written;
        Transit<M> transit = old.with(network);
        for (M message : network.arriving()) {
            for (NodeId to : world.binding().to(message)) {
                AddressedMessage<NodeId, M> letter =
                        new AddressedMessage<>(world.binding().from(message), to, message);
                if (!old.network().delivers(letter) && !transit.letters().contains(letter)) {
                    transit = transit.with(letter);
                }
            }
        }
        return transit;
    }

    private static Map<Value, Value> nodes(Trace.State state) {
        return state.values().get("nodes").asMappings();
    }

    private S state(Trace.State state, NodeId node) {
        return codec.state(nodes(state).get(Value.model(node.name())));
    }
}
