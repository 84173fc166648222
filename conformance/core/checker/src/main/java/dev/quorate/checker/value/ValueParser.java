package dev.quorate.checker.value;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Parses values in the notation of TLC and {@code Value.toString}: numbers, strings, sets, sequences, records and
 * functions. Any other identifier is a model value.
 */
public final class ValueParser {
    private static final int MAX_DEPTH = 1000;
    private static final int MAX_INTERVAL = 1_000_000;

    private final String text;
    private int at;
    private int depth;

    private ValueParser(String text) {
        this.text = text;
    }

    /**
     * Parses a value.
     *
     * @throws IllegalArgumentException if the text is not a value; the message has the position and what was expected
     *     there
     */
    public static Value parse(String text) {
        ValueParser parser = new ValueParser(text);
        Value value = parser.value();
        parser.expectEnd();
        return value;
    }

    /**
     * Parses a value. A text that {@link #parse} rejects, such as {@code Seq(Nat)} or {@code 1..2000000}, is kept as
     * the name of a model value, and so is shown as it was written.
     */
    public static Value parseOrKeep(String text) {
        try {
            return parse(text);
        } catch (IllegalArgumentException e) {
            return Value.model(text.strip().replaceAll("\\s*\\n\\s*", " "));
        }
    }

    /**
     * Parses a state, such as {@code /\ x = 1 /\ y = {}}. The first {@code /\} may be missing, as TLC prints a single
     * variable.
     *
     * @return the values of the variables, in the order of the text
     * @throws IllegalArgumentException if the text is not a state
     */
    public static Map<String, Value> parseState(String text) {
        ValueParser parser = new ValueParser(text);
        Map<String, Value> state = new LinkedHashMap<>();
        parser.accept("/\\");
        do {
            parser.entry(state, parser::identifier, "=");
        } while (parser.accept("/\\"));
        parser.expectEnd();
        return state;
    }

    /**
     * A text that {@link #parse} accepts. That of {@code toString} may not be one: like TLC, it writes a function from any
     * strings as a record, such as {@code [node-1 |-> 0]}.
     */
    public static String textOf(Value value) {
        return switch (value) {
            case Value.Seq sequence ->
                sequence.elements().stream().map(ValueParser::textOf).collect(Collectors.joining(",", "<<", ">>"));
            case Value.SetValue set ->
                set.elements().stream().map(ValueParser::textOf).sorted().collect(Collectors.joining(",", "{", "}"));
            case Value.Rec record ->
                function(record.fields(), name -> Value.of(name).toString());
            case Value.Fun function -> function(function.mappings(), ValueParser::textOf);
            default -> value.toString();
        };
    }

    private static <K> String function(Map<K, Value> mappings, Function<K, String> argument) {
        return mappings.entrySet().stream()
                .map(mapping -> argument.apply(mapping.getKey()) + ":>" + textOf(mapping.getValue()))
                .sorted()
                .collect(Collectors.joining("@@", "(", ")"));
    }

    private Value value() {
        // No real state is nested this deeply. Without a limit, the parser would end in a StackOverflowError.
        if (++depth > MAX_DEPTH) {
            throw expected("at most " + MAX_DEPTH + " levels");
        }
        Value value = valueAtDepth();
        depth--;
        return value;
    }

    private Value valueAtDepth() {
        if (accept("<<")) {
            List<Value> elements = new ArrayList<>();
            list(">>", () -> elements.add(value()));
            return Value.sequence(elements);
        } else if (accept("{")) {
            List<Value> elements = new ArrayList<>();
            list("}", () -> elements.add(value()));
            return Value.set(elements);
        } else if (accept("[")) {
            Map<String, Value> fields = new TreeMap<>();
            // TLA+ has no literal for a record without fields.
            nonEmptyList("]", () -> entry(fields, this::identifier, "|->"));
            return Value.record(fields);
        } else if (accept("(")) {
            Map<Value, Value> mappings = new HashMap<>();
            do {
                entry(mappings, this::value, ":>");
            } while (accept("@@"));
            expect(")");
            return Value.function(mappings);
        } else if (at < text.length() && text.charAt(at) == '"') {
            return Value.of(string());
        }
        return word();
    }

