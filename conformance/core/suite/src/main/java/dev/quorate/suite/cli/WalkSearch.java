package dev.quorate.suite.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Progress;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.simulation.Statistics;
import dev.quorate.harness.walk.Walk;
import dev.quorate.harness.walk.WalkSpec;
import dev.quorate.harness.walk.Walks;
import dev.quorate.suite.report.Results;
import dev.quorate.suite.report.TextReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The work of {@code simulate --walk}. */
final class WalkSearch {
    /** TLC is some hundred times slower than the code. It follows the first walk, and then one in this many. */
    private static final int SAMPLE = 2000;

    private static final int MOST_EMPTY = 100;

    private final Console console = new Console();
    private final Statistics statistics = new Statistics();
    private final List<String> problems = new ArrayList<>();
    private final Walks walks;
    private final Optional<WalkSpec> spec;
    private Status status = Status.OK;
    private long runs;
    private long steps;
    private long confirmed;

    WalkSearch(Walks walks) {
        this.walks = walks;
        spec = WalkSpec.of(
                walks.binding(), Catalog.read(Inputs.home().resolve("specs")).library());
    }

    /** Takes at least this many steps, or only one walk. Returns the exit status. */
    int run(long leastSteps, Optional<Long> onlyRun, JsonReport json) {
        long start = System.nanoTime();
        String name = walks.binding().spec();
        console.line(
                "simulate: %s, free walks, %s nodes, seed %d",
                name, walks.nodes().isPresent() ? Integer.toString(walks.nodes().getAsInt()) : "2 to 7", walks.seed());
        Progress progress = new Progress(console::progress);
        do {
            take(onlyRun.orElse(runs + 1));
            progress.report(() -> "%,d steps, run %,d".formatted(steps, runs));
        } while (status == Status.OK && onlyRun.isEmpty() && steps < leastSteps);

        Result result = new Result(
                Result.Kind.SIMULATION,
                "",
                name,
                status,
                (System.nanoTime() - start) / 1e9,
                Map.of("runs", runs, "steps", steps, "confirmed", confirmed),
                Map.of("seed", walks.seed(), "statistics", statistics.all()),
                problems);
        if (problems.isEmpty()) {
            statistics.all().forEach((what, count) -> console.line("  %-32s %,13d", what, count));
        }
        TextReport.problems(result).forEach(console::text);
        Results results = new Results();
        results.add(result);
        json.write("simulate", results);
        console.line(
                "simulate: %,d steps in %,d runs, %.1f s; %s: %s",
                steps,
                runs,
                result.seconds(),
                spec.isPresent()
                        ? "the spec allows the beginning of %,d".formatted(confirmed)
                        : "only in Java, because there is no Walk%s.cfg"
                                .formatted(walks.binding().module()),
                status.word());
        return status.exitStatus();
    }

    private void take(long number) {
        Walk<?, ?, ?> walk = walks.get(number);
        // With extreme weights, a single walk may be empty.
        if (steps == 0 && runs == MOST_EMPTY) {
            throw new BadInputException(walks.binding().spec() + ": no node takes a step in a walk");
        }
        statistics.addAll(walk.statistics().all());
        steps += walk.choices().size();
        runs++;
        boolean isSample = runs > confirmed * SAMPLE && !walk.choices().isEmpty();
        if (walk.violated().isPresent()) {
            console.progress("shrinking a walk that violates " + walk.violated().get());
            problems.add(walks.explain(number, spec, Inputs.ownOutput()).toString());
            status = Status.FAILED;
        } else if (isSample && spec.isPresent()) {
            console.progress("comparing the spec with run %,d".formatted(number));
            WalkSpec.Answer answer = spec.get().follow(walk.beginning());
            answer.problem()
                    .ifPresentOrElse(
                            failure -> problems.add(walks.save(failure, number, walk, Inputs.ownOutput())
                                    .toString()),
                            () -> confirmed++);
            status = answer.status();
        }
    }
}
