package dev.quorate.checker.check;

import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.Library;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.Project;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.trace.Counterexample;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.trace.Traces;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * How models are checked. {@link #check} leads from a model to its verdict.
 *
 * @param named the folders and jars that the user has named as the {@link #library}
 * @param tlc the options for TLC
 * @param output the folder for the traces of failed checks
 * @param engine the model checker that searches
 * @param threads the number of the engine's threads; if empty, the running searches share the cores
 * @param isAlone whether TLC may use all cores, although its options say one
 * @param searcher runs the engine, on this machine or on several
 */
public record Checks(
        List<Path> named,
        TlcOptions tlc,
        Path output,
        Engine engine,
        OptionalInt threads,
        boolean isAlone,
        Searcher searcher) {

    /** Checks in which the engine has as many threads as TLC has workers. */
    public Checks(List<Path> library, TlcOptions tlc, Path output, Engine engine) {
        this(library, tlc, output, engine, tlc.workers(), false, ModelChecker::search);
    }

    /** Checks with the engine. */
    public Checks(List<Path> library, TlcOptions tlc, Path output) {
        this(library, tlc, output, Engine.STEPS);
    }

    /** The folders and jars with modules and overrides. The jars that come with an official TLC are last. */
    public List<Path> library() {
        Stream<Path> more =
                Library.withLinked(tlc.jars()).stream().skip(1).map(entry -> Library.checked("--tla2tools", entry));
        return Stream.concat(Library.withLinked(named).stream(), more)
                .distinct()
                .toList();
    }

    /**
     * The options for checking several models in parallel, as {@link ParallelTasks} does. Each model then gets one
     * worker, unless the user chose a number. Two models in parallel are faster than one after the other with two
     * workers each.
     */
    public Checks together(int models) {
        return models < 2 ? this : withOneWorker();
    }

    /** The same checks with one worker of TLC, unless the user chose a number. */
    public Checks withOneWorker() {
        return tlc.workers().isPresent()
                ? this
                : new Checks(named, tlc.withWorkers(1), output, engine, threads, isAlone, searcher);
    }

    /** The same checks for the only model of a run, whose counterexample need not be the shortest. */
    public Checks alone() {
        boolean mayGrow = threads.isEmpty() && tlc.workers().isPresent() && ParallelTasks.CORES > 1;
        return new Checks(named, tlc, output, engine, threads, mayGrow, searcher);
    }

    /** The same checks for the specs of a project. The library and properties of these checks take precedence. */
    public Checks in(Project project) {
        Project both = project.under(named, tlc.properties());
        return new Checks(
                both.library(), tlc.withProperties(both.properties()), output, engine, threads, isAlone, searcher);
    }

    /** The same checks with a whole search, also if these simulate. */
    public Checks searching() {
        TlcOptions whole = new TlcOptions(tlc.jars(), tlc.timeout(), tlc.memory(), tlc.workers());
        return new Checks(named, whole.withProperties(tlc.properties()), output, engine, threads, isAlone, searcher);
    }

    /** The same checks with another way to run the engine. */
    public Checks by(Searcher other) {
        return new Checks(named, tlc, output, engine, threads, isAlone, other);
    }

    /** The same checks, in which both the engine and TLC search. Only with one worker does TLC count as the engine does. */
    public Checks byBoth() {
        return new Checks(named, tlc.withWorkers(1), output, Engine.BOTH);
    }

    /** Model-checks a model, and compares the result with the one that it expects. */
    public ModelOutcome check(Model model, Consumer<String> progress) {
        return check(model, new ExpectedResult(this), progress);
    }

    /** Model-checks a model within the time limit, judges the result, and explains a failure. */
    public ModelOutcome check(Model model, Criteria criteria, Consumer<String> progress) {
        return new ModelCheck(this, model, criteria, progress).run();
    }

    /** Searches a model for its steps. */
    public Search steps(Model model, SpecSteps.Kind kind, Consumer<String> progress) {
        return new EngineChoice(this, model, Optional.of(kind), progress).search(_ -> true);
    }

    /** Whether the user has not chosen another TLC. */
    public boolean usesBundledTlc() {
        return tlc.jars().isEmpty();
    }

    /** Saves the trace of a failed check, and returns its file. */
    public Path save(Model model, Trace trace) {
        Path file = fileOf(model, Traces.SUFFIX);
        Itf.write(trace, file);
        return file;
    }

    /** The counterexample of a result, in TLA+. Of one with over 1,000 lines, only the ends are returned, and a file gets all. */
    public List<String> counterexample(Model model, TlcResult result) {
        try (Printout printout = new Printout(fileOf(model, ".counterexample.txt"), 500)) {
            Counterexample.lines(result).forEach(printout::add);
            return printout.lines();
        } catch (OutOfMemoryError | StackOverflowError e) {
            return List.of("\\* The counterexample is too large or too deep to be shown.");
        }
    }

    Path fileOf(Model model, String suffix) {
        return OutputFiles.of(output, model.id(), suffix);
    }
}
