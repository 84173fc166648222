package dev.quorate.checker.verdict;

import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A failed check, in the form in which all commands print it:
 *
 * <pre>{@code
 * violated  the code does not do what the spec does
 * event     n2 receives AppendEntriesReply from n1: matchIndex 1, success TRUE, term 2
 * state     n2 has currentTerm 2, log <<[command a, term 1]>>, role Leader
 * differs   nodes[n2].commitIndex: the spec 0, the code 1
 * repeat    quorate conform raft/small
 * trace     quorate conform target/raft-small.itf.json
 * }</pre>
 *
 * <p>It fits on a screen. The whole states are in the trace.
 */
public final class Failure {
    /** The longest line. Commands indent a failure by up to four columns, which gives 120. */
    public static final int WIDTH = 116;

    private static final int LABEL = 10;
    private static final int DIFFERENCES = 8;
    private static final int REASONS = 10;
    private static final int EVENTS = 9;
    private static final int NODES = 4;
    private static final int LONGEST_VALUE = 60;

    private final List<String> lines = new ArrayList<>();
    private int nodes;

    private Failure(String label, String text) {
        add(label, text, 2);
    }

    /** Begins with what is violated: a property, or a rule in a few words. */
    public static Failure of(String violated) {
        return new Failure("violated", violated);
    }

    /** Begins with an error in a spec. */
    public static Failure error(String error) {
        return new Failure("error", error);
    }

    /** Adds a place in a file, which is never broken into lines, and the text there. */
    public Failure at(String place, String text) {
        lines.add(label("at") + place);
        return add("", text, 2);
    }

    /** Adds the message of another tool. Nothing is cut off, however long it is. */
    public Failure quote(String message) {
        List<String> quoted = message.lines().toList();
        for (int i = 0; i < quoted.size(); i++) {
            add(i == 0 ? "because" : "", quoted.get(i), Integer.MAX_VALUE);
        }
        return this;
    }

    /** Adds the variables of a state, one line each. */
    public Failure variables(Map<String, Value> state) {
        List<String> texts = state.entrySet().stream()
                .filter(variable -> !variable.getKey().equals("event"))
                .map(variable -> variable.getKey() + " = " + variable.getValue())
                .sorted()
                .toList();
        return list(texts, "state", "", DIFFERENCES);
    }

    /** Adds how an endless behavior goes on. */
    public Failure loop(String loop) {
        return add("loop", loop, 4);
    }

    /** Adds the event that violated it. */
    public Failure event(Value event) {
        return event(Words.event(event));
    }

    /** Adds the event that violated it, in words. */
    public Failure event(String event) {
        return add("event", event, 2);
    }

    /** Adds the state in which it happened, as returned by {@link #state(String, Value, Value)}. */
    public Failure state(String state) {
        return state.isEmpty() ? this : add("state", state, 3);
    }

    /** Adds the state of a node after the event, on one line. */
    public Failure node(String state) {
        nodes++;
        return nodes > NODES ? this : add(nodes == 1 ? "then" : "", state, 1);
    }

    /** Describes a node by those fields that are no longer as at the start. */
    public static String state(String node, Value state, Value initial) {
        Map<String, Value> changed = new LinkedHashMap<>();
        changes("", state, initial, changed);
        // Short values such as the role come first.
        List<String> fields = changed.entrySet().stream()
                .sorted(Comparator.comparing(field -> field.getValue().isFunction()))
                .map(field -> field.getKey() + " " + brief(field.getValue()))
                .toList();
        return node + (fields.isEmpty() ? " is in its initial state" : " has " + String.join(", ", fields));
    }

    private static String brief(Value value) {
        if (value instanceof Value.Seq sequence && sequence.elements().size() > 2) {
            int size = sequence.elements().size();
            return "with %,d elements, the last %s"
                    .formatted(size, brief(sequence.elements().get(size - 1)));
        }
        return Words.cut(Words.text(value), LONGEST_VALUE);
    }

    /**
     * Describes the node of an event, before the event.
     *
     * @param before the variables before the event
     * @param initial the variables at the start
     */
    public static String state(Value event, Map<String, Value> before, Map<String, Value> initial) {
        Value node = Words.fields(event).get("node");
        if (node == null || !before.containsKey("nodes")) {
            return "";
        }
        Value state = before.get("nodes").asMappings().get(node);
        Value start = initial.get("nodes").asMappings().get(node);
        return state == null || start == null ? "" : state(Words.text(node), state, start);
    }

    private static void changes(String path, Value state, Value initial, Map<String, Value> changed) {
        Map<String, Value> fields = Words.fields(state);
        Map<String, Value> before = Words.fields(initial);
        if (!state.equals(initial) && !fields.isEmpty() && fields.keySet().equals(before.keySet())) {
            String prefix = path.isEmpty() ? "" : path + ".";
            fields.forEach((name, value) -> changes(prefix + name, value, before.get(name), changed));
        } else if (!state.equals(initial)) {
            changed.put(path, state);
        }
    }

    /** Adds the fields that differ, one line each, as {@code Differences} returns them. */
    public Failure differs(List<String> differences) {
        return list(differences, "differs", "differs", DIFFERENCES);
    }

    /** Adds an explanation, line by line. */
    public Failure because(List<String> explanation) {
        return list(explanation, "because", "", REASONS);
    }

    /** Adds the events that led to the failure, one line each. If there are too many, it shows the last ones. */
    public Failure after(List<String> events) {
        int left = Math.max(0, events.size() - EVENTS);
        if (left > 0) {
            add("after", "%,d events, then".formatted(left), 1);
        }
        for (int i = left; i < events.size(); i++) {
            add(i == 0 ? "after" : "", events.get(i), 1);
        }
        return this;
    }

    /** Adds texts, as long as they do not take up more than {@code most} lines. */
    private Failure list(List<String> texts, String first, String label, int most) {
        int start = lines.size();
        for (int i = 0; i < texts.size(); i++) {
            if (lines.size() - start > most - 2) {
                return add("", "and %,d more".formatted(texts.size() - i), 1);
            }
            add(i == 0 ? first : label, texts.get(i), 2);
        }
        return this;
    }

    /** Adds the moment, such as the number of a step. */
    public Failure when(String moment) {
        return add("when", moment, 1);
    }

    /** Adds the command that repeats the check. It stays on one line, so that it can be pasted. */
    public Failure repeat(String command) {
        lines.add(label("repeat") + command);
        return this;
    }

    /**
     * Adds the file with the whole trace.
     *
     * @param command the command that shows the file
     */
    public Failure trace(Path file, String command) {
        return trace(command + " " + Escaped.shell(file));
    }

    /** Adds the place in a trace or log, which is never broken into lines. */
    public Failure trace(String place) {
        lines.add(label("trace") + place);
        return this;
    }

    /** The lines to print. */
    public List<String> lines() {
        return List.copyOf(lines);
    }

    @Override
    public String toString() {
        return String.join("\n", lines);
    }

    private static String label(String label) {
        return label + " ".repeat(LABEL - label.length());
    }

    /** Adds a text, which may take up several lines. What does not fit is cut off. */
    private Failure add(String label, String text, int atMost) {
        int width = WIDTH - LABEL;
        String rest = text.replace('\n', ' ');
        String start = label(label);
        for (int i = 1; rest.length() > width && i < atMost; i++) {
            int space = rest.lastIndexOf(' ', width);
            int end = space > width / 2 ? space : width;
            lines.add(start + rest.substring(0, end));
            rest = rest.substring(end).strip();
            start = label("");
        }
        lines.add(start + Words.cut(rest, width));
        return this;
    }
}
