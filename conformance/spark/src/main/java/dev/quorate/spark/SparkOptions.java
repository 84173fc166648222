package dev.quorate.spark;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.verdict.Status;
import dev.quorate.suite.cli.Distributor;
import dev.quorate.suite.cli.Inputs;
import dev.quorate.suite.cli.UnusedOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options of {@code quorate check --spark}. Without them, its methods change nothing. One model runs at a time. */
final class SparkOptions implements Distributor {
    private static final String ONE_MACHINE = "checked on one machine, not on Spark";

    @Option(
            names = "--spark",
            paramLabel = "MASTER",
            description = "Run on Apache Spark: 'local[2]' needs nothing installed; spark://HOST:7077 is a cluster.")
    private String master;

    @Option(
            names = "--spark-conf",
            paramLabel = "NAME=VALUE",
            description = "A property of Spark, such as spark.executor.memory=8g. May be repeated.")
    private Map<String, String> settings = new TreeMap<>();

    @Option(
            names = "--checkpoints",
            paramLabel = "DIR",
            description = "With --spark, the folder for the states, from which an interrupted search continues."
                    + " All machines must see it: a shared path, or a URI such as hdfs://... Default: in --output."
                    + " --fresh discards them.")
    private String checkpoints;

    private Function<ModelChecker, Searched> cluster;

    /** Where the current model was searched. */
    private volatile String note;

    @Override
    public boolean isGiven() {
        return master != null;
    }

    @Override
    public void check(CommandSpec command) {
        if (isGiven()) {
            UnusedOptions.note(command, "with --spark", "--engine", "--workers", "--tla2tools", "--write-traces");
            if (checkpoints != null && !checkpoints.contains("://")) {
                int depth =
                        command.commandLine().getParseResult().hasMatchedOption("--recursive") ? Integer.MAX_VALUE : 1;
                Inputs.checkOutputFolder("--checkpoints", Path.of(checkpoints), Inputs.SPECS, depth);
            }
        } else {
            UnusedOptions.note(command, "without --spark", "--spark-conf", "--checkpoints");
        }
    }

    @Override
    public <T> T with(Path output, boolean isFresh, Supplier<T> work) {
        if (!isGiven()) {
            return work.get();
        }
        String folder = checkpoints != null
                ? checkpoints
                : output.resolve("checkpoints").toString();
        try (SparkConnection connected = new SparkConnection(master, settings)) {
            cluster = task -> connected.search(task, folder, isFresh);
            return work.get();
        }
    }

    @Override
    public Checks in(Checks checks) {
        return isGiven() ? checks.by(this::search) : checks;
    }

    private Search search(ModelChecker task, Optional<SpecSteps.Kind> kind) {
        if (kind.isPresent() || task.tlc().simulation().isPresent()) {
            return task.search(kind);
        }
        note = "";
        Searched searched = cluster.apply(task);
        if (searched.answer().isPresent()) {
            note = searched.note();
            return new Search(searched.answer().get(), Optional.empty(), _ -> List.of());
        }
        note = ONE_MACHINE + (searched.note().isEmpty() ? "" : ": " + searched.note());
        return task.search(kind);
    }

    @Override
    public BiFunction<Model, Consumer<String>, ModelOutcome> noted(
            BiFunction<Model, Consumer<String>, ModelOutcome> check) {
        if (!isGiven()) {
            return check;
        }
        return (model, progress) -> {
            note = ONE_MACHINE;
            // A model may be far too large for one machine, so the user should not learn this only at the end.
            ModelOutcome outcome = check.apply(
                    model,
                    line -> progress.accept(
                            note.isEmpty()
                                    ? line
                                    : line + "; " + note.lines().findFirst().orElse("")));
            return note.isEmpty() || outcome.status() == Status.BAD_INPUT ? outcome : outcome.withNote(note);
        };
    }
}
