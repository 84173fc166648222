package dev.quorate.suite.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.conformance.binding.MachineBinding;
import dev.quorate.conformance.check.ModelOutcome;
import dev.quorate.conformance.check.ParallelTasks;
import dev.quorate.conformance.check.Status;
import dev.quorate.conformance.model.Model;
import dev.quorate.conformance.transition.ConformanceReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** Checks models, prints a row for each, and sums up the results. */
public final class ModelRuns {
    private final Console console;
    private final List<ModelOutcome> outcomes = new ArrayList<>();
    private final Function<ModelOutcome, String> words;
    private final long start = System.nanoTime();

    ModelRuns(Console console) {
        this(console, outcome -> outcome.model().expectation().toString());
    }

    /** Prints other words about each outcome than the expected result. */
    ModelRuns(Console console, Function<ModelOutcome, String> words) {
        this.console = console;
        this.words = words;
    }

    /** Runs a check on each model, several at a time. */
    void run(List<Model> models, BiFunction<Model, Consumer<String>, ModelOutcome> check) {
        run(models, ParallelTasks.CORES, check);
    }

    /** Runs a check on each model, on at most this many at a time. */
    void run(List<Model> models, int atOnce, BiFunction<Model, Consumer<String>, ModelOutcome> check) {
        int width = models.stream().mapToInt(model -> model.id().length()).max().orElse(0);
        ParallelTasks.run(
                atOnce,
                ParallelTasks.longestFirst(models),
                model -> {
                    console.progress(model.id());
                    return check.apply(model, line -> console.progress(model.id() + ": " + line));
                },
                outcome -> {
                    outcomes.add(outcome);
                    print(outcome, width);
                });
    }

    List<ModelOutcome> outcomes() {
        return List.copyOf(outcomes);
    }

    Status status() {
        return outcomes.stream().map(ModelOutcome::status).reduce(Status.OK, Status::and);
    }

    double seconds() {
        return (System.nanoTime() - start) / 1e9;
    }

    private void print(ModelOutcome outcome, int width) {
        Model model = outcome.model();
        console.line(
                "%-" + width + "s  %-36s %,11d states %6.1f s  %s",
                model.id(),
                words.apply(outcome),
                outcome.result().distinct(),
                outcome.result().time().toMillis() / 1e3,
                word(outcome)
                        + outcome.checkedOn()
                                .map(date -> ", unchanged since " + date)
                                .orElse(""));
        outcome.report()
                .ifPresent(report -> console.line(
                        "%-" + width + "s  %,d local transitions from %,d edges, %.1f%% checked; %s",
                        "",
                        report.localTransitions() + report.boundaryTransitions(),
                        report.edges(),
                        checkedPercent(report),
                        MachineBinding.of(model.spec()).isPresent()
                                ? "%,d edges are steps without Java code".formatted(report.environmentEdges())
                                : "%,d disabled events".formatted(report.disabledEvents())));
        outcome.byTlc()
                .filter(why -> !why.isEmpty() && outcome.status() != Status.BAD_INPUT)
                .ifPresent(why -> console.line("    checked by TLC: %s", why));
        outcome.problems().forEach(problem -> problem.lines().forEach(line -> console.line("    %s", line)));
    }

    /** Sums up how the Java code conforms, over all models. */
    String conformance() {
        List<ConformanceReport> reports =
                outcomes.stream().flatMap(outcome -> outcome.report().stream()).toList();
        long edges = reports.stream().mapToLong(ConformanceReport::edges).sum();
        long unchecked =
                reports.stream().mapToLong(ConformanceReport::uncheckedEdges).sum();
        return String.format(
                Locale.ROOT,
                "%d models, %,d local transitions from %,d edges, %.1f%% checked, %,d divergences",
                reports.size(),
                reports.stream()
                        .mapToLong(report -> report.localTransitions() + report.boundaryTransitions())
                        .sum(),
                edges,
                edges == 0 ? 0.0 : 100.0 * (edges - unchecked) / edges,
                reports.stream().mapToLong(ConformanceReport::divergenceCount).sum());
    }

    /** Says how many models have the expected result. */
    String asExpected() {
        long ok = outcomes.stream()
                .filter(outcome -> outcome.status() == Status.OK)
                .count();
        return ok + " of " + outcomes.size() + " models as expected";
    }

    static double checkedPercent(ConformanceReport report) {
        return report.edges() == 0 ? 0 : 100.0 * (report.edges() - report.uncheckedEdges()) / report.edges();
    }

    /** If the code was checked, too, says which of the two failed. */
    private static String word(ModelOutcome outcome) {
        boolean codeFailed = outcome.report().stream().anyMatch(report -> report.divergenceCount() > 0);
        return codeFailed
                ? (outcome.isSpecAsExpected() ? "spec ok" : "spec FAILED") + ", code FAILED"
                : word(outcome.status());
    }

    public static String word(Status status) {
        return switch (status) {
            case OK -> "ok";
            case FAILED -> "FAILED";
            case UNDECIDED -> "UNDECIDED";
            case ENGINE_ERROR -> "ENGINE ERROR";
            case BAD_INPUT -> "BAD INPUT";
        };
    }

    private record Results(double seconds, ArrayNode models) {}

    void write(JsonReport json, String command) {
        json.write(command, status(), new Results(seconds(), report(outcomes)));
    }

    /** The part of a JSON report that describes each model. */
    static ArrayNode report(List<ModelOutcome> outcomes) {
        ArrayNode models = JsonReport.JSON.createArrayNode();
        for (ModelOutcome outcome : outcomes) {
            ObjectNode model = models.addObject();
            model.put("model", outcome.model().id());
            model.put("expected", outcome.model().expectation().toString());
            model.put("status", outcome.status().name());
            model.put("verdict", outcome.result().verdict().name());
            outcome.result().property().ifPresent(property -> model.put("property", property));
            model.put("tlcExitStatus", outcome.result().exitStatus());
            model.put("generated", outcome.result().generated());
            model.put("distinct", outcome.result().distinct());
            model.put("depth", outcome.result().depth());
            model.put("seconds", seconds(outcome.result().time()));
            model.put("traceLength", outcome.result().trace().size());
            outcome.problems().forEach(model.putArray("problems")::add);
            outcome.report().ifPresent(report -> model.set("conformance", JsonReport.JSON.valueToTree(report)));
        }
        return models;
    }

    private static double seconds(Duration time) {
        return time.toMillis() / 1e3;
    }
}
