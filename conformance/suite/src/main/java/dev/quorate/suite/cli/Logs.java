package dev.quorate.suite.cli;

import dev.quorate.conformance.mapping.LogCheck;
import dev.quorate.conformance.mapping.LogCheck.StateCoverage;
import dev.quorate.conformance.model.Project;
import dev.quorate.conformance.validation.Validation;
import dev.quorate.conformance.value.Status;
import dev.quorate.suite.report.ResultOf;
import dev.quorate.suite.report.Results;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** Checks logs against their spec, for {@code quorate conform}. */
final class Logs {
    /** For short logs, the speed would only be that of a JVM that has just started. */
    private static final int MANY_LINES = 10_000;

    private final Console console = new Console();
    private final Results results = new Results();
    private final TlcInputs inputs;

    private Logs(TlcInputs inputs) {
        this.inputs = inputs;
    }

    /** Checks a log in our own format. */
    static int check(String spec, List<Path> files, TlcInputs inputs) {
        Logs logs = new Logs(inputs);
        Project.requireInThisJvm(Project.around(inputs.home().specs()).properties());
        List<Path> library = inputs.catalog().library();
        Validation run = Validation.of(spec, files, library, inputs.tlc(OptionalInt.empty()), logs.console::progress);
        return logs.report(
                new LogCheck(List.of(run), run.events(), Optional.empty()),
                "%s, %,d of %,d lines explained, %d nodes"
                        .formatted(count(files, "log"), run.explained(), run.lines(), run.nodes()));
    }

    /** Checks logs with a mapping file. */
    static int checkMapped(Path mapping, List<Path> files, boolean coverage, TlcInputs inputs) {
        Logs logs = new Logs(inputs);
        LogCheck check = LogCheck.of(
                mapping,
                files,
                inputs.home().library(),
                coverage,
                inputs.tlc(OptionalInt.empty()),
                logs.console::progress);
        long explained =
                check.runs().stream().filter(run -> run.status() == Status.OK).count();
        return logs.report(
                check, "%d of %s explained, %,d lines".formatted(explained, count(check.runs(), "run"), lines(check)));
    }

    private int report(LogCheck check, String summary) {
        // A run that the time limit has ended does not know its CPU time.
        if (lines(check) > MANY_LINES
                && check.runs().stream().noneMatch(run -> run.cpu().isZero())) {
            double cpuSeconds = check.runs().stream()
                    .mapToDouble(run -> run.cpu().toNanos() / 1e9)
                    .sum();
            console.line("%,.0f lines per second of CPU time", lines(check) / cpuSeconds);
        }
        int width =
                check.actions().keySet().stream().mapToInt(String::length).max().orElse(0);
        check.actions()
                .forEach((action, events) ->
                        console.line("%-" + width + "s %12s", action, events == 0 ? "never" : "%,d".formatted(events)));
        check.states().ifPresent(this::print);
        for (Validation run : check.runs()) {
            run.story().forEach(console::text);
            results.add(ResultOf.log(run, run.story()));
        }
        inputs.json().write("conform", results, new Coverage(check.actions(), check.states()));
        console.line(
                "conform: %s, %.1f s: %s",
                summary, results.seconds(), results.status().word());
        return results.status().exitStatus();
    }

    private void print(StateCoverage states) {
        if (states.all() == 0) {
            console.line("%,d states reached; the model has too many to count them", states.reached());
            return;
        }
        console.line(
                "%,d of the model's %,d states reached (%.0f %%)",
                states.reached(), states.all(), 100.0 * states.reached() / states.all());
        if (!states.missed().isEmpty()) {
            console.line(
                    "never reached, although one step away: %s",
                    states.missed().entrySet().stream()
                            .map(missed -> "%,d states by %s".formatted(missed.getValue(), missed.getKey()))
                            .collect(Collectors.joining(", ")));
        }
    }

    private static long lines(LogCheck check) {
        return check.runs().stream().mapToLong(Validation::lines).sum();
    }

    private static String count(List<?> things, String noun) {
        return things.size() + " " + noun + (things.size() == 1 ? "" : "s");
    }

    /** What the runs have reached together, for the JSON report. */
    private record Coverage(Map<String, Long> actions, Optional<StateCoverage> states) {}
}
