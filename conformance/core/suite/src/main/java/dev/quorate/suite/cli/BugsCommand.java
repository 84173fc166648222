package dev.quorate.suite.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Similar;
import dev.quorate.suite.bugs.BugCatalog;
import dev.quorate.suite.bugs.BugChecks;
import dev.quorate.suite.bugs.BugReport;
import dev.quorate.suite.bugs.BugStory;
import dev.quorate.suite.bugs.Findings;
import dev.quorate.suite.bugs.KnownBug;
import dev.quorate.suite.bugs.Layer;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows bugs that consensus systems shipped, and how our checks find them. */
@Command(
        name = "bugs",
        mixinStandardHelpOptions = true,
        description = "List bugs that consensus systems shipped; plant one, and watch Quorate find it.")
final class BugsCommand implements Callable<Integer> {
    private static final String NOT_TRIED = "?";

    @Parameters(
            arity = "0..1",
            paramLabel = "SPEC[/BUG]",
            description = "A bug to plant, such as raft/forgotten-vote, or a spec whose bugs to list. Default: all.")
    private String name = "";

    @Option(names = "--all", description = "Also list planted bugs of which no report is known.")
    private boolean all;

    @Option(names = "--matrix", description = "Show which layer finds which bug.")
    private boolean matrix;

    @Option(
            names = "--record",
            split = ",",
            paramLabel = "LAYER",
            description = "Have these layers look for the listed bugs, unless their results are recorded already."
                    + " The layers are the columns of --matrix.")
    private List<String> record = List.of();

    private final Console console = new Console();

    @Override
    public Integer call() throws IOException {
        Findings findings = Findings.recorded();
        List<KnownBug> named = BugCatalog.all().stream()
                .filter(bug ->
                        bug.name().equals(name) || (bug.name() + "/").startsWith(name.isEmpty() ? "" : name + "/"))
                .toList();
        List<KnownBug> reported =
                named.stream().filter(bug -> bug.about().seen().length > 0).toList();
        List<KnownBug> bugs = all || reported.isEmpty() ? named : reported;
        if (bugs.isEmpty()) {
            List<String> names = BugCatalog.all().stream().map(KnownBug::name).toList();
            throw new BadInputException(
                    "there is no bug \"" + name + "\"" + Similar.to(name, names) + "; `quorate bugs --all` lists them");
        }
        if (!record.isEmpty() && matrix) {
            throw new BadInputException("--matrix has no effect with --record");
        } else if (!record.isEmpty()) {
            new BugChecks(catalog(), Inputs.home())
                    .record(bugs, record.stream().map(BugsCommand::layer).toList(), console::text);
        } else if (matrix) {
            matrix(bugs, findings);
        } else if (bugs.get(0).name().equals(name)) {
            new BugStory(bugs.get(0), findings, catalog(), Inputs.home()).tell().forEach(console::text);
        } else {
            list(bugs, findings);
        }
        return 0;
    }

    /** Also takes a name such as MODEL_CHECK, which needs no quotes. */
    private static Layer layer(String name) {
        return BugCatalog.layer(name.toLowerCase(Locale.ROOT).replace('_', ' '));
    }

    private static Catalog catalog() {
        return Catalog.read(Inputs.home().resolve("specs"));
    }

    private void list(List<KnownBug> bugs, Findings findings) {
        for (KnownBug bug : bugs) {
            String layers = findings.layers(bug).stream().map(Layer::toString).collect(Collectors.joining(", "));
            console.line("%s  (found by %s)", bug.name(), layers);
            console.line("    %s", bug.about().value());
            for (BugReport report : BugReport.of(bug)) {
                console.line("    %s  %s", report.address(), report.words());
            }
        }
        List<BugReport> reports =
                bugs.stream().flatMap(bug -> BugReport.of(bug).stream()).toList();
        console.line(
                "bugs: %d mistakes, reported %d times in %d systems; `quorate bugs NAME` plants one",
                bugs.size(),
                reports.stream().map(BugReport::address).distinct().count(),
                reports.stream().map(BugReport::repository).distinct().count());
    }

    private void matrix(List<KnownBug> bugs, Findings findings) {
        List<Layer> layers = BugCatalog.layers();
        String format = "%-44s" + "%-13s".repeat(layers.size());
        console.text(
                format.formatted(row("", layers.stream().map(Layer::toString).toList()))
                        .stripTrailing());
        BugChecks checks = new BugChecks(catalog(), Inputs.home());
        int untried = 0;
        for (KnownBug bug : bugs) {
            List<String> cells = layers.stream()
                    .map(layer -> findings.of(bug, layer).isPresent()
                            ? "x"
                            : findings.has(bug, layer) ? "-" : checks.applies(bug, layer) ? NOT_TRIED : "")
                    .toList();
            untried += Collections.frequency(cells, NOT_TRIED);
            console.text(format.formatted(row(bug.name(), cells)).stripTrailing());
        }
        console.text(format.formatted(row(
                        "finds",
                        layers.stream()
                                .map(layer -> String.valueOf(bugs.stream()
                                        .filter(bug -> findings.layers(bug).contains(layer))
                                        .count()))
                                .toList()))
                .stripTrailing());
        Map<Layer, Long> alone = new LinkedHashMap<>();
        layers.forEach(layer -> alone.put(
                layer,
                bugs.stream()
                        .filter(bug -> findings.layers(bug).equals(List.of(layer)))
                        .count()));
        console.text(format.formatted(row(
                        "is the only one to find",
                        alone.values().stream().map(String::valueOf).toList()))
                .stripTrailing());
        alone.forEach((layer, count) -> {
            if (count == 0) {
                console.line("%s is never the only one. %s", layer, layer.worth());
            }
        });
        console.line("x: found. -: missed. Empty: the layer does not run the code with the bug.");
        console.line("The model check runs no Java code. Its x: a spec with the same mistake violates a property.");
        console.line("Its -: no model has this mistake.");
        if (untried > 0) {
            console.line(
                    "%s: not tried (%,d cells), because other layers have found the bug. --record tries it.",
                    NOT_TRIED, untried);
        }
    }

    private static Object[] row(String title, List<String> cells) {
        Object[] row = new Object[cells.size() + 1];
        row[0] = title;
        for (int i = 0; i < cells.size(); i++) {
            row[i + 1] = cells.get(i);
        }
        return row;
    }
}
