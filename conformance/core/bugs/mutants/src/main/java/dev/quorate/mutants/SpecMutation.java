package dev.quorate.mutants;

import dev.quorate.checker.check.ParallelTasks;
import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.compiler.search.Options;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.Renaming;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import dev.quorate.harness.check.CodeChecks;
import dev.quorate.harness.transition.StepChecker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Checks mutants of a spec with its small and modest models. */
final class SpecMutation {
    /**
     * If a mutant has been noticed by other means, a violation is looked for in about this many states. A mutant may have
     * many more states than the spec.
     */
    private static final long ENOUGH = 10_000;

    private final Catalog catalog;
    private final Consumer<String> progress;
    private final List<Model> models;
    private final Optional<KeptResults> kept;

    /** How many mutants each model has noticed. The next mutant is checked first where others were noticed. */
    private final Map<Model, AtomicInteger> noticed = new ConcurrentHashMap<>();

    /** What is wrong with a model without a mutant; empty if nothing is. */
    private final Map<Model, String> problems = new ConcurrentHashMap<>();

    /** @param folder where results are kept, to continue from them */
    SpecMutation(String spec, Catalog catalog, Optional<Path> folder, Consumer<String> progress) {
        this.catalog = catalog;
        this.progress = progress;
        models = catalog.select(List.of(spec), Size.MODEST).stream()
                .filter(model -> model.spec().equals(spec)
                        && model.expectation().violates().isEmpty())
                .sorted(Comparator.comparingLong(
                        model -> model.expectation().distinct().orElse(Long.MAX_VALUE)))
                .toList();
        models.forEach(model -> noticed.put(model, new AtomicInteger()));
        kept = folder.map(in -> new KeptResults(
                in.resolve(spec + ".txt"),
                KeptResults.version(files(), new CodeMutation(spec, catalog, progress).types())));
    }

    /** The modules and the models. */
    private List<Path> files() {
        Stream<Path> modules = models.stream()
                .flatMap(model -> Catalog.modulesAround(model.module()).values().stream())
                .distinct();
        return Stream.concat(modules, models.stream().map(Model::file)).toList();
    }

    /** Sorts the models by the number of states that they need to notice a mutant. */
    private List<Model> bestFirst() {
        Map<Model, Long> states = new HashMap<>();
        noticed.forEach((model, count) -> states.put(model, states(model) / (1 + count.get())));
        return models.stream().sorted(Comparator.comparing(states::get)).toList();
    }

    private static long states(Model model) {
        return model.expectation().distinct().orElse(0);
    }

    List<SpecMutant> mutants() {
        return SpecMutant.of(models.get(0), catalog.library());
    }

    /** The mutants that violate no property of any model. It begins with the model that has noticed most of the others. */
    List<Mutation.Survivor> survivors(List<SpecMutant> mutants) {
        List<Mutation.Survivor> survivors = new ArrayList<>();
        AtomicInteger done = new AtomicInteger();
        ParallelTasks.run(
                mutants,
                mutant -> {
                    progress.accept(
                            "%d of %d mutants; %s".formatted(done.getAndIncrement(), mutants.size(), mutant.name()));
                    return kept.map(results -> results.of(mutant, this::check)).orElseGet(() -> check(mutant));
                },
                survivor -> survivor.ifPresent(survivors::add));
        return survivors;
    }

    private Optional<Mutation.Survivor> check(SpecMutant mutant) {
        Path folder = temporaryFolder();
        try {
            Files.writeString(folder.resolve(mutant.module()), mutant.text());
            boolean isNoticed = false;
            long searched = 0;
            for (Model model : bestFirst()) {
                if (isNoticed && searched > ENOUGH) {
                    break;
                }
                Path root = folder.resolve(model.module().getFileName());
                if (!Files.exists(root)) {
                    Files.copy(model.module(), root);
                }
                Optional<StepChecker> code = code(model);
                checkUnchanged(model, code);
                Search answer = search(at(root, model), code);
                Verdict verdict = answer.result().verdict();
                if (verdict == Verdict.INVALID) {
                    // A limit of the compiler says nothing about the mutant.
                    continue;
                } else if (verdict == Verdict.ERROR || verdict == Verdict.VIOLATED) {
                    noticed.get(model).incrementAndGet();
                    return Optional.empty();
                }
                long distinct = answer.result().distinct();
                long expected = states(model);
                searched += distinct;
                // A search that was stopped may still find the missing states.
                isNoticed |= answer.result().verdict() == Verdict.VERIFIED ? distinct != expected : distinct > expected;
                isNoticed |= answer.steps().stream()
                        .anyMatch(steps -> !code.orElseThrow().conforms(steps));
            }
            return Optional.of(new Mutation.Survivor(
                    mutant.name(), mutant.module() + ":" + mutant.line(), isNoticed ? Mutation.UNVIOLATED : ""));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write a temporary module", e);
        } finally {
            delete(folder);
        }
    }

    private Search search(Model model, Optional<StepChecker> code) {
        return new ModelChecker(model, catalog.library())
                .with(Options.DEFAULT.withMostStates(states(model) + ENOUGH))
                .search(code.map(StepChecker::kind));
    }

    /** A model that fails anyway would seem to notice every mutant. */
    private void checkUnchanged(Model model, Optional<StepChecker> code) {
        String problem = problems.computeIfAbsent(model, any -> problem(model, code));
        if (!problem.isEmpty()) {
            throw new BadInputException(model + ": " + problem);
        }
    }

    private String problem(Model model, Optional<StepChecker> code) {
        Search answer = search(model, code);
        boolean passes = answer.result().verdict() == Verdict.VERIFIED
                && answer.result().distinct() == states(model)
                && answer.steps().stream().allMatch(steps -> code.orElseThrow().conforms(steps));
        return passes ? "" : "it fails even without a mutant; run  quorate verify " + model;
    }

    /**
     * The code that follows the spec. If the spec changes, the two should differ. Only the spec has changed, so the code
     * need not be checked under other names again.
     */
    private static Optional<StepChecker> code(Model model) {
        return CodeChecks.canConform(model)
                ? Optional.of(new StepChecker(StepChecker.codeOf(model), new Renaming(List.of())))
                : Optional.empty();
    }

    private static Model at(Path module, Model model) {
        return new Model(
                model.spec(),
                model.name(),
                model.description(),
                module,
                model.file(),
                model.size(),
                model.workers(),
                model.expectation(),
                model.trace(),
                model.conformable(),
                model.configuration());
    }

    private static Path temporaryFolder() {
        try {
            return Files.createTempDirectory("quorate-mutant-");
        } catch (IOException e) {
            throw new BadInputException("cannot create a temporary folder: " + e, e);
        }
    }

    private static void delete(Path folder) {
        try {
            Folders.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(folder + ": cannot delete this folder", e);
        }
    }
}
