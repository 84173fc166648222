package dev.quorate.conformance.mapping;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import dev.quorate.conformance.log.LogLine;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.model.Mappers;
import dev.quorate.conformance.value.Value;
import dev.quorate.conformance.value.ValueParser;
import dev.quorate.conformance.value.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the event and its fields in the lines of a log. */
final class LineParser {
    /** Other programs' logs need not be as strict as ours. */
    private static final ObjectReader JSON = Mappers.JSON
            .reader()
            .without(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private static final Pattern GROUP = Pattern.compile("\\(\\?<([a-zA-Z]\\w*)>");
    private static final Pattern SPECIAL = Pattern.compile("[\\\\^$.|?*+()\\[{]");

    private static final String NULL = "null";

    private final Mapping mapping;

    /** Rules for events that have no variable part. */
    private final Map<String, Mapping.Rule> literal = new HashMap<>();

    private final List<Mapping.Rule> patterns = new ArrayList<>();
    private final Map<Pattern, List<String>> groups = new HashMap<>();

    LineParser(Mapping mapping) {
        this.mapping = mapping;
        for (Mapping.Rule rule : mapping.events()) {
            String text = rule.event().pattern();
            if (SPECIAL.matcher(text).find()) {
                patterns.add(rule);
            } else {
                literal.put(text, rule);
            }
        }
    }

    /**
     * Parses a line.
     *
     * @return the event; empty if the line is to be skipped
     * @throws BadInputException if the mapping has no rule for the line
     */
    Optional<LoggedEvent> parse(TextLines.Line read) {
        LogLine.Place place = read.place();
        String line = read.text();
        Fields fields = fields(place, line);
        String event = mapping.event().filled(fields);
        Mapping.Rule rule = literal.get(event);
        for (int i = 0; rule == null && i < patterns.size(); i++) {
            Matcher matcher = patterns.get(i).event().matcher(event);
            if (matcher.matches()) {
                rule = patterns.get(i);
                fields = with(groupsOf(matcher), fields);
            }
        }
        if (rule != null) {
            return Optional.of(new LoggedEvent(place, event, rule, fields, moment(place, fields)));
        } else if (line.isBlank()
                || mapping.skip().filter(skip -> skip.matcher(line).find()).isPresent()) {
            return Optional.empty();
        }
        throw new BadInputException(place + ": " + whyUnknown(read, fields, event));
    }

    private String whyUnknown(TextLines.Line line, Fields fields, String event) {
        if (mapping.line().isEmpty() && line.text().startsWith("{")) {
            try {
                JSON.readTree(line.text());
            } catch (JsonProcessingException e) {
                return line.isEnded()
                        ? "expected a JSON object, found a line that is not JSON: " + e.getOriginalMessage()
                        : TextLines.TORN;
            }
        }
        String problem = mapping.event().fields().stream()
                .filter(name -> fields.get(name).isEmpty())
                .findFirst()
                .map(name -> "the line has no field \"%s\", which names the event; change `event` or `skip` in %s"
                        .formatted(name, mapping.file()))
                .orElse("no rule for \"%s\"; add it to `events` or `skip` in %s"
                        .formatted(Words.cut(event, 80), mapping.file()));
        return line.isEnded() || line.text().startsWith("{")
                ? problem
                : problem + ". It is the last line and has no line break, so it may be incomplete";
    }

    private Fields fields(LogLine.Place place, String line) {
        if (mapping.line().isPresent()) {
            Matcher matcher = mapping.line().get().matcher(line);
            Map<String, Value> found = matcher.matches() ? groupsOf(matcher) : new HashMap<>();
            found.putIfAbsent("event", Value.of(line));
            return with(found, name -> Optional.empty());
        } else if (line.startsWith("{")) {
            try {
                JsonNode object = JSON.readTree(line);
                return name -> field(place, object, name);
            } catch (JsonProcessingException e) {
                // The line is text. If there is no rule for it, the message says so.
            }
        }
        return name -> name.equals("event") ? Optional.of(Value.of(line)) : Optional.empty();
    }

    private Fields with(Map<String, Value> first, Fields others) {
        return name -> first.containsKey(name) ? Optional.of(first.get(name)) : others.get(name);
    }

    private Map<String, Value> groupsOf(Matcher matcher) {
        Map<String, Value> found = new HashMap<>();
        for (String group : groups.computeIfAbsent(
                matcher.pattern(),
                pattern -> GROUP.matcher(pattern.pattern())
                        .results()
                        .map(name -> name.group(1))
                        .toList())) {
            String text = matcher.group(group);
            if (text != null && !isUnknown(text)) {
                found.put(group, ofText(text));
            }
        }
        return found;
    }

    private Optional<Value> field(LogLine.Place place, JsonNode object, String name) {
        JsonNode field = object.get(name);
        if (field == null && name.indexOf('.') > 0) {
            field = object;
            for (String part : name.split("\\.", -1)) {
                field = field.path(part);
            }
        }
        if (field != null && field.isNull() && !mapping.values().containsKey(NULL)) {
            // It may mean "nobody" or "not known", and either guess could give a wrong verdict.
            throw new BadInputException(
                    ("%s: the field \"%s\" is null. Say under `values` in %s what that means: a value"
                                    + " of the spec, as in `null: None`, or `null: _` for an unknown one")
                            .formatted(place, name, mapping.file()));
        }
        return field == null || field.isMissingNode() || (field.isValueNode() && isUnknown(field.asText()))
                ? Optional.empty()
                : Optional.of(ofJson(field));
    }

    private boolean isUnknown(String text) {
        return Expression.UNKNOWN.text().equals(mapping.values().get(text));
    }

    private Value ofJson(JsonNode node) {
        if (node.isObject()) {
            Map<String, Value> fields = new HashMap<>();
            node.properties().forEach(field -> fields.put(field.getKey(), ofJson(field.getValue())));
            return Value.record(fields);
        } else if (node.isArray()) {
            List<Value> elements = new ArrayList<>();
            node.forEach(element -> elements.add(ofJson(element)));
            return Value.sequence(elements);
        }
        String renamed = mapping.values().get(node.asText());
        if (renamed != null) {
            return ofText(renamed);
        } else if (node.isBoolean()) {
            return Value.of(node.booleanValue());
        }
        // Numbers that are too large for TLC are identifiers. As texts, they can still be compared.
        return node.isInt() ? Value.of(node.intValue()) : Value.of(node.asText());
    }

    /** Reads a part of a line of text: a number, a truth value, a value in JSON or TLA+, or else a string. */
    private Value ofText(String text) {
        String renamed = mapping.values().getOrDefault(text, text);
        if (renamed.isEmpty() || "-0123456789{[<TFtf".indexOf(renamed.charAt(0)) < 0) {
            return Value.of(renamed);
        } else if (renamed.matches("-?\\d{1,10}") && Math.abs(Long.parseLong(renamed)) <= Integer.MAX_VALUE) {
            return Value.of(Long.parseLong(renamed));
        } else if (renamed.equalsIgnoreCase("true") || renamed.equalsIgnoreCase("false")) {
            return Value.of(Boolean.parseBoolean(renamed));
        } else if (renamed.matches("(?s)[{\\[<].*[}\\]>]")) {
            try {
                return ofJson(JSON.readTree(renamed));
            } catch (JsonProcessingException notJson) {
                try {
                    return ValueParser.parse(renamed);
                } catch (IllegalArgumentException notTla) {
                    return Value.of(renamed);
                }
            }
        }
        return Value.of(renamed);
    }

    private double moment(LogLine.Place place, Fields fields) {
        if (mapping.order().isEmpty()) {
            return 0;
        }
        String order = mapping.order().get();
        Value value = fields.get(order)
                .orElseThrow(() -> new BadInputException(place + ": expected the field " + order + ", by which "
                        + mapping.file() + " orders the lines"));
        try {
            return Moments.of(value);
        } catch (IllegalArgumentException e) {
            throw new BadInputException(place + ": " + order + ": " + e.getMessage(), e);
        }
    }
}
