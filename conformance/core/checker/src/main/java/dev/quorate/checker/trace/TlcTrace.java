package dev.quorate.checker.trace;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.checker.value.ItfValueReader;
import dev.quorate.checker.value.MismatchException;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.ValueParser;
import dev.quorate.checker.value.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The counterexamples of TLC: what it prints, with or without {@code -tool}, and the file of {@code -dumpTrace json}. That
 * JSON has arrays for sets, and strings for model values and for the arguments of functions.
 */
final class TlcTrace {
    /** The line before a state, or the one that closes a loop. */
    private static final Pattern HEADING = Pattern.compile(
            "(?:State )?(\\d+): (?:<(.*?)(?: line \\d+, col .*)?>|(Stuttering))|(?:(\\d+): )?Back to state ?(\\d*)(?:: <(.*?)(?: line \\d+, col .*)?>)?.*|.* is violated by the initial state:");

    private TlcTrace() {}

    static Trace ofText(String text) {
        List<Trace.State> states = new ArrayList<>();
        OptionalInt loop = OptionalInt.empty();
        String[] lines = text.split("\r?\n", -1);
        for (int i = 0; i < lines.length; i++) {
            Matcher heading = HEADING.matcher(lines[i].strip());
            if (!heading.matches()) {
                continue;
            }
            String where = "line " + (i + 1);
            if (heading.group(3) != null) {
                loop = OptionalInt.of(states.size() - 1);
            } else if (heading.group(5) != null) {
                loop = OptionalInt.of(
                        Integer.parseInt(heading.group(4) == null ? heading.group(5) : heading.group(4)) - 1);
                if (!states.isEmpty()) {
                    states.set(
                            0,
                            state(
                                    Optional.ofNullable(heading.group(6)),
                                    states.getFirst().values()));
                }
            } else if (!(heading.group(1) == null ? "1" : heading.group(1)).equals(String.valueOf(states.size() + 1))) {
                throw new MismatchException(where, "state " + (states.size() + 1) + " of one counterexample", lines[i]);
            } else {
                StringBuilder body = new StringBuilder();
                while (i + 1 < lines.length && !lines[i + 1].isBlank() && !lines[i + 1].startsWith("@!@!@")) {
                    body.append(lines[++i]).append('\n');
                }
                // With -difftrace, a state has only the variables that change.
                Map<String, Value> values = new HashMap<>(
                        states.isEmpty() ? Map.of() : states.getLast().values());
                try {
                    values.putAll(body.isEmpty() ? Map.of() : ValueParser.parseState(body.toString()));
                } catch (IllegalArgumentException e) {
                    throw new MismatchException(where, "a whole state below it", e.getMessage());
                }
                states.add(state(Optional.ofNullable(heading.group(2)).filter(_ -> !states.isEmpty()), values));
            }
        }
        return trace("a counterexample of TLC", states, loop);
    }

    static Trace ofJson(JsonNode root) {
        JsonNode graph = root.has("counterexample") ? root.get("counterexample") : root;
        ItfValueReader reader = new ItfValueReader(Set.of());
        Map<Integer, Value> numbered = new TreeMap<>();
        Map<Integer, String> actions = new HashMap<>();
        OptionalInt loop = OptionalInt.empty();
        for (JsonNode state : graph.isArray() ? graph : part(graph, "state")) {
            int number = graph.isArray() ? numbered.size() + 1 : part(state, 0).intValue();
            numbered.put(number, reader.read(graph.isArray() ? state : part(state, 1), "state " + number));
        }
        for (JsonNode step : graph.has("action") ? graph.get("action") : List.<JsonNode>of()) {
            int to = part(part(step, 2), 0).intValue();
            if (to <= part(part(step, 0), 0).intValue()) {
                loop = OptionalInt.of(to - 1);
                // The first state keeps the action that closes the loop. Stuttering has none.
                if (to == part(part(step, 0), 0).intValue()) {
                    continue;
                }
                to = 1;
            }
            JsonNode action = part(step, 1);
            List<String> arguments = new ArrayList<>();
            for (JsonNode name : action.has("parameters") ? action.get("parameters") : List.<JsonNode>of()) {
                arguments.add(reader.read(part(part(action, "context"), name.asText()), "an action")
                        .toString());
            }
            actions.put(
                    to,
                    part(action, "name").asText()
                            + (arguments.isEmpty() ? "" : "(" + String.join(", ", arguments) + ")"));
        }
        List<Trace.State> states = new ArrayList<>();
        numbered.forEach(
                (number, state) -> states.add(state(Optional.ofNullable(actions.get(number)), Words.fields(state))));
        return trace("a counterexample of TLC", states, loop);
    }

    private static JsonNode part(JsonNode node, Object key) {
        JsonNode part = key instanceof Integer index
                ? (index < node.size() ? node.get(index) : null)
                : node.get(key.toString());
        if (part == null) {
            throw ItfValueReader.mismatch("the counterexample", "the part " + key, node);
        }
        return part;
    }

    static Trace.State state(Optional<String> action, Map<String, Value> values) {
        return new Trace.State(action.map(name -> Value.record(Map.of("type", Value.of(name)))), values);
    }

    /** A trace that names no spec. */
    static Trace trace(String description, List<Trace.State> states, OptionalInt loop) {
        if (states.isEmpty() || states.getFirst().values().isEmpty()) {
            throw new MismatchException("the trace", "ITF, or the states of a counterexample of TLC", "no states");
        }
        try {
            return new Trace(
                    new Trace.Header("", "", description, Map.of(), OptionalInt.empty()),
                    List.copyOf(states.getFirst().values().keySet()),
                    states,
                    loop);
        } catch (IllegalArgumentException e) {
            throw new MismatchException("the trace", "one behaviour", e.getMessage());
        }
    }
}