    /** Parses a new key and its value. */
    private <K> void entry(Map<K, Value> entries, Supplier<K> nextKey, String token) {
        skipBlanks();
        int start = at;
        K key = nextKey.get();
        if (entries.containsKey(key)) {
            at = start;
            throw expected("each name or argument only once");
        }
        expect(token);
        entries.put(key, value());
    }

    private Value word() {
        int start = at;
        String word = nextWord();
        if (isNumber(word)) {
            long number = number(word, start);
            return accept("..") ? interval(number) : Value.of(number);
        } else if (word.isEmpty() || word.startsWith("-")) {
            at = start;
            throw expected("a value");
        }
        return switch (word) {
            case "TRUE" -> Value.of(true);
            case "FALSE" -> Value.of(false);
            default -> Value.model(word);
        };
    }

    private String nextWord() {
        int start = at;
        if (at < text.length() && text.charAt(at) == '-') {
            at++;
        }
        while (at < text.length() && isWordPart(text.charAt(at))) {
            at++;
        }
        return text.substring(start, at);
    }

    private static boolean isNumber(String word) {
        return word.matches("-?\\d+");
    }

    private long number(String word, int start) {
        try {
            return Long.parseLong(word);
        } catch (NumberFormatException e) {
            at = start;
            throw expected("a 64-bit integer");
        }
    }

    private Value interval(long first) {
        int start = at;
        String word = nextWord();
        if (!isNumber(word)) {
            at = start;
            throw expected("the end of an interval");
        }
        long last = number(word, start);
        // Compare as unsigned numbers, because the difference may overflow a long.
        if (first <= last && Long.compareUnsigned(last - first, MAX_INTERVAL) >= 0) {
            at = start;
            throw expected("an interval of at most " + MAX_INTERVAL + " elements");
        }
        return Value.set(LongStream.rangeClosed(first, last).mapToObj(Value::of).toList());
    }

    private String string() {
        StringBuilder content = new StringBuilder();
        for (at++; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == '"') {
                at++;
                return content.toString();
            } else if (c == '\\' && at + 1 < text.length()) {
                at++;
                content.append(
                        switch (text.charAt(at)) {
                            case 'n' -> '\n';
                            case 't' -> '\t';
                            case 'r' -> '\r';
                            case 'f' -> '\f';
                            case '"', '\\' -> text.charAt(at);
                            default -> throw expected("one of \\n, \\t, \\r, \\f, \\\" and \\\\ after a backslash");
                        });
            } else {
                content.append(c);
            }
        }
        throw expected("the end of a string");
    }

    private void list(String end, Runnable element) {
        if (!accept(end)) {
            nonEmptyList(end, element);
        }
    }

    private void nonEmptyList(String end, Runnable element) {
        do {
            element.run();
        } while (accept(","));
        expect(end);
    }

    private String identifier() {
        skipBlanks();
        int start = at;
        while (at < text.length() && isWordPart(text.charAt(at))) {
            at++;
        }
        if (start == at) {
            throw expected("a name");
        }
        return text.substring(start, at);
    }

    private boolean accept(String token) {
        skipBlanks();
        if (text.startsWith(token, at)) {
            at += token.length();
            skipBlanks();
            return true;
        }
        return false;
    }

    private void expect(String token) {
        if (!accept(token)) {
            throw expected("\"" + token + "\"");
        }
    }

    private void expectEnd() {
        if (!isAtEnd()) {
            throw expected("the end");
        }
    }

    private boolean isAtEnd() {
        skipBlanks();
        return at == text.length();
    }

    private void skipBlanks() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private static boolean isWordPart(char c) {
        return Character.isLetterOrDigit(c) || c == '_' || c == '!';
    }

    private IllegalArgumentException expected(String what) {
        String found = at >= text.length()
                ? "the end of the text"
                : "\"" + text.substring(at, Math.min(at + 20, text.length())) + "\"";
        return new IllegalArgumentException("expected " + what + " at character " + (at + 1) + ", found " + found);
    }
}
