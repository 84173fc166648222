package dev.quorate.histories;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import us.bpsm.edn.EdnException;
import us.bpsm.edn.parser.Parser;

/**
 * Reads the events in a Jepsen log, from lines such as {@code INFO  jepsen.util - 0 :invoke :write 3}. Other lines are
 * skipped. A line that starts like an event but does not parse is an error.
 */
final class LogEvents {
    // Old versions of Jepsen write "jepsen.util - 0", newer ones "jepsen worker 0 - jepsen.util 0" or "… jepsen.print
    // 0".
    private static final String LOGGER = "\\bjepsen\\.(?:util|print):?\\s+(?:-\\s+)?";
    private static final Pattern EVENT =
            Pattern.compile(LOGGER + "(\\d+)\\s+:(invoke|ok|fail|info)\\s+:(\\S+)(?:\\s+(.*\\S))?\\s*");
    private static final Pattern BEGUN = Pattern.compile(LOGGER + "\\d+(?:\\s+:.*|\\s*)$");
    private static final Pattern OTHER_PROCESS =
            Pattern.compile(LOGGER + ":\\S+\\s+:(?:invoke|ok|fail|info)\\b(?:\\s+:(\\S+))?(.*)");
    private static final String PREFIX = "INFO  jepsen.util - ";

    private final BufferedReader reader;
    private final Events events;
    private final Parser parser = Edn.parser();

    LogEvents(BufferedReader reader, Events events) {
        this.reader = reader;
        this.events = events;
    }

    void read() throws IOException {
        int number = 0;
        String line = reader.readLine();
        while (line != null) {
            String next = reader.readLine();
            number++;
            if (!line.contains("jepsen.util") && !line.contains("jepsen.print")) {
                // Jepsen writes no line this short, so it must be a log line that was cut off.
                if (next == null && !line.isEmpty() && PREFIX.startsWith(line)) {
                    throw torn(number, line);
                }
            } else {
                line(number, line, next == null);
            }
            line = next;
        }
    }

    private void line(int number, String line, boolean last) {
        Matcher matcher = EVENT.matcher(line);
        if (matcher.find() && matcher.end() == line.length()) {
            String type = matcher.group(2);
            events.add(
                    number,
                    new Events.Event(
                            process(number, matcher.group(1)),
                            type,
                            matcher.group(3),
                            Optional.empty(),
                            Events.hasValue(type) ? value(number, matcher.group(4), last) : Datum.nil(),
                            OptionalLong.empty()));
            return;
        }
        Matcher fault = OTHER_PROCESS.matcher(line);
        if (fault.find()) {
            events.fault(
                    number,
                    "nemesis",
                    fault.group(1) == null ? "fault" : fault.group(1),
                    fault.group(2).strip());
        } else if (BEGUN.matcher(line).find() || (last && PREFIX.startsWith(line))) {
            if (last) {
                throw torn(number, line);
            }
            throw events.wrong(
                    number,
                    "expected PROCESS :TYPE :FUNCTION VALUE, where TYPE is invoke, ok, fail or info; found "
                            + Events.shortened(line));
        }
    }

    private RuntimeException torn(int number, String line) {
        return events.wrong(
                number, "expected PROCESS :TYPE :FUNCTION VALUE, found an incomplete line: " + Events.shortened(line));
    }

    private long process(int number, String digits) {
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException e) {
            throw events.wrong(number, "expected a process number, found " + digits);
        }
    }

    private Datum value(int number, String text, boolean last) {
        if (text == null) {
            return Datum.nil();
        }
        try {
            return Edn.datum(parser.nextValue(Edn.parseable(text)));
        } catch (EdnException | IllegalArgumentException | StackOverflowError e) {
            throw events.wrong(
                    number, "expected a value, found " + Events.shortened(text) + (last ? ": incomplete line" : ""));
        }
    }
}
