package dev.quorate.checker.check;

import dev.quorate.checker.compiler.search.EngineError;
import dev.quorate.checker.engine.StepEngine;
import dev.quorate.checker.engine.StepEngine.Answer;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.process.TlcRun;
import dev.quorate.checker.process.TlcSearch;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Lets the engine search a model. TLC searches if the engine refuses, or if the user wants it. */
final class EngineChoice {
    /** If several workers find a counterexample so soon, one repeats the search, and finds the shortest. */
    private static final Duration SHORT = Duration.ofSeconds(10);

    /** States times depth; see {@link dev.quorate.checker.tlc.LivenessSchedule}. */
    private static final long LIVENESS_AFTER = 250_000;

    /** Each worker of TLC has its own registers and random numbers. A spec with these words may rely on there being one. */
    private static final List<String> FOR_ONE_WORKER =
            List.of("TLCGet", "TLCSet", "TLCGetOrDefault", "TLCGetAndSet", "ndJsonDeserialize");

    private static final List<String> RANDOM =
            List.of("RandomElement", "RandomSubset", "RandomSetOfSubsets", "RandomSubsetSet", "TestRandomSetOfSubsets");

    private final Checks checks;
    private final Model model;
    private final Optional<SpecSteps.Kind> kind;
    private final Consumer<String> progress;
    private final ModuleFiles files;
    private final long most;
    private final Answer answer;

    /** Asks the engine. Each search gives up after {@code most} states. */
    EngineChoice(Checks checks, Model model, Optional<SpecSteps.Kind> kind, long most, Consumer<String> progress) {
        this.checks = checks;
        this.model = model;
        this.kind = kind;
        this.progress = progress;
        files = new ModuleFiles(model.module(), checks.library());
        this.most = most;
        answer = ask();
    }

    private Answer ask() {
        if (checks.engine() == Engine.TLC || checks.tlc().simulation().isPresent()) {
            return Answer.refused("");
        } else if (!checks.usesBundledTlc()) {
            return Answer.refused("--tla2tools selects another TLC");
        } else if (!checks.tlc().properties().isEmpty()) {
            return Answer.refused("properties need a JVM of their own");
        } else if (!files.overrides().isEmpty()) {
            return Answer.refused("it has Java overrides");
        }
        return checks.searcher()
                .apply(new StepEngine.Task(
                        model,
                        checks.library(),
                        kind,
                        checks.tlc().timeout(),
                        most,
                        LIVENESS_AFTER,
                        checks.threads(),
                        StepEngine.Way.FASTER,
                        progress));
    }

    private boolean isFinal() {
        return checks.engine() == Engine.STEPS && answer.result().isPresent();
    }

    /** The search of the engine if its answer is final, and otherwise one of TLC. */
    Search search() {
        TlcOptions tlc = checks.tlc();
        if (isFinal() || checks.threads().isPresent()) {
            return search(tlc);
        } else if (Stream.concat(FOR_ONE_WORKER.stream(), RANDOM.stream()).anyMatch(files::mentions)) {
            return search(tlc.withWorkers(1));
        } else if (!checks.isAlone()
                || answer.hasFailed()
                || ModelFile.sections(model).containsKey("VIEW")) {
            // With a VIEW, the order decides which state stands for the others.
            return search(tlc);
        }
        Search first = search(tlc.withWorkers(ParallelTasks.CORES));
        Duration time = first.result().time();
        boolean isSoon = time.compareTo(SHORT) < 0
                && tlc.timeout()
                        .filter(limit -> limit.compareTo(time.multipliedBy(4L * ParallelTasks.CORES)) < 0)
                        .isEmpty();
        return isSoon && first.result().trace().size() > 1
                ? Optional.of(search(tlc))
                        .filter(again -> !again.result().trace().isEmpty())
                        .orElse(first)
                : first;
    }

    private Search search(TlcOptions options) {
        try (Printout printout = new Printout(checks.fileOf(model, ".printed.txt"), 50)) {
            Search found = isFinal()
                    ? new Search(
                            answer.result().orElseThrow(), answer.steps(), StepEngine.paths(model, checks.library()))
                    : TlcSearch.of(
                            new TlcRun(model, checks.library(), options)
                                    .checkingLiveness(LIVENESS_AFTER, most)
                                    .reporting(progress)
                                    .printing(printout::add),
                            kind);
            found.result().details().printed().forEach(printout::add);
            // If the parser has failed, what looked like its warnings were its errors.
            List<String> lines = found.result().verdict() == Verdict.INVALID ? List.of() : printout.lines();
            // An official TLC and Spark do not tell what they have evaluated.
            boolean wasWatched = found.result().details().neverFired().isPresent();
            boolean mayBeRandom = !wasWatched && RANDOM.stream().anyMatch(filesWithThoseOfTlc()::mentions);
            TlcResult result = mayBeRandom ? found.result().onlyTested(TlcResult.RANDOM) : found.result();
            return new Search(result.withPrinted(lines), found.steps(), found.paths());
        }
    }

    /** A user may have packed modules into TLC's own jar. */
    private ModuleFiles filesWithThoseOfTlc() {
        return checks.usesBundledTlc()
                ? files
                : new ModuleFiles(
                        model.module(),
                        Stream.concat(checks.library().stream(), checks.tlc().jars().stream())
                                .toList());
    }

    /** Why TLC has searched; empty if the engine's answer is final. */
    Optional<String> whyTlc(TlcResult result) {
        if (isFinal()) {
            return Optional.empty();
        } else if (result.verdict() == Verdict.ERROR
                || !result.details().places().isEmpty()) {
            return Optional.of("");
        }
        // TLC has found no error. So a failed evaluation was of a part that the engine has evaluated on its own.
        return Optional.of(answer.hasFailed() ? "the engine could not evaluate a part of it" : answer.refusal());
    }

    /**
     * Compares a search with the engine's, if both have run.
     *
     * @return the same search; or the engine's if that is undecided
     * @throws EngineError if they disagree
     */
    Search agreed(Search search, Criteria criteria) {
        Verdict verdict = search.result().verdict();
        if (isFinal()
                || answer.result().isEmpty()
                || !List.of(Verdict.VERIFIED, Verdict.TESTED, Verdict.VIOLATED).contains(verdict)) {
            return search;
        }
        TlcResult byEngine = answer.result().get();
        if (byEngine.verdict() == Verdict.UNDECIDED) {
            return new Search(byEngine, Optional.empty(), search.paths());
        }
        List<String> differences = new ArrayList<>(Disagreement.between(search.result(), byEngine));
        if (search.steps().isPresent()
                && answer.steps().isPresent()
                && criteria.accepts(search.steps().get())
                        != criteria.accepts(answer.steps().get())) {
            differences.add("only one of them finds a divergence in the code");
        }
        if (differences.isEmpty()) {
            return search;
        }
        // This throws the first difference, if single states show one.
        StepEngine.compare(new StepEngine.Task(
                model, checks.library(), Optional.empty(), checks.tlc().timeout(), progress));
        throw new EngineError("The engine and TLC disagree: " + String.join("; ", differences));
    }
}
