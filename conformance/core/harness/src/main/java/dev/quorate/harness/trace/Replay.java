package dev.quorate.harness.trace;

import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Differences;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Code;
import dev.quorate.harness.binding.FifoNetwork;
import dev.quorate.harness.binding.Network;
import dev.quorate.harness.binding.NetworkEffect;
import dev.quorate.harness.binding.NetworkValues;
import dev.quorate.harness.binding.UnorderedNetwork;
import dev.quorate.harness.transition.Outcomes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Replays a trace on the Java code, without TLC. It executes each step of a node. The code must reach the same state
 * and send the same messages as the trace.
 *
 * <p>Some traces are impossible for any code, and therefore bad input: a step changes another node, or a node receives
 * a message that is not in the network.
 *
 * @param nodeSteps the number of executed steps
 * @param environmentSteps the number of steps of the network or of clients, which change no node
 * @param divergedAt the index of the first state that the code does not reach; empty if it reaches all states
 * @param differences the differences in that state
 * @param reached the variables {@code nodes} and {@code network} of the state that the code reaches instead; empty if it
 *     reaches all states, or fails
 */
public record Replay(
        int nodeSteps,
        int environmentSteps,
        OptionalInt divergedAt,
        List<String> differences,
        Map<String, Value> reached) {
    /** Whether the code follows the trace completely, or up to the state that it must refuse to reach. A crash is no refusal. */
    public boolean isAsExpected(Trace trace) {
        return divergedAt.equals(trace.header().refusedAt()) && (divergedAt.orElse(0) == 0 || !reached.isEmpty());
    }

    /**
     * Replays a trace.
     *
     * @param name the name of the trace in messages
     * @throws BadInputException if the spec has no Java binding, or if the trace is impossible for any code
     */
    public static Replay of(Trace trace, String name) {
        Binding<?, ?, ?> binding = Binding.of(trace.header().spec())
                .orElseThrow(() -> new BadInputException(name + ": no Java code is bound to the spec \""
                        + trace.header().spec() + "\""));
        return of(binding, trace, name);
    }

    /** Replays a trace on the code of this binding. */
    public static Replay of(Binding<?, ?, ?> binding, Trace trace, String name) {
        return new Replayer(new Code<>(binding, trace.header().constants()), trace, name).replay();
    }

    private static final class Replayer {
        private final Code<?, ?, ?> code;
        private final Trace trace;
        private final String name;
        private int nodeSteps;
        private int environmentSteps;
        private Map<String, Value> reached = Map.of();

        Replayer(Code<?, ?, ?> code, Trace trace, String name) {
            this.code = code;
            this.trace = trace;
            this.name = name;
        }

        Replay replay() {
            List<String> differences = initial();
            if (!differences.isEmpty()) {
                return new Replay(0, 0, OptionalInt.of(0), differences, Map.of());
            }
            for (int i = 1; i < trace.states().size(); i++) {
                differences = step(i);
                if (!differences.isEmpty()) {
                    return new Replay(nodeSteps, environmentSteps, OptionalInt.of(i), differences, reached);
                }
            }
            return new Replay(nodeSteps, environmentSteps, OptionalInt.empty(), List.of(), Map.of());
        }

        private List<String> initial() {
            List<String> differences = new ArrayList<>();
            nodes(0).forEach((node, state) -> differences.addAll(Outcomes.initially(code, node, state, "the trace")));
            if (!network(0).equals(code.hasChannels() ? FifoNetwork.closed() : UnorderedNetwork.empty())) {
                throw wrong(0, "expected no messages in the initial state, found " + variable(0, "network"));
            }
            return differences;
        }

        private List<String> step(int i) {
            Value event = trace.states().get(i).event().orElseThrow(() -> wrong(i, "the state has no event"));
            Map<String, Value> fields = Words.fields(event);
            Value node = fields.get("node");
            Map<Value, Value> old = nodes(i - 1);
            Map<Value, Value> now = nodes(i);
            if (node != null && !old.containsKey(node)) {
                throw wrong(i, "the event happens at an unknown node " + node + ": " + event);
            }
            if (Value.of(true).equals(fields.get("rewrites"))) {
                // The model only renumbers values that grow forever, so that an infinite behaviour has finitely many
                // states.
                environmentSteps++;
                return List.of();
            }
            old.forEach((other, state) -> {
                if (!other.equals(node) && !state.equals(now.get(other))) {
                    throw wrong(
                            i,
                            "not a successor of the previous state: " + event + " changes "
                                    + String.join(
                                            "; ",
                                            Differences.between(
                                                    "nodes[" + other + "]",
                                                    state,
                                                    now.getOrDefault(other, Value.of("nothing")),
                                                    "before",
                                                    "after")));
                }
            });
            if (node == null) {
                environmentSteps++;
                ofItself(i, event);
                return List.of();
            }
            Value message = fields.get("message");
            if (message != null && !network(i - 1).arriving().contains(message)) {
                throw wrong(
                        i,
                        "not a successor of the previous state: the received message is not "
                                + (code.hasChannels() ? "the next one on a channel: " : "in the network: ")
                                + message);
            }
            nodeSteps++;
            try {
                return differences(i, node, code.step(old.get(node), event));
            } catch (Code.StepFailure e) {
                return List.of(e.getMessage());
            }
        }

        /**
         * Checks a step of the network itself. An unordered network may lose any messages, and a model may have other
         * such events.
         */
        private void ofItself(int i, Value event) {
            Network<Value, Value> before = network(i - 1);
            Network<Value, Value> after = network(i);
            if (before instanceof UnorderedNetwork<Value, Value> old
                    && after instanceof UnorderedNetwork<Value, Value> now) {
                now.messages().stream()
                        .filter(message -> !old.messages().contains(message))
                        .findFirst()
                        .ifPresent(message -> {
                            throw wrong(i, "not a successor of the previous state: no node sends " + message);
                        });
                return;
            }
            Network<Value, Value> expected = before.incidents().stream()
                    .filter(incident -> NetworkValues.event(incident).equals(event))
                    .findFirst()
                    .map(before::after)
                    .orElse(before);
            if (!after.equals(expected)) {
                throw wrong(
                        i,
                        "not a successor of the previous state: " + event + " leads to another one: "
                                + String.join(
                                        "; ",
                                        NetworkValues.differences(
                                                NetworkValues.of(after),
                                                NetworkValues.of(expected),
                                                "the trace",
                                                "the event")));
            }
        }

        private List<String> differences(int i, Value node, Code.Outcome does) {
            SpecSteps.Outcome allowed = new SpecSteps.Outcome(
                    nodes(i).getOrDefault(node, Value.of("nothing")),
                    new SpecSteps.NetworkChange.Whole(variable(i - 1, "network"), NetworkValues.of(network(i))));
            if (Outcomes.agree(allowed, does)) {
                return List.of();
            }
            Map<Value, Value> nodes = new HashMap<>(nodes(i - 1));
            nodes.put(node, does.after());
            reached = Map.of("nodes", Value.function(nodes), "network", NetworkValues.of(after(i, does.traffic())));
            return Outcomes.differences(allowed, does, "the trace");
        }

        private Network<Value, Value> after(int i, NetworkEffect<Value, Value> traffic) {
            try {
                return network(i - 1).after(traffic);
            } catch (IllegalArgumentException e) {
                throw wrong(i, "not a successor of the previous state: the received message is " + e.getMessage());
            }
        }

        private Map<Value, Value> nodes(int i) {
            Value nodes = variable(i, "nodes");
            if (!nodes.isFunction()) {
                throw wrong(i, "nodes is not a function: " + nodes);
            }
            return nodes.asMappings();
        }

        private Network<Value, Value> network(int i) {
            Value network = variable(i, "network");
            return NetworkValues.parse(network)
                    .filter(parsed -> parsed instanceof FifoNetwork == code.hasChannels())
                    .orElseThrow(() -> wrong(
                            i,
                            (code.hasChannels()
                                            ? "network is not a function from pairs of nodes to sequences: "
                                            : "network is not a set: ")
                                    + network));
        }

        private Value variable(int i, String variable) {
            Value value = trace.states().get(i).values().get(variable);
            if (value == null) {
                throw wrong(i, "missing variable " + variable);
            }
            return value;
        }

        private BadInputException wrong(int state, String problem) {
            return new BadInputException(name + ": states[" + state + "]: " + problem);
        }
    }
}
