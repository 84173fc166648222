package dev.quorate.suite.cli;

import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.model.Catalog;
import dev.quorate.conformance.model.Similar;
import dev.quorate.conformance.page.Sources;
import dev.quorate.conformance.page.TracePage;
import dev.quorate.conformance.trace.Delays;
import dev.quorate.conformance.trace.FlowFigure;
import dev.quorate.conformance.trace.Itf;
import dev.quorate.conformance.trace.Narrative;
import dev.quorate.conformance.trace.Trace;
import dev.quorate.conformance.trace.Traces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Draws the messages of a trace, prints it step by step, or writes a page that shows it in a browser. */
@Command(
        name = "show",
        mixinStandardHelpOptions = true,
        description = "Show a trace: a column for each node, and an arrow for each message.",
        footer = {
            "",
            "Example: quorate show --html figure-8.html raft/figure-8",
            "writes a page in which you can step through the trace, forward and back. Press ? in it for help."
        })
final class ShowCommand implements Callable<Integer>, ClaimDecider {
    @Parameters(
            paramLabel = "TRACE",
            arity = "1..*",
            description = "A trace file, or a committed trace such as raft/split-vote. With --html, also a log, or a"
                    + " trace of another tool in ITF or TLC's JSON.")
    private List<Path> paths;

    @Option(names = "--steps", description = "Print each step instead: what happens, what changes, what is sent.")
    private boolean steps;

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "Write a page that shows the traces in a browser. It needs no network.")
    private Path html;

    @Option(
            names = "--delays",
            description = "Print only the number of message delays from a client's request until a node applies it.")
    private boolean delays;

    @Override
    public Integer call() {
        Console console = new Console();
        if (html != null) {
            write(console);
        } else if (delays) {
            Delays counted = counted();
            console.line("%s: %s applies the request in state %d", words(counted), counted.node(), counted.state());
        } else {
            for (Path path : paths) {
                Trace trace = Itf.read(file(path));
                String name = path.toString();
                (steps ? Narrative.of(name, trace) : FlowFigure.of(name, trace)).forEach(console::text);
            }
        }
        return 0;
    }

    private void write(Console console) {
        Inputs.checkFolder("--html", html);
        Map<String, Trace> traces = new LinkedHashMap<>();
        Map<String, TracePage.Other> others = new LinkedHashMap<>();
        for (Path path : paths) {
            Path file = file(path);
            Optional<String> other = ForeignTrace.read(file);
            other.ifPresentOrElse(
                    text -> others.put(path.toString(), new TracePage.Other(text, false)),
                    () -> traces.put(path.toString(), Itf.read(file)));
        }
        try {
            Files.writeString(html, pages().of(traces, others));
        } catch (IOException e) {
            throw new BadInputException("--html " + html + ": cannot write the file: " + e, e);
        }
        console.line("%s: open it in a browser", html);
    }

    /** Pages with the text of Quorate's own specs and code, if there is a clone of the repository. */
    static TracePage pages() {
        Path specs = Inputs.home().resolve("specs");
        return new TracePage(new Sources(
                Files.isDirectory(specs) ? Optional.of(Catalog.read(specs)) : Optional.empty(),
                Inputs.home().resolve("impl/consensus/src/main/java")));
    }

    @Override
    public String find(Consumer<String> progress) {
        return words(counted());
    }

    private Delays counted() {
        if (paths.size() > 1) {
            throw new BadInputException("--delays takes one trace, found " + paths.size());
        }
        Path path = paths.get(0);
        return Delays.of(Itf.read(file(path)), path.toString());
    }

    private static String words(Delays counted) {
        return counted.messages() + " message delays";
    }

    /** The file with this path, or else the committed trace with this name. */
    static Path file(Path named) {
        Path committed = Inputs.home().resolve("traces").resolve(named + ".itf.json");
        boolean isFile = Files.exists(named) && !Files.isDirectory(named);
        if (!isFile && !Files.exists(committed)) {
            throw new BadInputException(
                    "there is no trace " + named + similar(named) + "; `quorate list` shows the committed traces");
        }
        return isFile ? named : committed;
    }

    private static String similar(Path named) {
        Path traces = Inputs.home().resolve("traces");
        if (!Files.isDirectory(traces)) {
            return "";
        }
        List<String> names = Traces.files(traces).stream()
                .map(file -> traces.relativize(file).toString().replace(Traces.SUFFIX, ""))
                .toList();
        String withSpec = names.stream()
                .filter(name -> name.endsWith("/" + named))
                .findFirst()
                .orElse(named.toString());
        return Similar.to(withSpec, names);
    }
}
