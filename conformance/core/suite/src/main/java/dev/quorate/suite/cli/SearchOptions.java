package dev.quorate.suite.cli;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.compiler.search.Checkpoints;
import dev.quorate.checker.compiler.search.Checkpoints.Resume;
import dev.quorate.checker.compiler.search.Extras;
import dev.quorate.checker.compiler.search.GraphFile;
import dev.quorate.checker.folder.Variation;
import dev.quorate.checker.model.BadInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** The options of {@code quorate check} that change a model, or keep more of its search than the result. */
final class SearchOptions {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Check one module with this configuration, whatever its name.")
    private Path configuration;

    @Option(
            names = "--constant",
            paramLabel = "NAME=VALUE",
            description = "Give a constant this value, written as in a configuration. May be repeated.")
    private Map<String, String> constants = new TreeMap<>();

    @Option(names = "--no-deadlock", description = "A state without successors is no violation.")
    private boolean ignoresDeadlock;

    @Option(
            names = "--graph",
            paramLabel = "FILE",
            description = "Write the states and steps of one model, for Graphviz.")
    private Path graph;

    @Option(
            names = "--checkpoint",
            paramLabel = "TIME",
            defaultValue = "5m",
            description =
                    "Save a search this often. After a kill, the same command continues it. Default: ${DEFAULT-VALUE}.")
    private String interval;

    /** @param files the user's files and folders; none for a catalog */
    Variation variation(List<Path> files) {
        List<Path> modules =
                files.stream().filter(file -> !Files.isDirectory(file)).toList();
        if (configuration != null
                && (modules.size() != 1 || !modules.getFirst().toString().endsWith(".tla"))) {
            throw new BadInputException("--config needs one module, as in  quorate check Paxos.tla --config small.cfg");
        }
        return new Variation(
                Optional.ofNullable(configuration).map(_ -> modules.getFirst()), ignoresDeadlock, constants, false);
    }

    /** Where the configurations are. */
    List<Path> configurations(List<Path> files) {
        return configuration == null ? files : List.of(configuration);
    }

    boolean writesGraph() {
        return graph != null;
    }

    void checkGraph(int models, boolean isSearchedHere) {
        Inputs.checkOutput("--graph", graph, ".dot", 'd');
        if (writesGraph() && (models != 1 || !isSearchedHere)) {
            throw new BadInputException(
                    "--graph needs one model, and cannot be used with --simulate, --spark or --tla2tools");
        }
    }

    /** The same checks, with checkpoints and the graph. */
    Checks in(Checks checks, Inputs inputs) {
        Duration time = TlcInputs.duration("--checkpoint", interval);
        Resume resume = inputs.isFresh() ? Resume.NEVER : Resume.IF_IT_FITS;
        return checks.by((checker, kind) -> {
            Path file = checks.output()
                    .resolve("checkpoints")
                    .resolve(checker.model().name());
            Extras extras = new Extras(
                    Optional.of(new Checkpoints.Plan(file, time, resume)),
                    Optional.ofNullable(graph).map(dot -> new GraphFile.Plan(dot, true, true)),
                    false,
                    _ -> {});
            return checks.searcher().search(checker.with(checker.options().with(extras)), kind);
        });
    }
}
