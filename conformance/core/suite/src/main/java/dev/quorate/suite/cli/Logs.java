package dev.quorate.suite.cli;

import dev.quorate.checker.model.Project;
import dev.quorate.harness.validation.Validation;
import dev.quorate.suite.report.ResultOf;
import dev.quorate.suite.report.Results;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** Checks logs against their spec, for {@code quorate conform}. */
final class Logs {
    /** For short logs, the speed would only be that of a JVM that has just started. */
    private static final int MANY_LINES = 10_000;

    private Logs() {}

    /** Checks a log in our own format. */
    static int check(String spec, List<Path> files, TlcInputs inputs) {
        Console console = new Console();
        Results results = new Results();
        Project.requireInThisJvm(Project.around(inputs.home().specs()).properties());
        List<Path> library = inputs.catalog().library();
        Validation run = Validation.of(spec, files, library, inputs.tlc(OptionalInt.empty()), console::progress);
        // A run that the time limit has ended does not know its CPU time.
        if (run.lines() > MANY_LINES && !run.cpu().isZero()) {
            console.line(
                    "%,.0f lines per second of CPU time",
                    run.lines() / (run.cpu().toNanos() / 1e9));
        }
        int width =
                run.events().keySet().stream().mapToInt(String::length).max().orElse(0);
        run.events().forEach((action, events) -> console.line("%-" + width + "s %,12d", action, events));
        run.story().forEach(console::text);
        results.add(ResultOf.log(run, run.story()));
        inputs.json().write("conform", results, Map.of("actions", run.events()));
        console.line(
                "conform: %s, %,d of %,d lines explained, %d nodes, %.1f s: %s",
                files.size() == 1 ? "1 log" : files.size() + " logs",
                run.explained(),
                run.lines(),
                run.nodes(),
                results.seconds(),
                results.status().word());
        return results.status().exitStatus();
    }
}
