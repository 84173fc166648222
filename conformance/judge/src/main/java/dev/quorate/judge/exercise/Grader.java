package dev.quorate.judge.exercise;

import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.judge.Example;
import dev.quorate.judge.Judge;
import dev.quorate.judge.Judgement;
import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.rules.CommonRule;
import dev.quorate.judge.rules.RaftRule;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Constructor;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lets the judge search a student's Raft for broken rules, and explains the first failure. */
public final class Grader {
    /** A doubt makes the search this many times as long. */
    private static final int DOUBT_FACTOR = 20;

    private static final int PRINTED_LINES = 10;

    private final Constructor<? extends StudentNode> type;
    private final Path folder;
    private final long seed;
    private final Duration effort;
    private Consumer<String> progress = text -> {};

    /**
     * Compiles the student's files.
     *
     * @param effort see {@link Judge#effort}
     */
    public Grader(Exercise exercise, long seed, Duration effort) {
        type = exercise.compile();
        folder = exercise.folder().resolve("failures");
        this.seed = seed;
        this.effort = effort;
    }

    /** See {@link Judge#reportingTo}. */
    public Grader reportingTo(Consumer<String> listener) {
        progress = listener;
        return this;
    }

    /**
     * The result of a stage.
     *
     * @param steps the length of the search
     * @param report the failure; or a doubt about code that has passed; or nothing
     */
    public record Result(boolean passed, long steps, List<String> report) {}

    /**
     * Judges one stage.
     *
     * @throws BadInputException if the code waits, or is not deterministic
     */
    public Result grade(ExerciseStage stage) {
        return grade(stage, stage.steps, new Hints());
    }

    Result grade(ExerciseStage stage, long steps, Hints hints) {
        Judge judge = judge(stage, host -> new StudentAdapter(host, type, stage, hints));
        Result result = search(stage, judge.seed(seed).steps(steps));
        if (!result.passed() || hints.doubt().isEmpty()) {
            return result;
        }
        // In a small cluster, a wrong count is often right by accident.
        Result longer = search(stage, judge.seed(~seed).sizes(5).steps(DOUBT_FACTOR * steps));
        List<String> report = new ArrayList<>(longer.report());
        if (longer.passed()) {
            add(report, "doubt", hints.doubt().orElseThrow());
            add(
                    report,
                    "",
                    "Your node grants or counts more than the paper does. No rule was broken, but is it always safe?");
        }
        return new Result(longer.passed(), result.steps() + longer.steps(), report);
    }

    private Judge judge(ExerciseStage stage, Adapter.Factory factory) {
        Judge judge = new Judge(factory);
        judge.sizes(3, 4, 5).untilFirstFailure().effort(effort).savingIn(folder).reportingTo(progress);
        if (stage == ExerciseStage.ELECTIONS) {
            judge.ignoring(CommonRule.PROGRESS.title());
        } else if (stage == ExerciseStage.REPLICATION) {
            // The only node with a timer might be down.
            judge.ignoring(CommonRule.AVAILABILITY.title());
        }
        // Without restarts, a vote that is not kept shows more plainly as a second vote.
        return stage == ExerciseStage.RESTARTS
                ? judge
                : judge.without(Traits.Feature.RESTARTS).ignoring(RaftRule.VOTE_ON_DISK.title());
    }

    private Result search(ExerciseStage stage, Judge judge) {
        Judgement judgement = printingTo(OutputStream.nullOutputStream(), judge::search);
        List<String> report = new ArrayList<>();
        if (!judgement.causes().isEmpty()) {
            Judgement.Cause cause = judgement.causes().get(0);
            add(report, "broken", cause.rule().title() + ": " + cause.rule().sentence());
            show(report, "by", cause.example());
            cause.harm().ifPresent(harm -> show(report, "harm", harm));
            explain(report, stage, cause.example().file());
        } else if (!judgement.crashes().isEmpty()) {
            Example crash = judgement.crashes().get(0).example();
            show(report, "crash", crash);
            explain(report, stage, crash.file());
        } else if (judgement.counts().get("leaders") == 0) {
            Path scenario = folder.resolve("no-leader.txt");
            AtomicFile.write(scenario, "judge raft with 3 nodes, 3 voters, seed 1\nheal\n");
            add(report, "broken", "No node ever becomes the leader.\nsee " + folder.resolve("replay.html"));
            explain(report, stage, scenario);
        }
        return new Result(report.isEmpty(), judgement.counts().get("steps"), report);
    }

    private static void show(List<String> report, String label, Example example) {
        // The judge names the calls of an adapter, which the student does not see.
        String what = example.what()
                .replace("in \"propose\"", "in clientRequest")
                .replace("in \"tick\"", "in timeout or sendAppendEntries");
        add(report, label, what + "\nsee " + example.page());
    }

    /** Plays a failure again, and adds how it differs from the paper and what the code prints. */
    private void explain(List<String> report, ExerciseStage stage, Path scenario) {
        Hints hints = new Hints();
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Judge judge = judge(stage, host -> {
            // The judge plays it more than once.
            printed.reset();
            return new StudentAdapter(host, type, stage, hints);
        });
        printingTo(printed, () -> judge.replay(scenario));
        hints.best().forEach(hint -> add(report, "hint", hint));
        List<String> lines = printed.toString(StandardCharsets.UTF_8).lines().toList();
        int first = Math.max(0, lines.size() - PRINTED_LINES);
        add(report, "printed", String.join("\n", lines.subList(first, lines.size())));
    }

    private static <T> T printingTo(OutputStream target, Supplier<T> work) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        PrintStream printer = new PrintStream(target, true, StandardCharsets.UTF_8);
        System.setOut(printer);
        System.setErr(printer);
        try {
            return work.get();
        } catch (BadInputException e) {
            throw new BadInputException(e.getMessage().replace("The adapter", "Your code"), e);
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    private static void add(List<String> report, String label, String text) {
        int first = report.size();
        text.lines().forEach(each -> report.add("%-10s%s".formatted(report.size() == first ? label : "", each)));
    }
}
