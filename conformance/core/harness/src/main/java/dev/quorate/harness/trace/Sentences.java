package dev.quorate.harness.trace;

import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import dev.quorate.harness.binding.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Describes a local transition in one sentence.
 *
 * <p>The sentence names the event, and describes the node's state by its strings and booleans, such as its role. It
 * compares the numbers in the message with those in the state. It also names the fields that change, and the messages
 * that are sent.
 */
final class Sentences {
    private Sentences() {}

    static String of(Code<?, ?, ?> code, Value before, Value event) {
        Code.Outcome outcome = code.step(before, event);
        Map<String, Value> fields = Words.fields(before);
        List<String> changed = new ArrayList<>();
        Words.fields(outcome.after()).forEach((name, value) -> {
            if (!value.equals(fields.get(name))) {
                changed.add(name);
            }
        });
        String sent = outcome.messages().stream()
                .map(Sentences::constants)
                .distinct()
                .sorted()
                .collect(Collectors.joining(" and "));
        return "%s%s at a %s changes %s and sends %s."
                .formatted(
                        constants(event),
                        comparisons(Words.fields(event).get("message"), before),
                        constants(before),
                        changed.isEmpty() ? "nothing" : String.join(", ", changed),
                        sent.isEmpty() ? "nothing" : sent);
    }

    /** The type of a record, followed by its fields that are strings, booleans, or records of these. */
    private static String constants(Value value) {
        List<String> constants = new ArrayList<>();
        Words.fields(value).forEach((name, field) -> {
            if (field instanceof Value.Str text) {
                constants.add(name.equals("type") ? 0 : constants.size(), text.value());
            } else if (field instanceof Value.Bool bool) {
                constants.add("(" + (bool.value() ? "" : "not ") + name + ")");
            } else if (field instanceof Value.Rec) {
                constants.add(constants(field));
            }
        });
        return String.join(" ", constants);
    }

    /**
     * Compares the numbers in a message with the state's numbers of the same name, and with the lengths of its
     * sequences.
     */
    private static String comparisons(Value message, Value state) {
        List<String> comparisons = new ArrayList<>();
        Words.fields(message)
                .forEach((name, number) -> Words.fields(state).forEach((other, value) -> {
                    if (!(number instanceof Value.Int sent)) {
                        return;
                    }
                    String ours = other.toLowerCase(Locale.ROOT);
                    String theirs = name.toLowerCase(Locale.ROOT);
                    if (value instanceof Value.Int own && ours.endsWith(theirs)) {
                        comparisons.add(name + " " + sign(sent.value(), own.value()) + " " + other);
                    } else if (value instanceof Value.Seq sequence
                            && theirs.contains(ours)
                            && theirs.endsWith("index")) {
                        comparisons.add(name + " "
                                + sign(sent.value(), sequence.elements().size()) + " the length of " + other);
                    }
                }));
        return comparisons.isEmpty() ? "" : " (" + String.join(", ", comparisons) + ")";
    }

    private static String sign(long one, long other) {
        return one < other ? "<" : one == other ? "=" : ">";
    }
}
