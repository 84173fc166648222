package dev.quorate.prover.cli;

import dev.quorate.checker.check.ParallelTasks;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import dev.quorate.prover.Prover;
import dev.quorate.suite.cli.ClaimDecider;
import dev.quorate.suite.cli.Console;
import dev.quorate.suite.cli.Home;
import dev.quorate.suite.cli.JsonReport;
import dev.quorate.suite.report.Results;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the proofs, and says what they trust. */
@Command(
        name = "prove",
        mixinStandardHelpOptions = true,
        description = "Prove that the rules of Paxos, Raft and Zab are safe for any number of nodes.")
final class ProveCommand implements Callable<Integer>, ClaimDecider {
    static final String NO_SOLVER = "not run, because the native library of z3 does not load on this machine";

    @Parameters(
            paramLabel = "SPEC[/MODEL]",
            description = "A spec that has a proof. With a model, the proof is tried with that model's planted fault."
                    + " Default: all proofs.")
    private List<String> selectors = List.of();

    @Option(
            names = "--seed",
            defaultValue = "0",
            description = "Seed for the solver's random choices. Default: ${DEFAULT-VALUE}.")
    private int seed;

    @Mixin
    private Home home;

    @Mixin
    private JsonReport json;

    @Override
    public Integer call() {
        Console console = new Console();
        Results results = new Results();
        json.check();
        Prover prover = prover();
        List<Model> models = models(prover);
        if (Prover.solver().isEmpty()) {
            models.forEach(model -> results.add(notRun(model)));
            json.write("prove", results);
            console.line("prove: " + NO_SOLVER);
            return Status.UNDECIDED.exitStatus();
        }
        int width = Console.width(models, Model::id);
        ParallelTasks.run(
                models, model -> prover.prove(model, what -> console.progress(model.spec() + ": " + what)), result -> {
                    results.add(result);
                    console.print(result, width);
                    if (result.passed()) {
                        ((List<?>) result.facts().get("trusted")).forEach(each -> console.line("    trusts  %s", each));
                    }
                });
        json.write("prove", results);
        if (results.count(Status.OK) > 0) {
            console.line("All proofs trust %s, %s.", Prover.solver().get(), Prover.TRUSTED);
        }
        console.line("prove: %s, %.1f s", results.status().word(), results.seconds());
        return results.status().exitStatus();
    }

    static Result notRun(Model model) {
        return new Result(
                Result.Kind.PROOF,
                model.spec(),
                model.name(),
                Status.UNDECIDED,
                0,
                Map.of(),
                Map.of("found", "not run"),
                List.of(NO_SOLVER));
    }

    @Override
    public String find(Consumer<String> progress) {
        Prover prover = prover();
        List<Model> models = models(prover);
        if (Prover.solver().isEmpty()) {
            return NO_SOLVER;
        }
        return models.stream()
                .map(model -> prover.prove(model, progress).fact("found"))
                .collect(Collectors.joining("; "));
    }

    @Override
    public boolean canRun() {
        return Prover.solver().isPresent();
    }

    private Prover prover() {
        BadInputException.checkRange("--seed", seed, 0, Integer.MAX_VALUE);
        return new Prover(home.catalog(), seed);
    }

    private List<Model> models(Prover prover) {
        if (selectors.isEmpty()) {
            return proofs(prover.catalog().models(), prover.catalog().root().toString());
        }
        return selectors.stream()
                .flatMap(selector -> {
                    List<Model> named = prover.catalog().select(List.of(selector), Size.LARGE);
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
