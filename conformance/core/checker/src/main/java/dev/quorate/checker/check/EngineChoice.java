package dev.quorate.checker.check;

import dev.quorate.checker.compiler.search.EngineError;
import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.compiler.search.Options;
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

/**
 * Lets the compiler search a model, or TLC, or both. The bundled TLC has known bugs, so its "verified" counts only if the
 * compiler agrees. An official TLC speaks for itself.
 */
final class EngineChoice {
    /** If several workers find a counterexample so soon, one repeats the search, and finds the shortest. */
    private static final Duration SHORT = Duration.ofSeconds(10);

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

    /** Each search gives up after {@code most} states. */
    EngineChoice(Checks checks, Model model, Optional<SpecSteps.Kind> kind, long most, Consumer<String> progress) {
        this.checks = checks;
        this.model = model;
        this.kind = kind;
        this.progress = progress;
        files = new ModuleFiles(model.module(), checks.library());
        this.most = most;
    }

    private boolean isFinal() {
        return checks.engine() == Engine.STEPS && checks.usesBundledTlc();
    }

    private Search byCompiler(Consumer<String> printer) {
        Options options = Options.DEFAULT
                .withWorkers(checks.threads())
                .withMostStates(most)
                .reporting(progress);
        return checks.searcher()
                .search(new ModelChecker(model, checks.library(), checks.tlc(), options, printer), kind);
    }

    /** The search of the compiler, unless the user wants TLC. */
    Search search() {
        TlcOptions tlc = checks.tlc();
        if (isFinal() || checks.threads().isPresent()) {
            return search(tlc);
        } else if (Stream.concat(FOR_ONE_WORKER.stream(), RANDOM.stream()).anyMatch(files::mentions)) {
            return search(tlc.withWorkers(1));
        } else if (!checks.isAlone() || ModelFile.sections(model).containsKey("VIEW")) {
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
                    ? byCompiler(printout::add)
                    : TlcSearch.of(
                            new TlcRun(model, checks.library(), options)
                                    .checkingLiveness(Options.DEFAULT.livenessAfter(), most)
                                    .reporting(progress)
                                    .printing(printout::add),
                            kind);
            found.result().details().printed().forEach(printout::add);
            // If the parser has failed, what looked like its warnings were its errors.
            List<String> lines = found.result().verdict() == Verdict.INVALID ? List.of() : printout.lines();
            // An official TLC does not tell what it has evaluated. The compiler does, also for the bundled one.
            boolean mayBeRandom = !checks.usesBundledTlc() && RANDOM.stream().anyMatch(filesWithThoseOfTlc()::mentions);
            TlcResult result = mayBeRandom ? found.result().onlyTested(TlcResult.RANDOM) : found.result();
            return new Search(result.withPrinted(lines), found.steps(), found.paths());
        }
    }

    /** A user may have packed modules into TLC's own jar. */
    private ModuleFiles filesWithThoseOfTlc() {
        return new ModuleFiles(
                model.module(),
                Stream.concat(checks.library().stream(), checks.tlc().jars().stream())
                        .toList());
    }

    /** Why TLC has searched; empty if the compiler's answer is final. */
    Optional<String> whyTlc() {
        if (isFinal()) {
            return Optional.empty();
        }
        return Optional.of(checks.engine() == Engine.STEPS ? "--tla2tools selects another TLC" : "");
    }

    /**
     * Compares a search of the bundled TLC with the compiler's, if it needs that.
     *
     * @return the same search; or the compiler's if that has no verdict
     * @throws EngineError if they disagree
     */
    Search agreed(Search search, Criteria criteria) {
        TlcResult byTlc = search.result();
        boolean hasPassed = byTlc.verdict() == Verdict.VERIFIED || byTlc.verdict() == Verdict.TESTED;
        boolean isWanted = hasPassed || (checks.engine() == Engine.BOTH && byTlc.verdict() != Verdict.UNDECIDED);
        if (isFinal() || !checks.usesBundledTlc() || !isWanted) {
            return search;
        }
        Search other = byCompiler(line -> {});
        TlcResult compiled = other.result();
        if (checks.tlc().simulation().isPresent() || compiled.verdict() == Verdict.TESTED) {
            // Their samples differ, so each may find what the other does not.
            return hasPassed ? other : search;
        } else if (compiled.verdict() == Verdict.UNDECIDED || compiled.verdict() == Verdict.INVALID) {
            return other;
        } else if (byTlc.verdict() == Verdict.INVALID) {
            return search;
        }
        List<String> differences = new ArrayList<>(Disagreement.between(model, byTlc, compiled));
        if (search.steps().isPresent()
                && other.steps().isPresent()
                && criteria.accepts(search.steps().get())
                        != criteria.accepts(other.steps().get())) {
            differences.add("only one of them finds a divergence in the code");
        }
        if (!differences.isEmpty()) {
            throw new EngineError("The engine and TLC disagree: " + String.join("; ", differences));
        }
        // Only the compiler knows which actions have fired, and whether any behaviour is fair.
        return hasPassed ? new Search(byTlc.withFindingsOf(compiled), search.steps(), search.paths()) : search;
    }
}
