package dev.quorate.checker.trace;

import dev.quorate.checker.value.ItfValuePrinter;
import dev.quorate.checker.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Formats a trace so that it is easy to read and to compare with `git diff`. Each variable of a state is on a line of
 * its own, and so is each member of a set or function.
 */
final class ItfPrinter {
    private final Trace trace;
    private final Set<String> modelValues = new TreeSet<>();
    private final ItfValuePrinter values;
    private final boolean isForFile;

    /** @param isForFile false for a page, which needs no types, and plain numbers */
    ItfPrinter(Trace trace, boolean isForFile) {
        this.isForFile = isForFile;
        values = new ItfValuePrinter(" ", modelValues, isForFile);
        this.trace = trace;
        trace.header().constants().values().forEach(value -> modelValues.addAll(value.modelValues()));
        for (Trace.State state : trace.states()) {
            state.event().ifPresent(event -> modelValues.addAll(event.modelValues()));
            state.values().values().forEach(value -> modelValues.addAll(value.modelValues()));
        }
    }

    /** The text, with one state in each piece. */
    Stream<String> pieces() {
        int size = trace.states().size();
        Stream<String> states =
                IntStream.range(0, size).mapToObj(i -> state(trace.states().get(i), i) + (i + 1 < size ? ",\n" : "\n"));
        return Stream.concat(Stream.concat(Stream.of(head()), states), Stream.of("  ]\n}\n"));
    }

    private String head() {
        Trace.Header header = trace.header();
        List<String> meta = new ArrayList<>();
        meta.add("\"format\": \"ITF\"");
        meta.add("\"spec\": " + quote(header.spec()));
        meta.add("\"model\": " + quote(header.model()));
        meta.add("\"description\": " + quote(header.description()));
        meta.add("\"constants\": " + object(new TreeMap<>(header.constants())));
        meta.add("\"modelValues\": " + strings(modelValues));
        if (isForFile) {
            meta.add("\"varTypes\": "
                    + ApalacheTypes.of(trace).entrySet().stream()
                            .map(type -> quote(type.getKey()) + ": " + quote(type.getValue()))
                            .collect(Collectors.joining(", ", "{", "}")));
        }
        header.violates().ifPresent(property -> meta.add("\"violates\": " + quote(property)));
        header.refusedAt().ifPresent(index -> meta.add("\"refusedAt\": " + index));
        StringBuilder out = new StringBuilder();
        out.append("{\n  \"#meta\": {\n    ")
                .append(String.join(",\n    ", meta))
                .append("\n  },\n");
        out.append("  \"vars\": ").append(strings(trace.variables())).append(",\n");
        trace.loop().ifPresent(index -> out.append("  \"loop\": ").append(index).append(",\n"));
        return out.append("  \"states\": [\n").toString();
    }

    private String state(Trace.State state, int index) {
        List<String> fields = new ArrayList<>();
        fields.add("\"#meta\": {\"index\": " + index
                + state.event()
                        .map(event -> ", \"event\": " + values.print(event))
                        .orElse("") + "}");
        for (String variable : trace.variables()) {
            fields.add(field(variable) + member(state.values().get(variable)));
        }
        return "    {\n      " + String.join(",\n      ", fields) + "\n    }";
    }

    /** Formats the value of a variable. A set or a function is split into lines. */
    private String member(Value value) {
        String indent = "\n        ";
        if (value instanceof Value.SetValue set && !set.elements().isEmpty()) {
            return "{\"#set\": [" + indent + String.join("," + indent, values.sorted(set.elements())) + "]}";
        } else if (value instanceof Value.Fun function) {
            return "{\"#map\": [" + indent + String.join("," + indent, values.mappings(function)) + "]}";
        }
        return values.print(value);
    }

    private String object(Map<String, Value> fields) {
        StringBuilder out = new StringBuilder();
        values.appendObject(out, fields);
        return out.toString();
    }

    private String field(String name) {
        StringBuilder out = new StringBuilder();
        values.appendName(out, name);
        return out.toString();
    }

    private static String strings(Iterable<String> texts) {
        List<String> quoted = new ArrayList<>();
        texts.forEach(text -> quoted.add(quote(text)));
        return "[" + String.join(", ", quoted) + "]";
    }

    private static String quote(String text) {
        StringBuilder quoted = new StringBuilder();
        ItfValuePrinter.appendQuoted(quoted, text);
        return quoted.toString();
    }
}
