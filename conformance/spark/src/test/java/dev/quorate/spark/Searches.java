package dev.quorate.spark;

import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.compiler.search.Options;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.tlc.TlcResult;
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

    static ModelChecker task(Model model, List<Path> library, long mostStates) {
        return new ModelChecker(model, library)
                .with(Options.DEFAULT.withMostStates(mostStates).withWorkers(OptionalInt.of(1)));
    }

    Searched search(ModelChecker task, Path checkpoints, boolean isFresh) {
        return spark.search(task, "flaky:" + checkpoints, isFresh);
    }

    /** All that a search has found, apart from its time. */
    static String summary(Optional<TlcResult> answer) {
        return answer.map(found -> "%s %s, %d distinct, %d generated, depth %d, trace %s"
                        .formatted(
                                found.verdict(),
                                found.message().replaceFirst("\nthis conjunct.*", ""),
                                found.distinct(),
                                found.generated(),
                                found.depth(),
                                found.trace()))
                .orElse("refused");
    }

    static String onOneMachine(ModelChecker task) {
        return summary(Optional.of(task.check()));
    }

    @Override
    public void close() {
        FlakyFiles.inTasks = 0;
        FlakyFiles.inDriver = 0;
        spark.close();
    }
}
