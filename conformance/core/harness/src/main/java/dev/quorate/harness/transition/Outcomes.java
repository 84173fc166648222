package dev.quorate.harness.transition;

import dev.quorate.checker.graph.SpecSteps.NetworkChange;
import dev.quorate.checker.graph.SpecSteps.Outcome;
import dev.quorate.checker.value.Differences;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.binding.AddressedMessage;
import dev.quorate.harness.binding.Code;
import dev.quorate.harness.binding.NetworkEffect;
import dev.quorate.harness.binding.NetworkValues;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Compares the outcome of one step of the code with an outcome that a spec or a trace allows. */
public final class Outcomes {
    private Outcomes() {}

    /**
     * How the initial state of a node in the code differs from this one.
     *
     * @param source who has this state, such as "the spec"
     */
    public static List<String> initially(Code<?, ?, ?> code, Value node, Value state, String source) {
        try {
            return Differences.between("nodes[" + node + "]", state, code.initial(node), source, "the code");
        } catch (Code.StepFailure e) {
            return List.of(e.getMessage());
        }
    }

    /** Whether the code reaches the same state, and has the same effect on the network. */
    public static boolean agree(Outcome allowed, Code.Outcome does) {
        return does.after().equals(allowed.after()) && agree(allowed.network(), does);
    }

    private static boolean agree(NetworkChange allowed, Code.Outcome does) {
        NetworkEffect<Value, Value> traffic = does.traffic();
        Optional<Value> received = traffic.received().map(AddressedMessage::message);
        if (allowed instanceof NetworkChange.Difference change) {
            return !traffic.hangsUp()
                    && does.messages().equals(sent(change, does))
                    && change.removed().stream().allMatch(message -> received.equals(Optional.of(message)));
        }
        NetworkChange.Whole whole = (NetworkChange.Whole) allowed;
        Optional<Value> after = after(whole, traffic);
        if (after.orElse(null) instanceof Value.SetValue set && !set.equals(whole.after())) {
            // In some specs, a message disappears from the set when it is received.
            Set<Value> left = new HashSet<>(set.elements());
            received.filter(message -> !does.messages().contains(message)).ifPresent(left::remove);
            return Value.set(left).equals(whole.after());
        }
        return after.equals(Optional.of(whole.after()));
    }

    /** The messages that the step sends. Where the source cannot tell, the code decides. */
    private static Set<Value> sent(NetworkChange.Difference change, Code.Outcome does) {
        Set<Value> sent = new LinkedHashSet<>(change.added());
        change.kept().stream().filter(does.messages()::contains).forEach(sent::add);
        return sent;
    }

    /** The network after the step of the code; empty if the network cannot deliver the received message. */
    private static Optional<Value> after(NetworkChange.Whole whole, NetworkEffect<Value, Value> traffic) {
        return NetworkValues.parse(whole.before())
                .filter(before -> traffic.received().stream().allMatch(before::delivers))
                .map(before -> NetworkValues.of(before.after(traffic)));
    }

    /**
     * The differences, one line for each field; at least one if the outcomes do not agree.
     *
     * @param source who allows the outcome, such as "the spec"
     */
    public static List<String> differences(Outcome allowed, Code.Outcome does, String source) {
        String node = "nodes[" + does.traffic().node() + "]";
        List<String> differences =
                new ArrayList<>(Differences.between(node, allowed.after(), does.after(), source, "the code"));
        if (allowed.network() instanceof NetworkChange.Difference change) {
            differences.addAll(Differences.between(
                    "messages sent", Value.set(sent(change, does)), Value.set(does.messages()), source, "the code"));
        } else if (allowed.network() instanceof NetworkChange.Whole whole && !agree(whole, does)) {
            differences.addAll(after(whole, does.traffic())
                    .map(after -> NetworkValues.differences(whole.after(), after, source, "the code"))
                    .orElse(List.of("network: the received message is not the next one on its channel")));
        }
        if (differences.isEmpty()) {
            differences.add(
                    does.traffic().hangsUp()
                            ? "network: the code closes the node's channels"
                            : "network: the step removes messages that it did not receive");
        }
        return differences;
    }
}
