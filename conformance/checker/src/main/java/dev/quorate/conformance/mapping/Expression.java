package dev.quorate.conformance.mapping;

import dev.quorate.conformance.value.Likeness;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A TLA+ expression in a mapping file. {@code $rm} or {@code ${message.from}} stands for a field of the line.
 *
 * @param text as in the file
 * @param fields the names of the fields, each once
 */
record Expression(String text, List<String> fields) {
    private static final Pattern FIELD = Pattern.compile("\\$(?:\\{([^}]+)}|([A-Za-z_]\\w*(?:\\.[A-Za-z_]\\w*)*))");

    /** Stands for a value that the log does not contain. */
    static final Expression UNKNOWN = new Expression("_", List.of());

    static Expression of(String text) {
        return new Expression(
                text.strip(),
                FIELD.matcher(text).results().map(Expression::name).distinct().toList());
    }

    private static String name(MatchResult field) {
        return field.group(1) == null ? field.group(2) : field.group(1).strip();
    }

    /** Whether the expression is just the field. */
    boolean isField() {
        return FIELD.matcher(text).matches();
    }

    /** The expression in TLA+, with the names of parameters in place of the fields. */
    String toTla() {
        return FIELD.matcher(text).replaceAll(field -> parameter(fields.indexOf(name(field))));
    }

    /** The names of the parameters that stand for the fields, in the same order. */
    List<String> parameters() {
        return IntStream.range(0, fields.size()).mapToObj(Expression::parameter).toList();
    }

    private static String parameter(int field) {
        return "LogField" + (field + 1);
    }

    /** The text with the values of a line; {@code _} stands for an unknown one. */
    String filled(Fields line) {
        return FIELD.matcher(text)
                .replaceAll(field -> Matcher.quoteReplacement(
                        line.get(name(field)).map(Likeness::text).orElse("_")));
    }
}
