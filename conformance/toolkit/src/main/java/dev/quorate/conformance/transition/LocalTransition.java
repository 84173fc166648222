package dev.quorate.conformance.transition;

import dev.quorate.conformance.binding.Code;
import dev.quorate.conformance.tlc.TlcValues;
import dev.quorate.conformance.transition.LocalStep.Global;
import dev.quorate.conformance.transition.NetworkFingerprints.Sent;
import dev.quorate.conformance.value.Fingerprint;
import dev.quorate.conformance.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An event in one state of a node, and the outcome of the code. Only fingerprints of the outcome are kept, so that a
 * million transitions fit into memory. The values are computed again if a report needs them.
 */
final class LocalTransition {
    /** If the spec has only one outcome, the first suspect is enough. */
    private static final int SUSPECTS_KEPT = 8;

    /** The event's type, followed by the type of its message if it has one. */
    final String label;

    final Value before;
    final Value event;
    private final boolean failed;
    private final long after;
    private final Sent sent;

    /** Whether some edge has the same outcome as the code. */
    volatile boolean matched;

    /** The first edge with a different outcome. */
    volatile Mismatch mismatch;

    /** States in which no edge has the same outcome as the code. The model's bounds may have cut it off. */
    private final List<Suspect> suspects = new ArrayList<>();

    private long suspectsNotKept;

    /** A state, with the outcome that the spec has there instead. */
    record Suspect(Global from, Mismatch mismatch) {}

    /**
     * The outcome of an edge according to the spec: the new state of the node and, as far as possible, the sent
     * messages.
     *
     * @param channels the network before and after the step, if it has channels
     */
    record Mismatch(Value after, Set<Value> messages, Optional<Networks> channels) {}

    /** The network before and after a step. */
    record Networks(Value before, Value after) {}

    /** The outcome of an edge. */
    Mismatch mismatch(Global from, Global to, int node) {
        Optional<Networks> channels = sent.traffic()
                .map(traffic -> new Networks(
                        TlcValues.toValue(LocalStep.NETWORK.of(from.state)),
                        TlcValues.toValue(LocalStep.NETWORK.of(to.state))));
        return new Mismatch(
                TlcValues.toValue(to.nodes[node]), from.network.sent(to.network, sent, from.names[node]), channels);
    }

    private LocalTransition(Value before, Value event, boolean failed, long after, Sent sent) {
        this.label = label(event);
        this.before = before;
        this.event = event;
        this.failed = failed;
        this.after = after;
        this.sent = sent;
    }

    static LocalTransition execute(Code<?, ?, ?> code, Value before, Value event) {
        try {
            Code.Outcome outcome = code.step(before, event);
            return new LocalTransition(before, event, false, Fingerprint.of(outcome.after()), Sent.of(code, outcome));
        } catch (Code.StepFailure e) {
            return new LocalTransition(before, event, true, 0, Sent.NOTHING);
        }
    }

    /** Whether an edge has the same outcome as the code. */
    boolean gives(Global from, Global to, int node, long received) {
        return !failed && to.nodeFingerprints[node] == after && from.network.leadsTo(to.network, sent, received);
    }

    synchronized boolean hasRoom() {
        return suspects.size() < SUSPECTS_KEPT;
    }

    synchronized void suspect(Global from, Mismatch instead) {
        if (hasRoom()) {
            suspects.add(new Suspect(from, instead));
        } else if (matched) {
            suspectsNotKept++;
        }
    }

    synchronized List<Suspect> suspects() {
        return List.copyOf(suspects);
    }

    synchronized long suspectsNotKept() {
        return suspectsNotKept;
    }

    /** The node of an event. */
    static String node(Value event) {
        return field(event, "node").map(Value::toString).orElse("");
    }

    static long stateKey(Value before, Value event) {
        return LocalStep.key(field(event, "node").map(Fingerprint::of).orElse(0L), Fingerprint.of(before));
    }

    /** Identifies this transition. */
    long key() {
        return key(before, event);
    }

    static long key(Value before, Value event) {
        return LocalStep.key(Fingerprint.of(before), Fingerprint.of(event));
    }

    /** Whether the code changes nothing, sends nothing, and closes no channels. */
    boolean isNothing() {
        return !failed && after == Fingerprint.of(before) && sent.isNothing();
    }

    /** The event's type, followed by the type of its message if it has one. */
    static String label(Value event) {
        String type = typeOf(event).orElse(event.toString());
        return field(event, "message")
                .flatMap(LocalTransition::typeOf)
                .map(message -> type + " " + message)
                .orElse(type);
    }

    private static Optional<String> typeOf(Value value) {
        return field(value, "type").map(type -> type instanceof Value.Str text ? text.value() : type.toString());
    }

    private static Optional<Value> field(Value value, String name) {
        return value instanceof Value.Rec fields
                ? Optional.ofNullable(fields.fields().get(name))
                : Optional.empty();
    }
}
