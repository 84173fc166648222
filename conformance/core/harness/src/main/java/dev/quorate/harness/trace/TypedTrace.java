package dev.quorate.harness.trace;

import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Step;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.WorldCodec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A trace whose states and events are read as the Java types of its protocol, to learn what its clients see. */
final class TypedTrace<S, E> {
    private final Trace trace;
    private final Binding<S, E, ?> binding;
    private final WorldCodec<S, E, ?> codec;
    private final Protocol<S, E, ?> protocol;
    private final ClientService<S, E> service;

    private TypedTrace(Trace trace, Binding<S, E, ?> binding) {
        this.trace = trace;
        this.binding = binding;
        codec = new WorldCodec<>(binding);
        protocol = binding.protocol(trace.header().constants());
        // Some models name only the nodes of each role.
        Map<String, Value> constants = new HashMap<>(trace.header().constants());
        constants.putIfAbsent("Node", Value.set(nodes(0).keySet()));
        service = binding.simulation(new Constants(constants)).service();
    }

    /** Empty if the trace has no Java code, or only shares the name of a spec that has. */
    static Optional<TypedTrace<?, ?>> of(Trace trace) {
        try {
            return Binding.of(trace.header().spec()).map(binding -> new TypedTrace<>(trace, binding));
        } catch (RuntimeException otherConstantsOrVariables) {
            return Optional.empty();
        }
    }

    int size() {
        return trace.states().size();
    }

    ClientService<S, E> service() {
        return service;
    }

    /** The fields of the event that led to a state. */
    Map<String, Value> fields(int i) {
        return trace.states().get(i).event().map(Words::fields).orElse(Map.of());
    }

    /** The node whose code takes a step; empty for a step of the environment. */
    Optional<Value> actor(int i) {
        return fields(i).containsKey("rewrites")
                ? Optional.empty()
                : Optional.ofNullable(fields(i).get("node"));
    }

    Map<Value, Value> nodes(int i) {
        return trace.states().get(i).values().get("nodes").asMappings();
    }

    S state(int i, Value node) {
        return codec.state(nodes(i).get(node));
    }

    /** The names of the commands that a node has applied. */
    List<String> applied(int i, Value node) {
        return service.applied(state(i, node)).stream().map(Command::name).toList();
    }

    E event(Value event) {
        return codec.event(event);
    }

    /** The command of a client's request; empty for any other event. */
    Optional<Command> command(E event) {
        return binding.isRequest(event) ? Optional.of(binding.command(event)) : Optional.empty();
    }

    /** Whether a client asks a node to read. */
    boolean isRead(Value node, E event) {
        if (service instanceof ClientService.Register<S, E> register) {
            return register.read().apply(id(node)).equals(event);
        }
        return service instanceof ClientService.Log<S, E> log
                && log.reads()
                        .filter(reads -> reads.read(id(node)).equals(event))
                        .isPresent();
    }

    /** Whether a node would act on a request in a state. In a log, only a leader does. */
    boolean takesRequests(int i, Value node) {
        S state = state(i, node);
        Step<S, ?> step = protocol.step(state, binding.request(id(node), new Command("any")));
        return !step.state().equals(state) || !step.messages().isEmpty();
    }

    private static NodeId id(Value node) {
        return new NodeId(Words.text(node));
    }
}
