package dev.quorate.conformance.server.cli;

import dev.quorate.checker.verdict.Failure;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Result.Kind;
import dev.quorate.checker.verdict.Status;
import dev.quorate.conformance.server.watches.Problem;
import dev.quorate.conformance.server.watches.etcd.HistoryChecker;
import dev.quorate.conformance.server.watches.etcd.Observation;
import dev.quorate.harness.check.HistoryVerdicts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks what clients of etcd or ZooKeeper saw. That includes the events of watches, which no type of object has. */
record WatchHistories(String model) {
    private static final int PROBLEMS_SHOWN = 5;

    Result check(Path file) {
        long start = System.nanoTime();
        Optional<List<Problem>> found = problemsOfWatches(file);
        List<String> problems = found.orElse(List.of()).stream()
                .map(problem -> Failure.of(problem.text())
                        .trace("line %d of %s".formatted(problem.line(), file))
                        .toString())
                .toList();
        return new Result(
                Kind.HISTORY,
                "",
                file.toString(),
                found.isEmpty() ? Status.UNDECIDED : problems.isEmpty() ? Status.OK : Status.FAILED,
                (System.nanoTime() - start) / 1e9,
                Map.of("problems", (long) problems.size()),
                Map.of("model", model, "allProblems", problems),
                found.isEmpty()
                        ? List.of(HistoryVerdicts.NO_SUCCESS)
                        : problems.stream().limit(PROBLEMS_SHOWN).toList());
    }

    /** Empty if there is no problem only because no request was answered. */
    private Optional<List<Problem>> problemsOfWatches(Path file) {
        if (model.equals("etcd")) {
            List<Observation> history = Observation.FILE.read(file);
            return unlessEmpty(HistoryChecker.check(history), history, Observation.Replied.class);
        }
        var history = dev.quorate.conformance.server.watches.zookeeper.Observation.FILE.read(file);
        return unlessEmpty(
                dev.quorate.conformance.server.watches.zookeeper.HistoryChecker.check(history),
                history,
                dev.quorate.conformance.server.watches.zookeeper.Observation.Replied.class);
    }

    private static Optional<List<Problem>> unlessEmpty(List<Problem> problems, List<?> history, Class<?> answer) {
        return Optional.of(problems)
                .filter(_ -> !problems.isEmpty() || history.stream().anyMatch(answer::isInstance));
    }
}
