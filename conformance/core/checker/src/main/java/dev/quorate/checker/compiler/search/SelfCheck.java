package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.code.Program;
import dev.quorate.checker.compiler.code.Variables;
import dev.quorate.checker.compiler.front.Surroundings;
import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.compiler.front.Translation.Root;
import dev.quorate.checker.compiler.search.Problem.Failed;
import dev.quorate.checker.compiler.search.Problem.Found;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Hashes;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.compiler.values.Values;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the plain interpreter repeat some of the work of a search: a sample of its states, and each problem that it
 * finds. That has no bytecode, no memos and no merged terms, and skips no conjunct. It also knows where a failure is.
 */
final class SelfCheck {
    /** The share of the time that samples take. */
    private static final double SHARE = 0.01;

    private final Translation model;
    private final Values values;
    private final Steps fast;
    private final long start = System.nanoTime();
    private @Nullable Steps plain;
    private long spent;

    SelfCheck(Translation model, Program program) {
        this.model = model;
        values = model.spec().values();
        fast = new Steps(model, program, values);
    }

    private Steps plain() {
        if (plain == null) {
            plain = new Steps(model, model.program(Program.Mode.PLAIN), values);
        }
        return plain;
    }

    /** Whether samples have not yet had their share. */
    boolean isDue() {
        return spent <= SHARE * (System.nanoTime() - start);
    }

    /** @throws EngineError if the steps from a state, or their checks, come out differently */
    void compare(int[] state, int level) {
        Steps other = plain();
        long before = System.nanoTime();
        if (!model.isSequential()
                && !silently(() -> digest(fast, state, level, false) == digest(other, state, level, true))) {
            throw new EngineError("The two back ends disagree about the steps from "
                    + new Trees(values).state(model.spec().variables().names(), state));
        }
        spent += System.nanoTime() - before;
    }

    private long digest(Steps steps, int[] state, int level, boolean checksAll) {
        long[] digest = {1};
        steps.machine.reset();
        steps.setState(state, 0, level);
        try {
            steps.generate(() -> {
                steps.complete();
                if (checksAll) {
                    steps.machine.beginStep(Variables.ALL);
                }
                for (int value : steps.next()) {
                    digest[0] = Hashes.key(digest[0], value);
                }
                boolean isWithin = steps.isWithin();
                int view = isWithin ? Listing.settled(values, steps.machine.run(Root.VIEW.index())) : 0;
                digest[0] = Hashes.key(
                        Hashes.key(digest[0], view),
                        String.valueOf(steps.checkAll()).hashCode());
                return true;
            });
        } catch (Failure | StackOverflowError e) {
            values.popTo(0);
            return 0;
        }
        return digest[0];
    }

    /**
     * The same problem, with the places of a failure.
     *
     * @throws EngineError if the plain interpreter does not find it
     */
    Found confirmed(Found found) {
        if (found.problem() instanceof Problem.Cycle
                || (model.isSequential() && !(found.problem() instanceof Failed))) {
            return found;
        }
        Problem again = silently(() -> repeat(found));
        boolean bothFail = again instanceof Failed && found.problem() instanceof Failed;
        if (model.isSequential()) {
            // Registers and random values are no longer what they were.
            boolean isSame = again instanceof Failed(Failure one)
                    && found.problem() instanceof Failed(Failure other)
                    && String.valueOf(one.getMessage()).equals(other.getMessage());
            return isSame ? new Found(again, found.trace(), found.isInStep()) : found;
        } else if (again == null || !(bothFail || again.equals(found.problem()))) {
            throw new EngineError("The search has found " + found.problem() + ", but the interpreter " + again);
        }
        return new Found(again, found.trace(), found.isInStep());
    }

    private @Nullable Problem repeat(Found found) {
        List<int[]> trace = found.trace();
        int level = trace.size() - (found.isInStep() ? 1 : 0);
        Steps steps = plain();
        steps.machine.reset();
        values.popTo(0);
        steps.setState(level == 0 ? new int[model.spec().variables().size()] : trace.get(level - 1), 0, level);
        boolean[] hasStep = {false};
        Problem[] problem = {null};
        try {
            steps.generate(() -> {
                hasStep[0] = true;
                steps.complete();
                if (found.isInStep() && Arrays.equals(steps.next(), trace.getLast())) {
                    problem[0] = check(steps, found.problem());
                }
                return problem[0] == null;
            });
        } catch (Failure | StackOverflowError e) {
            return Problem.of(e);
        }
        return hasStep[0] ? problem[0] : new Problem.Deadlock();
    }

    /** Under a VIEW, a state that stands for a known one may violate an invariant without being reported. */
    private static @Nullable Problem check(Steps steps, Problem expected) {
        steps.machine.beginStep(Variables.ALL);
        if (steps.isWithin()) {
            steps.machine.run(Root.VIEW.index());
        }
        Problem ofState = steps.checkState();
        return expected.equals(ofState) ? ofState : steps.checkStep();
    }

    private <T extends @Nullable Object> T silently(Supplier<T> work) {
        Surroundings surroundings = model.spec().surroundings();
        surroundings.setMuted(true);
        try {
            return work.get();
        } finally {
            surroundings.setMuted(false);
        }
    }
}
