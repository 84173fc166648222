package dev.quorate.suite.cli;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.Engine;
import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.check.ParallelTasks;
import dev.quorate.checker.check.ResultCache;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.trace.Traces;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Result.Kind;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.check.CodeChecks;
import dev.quorate.harness.trace.Replay;
import dev.quorate.suite.claim.Claim;
import dev.quorate.suite.claim.Claims;
import dev.quorate.suite.report.ResultOf;
import dev.quorate.suite.report.Results;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Checks all specs, and the Java code against them. Each {@link Part} may add checks. */
@Command(
        name = "verify",
        mixinStandardHelpOptions = true,
        description = "Run check, conform, simulate and prove on all our specs, at small size.")
final class VerifyCommand implements Callable<Integer> {
    /** These specs are checked first, because most people come for them. */
    private static final List<String> FIRST =
            List.of("basic-paxos", "raft", "multi-paxos-complete", "zab-complete", "raft-complete");

    /** TLC alone searches the smallest verified model of these specs, too, and must find what the engine finds. */
    private static final List<String> CONFIRMED = List.of("basic-paxos", "raft", "zab-complete");

    private static final int FIRST_MODELS = 60;

    @Mixin
    private Inputs inputs;

    @Mixin
    private ReportOption report;

    private final Console console = new Console();

    @Override
    public Integer call() {
        Results results = new Results();
        inputs.json().check();
        report.check();
        Catalog catalog = inputs.namedCatalog();
        Shard shard = inputs.shard();
        List<Model> all = inputs.modelsWithBindings(catalog);
        List<Model> models = shard.of(all, console).stream()
                .sorted(Comparator.comparingInt(VerifyCommand::rank))
                .toList();
        Checks checks = inputs.checks(catalog).together(models.size());
        ResultCache cache = inputs.cache(checks);
        console.line(
                "Checking the specs, and the Java code against them. Models: %d. Specs: %d, with code for %d.",
                models.size(),
                models.stream().map(Model::spec).distinct().count(),
                models.stream()
                        .filter(CodeChecks::canConform)
                        .map(Model::spec)
                        .distinct()
                        .count());
        int larger = catalog.select(inputs.selectors(), Size.LARGE).size() - all.size();
        if (larger > 0) {
            console.line("Further models, which need a larger --size: %d.", larger);
        }
        if (!checks.tlc().jars().isEmpty()) {
            console.line("The logs of the simulations are checked by the compiler, not by the TLC of --tla2tools.");
        }
        List<Model> confirmed =
                toConfirm(all, checks).stream().filter(models::contains).toList();
        CodeChecks code = new CodeChecks(checks, inputs.traces());
        ModelTasks modelTasks = new ModelTasks(
                models,
                (model, progress) -> confirmed.contains(model)
                        ? code.cached(cache, model, "confirmed", () -> confirm(code, model, progress))
                        : code.verify(cache, model, progress),
                console);
        List<Supplier<List<Result>>> tasks = new ArrayList<>();
        models.forEach(model -> tasks.add(() -> List.of(modelTasks.check(model))));
        // Not first, because a newcomer waits for a result. Not last, because TLC needs a long time for the logs.
        tasks.addAll(
                Math.min(FIRST_MODELS, tasks.size()),
                new SimulationTasks(checks, cache, inputs.size(), console).of(shard.inTurn(protocols(all))));
        List<Part.Verification> parts = Part.all().stream()
                .flatMap(part -> part.verification(catalog, models, cache).stream())
                .toList();
        parts.forEach(part -> tasks.add(Math.min(FIRST_MODELS, tasks.size()), part::run));
        Traces traces = inputs.traces();
        // Somebody else's home need not have traces.
        boolean hasTraces = !inputs.run().home().isGiven() || Files.exists(traces.root());
        Map<String, List<Path>> bySpec = (hasTraces ? traces.files() : List.<Path>of())
                .stream()
                        .filter(file -> isSelected(file, traces, all))
                        .collect(Collectors.groupingBy(traces::specOf, TreeMap::new, Collectors.toList()));
        shard.inTurn(List.copyOf(bySpec.keySet()))
                .forEach(spec -> tasks.add(() -> replay(spec, bySpec.get(spec), cache)));
        ParallelTasks.run(tasks, Supplier::get, found -> found.forEach(result -> add(result, results, models)));
        inputs.json().write("verify", results);
        summarize(results, confirmed);
        parts.forEach(part -> console.text(part.summary(results)));
        if (parts.isEmpty() && models.stream().anyMatch(model -> model.name().equals("proof"))) {
            console.line("proofs           not run, because the module of `quorate prove` is not on the class path");
        }
        report.write(results, claims(), Inputs.home(), inputs, console);
        console.line("verify: %s, %.1f s", results.status().word(), results.seconds());
        return results.status().exitStatus();
    }

