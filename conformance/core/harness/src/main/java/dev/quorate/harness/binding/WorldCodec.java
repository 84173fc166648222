package dev.quorate.harness.binding;

import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.MismatchException;
import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Converts states and events of a simulated cluster to values of the spec's variables.
 *
 * @param <S> the state of one node
 * @param <E> the events at a node
 * @param <M> the messages
 */
public final class WorldCodec<S, E, M> {
    private final Binding<S, E, M> binding;
    private final Codec<NodeId> ids = Codec.of(NodeId.class);
    private final Codec<S> states;
    private final Codec<E> events;
    private final Codec<M> messages;

    public WorldCodec(Binding<S, E, M> binding) {
        this.binding = binding;
        states = Codec.of(binding.stateType());
        events = Codec.of(binding.eventType());
        messages = Codec.of(binding.messageType());
    }

    /** The values of {@code nodes} and {@code network}. */
    public Map<String, Value> variables(Cluster<S, E, M, ?> cluster) {
        Map<Value, Value> byName = new HashMap<>();
        cluster.byNode().forEach((node, state) -> byName.put(ids.encode(node), states.encode(state)));
        Map<String, Value> values = new TreeMap<>();
        values.put("nodes", Value.function(byName));
        values.put("network", NetworkValues.of(cluster.transit().network().map(ids::encode, messages::encode)));
        return values;
    }

    /** Converts the value of a node back. */
    public S state(Value state) {
        return states.decode(state);
    }

    /** The value of the state of one node. */
    public Value value(S state) {
        return states.encode(state);
    }

    /** Converts the value of {@code network} back. */
    public Network<NodeId, M> network(Value network) {
        return NetworkValues.parse(network)
                .orElseThrow(() -> new MismatchException("network", "a set of messages, or channels", network))
                .map(ids::decode, messages::decode);
    }

    /** Converts the value of an event at a node back. */
    public E event(Value event) {
        return events.decode(event);
    }

    /** Converts the value of a message back. */
    public M message(Value message) {
        return messages.decode(message);
    }

    /** The value of a message. */
    public Value messageValue(M message) {
        return messages.encode(message);
    }

    /** The value of the variable {@code event} after a choice. */
    public Value event(Choice<E, M> choice) {
        if (choice instanceof Choice.AtNode<E, M> own) {
            return events.encode(own.event());
        } else if (choice instanceof Choice.InNetwork<E, M> fault) {
            return NetworkValues.event(fault.incident(), ids::encode, messages::encode);
        } else if (choice instanceof Choice.Delay<E, M> delay) {
            return event("Delay", delay.letter());
        } else if (choice instanceof Choice.Drop<E, M> drop) {
            return event("Lose", drop.letter());
        } else if (choice instanceof Choice.Duplicate<E, M> duplicate) {
            return event("Duplicate", duplicate.letter());
        } else if (choice instanceof Choice.Partition<E, M> partition) {
            return Value.record(Map.of("type", Value.of("Partition"), "cut", links(partition.cut())));
        }
        // No spec has this step, so the event has no field "node".
        NodeId node = ((Choice.Crash<E, M>) choice).node();
        return Value.record(Map.of("type", Value.of("Crash"), "server", ids.encode(node)));
    }

    private Value event(String type, AddressedMessage<NodeId, M> letter) {
        return Value.record(Map.of(
                "type", Value.of(type), "message", messages.encode(letter.message()), "to", ids.encode(letter.to())));
    }

    /** The value of some links: a set of sets of two nodes. */
    public Value links(Set<Set<NodeId>> links) {
        return Value.set(links.stream()
                .map(link -> Value.set(link.stream().map(ids::encode).toList()))
                .toList());
    }

    /** Converts the fields of an event back, if it is a fault that only a {@link Cluster} knows, and no spec. */
    public Optional<Choice<E, M>> fault(Map<String, Value> event) {
        Value type = event.get("type");
        if (Value.of("Crash").equals(type) && event.containsKey("server")) {
            return Optional.of(new Choice.Crash<>(ids.decode(event.get("server"))));
        } else if (Value.of("Partition").equals(type) && event.get("cut") instanceof Value.SetValue cut) {
            Set<Set<NodeId>> links = new HashSet<>();
            for (Value link : cut.elements()) {
                links.add(((Value.SetValue) link)
                        .elements().stream().map(ids::decode).collect(Collectors.toSet()));
            }
            return Optional.of(new Choice.Partition<>(links));
        } else if (!event.containsKey("to") || !event.containsKey("message")) {
            return Optional.empty();
        }
        M message = messages.decode(event.get("message"));
        AddressedMessage<NodeId, M> letter =
                new AddressedMessage<>(binding.from(message), ids.decode(event.get("to")), message);
        return Optional.of(
                Value.of("Delay").equals(type)
                        ? new Choice.Delay<>(letter)
                        : Value.of("Duplicate").equals(type)
                                ? new Choice.Duplicate<>(letter)
                                : new Choice.Drop<>(letter));
    }
}
