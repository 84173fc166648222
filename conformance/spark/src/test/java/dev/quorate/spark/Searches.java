package dev.quorate.spark;

import dev.quorate.checker.engine.StepEngine;
import dev.quorate.checker.engine.StepEngine.Answer;
import dev.quorate.checker.engine.StepEngine.Task;
import dev.quorate.checker.model.Model;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** A local Spark whose blocks are so small that small models need several, with files that may fail. */
final class Searches implements AutoCloseable {
    private final SparkConnection spark;

    Searches(int statesPerTask) {
        spark = new SparkConnection(
                "local[2," + FlakyFiles.ATTEMPTS + "]",
                Map.of(SparkSearch.MOST, "" + statesPerTask, "spark.hadoop.fs.flaky.impl", FlakyFiles.class.getName()));
    }

    static Task task(Model model, List<Path> library, long mostStates) {
        return new Task(
                model,
                library,
                Optional.empty(),
                Optional.empty(),
                mostStates,
                Long.MAX_VALUE,
                OptionalInt.of(1),
                StepEngine.Way.MEMOS,
                line -> {});
    }

    Searched search(Task task, Path checkpoints, boolean isFresh) {
        return spark.search(task, "flaky:" + checkpoints, isFresh);
    }

    /** All that a search has found, apart from its time. */
    static String summary(Optional<Answer> answer) {
        return answer.flatMap(Answer::result)
                .map(found -> "%s %s, %d distinct, %d generated, depth %d, trace %s"
                        .formatted(
                                found.verdict(),
                                found.message(),
                                found.distinct(),
                                found.generated(),
                                found.depth(),
                                found.trace()))
                .orElse("refused");
    }

    static String onOneMachine(Task task) {
        return summary(Optional.of(StepEngine.check(task)));
    }

    @Override
    public void close() {
        FlakyFiles.inTasks = 0;
        FlakyFiles.inDriver = 0;
        spark.close();
    }
}
