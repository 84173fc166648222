package dev.quorate.prover.cli;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.ResultCache;
import dev.quorate.checker.folder.SpecFolder;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.Project;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import dev.quorate.prover.Prover;
import dev.quorate.suite.cli.ClaimDecider;
import dev.quorate.suite.cli.Console;
import dev.quorate.suite.cli.Home;
import dev.quorate.suite.cli.Inputs;
import dev.quorate.suite.cli.JsonReport;
import dev.quorate.suite.report.ResultOf;
import dev.quorate.suite.report.Results;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the proofs, and says what they trust. */
@Command(
        name = "prove",
        mixinStandardHelpOptions = true,
        description = "Prove invariants for any size: those of Paxos, Raft and Zab, or your own.")
final class ProveCommand implements Callable<Integer>, ClaimDecider {
    static final String NO_SOLVER =
            "not run, because the native library of z3 does not load on this machine; see docs/proofs.md";

    @Parameters(
            paramLabel = "SPEC[/MODEL]|FILE",
            description = "A spec that has a proof. With a model, the proof is tried with that model's planted fault."
                    + " Or a module, a configuration or a folder of your own. Default: all proofs.")
    private List<String> selectors = List.of();

    @Option(
            names = "--seed",
            defaultValue = "0",
            description = "Seed for the solver's random choices. Default: ${DEFAULT-VALUE}.")
    private int seed;

    @Option(
            names = "--fresh",
            description = "Prove our specs again, even if they have not changed since the last time.")
    private boolean fresh;

    @ArgGroup(exclusive = false, heading = "%nFor a FILE of your own:%n")
    private PlainSpecs plain = new PlainSpecs();

    @Mixin
    private Home home;

    @Mixin
    private JsonReport json;

    @Override
    public Integer call() {
        Console console = new Console();
        Results results = new Results();
        json.check();
        BadInputException.checkRange("--seed", seed, 0, Integer.MAX_VALUE);
        List<Path> files = home.files(selectors);
        Proofs proofs = files.isEmpty() ? proofs(home.catalogFor(selectors)) : proofs(files);
        List<Model> models = proofs.models();
        SpecFolder.embedded(files).forEach((module, what) -> {
            results.add(ResultOf.unchecked(module, what));
            console.line("%s: %s", module, Result.notChecked(what));
        });
        if (Prover.solver().isEmpty()) {
            models.forEach(model -> results.add(notRun(model)));
            json.write("prove", results);
            console.line("prove: " + NO_SOLVER);
            return Status.UNDECIDED.exitStatus();
        }
        int width = Console.width(models, Model::id);
        for (Model model : models) {
            Result result = proofs.prove(model, what -> console.progress(model.spec() + ": " + what));
            results.add(result);
            console.print(result, width);
            print(console, "trusts", result.passed() ? result.facts().get("trusted") : List.of());
            print(console, "ignores", result.facts().getOrDefault("ignored", List.of()));
            print(console, "note", result.facts().getOrDefault("notes", List.of()));
        }
        json.write("prove", results);
        if (results.count(Status.OK) > 0) {
            console.line("All proofs trust %s, %s.", Prover.solver().get(), Prover.TRUSTED);
        }
        console.line("prove: %s, %.1f s", results.status().word(), results.seconds());
        return results.status().exitStatus();
    }

    private static void print(Console console, String label, Object list) {
        ((List<?>) list).forEach(each -> console.line("    %-7s %s", label, each));
    }

    static Result notRun(Model model) {
        return notRun(model, Status.UNDECIDED, NO_SOLVER);
    }

    private static Result notRun(Model model, Status status, String why) {
        return new Result(
                Result.Kind.PROOF,
                model.spec(),
                model.name(),
                status,
                0,
                Map.of(),
                Map.of("found", "not run"),
                List.of(why));
    }

    @Override
    public Finding find(Consumer<String> progress) {
        Proofs proofs = proofs(home.catalog());
        if (Prover.solver().isEmpty()) {
            return new Finding(NO_SOLVER, true);
        }
        List<Result> results = proofs.models().stream()
                .map(model -> proofs.prover().apply(model, progress))
                .toList();
        return new Finding(
                results.stream().map(result -> result.fact("found")).collect(Collectors.joining("; ")),
                results.stream().map(Result::status).reduce(Status.OK, Status::and) == Status.UNDECIDED);
    }

    private record Proofs(List<Model> models, BiFunction<Model, Consumer<String>, Result> prover) {
        /** One model that is refused must not hide the others. */
        Result prove(Model model, Consumer<String> progress) {
            try {
                return prover.apply(model, progress);
            } catch (BadInputException e) {
                if (models.size() == 1) {
                    throw e;
                }
                return notRun(model, Status.BAD_INPUT, e.getMessage());
            }
        }
    }

    private Proofs proofs(List<Path> files) {
        List<Model> models =
                files.stream().flatMap(file -> plain.models(file).stream()).toList();
        warn(files, models);
        return new Proofs(
                models,
                (model, progress) -> Prover.prove(
                        model,
                        Project.libraryInThisJvm(model.module(), home.library()),
                        spec -> plain.theorem(model, spec),
                        seed,
                        plain.effort(),
                        progress));
    }

    private Proofs proofs(Catalog catalog) {
        if (plain.isGiven()) {
            throw new BadInputException(
                    "--invariant, --lemma, --implies, --init, --next, --config and --effort are for a file, such as Spec.tla");
        }
        Prover prover = new Prover(catalog, seed);
        Checks checks = new Checks(catalog.library(), TlcOptions.DEFAULT, Inputs.ownOutput());
        ResultCache cache = new ResultCache(
                checks.output().resolve(ResultCache.FOLDER), !fresh && System.getenv("CI") == null, checks);
        return new Proofs(
                models(catalog),
                (model, progress) -> cache.proof(
                                model, Prover.class, Prover.solver().orElseThrow() + (seed == 0 ? "" : " " + seed))
                        .orElse(() -> List.of(prover.prove(model, progress)))
                        .getFirst());
    }

    /** What {@code check} would say about the same files. */
    private void warn(List<Path> files, List<Model> models) {
        List<String> lines = new ArrayList<>();
        SpecFolder.related(files)
                .map(SpecFolder.Configuration::file)
                .filter(file -> models.stream().noneMatch(model -> Catalog.isSame(model.file(), file)))
                .forEach(file -> lines.add(file + " is skipped: name it to prove what it checks"));
        for (Model model : models) {
            List<Path> library = Project.libraryInThisJvm(model.module(), home.library());
            lines.addAll(new ModuleTexts(model.module(), library).warnings());
            ModelFile.unknownConstant(model, library).ifPresent(lines::add);
        }
        Console console = new Console();
        lines.stream().distinct().forEach(line -> console.line("%s", line));
    }

    private List<Model> models(Catalog catalog) {
        if (selectors.isEmpty()) {
            return proofs(catalog.models(), catalog.root().toString());
        }
        return selectors.stream()
                .flatMap(selector -> {
                    List<Model> named = catalog.select(List.of(selector), Size.LARGE);
                    return (selector.contains("/") ? named : proofs(named, selector)).stream();
                })
                .distinct()
                .toList();
    }

    private static List<Model> proofs(List<Model> models, String name) {
        List<Model> proofs = Prover.proofsAmong(models);
        if (proofs.isEmpty()) {
            throw new BadInputException(name + " has no proof; a spec with a proof has a model called " + Prover.MODEL);
        }
        return proofs;
    }
}
