package dev.quorate.suite.report;

import dev.quorate.checker.verdict.Result;
import dev.quorate.harness.binding.MachineBinding;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes a result for the terminal: a row, and below it the problems. */
public final class TextReport {
    private TextReport() {}

    /**
     * The lines for a result.
     *
     * @param width the width of the column with the names
     */
    public static List<String> lines(Result result, int width) {
        String name = result.id() + " ".repeat(Math.max(0, width - result.id().length()));
        String status = result.status().word();
        List<String> lines = new ArrayList<>();
        switch (result.kind()) {
            case MODEL -> model(result, name, lines);
            case PROOF ->
                lines.add(format(
                        "%s  %s: %,d obligations, %d actions, %.1f s  %s%s",
                        name,
                        result.fact("found"),
                        result.count("obligations"),
                        result.count("actions"),
                        result.seconds(),
                        status,
                        unchanged(result)));
            case TRACE -> lines.add(result.fact("file") + "  " + (result.passed() ? result.fact("found") : status));
            case SIMULATION ->
                lines.add(format(
                        "%s  %,7d steps simulated with faults, %,6d lines of a log explained   %s%s",
                        name, result.count("steps"), result.count("explained"), status, unchanged(result)));
            case LOG ->
                lines.add(format(
                        "%s  %,d of %,d lines explained: %s",
                        name, result.count("explained"), result.count("lines"), status));
            case HISTORY -> lines.add(name + "  " + history(result));
            case CLAIM -> {
                String extent = result.fact("extent").isEmpty() ? "" : ", " + result.fact("extent");
                lines.add(result.fact("description"));
                lines.add("    " + result.fact("verdict"));
                lines.add(format(
                        "    quorate %s: %s%s, %.1f s%s",
                        result.fact("command"),
                        result.fact("found"),
                        extent,
                        result.seconds(),
                        result.passed() ? "" : "  " + status));
            }
        }
        lines.addAll(problems(result));
        return lines;
    }

    /** The problems alone, indented. */
    public static List<String> problems(Result result) {
        return result.problems().stream()
                .flatMap(String::lines)
                .map(line -> "    " + line)
                .toList();
    }

    private static void model(Result result, String name, List<String> lines) {
        // A simulation does not know which of its states are equal.
        long states = result.count(
                result.count("distinct") == 0 && !result.fact("found").equals("verified") ? "generated" : "distinct");
        // If the code has failed, say whether the spec has, too.
        String status = result.count("divergences") == 0
                ? result.status().word()
                : (result.fact("specAsExpected").equals("true") ? "spec ok" : "spec FAILED") + ", code FAILED";
        lines.add(format(
                "%s  %-36s %,11d states %6.1f s  %s%s",
                name, result.fact("found"), states, result.seconds(), status, unchanged(result)));
        if (result.counts().containsKey("edges")) {
            lines.add(format(
                    "%s  %s; %s",
                    " ".repeat(name.length()),
                    transitions(result.count("steps"), result.count("edges"), result.count("checkedEdges")),
                    MachineBinding.of(result.group()).isPresent()
                            ? format("%,d edges are steps without Java code", result.count("environmentEdges"))
                            : format("%,d disabled events", result.count("disabledEvents"))));
        }
        if (!result.fact("used").isEmpty()) {
            lines.add("    " + result.fact("used"));
            // The models of a catalog switch actions off on purpose, and `conform` knows which.
            if (result.facts().get("neverFired") instanceof List<?> names && !names.isEmpty()) {
                lines.add(names.stream()
                        .map(Object::toString)
                        .collect(Collectors.joining(", ", "    never fired: ", "")));
            }
        }
        if (!result.fact("checked").isEmpty()) {
            ("checked: " + result.fact("checked"))
                    .replaceAll("(.{1,90})( |$)", "    $1\n")
                    .lines()
                    .forEach(lines::add);
        }
        result.fact("onlyTested").lines().forEach(why -> lines.add("    only tested: " + why));
        if (!result.fact("byTlc").isEmpty()) {
            lines.add("    checked by TLC: " + result.fact("byTlc"));
        }
        result.fact("printed").lines().forEach(line -> lines.add("    | " + line));
        result.fact("counterexample").lines().forEach(line -> lines.add("    " + line));
    }

    /** Says how much of the state graph was compared with the Java code. */
    public static String transitions(long steps, long edges, long checked) {
        return format(
                "%,d local transitions from %,d edges, %.1f%% checked",
                steps, edges, edges == 0 ? 0 : 100.0 * checked / edges);
    }

    private static String history(Result result) {
        if (!result.counts().containsKey("operations")) {
            return result.status().word();
        }
        long objects = result.count("objects");
        return format(
                "%s, %,d operations%s: %s, %.3f s",
                result.fact("model"),
                result.count("operations"),
                objects == 1 ? "" : format(" on %,d objects", objects),
                result.fact("found"),
                result.seconds());
    }

    private static String unchanged(Result result) {
        String date = result.fact(Result.UNCHANGED_SINCE);
        return date.isEmpty() ? "" : ", unchanged since " + date;
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private static String format(String format, Object... arguments) {
        return String.format(Locale.ROOT, format, arguments);
    }
}
