package dev.quorate.suite.cli;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.check.ParallelTasks;
import dev.quorate.checker.check.ResultCache;
import dev.quorate.checker.folder.Variation;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.check.CodeChecks;
import dev.quorate.suite.report.ResultOf;
import dev.quorate.suite.report.Results;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Model-checks specs. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        description = "Compare a spec with its properties, in every state of a bounded model.",
        footer = {
            "",
            "A name means your module, configuration or folder, with or without .tla, and",
            "otherwise one of Quorate's own specs. A folder includes the folders below it.",
            "Without a name, the current folder is checked if it has specs.",
            "Exit status: 0 if all results are as recorded, or if nothing is recorded and no",
            "property is violated; 1 otherwise, also for an error in evaluating a spec; 2 bad",
            "input; 3 undecided: something that was asked for has not been checked."
        })
final class CheckCommand implements Callable<Integer>, ClaimDecider {
    @Mixin
    private Inputs inputs;

    @Mixin
    private SearchOptions search;

    @ArgGroup(exclusive = false, heading = "%nFor DIR, a folder of specs that were written for plain TLC:%n")
    private FolderOptions folder = new FolderOptions();

    @Mixin
    private ReportOption report;

    @Option(names = "--write-traces", description = "Update the committed traces after a change of a spec.")
    private boolean writeTraces;

    @Mixin
    private Distributor distributor = Part.all().stream()
            .flatMap(part -> part.distributor().stream())
            .findFirst()
            .orElseGet(OneMachine::new);

    @Spec
    private CommandSpec command;

    /** Picocli refuses a mixin without any annotation. */
    @Command
    private static final class OneMachine implements Distributor {}

    @Override
    public Integer call() {
        inputs.json().check();
        report.check();
        distributor.check(command);
        folder.checkOptions(command);
        List<Path> files = inputs.files();
        if (!files.isEmpty()) {
            UnusedOptions.note(command, "on a folder of specs", "--size", "--write-traces");
            return distributor.with(
                    inputs.output(), inputs.isFresh(), () -> folder.check(files, inputs, search, report, distributor));
        }
        folder.checkNotGiven();
        Variation variation = search.variation(files);
        Catalog catalog = inputs.namedCatalog();
        if (writeTraces) {
            UnusedOptions.note(command, "with --write-traces", "--engine", "--json", "--output", "--report", "--shard");
            if (inputs.areOfRelease()) {
                throw new BadInputException("--write-traces would change this release; use a clone, or --home");
            }
            return new TraceWriter(inputs).run(catalog).exitStatus();
        }
        Console console = new Console();
        List<Model> models = inputs.shard().of(inputs.models(catalog), console);
        Checks checks = search.in(distributor.in(inputs.checks(catalog).together(models.size())), inputs);
        search.checkGraph(models.size(), !distributor.isGiven() && checks.usesBundledTlc());
        CodeChecks code = new CodeChecks(checks, inputs.traces());
        ResultCache cache =
                distributor.isGiven() || search.writesGraph() ? inputs.cache(checks, false) : inputs.cache(checks);
        BiFunction<Model, Consumer<String>, ModelOutcome> check = (model, progress) -> variation.equals(Variation.NONE)
                ? code.cached(cache, model, "", () -> code.check(model, progress))
                : variation.check(model, checks, progress);
        Results results = distributor.with(
                inputs.output(),
                inputs.isFresh(),
                () -> new ModelTasks(models, distributor.noted(check), console)
                        .adding(ResultOf::checked)
                        .run(distributor.isGiven() ? 1 : ParallelTasks.CORES));
        inputs.json().write("check", results);
        report.write(results, List.of(), Inputs.home(), inputs, console);
        console.line("check: %s, %.1f s", results.asExpected("models"), results.seconds());
        return results.status().exitStatus();
    }

    @Override
    public Finding find(Consumer<String> progress) {
        Catalog catalog = inputs.run().home().catalog(inputs.selectors());
        List<Model> models = inputs.models(catalog);
        if (models.size() != 1) {
            throw new BadInputException("a claim must check exactly one model, found " + models.size());
        }
        CodeChecks code = new CodeChecks(inputs.checks(catalog), inputs.traces());
        ModelOutcome outcome =
                code.cached(inputs.cache(code.checks()), models.get(0), "", () -> code.check(models.get(0), progress));
        String words = outcome.status() == Status.OK
                ? models.get(0).expectation().toString()
                : String.join("\n", outcome.problems());
        String extent = outcome.result().verdict() == Verdict.VERIFIED
                ? String.format(Locale.ROOT, "%,d states", outcome.result().distinct())
                : "";
        return new Finding(words, extent, outcome.status() == Status.UNDECIDED);
    }
}
