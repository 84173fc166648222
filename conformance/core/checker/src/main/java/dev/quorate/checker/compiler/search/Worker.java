package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.code.Machine;
import dev.quorate.checker.compiler.code.Program;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Variables;
import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.compiler.front.Translation.Root;
import dev.quorate.checker.compiler.search.Block.Ending;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Group;
import dev.quorate.checker.compiler.values.Values;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Expands states into a {@link Block}. It changes nothing that the search has found, so its work can be repeated.
 *
 * <p>It checks what TLC checks. A successor outside the constraints is not kept, but must satisfy the invariants and
 * the properties of steps. Invariants are only checked for states that may be new.
 */
final class Worker {
    /** Candidates are looked up in batches of this size. */
    private static final int BATCH = 128;

    private final Values values;
    private final Steps steps;

    /** Checks the invariants of candidates, while the other machine is in the middle of an action. */
    private final Steps checker;

    private final Identity identity;
    private final Fingerprints seen;
    private final @Nullable Observer observer;
    private final BooleanSupplier listener = this::successor;
    private final int[] noState;
    private final boolean checksDeadlock;
    private final boolean keepsEdges;
    private final boolean skipsStuttering;
    private final int batch;

    /** The mask of the variables that tell states apart. */
    private final int telling;

    /** Some fingerprints that this worker has met. Their states are known, or are in a block before the present one. */
    private final long[] recent = new long[1 << 14];

    private Block block;
    private @Nullable Predicate<Block> handOver;
    private int sifted;
    private int level;
    private int parent;
    private int ordinal;
    private boolean isChecking;

    /** Keeps the JVM from dropping the reads of {@link Fingerprints#touch}. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    Worker(
            Translation model,
            Program program,
            @Nullable Group group,
            Values values,
            Graph graph,
            @Nullable Observer observer) {
        this.values = values;
        seen = graph.seen;
        this.observer = observer;
        steps = new Steps(model, program, values);
        checker = new Steps(model, program, values);
        identity = new Identity(model, group, values);
        noState = new int[model.spec().variables().size()];
        block = new Block(0, 0);
        telling = model.has(Root.VIEW)
                ? Variables.ALL
                : Arrays.stream(model.shown()).map(Variables::bit).reduce(0, (a, b) -> a | b);
        checksDeadlock = model.spec().configuration().checksDeadlock();
        keepsEdges = graph.keepsEdges;
        batch = model.isSequential() || model.reads(Slot.PRINTS) ? 1 : BATCH;
        skipsStuttering = batch > 1
                && observer == null
                && graph.file == null
                && !model.reads(model.spec().variables().nextLevel());
    }

    /** Forgets all that a collection of the heap, or a block that was given up, makes wrong. */
    void reset() {
        steps.machine.reset();
        checker.machine.reset();
        values.popTo(0);
        Arrays.fill(recent, 0);
    }

    /**
     * Expands some states of one level.
     *
     * @param early if present, it takes candidates before the block is complete, and returns whether to go on
     */
    void expand(Block into, int[] page, int offset, int count, int stateLevel, @Nullable Predicate<Block> early) {
        block = into;
        handOver = early;
        level = stateLevel;
        sifted = 0;
        checker.setState(noState, 0, level);
        for (parent = 0; parent < count && block.ending == null; parent++) {
            ordinal = 0;
            isChecking = false;
            steps.setState(page, offset + parent * noState.length, level);
            try {
                expandState();
            } catch (Failure | StackOverflowError e) {
                end(Problem.of(e), isChecking ? steps.next() : null);
                values.popTo(0);
            }
        }
        sift();
    }

    private void expandState() {
        if (observer != null && level > 0) {
            observer.begin(block.first + parent, level == 1, steps.machine);
        }
        steps.generate(listener);
        if (ordinal == 0 && checksDeadlock && level > 0) {
            end(new Problem.Deadlock(), null);
        } else if (observer != null && level > 0) {
            observer.end();
        }
    }

    private void end(Problem problem, int @Nullable [] last) {
        block.ending = new Ending(problem, block.first + parent, last);
    }

    private boolean successor() {
        isChecking = true;
        int changed = steps.complete();
        ordinal++;
        block.generated++;
        block.generatedBy[steps.machine.action()]++;
        if (changed != 0 || !skipsStuttering || level == 0) {
            boolean isWithin = steps.isWithin();
            if (observer != null && level > 0) {
                observer.step(steps.machine, isWithin);
            }
            boolean isKnown = (changed & telling) == 0 && skipsStuttering && !keepsEdges && level > 0;
            if (isWithin && !isKnown && !add(changed)) {
                return false;
            }
            Problem problem = isWithin ? steps.checkStep() : steps.checkAll();
            if (problem != null) {
                end(problem, steps.next());
                return false;
            }
        }
        isChecking = false;
        return true;
    }

    /** Returns whether to go on. */
    private boolean add(int changed) {
        Machine machine = steps.machine;
        long print = identity.ofNext(machine);
        int slot = (int) print & (recent.length - 1);
        boolean isRecent = recent[slot] == print;
        if (isRecent && !keepsEdges) {
            // A step may be repeated billions of times, while a violation waits in the batch.
            return ordinal % (BATCH * BATCH) != 0 || endBatch();
        }
        recent[slot] = print;
        int at = block.add(print);
        int[] candidates = block.candidates;
        candidates[at + Block.PARENT] = parent;
        candidates[at + Block.ORDINAL] = ordinal - 1;
        // A state that was met before needs no check.
        candidates[at + Block.CHANGED] = isRecent ? -1 : changed;
        candidates[at + Block.GENERATED] = block.generated;
        candidates[at + Block.ACTION] = machine.action();
        machine.copyNext(candidates, at + Block.STATE);
        return block.size - sifted < batch || endBatch();
    }

    /** Returns whether to go on. */
    private boolean endBatch() {
        sift();
        if (handOver == null) {
            return true;
        }
        sifted = 0;
        return handOver.test(block);
    }

    /** Drops the latest candidates that are known, and checks the others. */
    private void sift() {
        touched += seen.touch(block.prints, sifted, block.size);
        int kept = sifted;
        for (int i = sifted; i < block.size; i++) {
            int at = i * block.stride;
            int note = seen.find(block.prints[i]);
            if (note == Fingerprints.ABSENT || keepsEdges) {
                int changed = block.candidates[at + Block.CHANGED];
                boolean isSuspect = note == Fingerprints.ABSENT && changed >= 0 && check(at, changed) != null;
                block.candidates[at + Block.NOTE] = isSuspect ? Block.SUSPECT : note;
                block.move(i, kept++);
            }
        }
        block.size = kept;
        sifted = kept;
    }

    private @Nullable Problem check(int at, int changed) {
        if (!checker.hasInvariants()) {
            return null;
        }
        int height = values.height();
        Problem problem;
        try {
            checker.machine.setNext(block.candidates, at + Block.STATE, changed);
            problem = checker.checkState();
        } catch (Failure | StackOverflowError e) {
            values.popTo(height);
            problem = Problem.of(e);
        }
        if (problem != null) {
            block.suspicions.add(problem);
        }
        return problem;
    }
}
