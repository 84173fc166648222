package dev.quorate.suite.cli;

import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.Similar;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.trace.Traces;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.log.LogReader;
import dev.quorate.harness.page.Sources;
import dev.quorate.harness.page.TracePage;
import dev.quorate.harness.trace.Delays;
import dev.quorate.harness.trace.FlowFigure;
import dev.quorate.harness.trace.Narrative;
import dev.quorate.suite.puzzles.Puzzle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Lists models and traces, draws a trace in the terminal or on a page, or plays a scenario. */
@Command(
        name = "show",
        mixinStandardHelpOptions = true,
        description = "List the models and traces, draw a trace, or play a scenario.",
        footer = {
            "",
            "Examples:",
            "  quorate show raft                lists its models, traces and scenarios",
            "  quorate show raft/figure-8       draws the nodes and messages of a trace",
            "  quorate show --html figure-8.html raft-figure-8",
            "                                   writes a page to step through; ? is its help",
            "  quorate show raft-figure-8       plays a scenario on the Java code",
            "Exit status 1 means that a scenario does not go as it expects, or as recorded.",
            "docs/scenarios.md describes their format."
        })
public final class ShowCommand implements Callable<Integer>, ClaimDecider {
    @Parameters(
            paramLabel = "NAME",
            description = {
                "A spec or a model. Default: list everything.",
                "A trace: a file, or a committed one such as raft/split-vote. It may be ITF of any tool, or a counterexample"
                        + " of TLC; after its model, it is drawn with nodes and messages. With --html, also a log.",
                "A scenario: a file NAME.txt, a committed one such as raft-figure-8, or - for standard input.",
                "A puzzle: a file NAME.txt, or a committed one such as any-log-wins."
            })
    private List<String> names = List.of();

    @Option(names = "--cfg", description = "Print the configuration of one model, as plain TLC reads it.")
    private boolean isConfiguration;

