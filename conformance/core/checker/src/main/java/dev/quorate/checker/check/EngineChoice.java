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
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lets the compiler search a model, or an official TLC, which speaks for itself. The bundled one gives a {@link SecondOpinion}. */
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

    EngineChoice(Checks checks, Model model, Optional<SpecSteps.Kind> kind, Consumer<String> progress) {
        this.checks = checks;
        this.model = model;
        this.kind = kind;
        this.progress = progress;
        files = new ModuleFiles(model.module(), checks.library());
    }

    /**
     * The search that counts.
     *
     * @param accepts whether code conforms to some steps. Both engines must find the same
     * @throws EngineError if the compiler and the bundled TLC disagree
     */
    Search search(Predicate<SpecSteps> accepts) {
        if (!checks.usesBundledTlc()) {
            return byOfficialTlc();
        }

        Options options = Options.DEFAULT.withWorkers(checks.threads()).reporting(progress);
        Search compiled = printing(printer -> checks.searcher()
                .search(new ModelChecker(model, checks.library(), checks.tlc(), options, printer), kind));
        Verdict verdict = compiled.result().verdict();
        if (checks.engine() == Engine.STEPS || verdict == Verdict.UNDECIDED || verdict == Verdict.INVALID) {
            return compiled;
        }
        TlcOptions tlc = fastest();
        boolean hasOneWorker = tlc.workers().equals(OptionalInt.of(1));
        return new SecondOpinion(model, compiled, TlcSearch.of(run(tlc), kind), hasOneWorker).agreed(accepts);
    }

    /** The options with as many workers of TLC as it may have. */
    private TlcOptions fastest() {
        TlcOptions tlc = checks.tlc();
        if (checks.threads().isPresent()) {
            return tlc;
        } else if (Stream.concat(FOR_ONE_WORKER.stream(), RANDOM.stream()).anyMatch(files::mentions)) {
            return tlc.withWorkers(1);
        }
        // With a VIEW, the order decides which state stands for the others.
        return checks.isAlone() && !ModelFile.sections(model).containsKey("VIEW")
                ? tlc.withWorkers(ParallelTasks.CORES)
                : tlc;
    }

    private Search byOfficialTlc() {
        TlcOptions tlc = checks.tlc();
        TlcOptions fastest = fastest();
        Search first = byOfficialTlc(fastest);
        Duration time = first.result().time();
        boolean isSoon = time.compareTo(SHORT) < 0
                && tlc.timeout()
                        .filter(limit -> limit.compareTo(time.multipliedBy(4L * ParallelTasks.CORES)) < 0)
                        .isEmpty();
        return isSoon
                        && first.result().trace().size() > 1
                        && fastest.workers().orElse(0) > tlc.workers().orElse(1)
                ? Optional.of(byOfficialTlc(tlc))
                        .filter(again -> !again.result().trace().isEmpty())
                        .orElse(first)
                : first;
    }

    /** TLC does not tell whether it has drawn random values. */
    private Search byOfficialTlc(TlcOptions options) {
        Search found = printing(printer -> TlcSearch.of(run(options).printing(printer), kind));
        return RANDOM.stream().anyMatch(filesWithThoseOfTlc()::mentions)
                ? found.with(found.result().onlyTested(TlcResult.RANDOM))
                : found;
    }

    private TlcRun run(TlcOptions options) {
        return new TlcRun(model, checks.library(), options).reporting(progress);
    }

    /** Runs a search, and adds what the spec prints to its result. */
    private Search printing(Function<Consumer<String>, Search> search) {
        try (Printout printout = new Printout(checks.fileOf(model, ".printed.txt"), 50)) {
            Search found = search.apply(printout::add);
            found.result().details().printed().forEach(printout::add);
            // If the parser has failed, what looked like its warnings were its errors.
            List<String> lines = found.result().verdict() == Verdict.INVALID ? List.of() : printout.lines();
            return found.with(found.result().withPrinted(lines));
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
        if (checks.engine() == Engine.STEPS && checks.usesBundledTlc()) {
            return Optional.empty();
        }
        return Optional.of(checks.engine() == Engine.STEPS ? "--tla2tools selects another TLC" : "");
    }
}
