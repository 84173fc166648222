package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.compiler.search.EngineError;
import dev.quorate.checker.engine.StepEngine;
import dev.quorate.checker.engine.StepEngine.Answer;
import dev.quorate.checker.engine.StepEngine.Task;
import dev.quorate.checker.graph.Place;
import dev.quorate.checker.isolated.Specs;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcMessages;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Violation;
import dev.quorate.checker.value.Value;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tlc2.tool.impl.EngineMode;
import tlc2.tool.impl.Tool;

/** Checks a model. This is the entry point of the engine. */
public final class ModelSearch implements StepEngine.Searcher {
    /** The current search. */
    private StateSearch current;

    private final EngineOutput output = new EngineOutput();

    @Override
    public Answer search(Task task, boolean comparesEverything) {
        long start = System.nanoTime();
        try {
            double share = comparesEverything ? SelfCheck.EVERYTHING : SelfCheck.SAMPLES;
            boolean isForRecorder = task.records().isPresent();
            return output.of(() ->
                    inLayout(task, isForRecorder, share, start, search -> answer(task, search, search.run(), start)));
        } catch (TimeLimit.Over e) {
            return undecided(TimeLimit.message(task.limit()), start);
        } catch (StackOverflowError e) {
            return Answer.failed(TlcMessages.of(e));
        } catch (BadInputException | EngineError e) {
            throw e;
        } catch (RuntimeException e) {
            if (Thread.currentThread().isInterrupted()) {
                // TLC has turned the interruption into an error of its own.
                return undecided(TimeLimit.message(task.limit()), start);
            }
            return EngineRefusal.answer(e);
        } finally {
            EngineMode.set(false);
        }
    }

    @Override
    public List<List<Map<String, Value>>> paths(Task task, List<Place> places) {
        try {
            // Places are fingerprints, so the layout must be that of the search that has recorded them.
            return inLayout(task, true, SelfCheck.SAMPLES, System.nanoTime(), search -> search.pathsTo(places));
        } finally {
            EngineMode.set(false);
        }
    }

    /** Restarts the search with a new layout each time a variable turns out to have a different shape. */
    private <T> T inLayout(Task task, boolean isForRecorder, double share, long start, Function<StateSearch, T> work) {
        LoadedModel model = LoadedModel.of(() -> Specs.read(task.model(), task.library()), false, output);
        Tool tool = model.tool();
        Set<Relayout.Fact> facts = new HashSet<>();
        while (true) {
            try {
                Layout layout = model.layout(facts, isForRecorder);
                current = new StateSearch(
                        tool, model.initial(), layout, () -> new SelfCheck(tool, layout, share, start), task);
                return work.apply(current);
            } catch (Relayout e) {
                if (!facts.add(e.fact)) {
                    throw new EngineRefusal(e.getMessage());
                }
            }
        }
    }

    private Answer answer(Task task, StateSearch search, Optional<Violation> violation, long start) {
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        if (search.isStopped()) {
            return undecided("there are too many states", start);
        }
        TlcResult result =
                TlcResult.of(task.model(), violation, search.generated(), search.distinct(), search.depth(), time);
        if (violation.isPresent()) {
            return Answer.of(result);
        }
        TlcResult covered = (search.lacksFairBehaviour() ? result.lacking(TlcResult.NO_FAIR_BEHAVIOUR) : result)
                .withNeverFired(search.neverFired());
        return new Answer(
                Optional.of(Definitions.wasRandom() ? covered.onlyTested(TlcResult.RANDOM) : covered),
                "",
                false,
                search.steps());
    }

    private Answer undecided(String why, long start) {
        long distinct = current == null ? 0 : current.distinct();

        return Answer.of(TlcResult.undecided(
                why + ", after %,d distinct states".formatted(distinct),
                distinct,
                Duration.ofNanos(System.nanoTime() - start)));
    }
}
