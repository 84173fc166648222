package dev.quorate.suite.cli;

import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.check.ParallelTasks;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.verdict.Result;
import dev.quorate.suite.report.ResultOf;
import dev.quorate.suite.report.Results;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** Checks models, and shows the progress with an estimate of the time that is left. */
final class ModelTasks {
    private final List<Model> models;
    private final BiFunction<Model, Consumer<String>, ModelOutcome> check;
    private final Console console;
    private final List<Function<ModelOutcome, Map<String, Object>>> facts = new ArrayList<>();
    private final long start = System.nanoTime();

    /** The amount of work that is done, estimated from the number of states of each model. */
    private final AtomicLong done = new AtomicLong();

    ModelTasks(List<Model> models, BiFunction<Model, Consumer<String>, ModelOutcome> check, Console console) {
        this.models = models;
        this.check = check;
        this.console = console;
    }

    /** Adds more facts to each result. */
    ModelTasks adding(Function<ModelOutcome, Map<String, Object>> more) {
        facts.add(more);
        return this;
    }

    /** Checks all models, at most this many at a time, and prints a row for each. */
    Results run(int atOnce) {
        Results results = new Results();
        int width = Console.width(models, Model::id);
        ParallelTasks.run(atOnce, ParallelTasks.longestFirst(models), this::check, result -> {
            results.add(result);
            console.print(result, width);
        });
        return results;
    }

    /** Checks one model. Several threads may do this at once. */
    Result check(Model model) {
        console.progress(left() + model.id());
        ModelOutcome outcome;
        try {
            model.requireReadable();
            outcome = check.apply(model, line -> console.progress(left() + model.id() + ": " + line));
        } catch (BadInputException e) {
            return ResultOf.model(ModelOutcome.of(model, TlcResult.invalid(e.getMessage())));
        }
        done.addAndGet(workOf(model));
        Result result = ResultOf.model(outcome);
        for (var more : facts) {
            for (Map.Entry<String, Object> fact : more.apply(outcome).entrySet()) {
                result = result.with(fact.getKey(), fact.getValue());
            }
        }
        return result;
    }

    /** About the time that a model takes, in states. */
    static long workOf(Model model) {
        return 2_000 + model.expectation().distinct().orElse(0);
    }

    private String left() {
        long seconds = (System.nanoTime() - start) / 1_000_000_000L;
        boolean isKnown =
                models.stream().allMatch(model -> model.expectation().distinct().isPresent());
        long work = models.stream().mapToLong(ModelTasks::workOf).sum();
        // The first models are slow, because the JVM has compiled nothing yet.
        return !isKnown || done.get() <= work / 4 || seconds < 5
                ? ""
                : "about %d s left; ".formatted(seconds * (work - done.get()) / done.get());
    }
}
