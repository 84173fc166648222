package dev.quorate.mutants;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.binding.Binding;
import dev.quorate.mutants.Mutation.Target;
import dev.quorate.suite.cli.Console;
import dev.quorate.suite.cli.Inputs;
import dev.quorate.suite.cli.JsonReport;
import dev.quorate.suite.cli.UnusedOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Measures what the checks notice when code or a spec is changed. */
@Command(
        name = "mutants",
        mixinStandardHelpOptions = true,
        description = "Change the code and the specs in many small ways, and list the changes that no check notices.",
        footer = {
            "",
            "A mutant of the Java code survives if it still does what the spec does.",
            "A mutant of a spec survives if it violates no property and has as many states,",
            "and the code still does what it says.",
            "A mutant of code without a spec survives if all its tests pass.",
            "specs/mutants.yaml explains known survivors. If any other survives, the command fails."
        })
final class MutantsCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "NAME",
            description = "A spec, such as raft; or code without one, such as histories; or one class, such as"
                    + " histories/Window. Default: all that were measured before.")
    private List<String> names = List.of();

    @Option(names = "--only", paramLabel = "WHAT", description = "Change only this: code or spec. Default: both.")
    private Target only;

    @Option(
            names = "--resumable",
            paramLabel = "DIR",
            description = "Keep the result of each mutant of a spec in DIR. The same command continues from there.")
    private Path folder;

    @Mixin
    private JsonReport json;

    @Spec
    private CommandSpec command;

    private final Console console = new Console();

    /** The fields of the JSON report. */
    private record Report(double seconds, List<Mutation> mutations) {}

    @Override
    public Integer call() {
        long start = System.nanoTime();
        json.check();
        if (only == Target.CODE) {
            UnusedOptions.note(command, "with --only code", "--resumable");
        }
        Path home = Inputs.home().resolve("specs");
        Catalog catalog = Catalog.read(home);
        List<String> coded = catalog.specs().stream()
                .filter(spec -> Binding.of(spec).isPresent())
                .toList();
        List<String> known = Stream.concat(
                        coded.stream(), TestedCode.all(Inputs.home()).stream().map(TestedCode::toString))
                .toList();
        names.forEach(name -> check(name, known));
        Explanations explanations = Explanations.read(home.resolve("mutants.yaml"));
        List<Mutation> mutations = new ArrayList<>();
        for (String name : names.isEmpty() ? known : names) {
            for (Target target : targets(name)) {
                if (names.isEmpty() && !explanations.has(name, target)) {
                    console.line(
                            "%-20s  %-4s  nobody has measured these mutants yet; name the spec to do it",
                            name, word(target));
                    continue;
                }
                Mutation mutation = mutate(name, target, catalog, explanations);
                print(mutation);
                mutations.add(mutation);
            }
        }
        if (mutations.stream().allMatch(mutation -> mutation.mutants() == 0)) {
            throw new BadInputException("this selection has no mutants");
        }
        Status status = mutations.stream().allMatch(Mutation::isExplained) ? Status.OK : Status.FAILED;
        double seconds = (System.nanoTime() - start) / 1e9;
        json.write("mutants", status, new Report(seconds, mutations));
        int all = mutations.stream().mapToInt(Mutation::mutants).sum();
        console.line(
                "mutants: %,d, %.1f%% of them noticed, %.1f s: %s",
                all, 100.0 * mutations.stream().mapToInt(Mutation::killed).sum() / all, seconds, status.word());
        return status.exitStatus();
    }

    private void check(String name, List<String> known) {
        Optional<TestedCode> tested = TestedCode.of(name, Inputs.home());
        if (tested.isEmpty() && !known.contains(name)) {
            throw new BadInputException(
                    "there is no Java code for \"" + name + "\"; expected one of " + String.join(", ", known));
        } else if (targets(name).isEmpty()) {
            throw new BadInputException("--only spec: " + name + " has no spec");
        }
        tested.ifPresent(code -> code.check(name, Inputs.home()));
    }

    private List<Target> targets(String name) {
        return Arrays.stream(Target.values())
                .filter(target -> only == null || target == only)
                .filter(target -> target == Target.CODE
                        || TestedCode.of(name, Inputs.home()).isEmpty())
                .toList();
    }

    private Mutation mutate(String name, Target target, Catalog catalog, Explanations explanations) {
        Consumer<String> progress = line -> console.progress(name + ": " + line);
        return TestedCode.of(name, Inputs.home())
                .map(code -> code.mutate(
                        name,
                        Inputs.home(),
                        Inputs.ownOutput().resolve("mutants-" + code + ".log"),
                        explanations,
                        progress))
                .orElseGet(
                        () -> Mutation.of(name, target, catalog, explanations, Optional.ofNullable(folder), progress));
    }

    private static String word(Target target) {
        return target.name().toLowerCase(Locale.ROOT);
    }

    private void print(Mutation mutation) {
        console.line(
                "%-20s  %-4s  %4d mutants  %4d noticed%s  %3d explained  %3d survive  %s",
                mutation.spec(),
                word(mutation.target()),
                mutation.mutants(),
                mutation.killed(),
                mutation.unviolated().isEmpty()
                        ? ""
                        : " (%d without a violation)"
                                .formatted(mutation.unviolated().size()),
                mutation.explained(),
                mutation.survivors().size(),
                mutation.isExplained() ? "ok" : "FAILED");
        mutation.survivors().forEach(survivor -> console.line("    %s: %s", survivor.place(), survivor.name()));
        mutation.outdated()
                .forEach(name -> console.line("    mutants.yaml explains a mutant that does not exist: %s", name));
    }
}
