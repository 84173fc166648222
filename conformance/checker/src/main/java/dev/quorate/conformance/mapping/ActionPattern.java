package dev.quorate.conformance.mapping;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An action in a mapping file, such as {@code Receive($from, _)}.
 *
 * @param name the name of the action
 * @param arguments its arguments; empty if all are unknown
 */
record ActionPattern(String name, List<Expression> arguments) {
    private static final Pattern CALL = Pattern.compile("(\\w+(?:!\\w+)*)\\s*(?:\\((.*)\\))?", Pattern.DOTALL);

    /**
     * Parses alternatives that are separated by {@code \/}.
     *
     * @throws IllegalArgumentException if the text is something else
     */
    static List<ActionPattern> parse(String text) {
        List<ActionPattern> alternatives = new ArrayList<>();
        for (String part : split(text, "\\/")) {
            Matcher call = CALL.matcher(part.strip());
            if (!call.matches()) {
                throw new IllegalArgumentException(
                        "expected an action such as Receive($from, _), found \"" + part.strip() + '"');
            }
            alternatives.add(new ActionPattern(
                    call.group(1),
                    call.group(2) == null || call.group(2).isBlank()
                            ? List.of()
                            : split(call.group(2), ",").stream()
                                    .map(Expression::of)
                                    .toList()));
        }
        return alternatives;
    }

    /** Splits a text at a separator, but not inside brackets or strings. */
    private static List<String> split(String text, String separator) {
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int start = 0;
        boolean isString = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"') {
                isString = !isString;
            } else if (!isString) {
                if ("([{".indexOf(c) >= 0 || text.startsWith("<<", i)) {
                    depth++;
                    i += c == '<' ? 1 : 0;
                } else if (")]}".indexOf(c) >= 0 || text.startsWith(">>", i)) {
                    depth--;
                    i += c == '>' ? 1 : 0;
                } else if (depth == 0 && text.startsWith(separator, i)) {
                    parts.add(text.substring(start, i));
                    i += separator.length() - 1;
                    start = i + 1;
                }
            }
        }
        parts.add(text.substring(start));
        return parts;
    }

    /** The action with the values of a line. */
    String filled(Fields fields) {
        return arguments.isEmpty()
                ? name
                : name
                        + arguments.stream()
                                .map(argument -> argument.filled(fields))
                                .collect(Collectors.joining(", ", "(", ")"));
    }
}
