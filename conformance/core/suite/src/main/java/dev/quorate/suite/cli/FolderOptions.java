package dev.quorate.suite.cli;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.Engine;
import dev.quorate.checker.check.ParallelTasks;
import dev.quorate.checker.folder.FolderChecks;
import dev.quorate.checker.folder.Variation;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.verdict.Result;
import dev.quorate.suite.report.ResultOf;
import dev.quorate.suite.report.Results;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options of {@code quorate check DIR}, which checks specs that were written for plain TLC. */
final class FolderOptions {
    /** A folder always includes those below it. */
    @Option(names = "--recursive", hidden = true)
    boolean recursive;

    @Option(
            names = "--record",
            description =
                    "Write each result into its configuration, as comments, and list the models in quorate.models. Later runs must find the same.")
    private boolean record;

    @Option(
            names = "--tlc-exit",
            description =
                    "Exit with the highest status that TLC has for any of the models: 0 verified, 10 assumption,"
                            + " 11 deadlock, 12 safety, 13 liveness, 14 Assert, 75 or more other errors; but 1 or 3 if TLC would miss that a check has failed or is undecided.")
    private boolean tlcExit;

    @Option(
            names = "--accept-view",
            description =
                    "Take TLC's answer about liveness although a VIEW or a SYMMETRY merges states. It counts as tested.")
    private boolean acceptsView;

    @Option(names = "--simulate", description = "Test random behaviours, for models that are too large to finish.")
    private boolean simulate;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed of a simulation. Default: a new one, which is printed.")
    private Long seed;

    @Option(names = "--behaviours", paramLabel = "N", description = "Number of random behaviours. Default: 1000.")
    private Integer behaviours;

    @Option(names = "--depth", paramLabel = "N", description = "Most steps in each of them. Default: 100.")
    private Integer depth;

    /** Reports options that do not go together. */
    void checkOptions(CommandSpec command) {
        if (simulate) {
            UnusedOptions.note(command, "with --simulate", "--record", "--accept-view", "--engine", "--workers");
        } else {
            UnusedOptions.note(command, "without --simulate", "--seed", "--behaviours", "--depth");
        }
    }

    private TlcOptions added(TlcOptions tlc) {
        if (!simulate) {
            return acceptsView ? tlc.acceptingView() : tlc;
        }
        TlcOptions.Simulation walks = new TlcOptions.Simulation(
                seed == null ? new SecureRandom().nextInt(1_000_000_000) : seed,
                behaviours == null ? 1000 : behaviours,
                depth == null ? 100 : depth);
        BadInputException.checkRange("--behaviours", walks.behaviours(), 1, Integer.MAX_VALUE);
        BadInputException.checkRange("--depth", walks.depth(), 1, 1_000_000);
        return tlc.simulating(walks);
    }

    /** Reports these options if there is no folder. Quorate's own models state their results in comments. */
    void checkNotGiven() {
        if (record || tlcExit || simulate || acceptsView) {
            throw new BadInputException((tlcExit ? "--tlc-exit needs" : "--record, --simulate and --accept-view need")
                    + " a folder of specs, such as  quorate check --record specs");
        }
    }

    /** Checks a folder, prints the results, and returns the exit status. */
    int check(List<Path> files, Inputs inputs, SearchOptions search, ReportOption report, Distributor distributor) {
        Variation variation = search.variation(files);
        if (simulate && distributor.isGiven()) {
            throw new BadInputException("--simulate runs on one machine; give each machine another --seed");
        } else if (record && !variation.equals(Variation.NONE)) {
            throw new BadInputException(
                    "--record cannot be used with --config, --constant or --no-deadlock; write these into the configuration");
        }
        report.check(files);
        inputs.checkOwnFolder(files);
        Console console = new Console();
        Checks given =
                search.in(distributor.in(inputs.checks(inputs.run().home().library(), added(inputs.tlc()))), inputs);
        // With --engine tlc, one model after the other gets all cores. Otherwise each gets one worker, which finds the
        // shortest counterexample.
        boolean isShared = given.engine() == Engine.TLC;
        Checks checks = isShared ? given : given.withOneWorker();
        boolean isCacheUsed = !simulate && !tlcExit && !distributor.isGiven() && !search.writesGraph();
        FolderChecks specs = new FolderChecks(
                search.configurations(files), record, variation, checks, own -> inputs.cache(own, isCacheUsed));
        search.checkGraph(specs.models().size(), !simulate && !distributor.isGiven() && checks.usesBundledTlc());
        Results results = new ModelTasks(
                        inputs.shard().of(specs.models(), console), distributor.noted(specs::check), console)
                .adding(specs::facts)
                .adding(ResultOf::checked)
                .run(isShared || distributor.isGiven() ? 1 : ParallelTasks.CORES);
        specs.unchecked().forEach((file, what) -> {
            results.add(ResultOf.unchecked(file, what));
            console.line("%s: %s", file, Result.notChecked(what));
        });
        specs.skipped().forEach((name, why) -> console.line("%s is skipped: %s", name, why));
        specs.skipped().forEach(results::skip);
        if (record) {
            console.line("recorded in the configuration of each model that has a verdict");
        }
        inputs.json().write("check", results, Map.of("skipped", specs.skipped()));
        report.write(results, List.of(), Path.of(""), inputs, console);
        console.line("check: %s, %.1f s", results.asExpected("models"), results.seconds());
        return tlcExit ? results.tlcExitStatus() : results.status().exitStatus();
    }
}
