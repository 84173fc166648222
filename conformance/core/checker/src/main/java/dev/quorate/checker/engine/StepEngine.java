package dev.quorate.checker.engine;

import dev.quorate.checker.compiler.search.EngineError;
import dev.quorate.checker.graph.Paths;
import dev.quorate.checker.graph.Place;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.tlc.HeapReserve;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcLoader;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The engine: a fast model checker for specs of distributed protocols. It reports the same verdicts, state counts and
 * counterexamples as TLC.
 *
 * <p>TLC evaluates an action again in each of the millions of states. The engine has TLC evaluate it only once for each
 * state of a node, and looks up the result from then on. It does not assume what a step depends on. Instead, it hides
 * the other parts of the state from TLC during the evaluation. See {@code isolated.engine}.
 */
public final class StepEngine {
    private static final int CORES = Runtime.getRuntime().availableProcessors();

    /** The number of searches that are running. */
    private static final AtomicInteger SEARCHES = new AtomicInteger();

    private StepEngine() {}

    /** How states are expanded. */
    public enum Way {
        /** Always with memos. */
        MEMOS,
        /** With memos or plainly, whichever is faster at the time. */
        FASTER,
        /** For tests: it changes its way, and drops its memos, after every few states. */
        ALTERNATING
    }

    /**
     * A model to check.
     *
     * @param library the folders in which modules are looked up
     * @param records the kind of steps to record for a check of Java code; empty to check only the spec
     * @param limit the time limit
     * @param most how many distinct states to look at
     * @param livenessAfter when states times depth reaches this, liveness is checked on the graph so far; and again after each eightfold growth
     * @param workers the number of threads; if empty, the running searches share the cores. The result is the same.
     * @param way whether to search with memos or without
     * @param progress receives progress messages, one line at a time
     */
    public record Task(
            Model model,
            List<Path> library,
            Optional<SpecSteps.Kind> records,
            Optional<Duration> limit,
            long most,
            long livenessAfter,
            OptionalInt workers,
            Way way,
            Consumer<String> progress) {
        /** All states of a model, with memos. */
        public Task(
                Model model,
                List<Path> library,
                Optional<SpecSteps.Kind> records,
                Optional<Duration> limit,
                Consumer<String> progress) {
            this(
                    model,
                    library,
                    records,
                    limit,
                    Long.MAX_VALUE,
                    Long.MAX_VALUE,
                    OptionalInt.empty(),
                    Way.MEMOS,
                    progress);
        }

        /** The most threads that the search may ever use. Steps are recorded by one, in order. */
        public int mostThreads() {
            return records.isPresent() ? 1 : workers.orElse(CORES);
        }

        /** The threads that it may use now. */
        public int threads() {
            return workers.isPresent() ? mostThreads() : Math.max(1, mostThreads() / SEARCHES.get());
        }
    }

    /**
     * The result of a check.
     *
     * @param result the result of model checking; empty if the engine cannot check this model
     * @param refusal why the engine cannot check this model; otherwise empty
     * @param hasFailed whether it refuses because an evaluation has failed
     * @param steps the local steps of the spec, if they were asked for and the model is verified
     */
    public record Answer(Optional<TlcResult> result, String refusal, boolean hasFailed, Optional<SpecSteps> steps) {
        /** A refusal because an evaluation has failed, with TLC's message. */
        public static Answer failed(String message) {
            return new Answer(Optional.empty(), "an evaluation has failed: " + message, true, Optional.empty());
        }

        /** A result without steps. */
        public static Answer of(TlcResult result) {
            return new Answer(Optional.of(result), "", false, Optional.empty());
        }

        /** The engine cannot guarantee the same result as TLC for this model. */
        public static Answer refused(String why) {
            return new Answer(Optional.empty(), why, false, Optional.empty());
        }
    }

    /** The part of the engine that lives in a copy of TLC. */
    public interface Searcher {
        Answer search(Task task, boolean comparesEverything);

        List<List<Map<String, Value>>> paths(Task task, List<Place> places);
    }

    /**
     * Checks a model. TLC evaluates a sample of the states again, without the engine's shortcuts. Thread-safe.
     *
     * @throws EngineError if TLC finds something else
     */
    public static Answer check(Task task) {
        return check(task, false);
    }

    /**
     * Checks a model, and lets TLC evaluate every state again.
     *
     * @throws EngineError with the difference that is closest to an initial state
     */
    public static Answer compare(Task task) {
        return check(task, true);
    }

    /**
     * The local steps of a model.
     *
     * @throws IllegalStateException if the engine does not verify it
     */
    public static SpecSteps steps(Model model, List<Path> library, SpecSteps.Kind kind) {
        Answer answer = check(new Task(model, library, Optional.of(kind), Optional.empty(), line -> {}));
        return answer.steps()
                .orElseThrow(() -> new IllegalStateException(model + " is not verified: "
                        + answer.result().map(TlcResult::message).orElse(answer.refusal())));
    }

    /** Finds shortest paths to the places of a model's steps. It searches again, until it has reached them. */
    public static Paths paths(Model model, List<Path> library) {
        Task task = new Task(model, library, Optional.empty(), Optional.empty(), line -> {});
        return places -> withSearcher(searcher -> searcher.paths(task, places));
    }

    private static Answer check(Task task, boolean comparesEverything) {
        return TimeLimit.within(
                task.limit(),
                () -> search(task, comparesEverything),
                () -> Answer.of(TlcResult.tooLate(task.limit().orElseThrow())));
    }

    private static Answer search(Task task, boolean comparesEverything) {
        try {
            return withSearcher(searcher -> HeapReserve.givingWay(() -> searcher.search(task, comparesEverything)));
        } catch (OutOfMemoryError e) {
            return Answer.refused("the engine's memory is full (--memory gives it more), and TLC keeps states on disk");
        }
    }

    /** After an error of the JVM, the copy of TLC may be in any state, and is not used again. */
    private static <T> T withSearcher(Function<Searcher, T> work) {
        TlcLoader copy = TlcLoader.borrow();
        SEARCHES.incrementAndGet();
        try {
            T result = work.apply((Searcher) copy.create("dev.quorate.checker.isolated.engine.ModelSearch"));
            copy.release();
            return result;
        } catch (RuntimeException e) {
            copy.release();
            throw e;
        } finally {
            SEARCHES.decrementAndGet();
        }
    }
}
