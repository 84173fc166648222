package dev.quorate.judge.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Escaped;
import dev.quorate.checker.verdict.Status;
import dev.quorate.judge.exercise.Exercise;
import dev.quorate.judge.exercise.ExerciseStage;
import dev.quorate.judge.exercise.Grader;
import dev.quorate.suite.cli.Console;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Judges a student's own Raft. */
@Command(
        name = "exercise",
        mixinStandardHelpOptions = true,
        description = "Write your own Raft, and see a run in which it breaks a rule.",
        footer = {
            "",
            "Example: quorate exercise --new my-raft, then quorate exercise my-raft",
            "The exercise is described in docs/exercise.md."
        })
final class ExerciseCommand implements Callable<Integer> {
    private static final long POLL_MILLIS = 300;

    /** The time for shrinking a failure, and again for finding its harm. */
    private static final Duration EFFORT = Duration.ofSeconds(5);

    @Parameters(paramLabel = "DIR", description = "The folder with your Raft.")
    private Path folder;

    @Option(names = "--new", description = "Write the files to begin with.")
    private boolean isNew;

    @Option(names = "--watch", description = "Judge again whenever you save the file. Ctrl-C ends it.")
    private boolean watches;

    @Option(names = "--seed", defaultValue = "1", description = "Decides all random choices. Default: 1.")
    private long seed;

    private final Console console = new Console();

    @Override
    public Integer call() throws InterruptedException {
        ExitGuard.install();
        Exercise exercise = new Exercise(folder);
        if (isNew && watches) {
            throw new BadInputException("--watch has no effect with --new");
        } else if (isNew) {
            exercise.write().forEach(file -> console.line("%s", file));
            console.line("Edit %s. Then run: quorate exercise %s", exercise.submission(), Escaped.shell(folder));
            return Status.OK.exitStatus();
        }
        // If the file is missing from the start, judge() says what to do.
        if (!watches || !Files.exists(exercise.submission())) {
            return judge(exercise).exitStatus();
        }
        while (true) {
            FileTime judged = saved(exercise);
            try {
                judge(exercise);
            } catch (BadInputException e) {
                console.text(e.getMessage());
            }
            console.line("");
            // Some editors save by moving the old file away, so it may be missing for a moment.
            while (!Files.exists(exercise.submission()) || saved(exercise).equals(judged)) {
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    private static FileTime saved(Exercise exercise) {
        try {
            return Files.getLastModifiedTime(exercise.submission());
        } catch (IOException e) {
            throw new UncheckedIOException(exercise.submission() + ": cannot read the file", e);
        }
    }

    private Status judge(Exercise exercise) {
        Grader grader = new Grader(exercise, seed, EFFORT);
        int number = 0;
        for (ExerciseStage stage : ExerciseStage.values()) {
            number++;
            String name = "%d %-11s".formatted(number, stage.name().toLowerCase(Locale.ROOT));
            console.progress(name);
            Grader.Result result = grader.reportingTo(text -> console.progress(name + "  " + text))
                    .grade(stage);
            console.line(result.passed() ? "%s  ok, %,d steps" : "%s  FAILED", name, result.steps());
            result.report().forEach(line -> console.text("    " + line));
            if (!result.passed()) {
                return Status.FAILED;
            }
        }
        console.line("Your Raft has kept every rule in these runs, with seed %d. Another --seed tests others.", seed);
        return Status.OK;
    }
}