    @Option(names = "--steps", description = "Print each step of a trace: what happens, what changes, what is sent.")
    private boolean steps;

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "Write a page that shows the traces or scenarios in a browser. It needs no network.")
    private Path html;

    @Option(
            names = "--delays",
            description = "Print only the number of message delays from a client's request until a node applies it.")
    private boolean delays;

    @ArgGroup(exclusive = false, heading = "%nFor scenarios:%n")
    private Scenarios scenarios = new Scenarios();

    @ArgGroup(exclusive = false, heading = "%nFor puzzles:%n")
    private Puzzles puzzles = new Puzzles();

    @Mixin
    private Home home;

    @Spec
    private CommandSpec command;

    private Function<Path, Trace> reader = Itf::read;

    @Override
    public Integer call() {
        Console console = new Console();
        Inputs.checkOutput("--html", html, ".html", '<');
        if (!names.isEmpty() && names.stream().allMatch(ShowCommand::isOutputOfTlc)) {
            traces(console);
            return 0;
        } else if (ModelTraces.fits(names) && isModel(names.getFirst()) && namesNoSpec(Path.of(names.get(1)))) {
            reader = ModelTraces.of(home, names.getFirst())::read;
            names = names.subList(1, names.size());
            traces(console);
            return 0;
        }
        List<String> played =
                names.stream().filter(name -> Scenarios.isScenario(name, home)).toList();
        if (!played.isEmpty()
                && names.stream()
                        .anyMatch(name -> !played.contains(name) && trace(name).isPresent())) {
            throw new BadInputException(played.get(0) + " is a scenario; show scenarios and traces separately");
        }
        if (isConfiguration) {
            UnusedOptions.allowOnly(command, "with --cfg", "--home", "--cfg");
            configuration().lines().forEach(console::text);
        } else if (!names.isEmpty() && Puzzles.file(names.get(0), home).isPresent()) {
            return puzzle(console).exitStatus();
        } else if (!names.isEmpty() && Scenarios.isScenario(names.get(0), home)) {
            UnusedOptions.note(command, "on a scenario", "--solution");
            UnusedOptions.note(command, "on a scenario; --trace saves it as a trace", "--steps", "--delays");
            return scenarios.play(names, html, home, console).exitStatus();
        } else if (names.isEmpty()
                || (trace(names.get(0)).isEmpty() && selectors().contains(names.get(0)))) {
            UnusedOptions.allowOnly(command, "on a list; name a trace or a scenario", "--home");
            Listing.print(names, home, console);
        } else {
            traces(console);
        }
        return 0;
    }

    private Status puzzle(Console console) {
        UnusedOptions.allowOnly(command, "on a puzzle", "--home", "--solution", "--html");
        Puzzle puzzle = Puzzles.read(names, home);
        List<String> problems = puzzle.problems();
        if (html == null) {
            puzzles.print(puzzle, names.get(0), console);
        } else {
            UnusedOptions.note(command, "with --html; the page has a button for it", "--solution");
            AtomicFile.write(html, puzzle.page(pages(), Inputs.home()));
            console.line("%s: open it in a browser", html);
        }
        problems.forEach(Console::error);
        return problems.isEmpty() ? Status.OK : Status.FAILED;
    }

    private String configuration() {
        List<Model> models = home.catalog().select(names, Size.LARGE);
        if (models.size() != 1) {
            throw new BadInputException("--cfg: expected one model, such as raft/forget-vote; found " + models.size());
        }
        return models.get(0).text();
    }

    private void traces(Console console) {
        UnusedOptions.note(command, "on a trace", "--record", "--tlc", "--trace", "--solution");
        if (html != null) {
            UnusedOptions.note(command, "with --html", "--steps", "--delays");
            write(console);
        } else if (delays) {
            UnusedOptions.note(command, "with --delays", "--steps");
            Delays counted = counted();
            console.line("%s: %s applies the request in state %d", words(counted), counted.node(), counted.state());
        } else {
            for (String name : names) {
                Trace trace = reader.apply(file(name));
                (steps ? Narrative.of(name, trace) : FlowFigure.of(name, trace)).forEach(console::text);
            }
        }
    }

    private void write(Console console) {
        Map<String, Trace> traces = new LinkedHashMap<>();
        Map<String, TracePage.Other> others = new LinkedHashMap<>();
        Set<String> titles = new HashSet<>();
        for (String name : names) {
            Path file = file(name);
            String title = titleOf(name, titles);
            titles.add(title);
            if (isLog(file)) {
                others.put(title, new TracePage.Other(TextFile.read(file), false));
            } else {
                traces.put(title, reader.apply(file));
            }
        }
        AtomicFile.write(html, pages().of(traces, others));
        console.line("%s: open it in a browser", html);
    }

    /** @throws BadInputException if it is a log with an invalid line */
    private static boolean isLog(Path file) {
        if (!TextFile.read(file).lines().findFirst().orElse("").contains("\"quorate-log\"")) {
            return false;
        }
        try (LogReader log = LogReader.open(file, false)) {
            while (log.next().isPresent()) {
                // An invalid line throws.
            }
        }
        return true;
    }

    /** What a page calls a trace or a scenario. It leaves out the folder of a file, because pages are shared. */
    static String titleOf(String name, Set<String> taken) {
        String title =
                Files.exists(Path.of(name)) ? String.valueOf(Path.of(name).getFileName()) : name;
        return taken.contains(title) ? title + " (" + (taken.size() + 1) + ")" : title;
    }

    /** Pages with the text of Quorate's own specs and code, if there is a clone of the repository. */
    public static TracePage pages() {
        Path specs = Inputs.home().resolve("specs");
        return new TracePage(new Sources(
                Files.isDirectory(specs) ? Optional.of(Catalog.read(specs)) : Optional.empty(),
                Inputs.home().resolve("impl/consensus/src/main/java")));
    }

    @Override
    public Finding find(Consumer<String> progress) {
        return new Finding(words(counted()), false);
    }

    private Delays counted() {
        if (names.size() > 1) {
            throw new BadInputException("--delays takes one trace, found " + names.size());
        }
        String name = names.get(0);
        return Delays.of(reader.apply(file(name)), name);
    }

    private static String words(Delays counted) {
        return counted.messages() + " message delays";
    }

    /** The file with this path, or else the committed trace with this name. */
    private Optional<Path> trace(String name) {
        return Stream.of(Path.of(name), home.traces().named(name))
                .filter(file -> Files.exists(file) && !Files.isDirectory(file))
                .findFirst();
    }

    private Path file(String name) {
        return trace(name)
                .orElseThrow(() -> new BadInputException(
                        "there is no trace, scenario or spec " + name + similar(name) + "; `quorate show` lists them"));
    }

    /** A scenario has the same suffix. */
    private static boolean isOutputOfTlc(String name) {
        return name.endsWith(".txt")
                && Files.isRegularFile(Path.of(name))
                && TextFile.readLeniently(Path.of(name))
                        .lines()
                        .anyMatch(line -> line.matches("(TLC2 Version|(State )?1: <).*"));
    }

    /** A model may have the name of a committed trace, which is shown beside others of ours. */
    private static boolean namesNoSpec(Path file) {
        return !isLog(file) && Itf.read(file).header().spec().isEmpty();
    }

    private boolean isModel(String name) {
        return name.endsWith(".cfg") || selectors().contains(name);
    }

    /** The names of all specs and models. */
    private List<String> selectors() {
        if (!Files.isDirectory(home.specs())) {
            return List.of();
        }
        return home.catalog().models().stream()
                .flatMap(model -> Stream.of(model.spec(), model.id()))
                .toList();
    }

    private String similar(String name) {
        Traces traces = home.traces();
        List<String> known = new ArrayList<>();
        if (Files.isDirectory(traces.root())) {
            traces.files().forEach(file -> known.add(traces.nameOf(file)));
        }
        known.addAll(Scenarios.names(home));
        known.addAll(Puzzles.names(home));
        known.addAll(selectors());
        return Similar.to(
                known.stream()
                        .filter(each -> each.endsWith("/" + name))
                        .findFirst()
                        .orElse(name),
                known);
    }
}
