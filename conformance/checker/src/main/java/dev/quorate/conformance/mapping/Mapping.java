package dev.quorate.conformance.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.model.Mappers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * A mapping file, which says how the lines of a log correspond to the actions and variables of a spec. {@code LOGS.md}
 * describes the format.
 *
 * @param file the mapping file
 * @param spec the module
 * @param config its configuration file
 * @param line splits a line of text into fields; empty if a line is a JSON object, or the event itself
 * @param event the text of the event, with fields
 * @param events a rule for each kind of event
 * @param state what each line says about the state after the event
 * @param skip lines that say nothing
 * @param values other names for values
 * @param hidden actions that write no line
 * @param hiddenSteps how many steps of such actions may happen between two lines
 * @param order the field with the time stamp or vector clock, by which several files are merged
 * @param tolerance the greatest difference of two clocks
 * @param start the states in which the log may start; empty for the initial states of the spec
 */
record Mapping(
        Path file,
        Path spec,
        Path config,
        Optional<Pattern> line,
        Expression event,
        List<Rule> events,
        List<Check> state,
        Optional<Pattern> skip,
        Map<String, String> values,
        List<ActionPattern> hidden,
        int hiddenSteps,
        Optional<String> order,
        double tolerance,
        Optional<String> start) {
    private static final Set<String> KEYS = new TreeSet<>(Set.of(
            "spec",
            "config",
            "line",
            "event",
            "events",
            "state",
            "skip",
            "values",
            "hidden",
            "hiddenSteps",
            "order",
            "tolerance",
            "start"));
    private static final Set<String> RULE_KEYS = new TreeSet<>(Set.of("action", "where", "state"));

    /** A value in the spec, and what the log says about it. */
    record Check(Expression spec, Expression log) {}

    /**
     * The lines of one kind.
     *
     * @param event matches the text of the event
     * @param steps the steps that such a line stands for, in their order
     * @param where what the line says about the arguments of the action
     * @param state what the line says about the state after the event
     */
    record Rule(Pattern event, List<StepPattern> steps, List<Check> where, List<Check> state) {
        Stream<ActionPattern> actions() {
            return steps.stream().flatMap(step -> step.actions().stream());
        }
    }

    /**
     * Reads a mapping file.
     *
     * @throws BadInputException if it is invalid
     */
    static Mapping read(Path file) {
        return new Reader(file).mapping(Mappers.yaml(file));
    }

    private record Reader(Path file) {
        Mapping mapping(JsonNode root) {
            checkKeys("", root, KEYS);
            Path spec = file.resolveSibling(text(root, "spec")
                    .orElseThrow(() -> wrong("spec", "missing; name the module, such as TwoPhase.tla")));
            checkExists("spec", spec);
            Path config = text(root, "config")
                    .map(file::resolveSibling)
                    .orElse(Path.of(spec.toString().replaceFirst("\\.tla$", "") + ".cfg"));
            checkExists("config", config);
            List<Rule> events = new ArrayList<>();
            fields(root.path("events")).forEach((name, rule) -> events.add(rule("events." + name, name, rule)));
            if (events.isEmpty()) {
                throw wrong("events", "missing; name an action for each kind of line");
            }
            Map<String, String> values = new LinkedHashMap<>();
            fields(root.path("values")).forEach((name, value) -> values.put(name, text(value)));
            List<ActionPattern> hidden = new ArrayList<>();
            for (JsonNode action : root.path("hidden")) {
                hidden.addAll(step("hidden", text(action)).actions());
            }
            return new Mapping(
                    file,
                    spec,
                    config,
                    text(root, "line").map(line -> pattern("line", line)),
                    Expression.of(text(root, "event").orElse("$event")),
                    events,
                    checks("state", root.path("state")),
                    text(root, "skip").map(skip -> pattern("skip", skip)),
                    values,
                    hidden,
                    (int) number(root, "hiddenSteps", 1),
                    text(root, "order").map(order -> order.replaceFirst("^\\$", "")),
                    number(root, "tolerance", 0),
                    text(root, "start"));
        }

        private Rule rule(String at, String name, JsonNode rule) {
            boolean isSimple = !rule.isObject();
            if (!isSimple) {
                checkKeys(at + ".", rule, RULE_KEYS);
            }
            JsonNode action = isSimple ? rule : rule.path("action");
            List<StepPattern> steps = new ArrayList<>();
            if (action.isArray()) {
                action.forEach(step -> steps.add(step(at, text(step))));
            } else if (action.isValueNode() && !action.isNull()) {
                steps.add(step(at, text(action)));
            }
            return new Rule(
                    pattern(at, name),
                    steps,
                    checks(at + ".where", rule.path("where")),
                    checks(at + ".state", rule.path("state")));
        }

        private List<Check> checks(String at, JsonNode node) {
            List<Check> checks = new ArrayList<>();
            fields(node).forEach((spec, log) -> {
                if (!log.isValueNode()) {
                    throw wrong(at + "." + spec, "expected an expression such as $value; put it in quotes");
                }
                checks.add(new Check(Expression.of(spec), Expression.of(text(log))));
            });
            return checks;
        }

        private StepPattern step(String at, String text) {
            try {
                return StepPattern.parse(text);
            } catch (IllegalArgumentException e) {
                throw wrong(at, e.getMessage());
            }
        }

        private Pattern pattern(String at, String regex) {
            try {
                return Pattern.compile(regex);
            } catch (PatternSyntaxException e) {
                throw wrong(
                        at,
                        "this is not a regular expression: " + e.getDescription() + " near character "
                                + (e.getIndex() + 1));
            }
        }

        private static Map<String, JsonNode> fields(JsonNode node) {
            Map<String, JsonNode> fields = new LinkedHashMap<>();
            node.properties().forEach(field -> fields.put(field.getKey(), field.getValue()));
            return fields;
        }

        private static Optional<String> text(JsonNode parent, String name) {
            JsonNode node = parent.get(name);
            return node == null || node.isNull() ? Optional.empty() : Optional.of(text(node));
        }

        /** YAML reads TRUE as a truth value. In TLA+, it has capital letters. */
        private static String text(JsonNode node) {
            return node.isBoolean() ? node.asText().toUpperCase(java.util.Locale.ROOT) : node.asText();
        }

        private double number(JsonNode root, String name, double otherwise) {
            JsonNode node = root.path(name);
            if (node.isMissingNode()) {
                return otherwise;
            } else if (!node.isNumber() || node.asDouble() < 0) {
                throw wrong(name, "expected a number, found " + node);
            }
            return node.asDouble();
        }

        private void checkKeys(String at, JsonNode node, Set<String> keys) {
            if (!node.isObject()) {
                throw new BadInputException(file + ": expected a mapping file, which begins with  spec: NAME.tla");
            }
            for (Iterator<String> names = node.fieldNames(); names.hasNext(); ) {
                String name = names.next();
                if (!keys.contains(name)) {
                    throw wrong(at + name, "unknown; expected one of " + String.join(", ", keys));
                }
            }
        }

        private void checkExists(String at, Path other) {
            if (!Files.isReadable(other)) {
                throw wrong(at, "there is no file " + other);
            }
        }

        private BadInputException wrong(String at, String problem) {
            return new BadInputException(file + ": " + at + ": " + problem);
        }
    }
}
