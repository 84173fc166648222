package dev.quorate.toolkit.driver;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the message in which Lincheck shows how two threads take turns, and leaves out our own part in it. */
final class Interleaving {
    private static final String START = "The following interleaving leads to the error:";

    /** What {@link ConcurrentCalls.Shared} does to call a method. */
    private static final Pattern OURS = Pattern.compile("ConcurrentCalls|method\\.invoke\\(|result: null");

    /** A long loop would fill the table with a row for each round. */
    private static final Pattern ROUND = Pattern.compile("<iterations? [\\d-]+>");

    private Interleaving() {}

    /** What has happened, such as a deadlock. */
    static String title(String message) {
        return message.lines()
                .filter(line -> line.startsWith("= "))
                .findFirst()
                .orElse("")
                .replace("=", "")
                .strip();
    }

    /** Whether Lincheck has given up by the clock. A deadlock or an endless loop that it sees has another title. */
    static boolean isTimeout(String message) {
        return title(message).endsWith("see the thread dump");
    }

    /** Whether it has given up on a loop. A deadlock of monitors is certain, but this is not. */
    static boolean isLivelock(String message) {
        return message.contains("All unfinished threads are in livelock");
    }

    /** The table with a column for each thread; the whole message if there is none. */
    static List<String> of(String message) {
        int start = message.indexOf(START);
        if (start < 0) {
            return message.lines().toList();
        }
        List<String> table = message.substring(start)
                .lines()
                .skip(1)
                .takeWhile(line -> line.startsWith("|"))
                .toList();
        int middle = table.get(1).indexOf('|', 1);
        if (table.stream().anyMatch(row -> row.length() < middle + 2)) {
            // The text of a value has several lines.
            return message.lines().toList();
        }
        List<String[]> rows = new ArrayList<>();
        for (String row : table) {
            if (!row.startsWith("| --")
                    && !OURS.matcher(row).find()
                    && !ROUND.matcher(row).find()) {
                rows.add(new String[] {cell(row.substring(1, middle)), cell(row.substring(middle + 1, row.length() - 1))
                });
            }
        }
        int width = rows.stream().mapToInt(row -> row[0].length()).max().orElse(0);
        return rows.stream()
                .map(row -> ("%-" + width + "s | %s").formatted(row[0], row[1]).stripTrailing())
                .toList();
    }

    private static String cell(String text) {
        return (text.strip().startsWith("Thread ") ? text.strip() : text.stripTrailing())
                .replaceFirst("^ ", "")
                .replaceFirst("^ {4}", "  ")
                .replaceAll("call\\(\"(.*)\", Method#\\d+, [^)]*\\)(: null)?", "$1");
    }
}
