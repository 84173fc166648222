package dev.quorate.judge;

import dev.quorate.checker.verdict.Status;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.rules.Rule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a search has found. Its text is the report for a person.
 *
 * @param causes the ways in which rules were broken
 * @param crashes the exceptions of the adapter or its library. They break no rule
 * @param untested the declared features that have never worked in any run, and the designs that the judge cannot decide
 * @param ignored the rules that were not reported
 * @param counts how much was tested: runs, steps, leaders, commands, and what the features add
 * @param seconds the time of the search, without shrinking
 */
public record Judgement(
        List<Cause> causes,
        List<Crash> crashes,
        List<String> untested,
        List<String> ignored,
        Scope scope,
        Map<String, Long> counts,
        double seconds) {
    /**
     * How far a verdict reaches.
     *
     * @param sizes the numbers of voters with which runs have begun
     * @param leftOut the features and the kinds of runs that the search has not had
     */
    public record Scope(long seed, Traits.Delivery delivery, List<Integer> sizes, List<String> leftOut) {}

    /**
     * One way to break a rule. Several causes may come from one bug.
     *
     * @param trigger the type of message, or the other event, with which it shows; for a stall, the messages that go on
     * @param runs the number of runs in which it showed
     * @param firstStep the number of steps until it first showed, and {@code firstSecond} the time
     * @param harm a scenario in which a write is lost or a read is stale because of it, if the search has found one
     * @param after the rule that was broken earlier in its scenario. It never showed without an earlier breach, so it may be a consequence
     */
    public record Cause(
            Rule rule,
            String trigger,
            long runs,
            long firstStep,
            double firstSecond,
            Example example,
            Optional<Example> harm,
            Optional<Rule> after) {}

    /** One kind of exception, with the number of runs that it has ended, and of steps until the first. */
    public record Crash(long runs, long firstStep, Example example) {}

    /** OK only if no rule is broken, nothing has crashed, and every feature was tested. */
    public Status status() {
        if (!causes.isEmpty()) {
            return Status.FAILED;
        }
        return !crashes.isEmpty() ? Status.BAD_INPUT : untested.isEmpty() ? Status.OK : Status.UNDECIDED;
    }

    @Override
    public String toString() {
        List<String> lines = new ArrayList<>();
        Map<String, List<Cause>> byHeading = causes.stream()
                .collect(Collectors.groupingBy(Judgement::heading, LinkedHashMap::new, Collectors.toList()));
        byHeading.forEach((heading, same) -> {
            lines.add(heading);
            same.forEach(cause -> describe(cause, lines));
        });
        for (Crash crash : crashes) {
            lines.add(line("crash", crash.example().what()));
            lines.add(line("", format("in %,d of the runs; %s", crash.runs(), where(crash.example()))));
        }
        untested.forEach(feature -> lines.add(line("untested", feature)));
        if (!ignored.isEmpty()) {
            lines.add(line("ignored", String.join(", ", ignored)));
        }
        lines.add(line(
                "tested",
                counts.entrySet().stream()
                        .map(count -> format("%,d %s", count.getValue(), count.getKey()))
                        .collect(Collectors.joining(", "))));
        lines.add(format(
                "judge raft: %s, %.1f s, %,.0f steps/s; %s",
                verdict(), seconds, counts.get("steps") / seconds, reach()));
        return String.join(System.lineSeparator(), lines);
    }

    private static String heading(Cause cause) {
        String rule = cause.rule().title() + ": " + cause.rule().sentence();
        return cause.after()
                .map(first ->
                        line("then", rule + "\nThis may be a consequence of " + first.title() + "; mend that first."))
                .orElse(line("broken", rule));
    }

    private String reach() {
        String missing =
                Stream.concat(scope.leftOut().stream(), ignored.stream()).collect(Collectors.joining(", "));
        return format(
                        "seed %d, %s, %s voters",
                        scope.seed(), scope.delivery().name().toLowerCase(Locale.ROOT), scope.sizes())
                + (missing.isEmpty() ? "" : "; not tested: " + missing);
    }

    private String verdict() {
        return switch (status()) {
            case OK -> "ok, no rule was broken";
            case BAD_INPUT -> "no rule was broken, but the code CRASHED";
            default -> status().word();
        };
    }

    private static void describe(Cause cause, List<String> lines) {
        lines.add(line("  by", cause.example().what()));
        lines.add(line(
                "",
                format(
                        "with \"%s\", in %,d of the runs, first after %,d steps and %.1f s",
                        cause.trigger(), cause.runs(), cause.firstStep(), cause.firstSecond())));
        lines.add(line("", where(cause.example())));
        Rule.Kind kind = cause.rule().kind();
        if (cause.harm().isPresent()) {
            lines.add(line("  harm", cause.harm().get().what()));
            lines.add(line("", where(cause.harm().get())));
        } else if (kind != Rule.Kind.HARM && kind != Rule.Kind.PROGRESS) {
            lines.add(line("  harm", "not found; a longer --effort may find it"));
        }
    }

    private static String where(Example example) {
        return format("%d events: %s\nin a browser: %s", example.events(), example.file(), example.page());
    }

    private static String line(String label, String text) {
        return format("%-10s%s", label, text.replace("\n", "\n" + " ".repeat(10)));
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
