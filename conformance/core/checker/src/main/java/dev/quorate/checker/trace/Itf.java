package dev.quorate.checker.trace;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.value.ItfValueReader;
import dev.quorate.checker.value.MismatchException;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Reads and writes traces in ITF, the Informal Trace Format of Apalache (its ADR-015).
 *
 * <p>ITF is JSON. A set is {@code {"#set": [...]}}, a function is {@code {"#map": [[argument, result], ...]}}, a
 * sequence is an array, and a record is an object. Additional data is in {@code #meta}: the event that led to a state,
 * and the strings that are model values. Equal traces give identical files.
 */
public final class Itf {
    private Itf() {}

    /**
     * Reads a trace: ITF of any tool, or a {@linkplain TlcTrace counterexample of TLC}.
     *
     * @throws BadInputException if the file is not a valid trace
     */
    public static Trace read(Path file) {
        return parse(TextFile.read(file), file.toString());
    }

    /** Writes a trace to a file. If this fails, the file does not exist or keeps its old content. */
    public static void write(Trace trace, Path file) {
        AtomicFile.write(file, new ItfPrinter(trace, true).pieces());
    }

    /** Converts a trace to text. */
    public static String print(Trace trace) {
        return new ItfPrinter(trace, true).pieces().collect(Collectors.joining());
    }

    /** The same for the scripts of a page, with plain numbers. */
    public static String printForPage(Trace trace) {
        return new ItfPrinter(trace, false).pieces().collect(Collectors.joining());
    }

    /**
     * Parses a trace.
     *
     * @param name the name of the text in messages
     * @throws BadInputException if the text is not a valid trace
     */
    public static Trace parse(String text, String name) {
        try {
            if (!text.isBlank() && "{[".indexOf(text.stripLeading().charAt(0)) < 0) {
                return TlcTrace.ofText(text);
            }
            JsonNode root = Json.parse(text, name);
            if (root.isArray() || root.has("counterexample") || root.has("state")) {
                return TlcTrace.ofJson(root);
            }
            boolean isOurs = root.has(Reader.META) && root.get(Reader.META).has("modelValues");
            return isOurs ? new Reader(name).trace(root) : new Reader(name).foreign(root);
        } catch (MismatchException e) {
            throw new BadInputException(name + ": " + e.getMessage());
        }
    }

    /** Reads one file. The parameter {@code where} is the position to name in a message. */
    private static final class Reader {
        private static final String META = "#meta";
        private static final String PICKS = "mbt::nondetPicks";

        private final String name;
        private ItfValueReader values = new ItfValueReader(Set.of());

        Reader(String name) {
            this.name = name;
        }

        Trace trace(JsonNode root) {
            fields(root, "the trace", Set.of(META, "vars", "states"), Set.of("loop"));
            JsonNode meta = root.get(META);
            fields(
                    meta,
                    META,
                    Set.of("format", "spec", "model", "description", "constants", "modelValues"),
                    Set.of("violates", "refusedAt", "varTypes"));
            values = new ItfValueReader(Set.copyOf(names(meta.get("modelValues"), META + ".modelValues")));
            if (!text(meta.get("format"), META + ".format").equals("ITF")) {
                throw wrong(META + ".format", "\"ITF\"", meta.get("format"));
            }
            Map<String, Value> constants = new TreeMap<>();
            JsonNode constantsNode = object(meta.get("constants"), META + ".constants");
            if (ItfValueReader.hasTag(constantsNode)) {
                throw wrong(META + ".constants", "names that do not begin with #", constantsNode);
            }
            constantsNode
                    .properties()
                    .forEach(constant -> constants.put(
                            constant.getKey(),
                            values.read(constant.getValue(), META + ".constants." + constant.getKey())));
            List<String> variables = names(root.get("vars"), "vars");
            if (variables.stream().anyMatch(variable -> variable.startsWith("#"))) {
                throw wrong("vars", "names that do not begin with #", root.get("vars"));
            }
            List<Trace.State> states = new ArrayList<>();
            for (JsonNode state : array(root.get("states"), "states")) {
                states.add(state(state, variables, states.size()));
            }
            if (states.isEmpty()) {
                throw wrong("states", "at least one state", root.get("states"));
            }
            return new Trace(
                    new Trace.Header(
                            text(meta.get("spec"), META + ".spec"),
                            text(meta.get("model"), META + ".model"),
                            text(meta.get("description"), META + ".description"),
                            constants,
                            Optional.ofNullable(meta.get("violates")).map(name -> text(name, META + ".violates")),
                            index(meta.get("refusedAt"), META + ".refusedAt", 1, states.size())),
                    variables,
                    states,
                    index(root.get("loop"), "loop", 0, states.size()));
        }

        /** All of {@code #meta} is optional. Quint can name the action in a variable of its own. */
        Trace foreign(JsonNode root) {
            if (!root.has("vars") || !root.has("states")) {
                throw wrong("the trace", "ITF with vars and states, or a counterexample of TLC", root);
            }
            Set<String> variables = new TreeSet<>();
            array(root.get("vars"), "vars").forEach(variable -> variables.add(text(variable, "vars")));
            variables.removeIf(variable -> variable.startsWith("mbt::"));
            List<Trace.State> states = new ArrayList<>();
            for (JsonNode node : array(root.get("states"), "states")) {
                String where = "states[" + states.size() + "]";
                Map<String, Value> state = new TreeMap<>();
                for (String variable : variables) {
                    if (!node.has(variable)) {
                        throw wrong(where, "a value for " + variable, node);
                    }
                    // Quint puts the path of an instance before a name.
                    String own = variable.replaceFirst(".*::", "");
                    boolean isUnique = variables.stream()
                                    .filter(other -> ("::" + other).endsWith("::" + own))
                                    .count()
                            == 1;
                    state.put(isUnique ? own : variable, values.read(node.get(variable), where + "." + variable));
                }
                JsonNode event = node.has(META) && node.get(META).has("event")
                        ? node.get(META).get("event")
                        : node.get("mbt::actionTaken");
                JsonNode name = event != null && event.isObject() ? event.get("type") : event;
                states.add(TlcTrace.state(
                        Optional.ofNullable(name)
                                .filter(_ -> !states.isEmpty())
                                .map(action -> action.asText() + picks(node, where)),
                        state));
            }
            return TlcTrace.trace("a trace in ITF", states, index(root.get("loop"), "loop", 0, states.size()));
        }

        /** The values that Quint has drawn for a step. */
        private String picks(JsonNode state, String where) {
            Map<String, Value> picked =
                    new TreeMap<>(state.has(PICKS) ? Words.fields(values.read(state.get(PICKS), where)) : Map.of());
            picked.values().removeIf(pick -> !pick.field("tag").equals(Optional.of(Value.of("Some"))));
            picked.replaceAll((name, pick) -> pick.field("value").orElse(pick));
            return picked.isEmpty() ? "" : " with (" + Value.record(picked) + ")";
        }

        private Trace.State state(JsonNode node, List<String> variables, int index) {
            String where = "states[" + index + "]";
            Set<String> expected = new TreeSet<>(variables);
            expected.add(META);
            fields(node, where, expected, Set.of());
            JsonNode meta = node.get(META);
            fields(meta, where + "." + META, index == 0 ? Set.of("index") : Set.of("index", "event"), Set.of());
            if (!isIndex(meta.get("index"), index, index + 1)) {
                throw wrong(where + "." + META + ".index", Integer.toString(index), meta.get("index"));
            }
            Map<String, Value> state = new LinkedHashMap<>();
            variables.forEach(variable -> state.put(variable, values.read(node.get(variable), where + "." + variable)));
            return new Trace.State(
                    Optional.ofNullable(meta.get("event"))
                            .map(event -> values.read(event, where + "." + META + ".event")),
                    state);
        }

        private List<String> names(JsonNode array, String where) {
            List<String> names = new ArrayList<>();
            for (JsonNode element : array(array, where)) {
                names.add(text(element, where));
            }
            return once(names, where, array);
        }

        private <T> List<T> once(List<T> elements, String where, JsonNode array) {
            if (new HashSet<>(elements).size() < elements.size()) {
                throw wrong(where, "each element once", array);
            }
            return elements;
        }

        private OptionalInt index(JsonNode node, String where, int from, int to) {
            if (node == null) {
                return OptionalInt.empty();
            }
            if (!isIndex(node, from, to)) {
                throw wrong(where, "the index of a state, from " + from + " to " + (to - 1), node);
            }
            return OptionalInt.of(node.intValue());
        }

        /**
         * Whether a node is an integer in this range. {@code intValue} alone would silently truncate larger numbers.
         */
        private static boolean isIndex(JsonNode node, int from, int to) {
            return node.isIntegralNumber() && node.canConvertToInt() && node.intValue() >= from && node.intValue() < to;
        }

        private void fields(JsonNode node, String where, Set<String> required, Set<String> optional) {
            object(node, where);
            for (String field : new TreeSet<>(required)) {
                if (!node.has(field)) {
                    throw new BadInputException(name + ": " + where + " has no \"" + field + "\"");
                }
            }
            node.fieldNames().forEachRemaining(field -> {
                if (!required.contains(field) && !optional.contains(field)) {
                    throw new BadInputException(name + ": " + where + " has an unknown field \"" + field
                            + "\"; expected " + String.join(", ", new TreeSet<>(required)));
                }
            });
        }

        private JsonNode object(JsonNode node, String where) {
            if (!node.isObject()) {
                throw wrong(where, "an object", node);
            }
            return node;
        }

        private JsonNode array(JsonNode node, String where) {
            if (!node.isArray()) {
                throw wrong(where, "an array", node);
            }
            return node;
        }

        private String text(JsonNode node, String where) {
            if (!node.isTextual()) {
                throw wrong(where, "a string", node);
            }
            return node.textValue();
        }

        private static MismatchException wrong(String where, String expected, JsonNode found) {
            return ItfValueReader.mismatch(where, expected, found);
        }
    }
}
