package dev.quorate.suite.cli;

import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.trace.Traces;
import dev.quorate.harness.check.CodeChecks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Lists models, traces and scenarios, for {@code quorate show}. */
final class Listing {
    private Listing() {}

    /** Lists the selected models, and the traces and scenarios of their specs. Without selectors, lists everything. */
    static void print(List<String> selectors, Home home, Console console) {
        List<Model> models = home.catalog().select(selectors, Size.LARGE);
        console.line("Models (* = `quorate conform` checks the Java code against every transition)");
        for (Model model : models) {
            console.line(
                    "  %-28s %-6s %s %-38s %s",
                    model.id(),
                    model.size().name().toLowerCase(Locale.ROOT),
                    CodeChecks.canConform(model) ? "*" : " ",
                    model.expectation(),
                    model.description());
        }
        Traces traces = home.traces();
        List<String> specs = models.stream().map(Model::spec).distinct().toList();
        List<Path> files = (Files.isDirectory(traces.root()) ? traces.files() : List.<Path>of())
                .stream()
                        .filter(file -> selectors.isEmpty() || specs.contains(traces.specOf(file)))
                        .toList();
        console.text("\nTraces");
        for (Path file : files) {
            Trace trace = Itf.read(file);
            console.line(
                    "  %-48s %3d states  %s",
                    traces.nameOf(file), trace.states().size(), trace.header().description());
        }
        Scenarios.list(spec -> selectors.isEmpty() || specs.contains(spec), home, console);
        if (selectors.isEmpty()) {
            Puzzles.list(home, console);
        }
        console.line("show: %d models, %d traces", models.size(), files.size());
    }
}
