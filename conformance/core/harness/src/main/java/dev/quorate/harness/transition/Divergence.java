package dev.quorate.harness.transition;

import dev.quorate.checker.graph.Events;
import dev.quorate.checker.graph.Place;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.ValueParser;
import dev.quorate.checker.value.Words;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.harness.binding.Code;
import java.util.Comparator;
import java.util.List;

/**
 * A difference between the spec and the code. All values are in TLA+ notation, so that the report is plain text.
 *
 * @param kind what is wrong
 * @param node the node; empty if the step does not belong to one
 * @param event the event
 * @param before the node's state before the event; empty for the initial state
 * @param state the same in a few words
 * @param differences the differences, one line for each field
 * @param place the place in the state graph
 */
public record Divergence(
        Kind kind, String node, String event, String before, String state, List<String> differences, Place place) {
    /** First exceptions, then wrong states, then wrong messages. */
    static final Comparator<Divergence> GRAVEST_FIRST = Comparator.comparing(Divergence::isException)
            .reversed()
            .thenComparing(Divergence::kind)
            .thenComparing(Comparator.comparing(Divergence::changesNode).reversed());

    Divergence(Kind kind, Value node, Value event, Value before, String state, List<String> differences, Place place) {
        this(kind, node.toString(), event.toString(), before.toString(), state, differences, place);
    }

    /** The explanation for people. */
    public Failure failure() {
        return Failure.of(kind.words)
                .event(ValueParser.parse(event))
                .state(state)
                .differs(differences);
    }

    /** What is wrong, in one line. */
    public String description() {
        return kind.words + ": " + Words.event(ValueParser.parse(event));
    }

    /** The type of the event, and of its message. */
    public String label() {
        return Events.label(ValueParser.parse(event));
    }

    private boolean isException() {
        return differences.get(0).startsWith(Code.THROWS);
    }

    private boolean changesNode() {
        return differences.stream().anyMatch(difference -> difference.startsWith("nodes["));
    }

    /** The kinds of differences. */
    public enum Kind {
        INITIAL("the initial states differ"),
        STEP("the code does not do what the spec does"),
        ENABLED("the spec does not enable this event here, but the code does something"),
        SYMMETRY("the code treats nodes differently by their names, where the model takes them for alike"),
        NOT_LOCAL("the step changes more than its own node");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        /** A sentence that explains this kind. */
        public String words() {
            return words;
        }
    }
}
