package dev.quorate.judge.cores;

import dev.quorate.checker.model.Folders;
import dev.quorate.judge.Judge;
import dev.quorate.judge.Judgement;
import dev.quorate.suite.bugs.BugFinding;
import dev.quorate.suite.bugs.BugSource;
import dev.quorate.suite.bugs.KnownBug;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Has the judge look for a bug in a core, as it would in anybody's code. It makes many short searches, so that a
 * recorded find is cheap to repeat.
 */
record JudgeLayer() implements BugSource.AddedLayer {
    private static final int SEEDS = 1000;
    private static final int STEPS = 20_000;
    private static final String SEED = "seed ";

    @Override
    public String toString() {
        return "judge";
    }

    @Override
    public String worth() {
        return "It allows every safe design, so it also checks the code of others.";
    }

    /** Whether the core with the bug has an adapter. */
    @Override
    public boolean applies(KnownBug bug) {
        return OwnCore.named(bug.family().spec()).isPresent();
    }

    /** Returns empty if the judge notices nothing. */
    @Override
    public Optional<BugFinding> find(KnownBug bug) {
        return find(bug, 1);
    }

    /** Begins with the seed that has found the bug before. After a change of the search, another one may find it. */
    @Override
    public Optional<BugFinding> confirm(KnownBug bug, BugFinding known) {
        return find(bug, Integer.parseInt(known.where().substring(SEED.length())));
    }

    private Optional<BugFinding> find(KnownBug bug, int first) {
        Judge buggy = judgeWith(bug);
        Judge correct = OwnCore.named(bug.family().spec()).orElseThrow().judge();
        for (int i = 0; i < SEEDS; i++) {
            int seed = 1 + (first - 1 + i) % SEEDS;
            Optional<String> failure = failure(buggy, seed);
            if (failure.isPresent()) {
                // If the correct code fails too, the bug is not the cause.
                return failure.filter(what -> failure(correct, seed).isEmpty())
                        .map(what -> new BugFinding(this, SEED + seed, what));
            }
        }
        return Optional.empty();
    }

    private static Optional<String> failure(Judge judge, int seed) {
        try {
            Path folder = Files.createTempDirectory("quorate-");
            Judgement judgement = judge.seed(seed)
                    .steps(STEPS)
                    .untilFirstFailure()
                    .effort(Duration.ZERO)
                    .savingIn(folder)
                    .search();
            Folders.delete(folder);
            return judgement.causes().stream()
                    .map(cause -> cause.rule().title())
                    .findFirst()
                    .or(() -> judgement.crashes().stream().findFirst().map(crash -> "the code throws"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use a temporary folder", e);
        }
    }

    /** A judge of the core with the bug. */
    private static Judge judgeWith(KnownBug bug) {
        try {
            Class<?> cores = bug.copyOf(OwnCore.class);
            Optional<?> core = (Optional<?>) cores.getMethod("named", String.class)
                    .invoke(null, bug.family().spec());
            return (Judge) cores.getMethod("judge").invoke(core.orElseThrow());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(bug + " cannot be loaded", e);
        }
    }
}
