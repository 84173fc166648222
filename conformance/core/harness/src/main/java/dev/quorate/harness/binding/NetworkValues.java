package dev.quorate.harness.binding;

import dev.quorate.checker.value.Differences;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.binding.Network.Break;
import dev.quorate.harness.binding.Network.Incident;
import dev.quorate.harness.binding.Network.Loss;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Converts networks to and from values of the spec's variable {@code network}. */
public final class NetworkValues {
    private static final Value CLOSED = Value.model("closed");

    private NetworkValues() {}

    /** Converts a network to a value. */
    public static Value of(Network<Value, Value> network) {
        if (network instanceof FifoNetwork<Value, Value> channels) {
            Map<Value, Value> sequences = new LinkedHashMap<>();
            channels.open().forEach((channel, sequence) -> sequences.put(pair(channel), Value.sequence(sequence)));
            return Value.function(sequences);
        }
        return Value.set(((UnorderedNetwork<Value, Value>) network).messages());
    }

    /**
     * Converts a value to a network. Returns empty if the value is neither a set of messages nor a function from pairs
     * of nodes to sequences.
     */
    public static Optional<Network<Value, Value>> parse(Value value) {
        if (value instanceof Value.SetValue set) {
            return Optional.of(new UnorderedNetwork<>(new LinkedHashSet<>(set.elements())));
        }
        Map<Channel<Value>, List<Value>> open = new LinkedHashMap<>();
        for (Map.Entry<Value, Value> mapping : value.asMappings().entrySet()) {
            if (!(mapping.getKey() instanceof Value.Seq pair)
                    || pair.elements().size() != 2
                    || !(mapping.getValue() instanceof Value.Seq sequence)) {
                return Optional.empty();
            }
            open.put(new Channel<>(pair.elements().get(0), pair.elements().get(1)), sequence.elements());
        }
        return value.isFunction() ? Optional.of(new FifoNetwork<>(open)) : Optional.empty();
    }

    /** The event record for a fault in the network. */
    public static Value event(Incident<Value, Value> incident) {
        return event(incident, Function.identity(), Function.identity());
    }

    static <N, M> Value event(Incident<N, M> incident, Function<N, Value> nodes, Function<M, Value> messages) {
        if (incident instanceof Break<N, M> broken) {
            Value between = Value.set(List.of(nodes.apply(broken.one()), nodes.apply(broken.other())));
            return Value.record(Map.of("type", Value.of("Disconnect"), "between", between));
        }
        Value message = messages.apply(((Loss<N, M>) incident).message());
        return Value.record(Map.of("type", Value.of("Lose"), "message", message));
    }

    /**
     * The differences between two networks, one line for each channel. A network without channels gives one line for
     * all messages.
     */
    public static List<String> differences(Value wanted, Value found, String wantedBy, String foundIn) {
        if (wanted instanceof Value.SetValue || found instanceof Value.SetValue) {
            return Differences.between("network", wanted, found, wantedBy, foundIn);
        }
        Map<Value, Value> ones = wanted.asMappings();
        Map<Value, Value> others = found.asMappings();
        Map<String, Value> channels = new TreeMap<>();
        Set<Value> all = new LinkedHashSet<>(ones.keySet());
        all.addAll(others.keySet());
        all.forEach(channel -> channels.put("network[" + channel + "]", channel));
        List<String> differences = new ArrayList<>();
        channels.forEach((path, channel) -> {
            Value one = ones.getOrDefault(channel, CLOSED);
            Value other = others.getOrDefault(channel, CLOSED);
            if (!one.equals(other)) {
                differences.addAll(Differences.between(path, one, other, wantedBy, foundIn));
            }
        });
        return differences;
    }

    private static Value pair(Channel<Value> channel) {
        return Value.sequence(List.of(channel.from(), channel.to()));
    }
}
