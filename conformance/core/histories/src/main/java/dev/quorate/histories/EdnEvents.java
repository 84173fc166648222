package dev.quorate.histories;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import us.bpsm.edn.EdnException;
import us.bpsm.edn.Keyword;
import us.bpsm.edn.parser.Parseable;
import us.bpsm.edn.parser.Parser;

/** Reads a history in Jepsen's EDN format: one map per event, either one after the other, or in one vector or list. */
final class EdnEvents {
    private static final Keyword PROCESS = Keyword.newKeyword("process");
    private static final Keyword TYPE = Keyword.newKeyword("type");
    private static final Keyword FUNCTION = Keyword.newKeyword("f");
    private static final Keyword KEY = Keyword.newKeyword("key");
    private static final Keyword VALUE = Keyword.newKeyword("value");
    private static final Keyword VERSION = Keyword.newKeyword("version");

    private final Lines text;
    private final Events events;
    private final Parser parser = Edn.parser();

    EdnEvents(BufferedReader reader, Events events) {
        text = new Lines(reader);
        this.events = events;
    }

    void read() throws IOException {
        int first = text.skipToValue();
        int opened = text.line;
        boolean vector = first == '[' || first == '(';
        char end = first == '(' ? ')' : ']';
        if (vector) {
            text.read();
            first = text.skipToValue();
        }
        while (first != Parseable.END_OF_INPUT && !(vector && first == end)) {
            int line = text.line;
            try {
                event(line, value(line));
            } catch (StackOverflowError e) {
                // The parser is recursive, and has no limit.
                throw events.wrong(line, "expected an EDN map, found a value that is nested too deeply");
            }
            first = text.skipToValue();
        }
        if (vector && first != end) {
            throw events.wrong(
                    text.line,
                    "expected " + end + " to end the list of line " + opened + ", found the end of the file");
        } else if (vector) {
            text.read();
            if (text.skipToValue() != Parseable.END_OF_INPUT) {
                throw events.wrong(text.line, "expected the end of the file after the list, found more text");
            }
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private Object value(int line) throws IOException {
        try {
            Object value = parser.nextValue(text);
            if (value == Parser.END_OF_INPUT) {
                throw events.wrong(line, "expected an EDN map, found the end of the file");
            }
            return Edn.untagged(value);
        } catch (EdnException e) {
            if (e.getCause() instanceof IOException unreadable) {
                throw unreadable;
            }
            throw events.wrong(
                    line,
                    "expected an EDN map, "
                            + (text.ended
                                    ? "found the end of the file inside a map"
                                    : "found invalid EDN: " + Events.shortened(e.getMessage())));
        } catch (NumberFormatException e) {
            throw events.wrong(line, "expected an EDN map, found an invalid number: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw events.wrong(line, "expected an EDN map, found invalid EDN: " + Events.shortened(e.getMessage()));
        }
    }

    private void event(int line, Object value) {
        if (!(value instanceof Map<?, ?> map)) {
            throw events.wrong(
                    line,
                    "expected an EDN map such as {:process 0, :type :invoke, :f :read, :value nil}, found "
                            + Events.shortened(value));
        }
        for (Keyword field : new Keyword[] {PROCESS, TYPE, FUNCTION}) {
            if (!map.containsKey(field)) {
                throw events.wrong(line, "expected " + field + ", found " + Events.shortened(map));
            }
        }
        if (!(map.get(PROCESS) instanceof Long process)) {
            events.fault(
                    line,
                    String.valueOf(map.get(PROCESS)),
                    String.valueOf(map.get(FUNCTION)).replaceFirst("^:", ""),
                    map.get(VALUE));
            return;
        }
        String type = name(line, TYPE, map);
        if (Events.needsValue(type, name(line, FUNCTION, map)) && !map.containsKey(VALUE)) {
            throw events.wrong(line, "expected " + VALUE + ", found " + Events.shortened(map));
        }
        events.add(
                line,
                new Events.Event(
                        process,
                        type,
                        name(line, FUNCTION, map),
                        map.get(KEY) == null ? Optional.empty() : Optional.of(datum(line, KEY, map)),
                        Events.hasValue(type) ? datum(line, VALUE, map) : Datum.nil(),
                        map.get(VERSION) == null ? OptionalLong.empty() : OptionalLong.of(version(line, map))));
    }

    private String name(int line, Keyword field, Map<?, ?> map) {
        if (map.get(field) instanceof Keyword keyword) {
            return keyword.toString().substring(1);
        }
        throw events.wrong(line, field + ": expected a keyword, found " + Events.shortened(map.get(field)));
    }

    private Datum datum(int line, Keyword field, Map<?, ?> map) {
        try {
            return Edn.datum(map.get(field));
        } catch (IllegalArgumentException e) {
            throw events.wrong(line, field + ": " + e.getMessage());
        }
    }

    private long version(int line, Map<?, ?> map) {
        if (map.get(VERSION) instanceof Long version) {
            return version;
        }
        throw events.wrong(line, ":version: expected an integer, found " + Events.shortened(map.get(VERSION)));
    }

    /** A reader that counts lines, and turns what Clojure prints beyond EDN into symbols. */
    private static final class Lines implements Parseable {
        private static final String STRING = "\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\"";

        /** A string or a character, which stay; or a pattern, a variable, infinity, a ratio or a hexadecimal number. */
        private static final Pattern CLOJURE = Pattern.compile(
                "(" + STRING + "|\\\\.)|(?<![^\\s,\\[({])(?:#" + STRING + "|#['#][^\\s,\\])}]++|-?\\d++[x/]\\w++)");

        private final BufferedReader reader;
        private String text = "";
        private int at;
        private int line;
        private boolean ended;

        Lines(BufferedReader reader) {
            this.reader = reader;
        }

        @Override
        public int read() throws IOException {
            if (at == text.length()) {
                String next = reader.readLine();
                ended = next == null;
                if (next == null) {
                    return END_OF_INPUT;
                }
                text = asEdn(next) + '\n';
                at = 0;
                line++;
            }
            return text.charAt(at++);
        }

        /** No value of a client is a symbol, so such a value is refused where it matters. */
        private static String asEdn(String line) {
            if (!line.contains("#") && !line.contains("/") && !line.contains("0x")) {
                return line;
            }
            return CLOJURE.matcher(line)
                    .replaceAll(found -> found.group(1) != null ? "$1" : "not-EDN-in-column-" + (found.start() + 1));
        }

        @Override
        public void unread(int character) {
            if (character != END_OF_INPUT) {
                at--;
            }
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }

        /** Skips whitespace, commas and comments. Returns the next character without consuming it. */
        int skipToValue() throws IOException {
            boolean comment = false;
            int next = read();
            while (next != END_OF_INPUT && (comment || next == ',' || next == ';' || Character.isWhitespace(next))) {
                comment = next != '\n' && (comment || next == ';');
                next = read();
            }
            unread(next);
            return next;
        }
    }
}
