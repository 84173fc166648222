package dev.quorate.harness.trace;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Code;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The number of message delays between a client's request and the first node that applies something because of it. This
 * is how papers compare protocols: each message takes one unit of time, and everything else takes none. The request
 * itself counts as a message.
 *
 * <p>Source: L. Lamport, "Lower bounds for asynchronous consensus" (2003), section 2.3.
 *
 * @param messages the number of message delays
 * @param node the node that applied it
 * @param state the index of the state in which the node has applied it
 */
public record Delays(int messages, Value node, int state) {
    /**
     * Counts the delays in a trace, starting at its first request. The messages of each step come from the Java code.
     *
     * @param name the name of the trace in messages
     * @throws BadInputException if the trace has no request, if no node applies anything because of it, or if the code
     *     does not follow the trace
     */
    public static Delays of(Trace trace, String name) {
        Replay replay = Replay.of(trace, name);
        if (replay.divergedAt().isPresent()) {
            throw new BadInputException(name + ": the code does not reach state "
                    + replay.divergedAt().getAsInt() + "; choose a trace that the code follows");
        }
        Binding<?, ?, ?> binding = Binding.of(trace.header().spec()).orElseThrow();
        return new Counter(new Code<>(binding, trace.header().constants()), trace).count(name);
    }

    /** Finds the nodes and messages that the request has caused, with the number of delays until each of them. */
    private static final class Counter {
        private final Code<?, ?, ?> code;
        private final Trace trace;
        private final Map<Value, Integer> nodes = new HashMap<>();
        private final Map<Value, Integer> messages = new HashMap<>();

        Counter(Code<?, ?, ?> code, Trace trace) {
            this.code = code;
            this.trace = trace;
        }

        Delays count(String name) {
            for (int i = 1; i < trace.states().size(); i++) {
                Value event = trace.states().get(i).event().orElseThrow();
                Optional<Value> node = event.field("node");
                if (node.isPresent() && step(i, node.get(), event)) {
                    return new Delays(nodes.get(node.get()), node.get(), i);
                }
            }
            throw new BadInputException(name
                    + (nodes.isEmpty()
                            ? ": no client sends a request; choose a trace with a request"
                            : ": no node applies anything after the request; choose a longer trace"));
        }

        /** Executes a step. Returns whether the node applies something because of the request. */
        private boolean step(int i, Value node, Value event) {
            Value before = local(i - 1, node);
            boolean isFirst = nodes.isEmpty() || nodes.values().stream().allMatch(delay -> delay == 1);
            if (isFirst && event.field("message").isEmpty() && code.isRequest(event)) {
                nodes.put(node, 1);
            }
            event.field("message").map(messages::get).ifPresent(delay -> nodes.merge(node, delay + 1, Math::max));
            Integer delay = nodes.get(node);
            if (delay == null) {
                return false;
            }
            code.step(before, event).messages().forEach(message -> messages.putIfAbsent(message, delay));
            return code.applied(local(i, node)) > code.applied(before);
        }

        private Value local(int i, Value node) {
            return trace.states().get(i).values().get("nodes").asMappings().get(node);
        }
    }
}