    /** A trace outside the folders of the specs may belong to any of them, so it is always replayed. */
    private boolean isSelected(Path file, Traces traces, List<Model> models) {
        return inputs.selectors().isEmpty()
                || traces.root().relativize(file).getNameCount() == 1
                || models.stream().anyMatch(model -> model.spec().equals(traces.specOf(file)));
    }

    private static List<Binding<?, ?, ?>> protocols(List<Model> models) {
        return models.stream()
                .map(Model::spec)
                .distinct()
                .<Binding<?, ?, ?>>flatMap(spec -> Binding.of(spec).stream())
                .toList();
    }

    private static List<Result> replay(String spec, List<Path> files, ResultCache cache) {
        Optional<ResultCache.Stored> stored =
                Binding.of(spec).map(binding -> cache.replays(spec, files, binding.getClass(), Replay.class));
        return stored.flatMap(ResultCache.Stored::results).orElseGet(() -> {
            List<Result> replayed = files.stream().map(ResultOf::replay).toList();
            // The key contains only the code of the spec that the folder is named after.
            if (replayed.stream().allMatch(result -> result.group().equals(spec))) {
                stored.ifPresent(place -> place.store(replayed));
            }
            return replayed;
        });
    }

    /** Prints a failure at once, and a row for each spec as soon as all its models are done. */
    private void add(Result result, Results results, List<Model> models) {
        results.add(result);
        if (!result.passed()) {
            console.print(result, 0);
        }
        String spec = result.group();
        Results same = results.of(Kind.MODEL).where(each -> each.group().equals(spec));
        if (result.kind() == Kind.MODEL
                && same.size()
                        == models.stream()
                                .filter(model -> model.spec().equals(spec))
                                .count()) {
            console.line(
                    "%-" + Console.width(models, Model::spec) + "s  %3d of %3d models  %,9d states  %-32s %s%s",
                    spec,
                    same.count(Status.OK),
                    same.size(),
                    same.sum("distinct"),
                    same.sum("steps") == 0 ? "" : "%,d steps of the Java code".formatted(same.sum("steps")),
                    same.status().word(),
                    same.unchanged());
        }
    }

    private void summarize(Results results, List<Model> confirmed) {
        Results models = results.of(Kind.MODEL);
        Results simulations = results.of(Kind.SIMULATION);
        Results traces = results.of(Kind.TRACE);
        int width = Console.width(simulations.list(), Result::id);
        simulations.list().stream()
                .filter(Result::passed)
                .sorted(Comparator.comparing(Result::id))
                .forEach(result -> console.print(result, width));
        console.line("");
        console.line(
                "specs and code   %s; %,d local steps of the Java code checked",
                models.asExpected("models"), models.sum("steps"));
        List<String> names = confirmed.stream().map(Model::id).toList();
        if (!names.isEmpty()) {
            boolean isConfirmed =
                    models.where(result -> names.contains(result.id())).status() == Status.OK;
            console.line(
                    "TLC alone        %s %s",
                    isConfirmed ? "confirms the engine on" : "has not confirmed all of", String.join(", ", names));
        }
        console.line(
                "simulation       %,d steps simulated, %,d lines of logs explained",
                simulations.sum("steps"), simulations.sum("explained"));
        console.line(
                "traces           %s, %,d steps executed%s",
                traces.asExpected("traces"), traces.sum("steps"), traces.unchanged());
    }

    private List<Claim> claims() {
        Path file = inputs.run().home().claims();
        return Files.exists(file) ? Claims.read(file).list() : List.of();
    }

    private static List<Model> toConfirm(List<Model> models, Checks checks) {
        boolean isByEngine =
                checks.engine() == Engine.STEPS && checks.tlc().jars().isEmpty();
        return CONFIRMED.stream()
                .filter(spec -> isByEngine)
                .flatMap(spec -> models.stream()
                        .filter(model -> model.spec().equals(spec)
                                && model.expectation().violates().isEmpty())
                        .min(Comparator.comparingLong(
                                model -> model.expectation().distinct().orElse(Long.MAX_VALUE)))
                        .stream())
                .toList();
    }

    private static ModelOutcome confirm(CodeChecks code, Model model, Consumer<String> progress) {
        ModelOutcome byBoth = new CodeChecks(code.checks().byBoth(), code.traces()).check(model, progress);
        return byBoth.status() == Status.OK ? code.verify(model, progress) : byBoth;
    }

    private static int rank(Model model) {
        int rank = FIRST.indexOf(model.spec());
        return rank < 0 ? FIRST.size() : rank;
    }
}
