package dev.quorate.conformance.server.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Result.Kind;
import dev.quorate.checker.verdict.Status;
import dev.quorate.conformance.server.watches.Problem;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Checks what clients of etcd or ZooKeeper saw. That includes the events of watches, which no type of object has. */
record WatchHistories(String model) {
    private static final int PROBLEMS_SHOWN = 5;

    Result check(Path file) {
        try {
            long start = System.nanoTime();
            List<Failure> problems = problemsOfWatches(file).stream()
                    .map(problem -> Failure.of(problem.text()).trace("line %d of %s".formatted(problem.line(), file)))
                    .toList();
            return new Result(
                    Kind.HISTORY,
                    "",
                    file.toString(),
                    problems.isEmpty() ? Status.OK : Status.FAILED,
                    (System.nanoTime() - start) / 1e9,
                    Map.of("problems", (long) problems.size()),
                    Map.of(
                            "model",
                            model,
                            "allProblems",
                            problems.stream().map(Failure::toString).toList()),
                    problems.stream()
                            .limit(PROBLEMS_SHOWN)
                            .map(Failure::toString)
                            .toList());
        } catch (NoSuchFileException e) {
            throw new BadInputException(file + ": there is no such file", e);
        } catch (IOException e) {
            throw new BadInputException(file + ": cannot read this file: " + e, e);
        }
    }

    private List<Problem> problemsOfWatches(Path file) throws IOException {
        return model.equals("etcd")
                ? dev.quorate.conformance.server.watches.etcd.HistoryChecker.check(
                        dev.quorate.conformance.server.watches.etcd.Observation.FILE.read(file))
                : dev.quorate.conformance.server.watches.zookeeper.HistoryChecker.check(
                        dev.quorate.conformance.server.watches.zookeeper.Observation.FILE.read(file));
    }
}
