package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.compiler.search.EngineError;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.tlc.TimeLimit;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tlc2.tool.Action;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.EngineMode;
import tlc2.tool.impl.Tool;

/**
 * Compares what the engine remembers with what TLC evaluates on whole states. Each method throws an {@link EngineError}
 * if they differ.
 *
 * <p>A sample is due whenever the samples so far have taken less than their share of the time. So they are spread over
 * the whole search, and differ from run to run.
 */
final class SelfCheck {
    /** The share of the time for samples. The last sample may overdraw it. */
    static final double SAMPLES = 0.03;

    /** The share with which a sample is always due. */
    static final double EVERYTHING = Double.POSITIVE_INFINITY;

    /** Reading the clock takes longer than most look-ups, so this many questions get the same answer. */
    private static final int PAUSE = 16;

    /** Caps the unused time for samples. Catching up after a period without memos would make memos seem slow. */
    private static final long MOST_SAVED_NANOS = 5_000_000;

    private static final int MOST_SAMPLES = 1 << 14;

    /** The last sample with each fingerprint. */
    private final Map<Long, int[]> samples = new HashMap<>();

    private final Tool tool;
    private final Layout layout;
    private final double share;
    private final long start;
    private long spent;
    private int pause;
    private boolean hasCheckedSteps;

    /**
     * Prepares the comparisons of one worker.
     *
     * @param start when the check of the model began, by {@link System#nanoTime}
     */
    SelfCheck(Tool tool, Layout layout, double share, long start) {
        this.tool = tool;
        this.layout = layout;
        this.share = share;
        this.start = start;
    }

    boolean isDue() {
        if (--pause > 0) {
            return false;
        }
        double earned = share * (System.nanoTime() - start);
        boolean isDue = spent < earned;
        if (share < EVERYTHING) {
            spent = Math.max(spent, (long) earned - MOST_SAVED_NANOS);
        }
        pause = isDue ? 0 : PAUSE;
        return isDue;
    }

    /** The first steps are always checked. After one slow sample, a short search would otherwise have none. */
    boolean areStepsDue() {
        return !hasCheckedSteps || isDue();
    }

    /** Checks that these are the steps from a state. Their order and repetitions cannot change a verdict. */
    void ofSteps(Worker worker, int[] state, List<Move> moves) {
        hasCheckedSteps = true;
        long begin = System.nanoTime();
        Set<Step> known = moves.stream()
                .map(move -> {
                    int[] to = new int[state.length];
                    move.apply(worker, state, to);
                    return new Step(layout.whole(to));
                })
                .collect(Collectors.toCollection(LinkedHashSet::new));
        spent += System.nanoTime() - begin;
        compare(
                "the steps",
                known,
                state,
                state,
                (from, same) -> Arrays.stream(tool.getActions())
                        .flatMap(action -> stream(tool.getNextStates(action, from)))
                        .map(Step::new)
                        .collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    /** Checks that TLC, too, takes two samples for one state if the engine gives them the same fingerprint. */
    void ofIdentity(int[] state, long fingerprint) {
        long begin = System.nanoTime();
        int[] sample = layout.settled(state);
        int[] equal = samples.put(fingerprint, sample);
        if (samples.size() > MOST_SAMPLES) {
            samples.clear();
        }
        spent += System.nanoTime() - begin;
        if (equal != null && !Arrays.equals(equal, sample)) {
            compare("whether these two states count as one", true, equal, sample, SelfCheck::mayBeOne);
        }
    }

    private static boolean mayBeOne(TLCState one, TLCState other) {
        try {
            return one.fingerPrint() == other.fingerPrint();
        } catch (RuntimeException e) {
            // For a symmetry, TLC compares values of different types, which the engine need not do.
            return true;
        }
    }

    /** Checks whether a step stays within the model's constraints. */
    void ofConstraints(int[] before, int[] after, boolean isWithin) {
        compare(
                "the constraints",
                isWithin,
                before,
                after,
                (from, to) -> tool.isInModel(to) && tool.isInActions(from, to));
    }

    /** Checks which invariant is the first that a state violates. */
    void ofInvariants(int[] state, OptionalInt violated) {
        compare(
                "the first violated invariant",
                violated,
                state,
                state,
                (whole, same) -> firstFalse(tool.getInvariants(), invariant -> tool.isValid(invariant, whole)));
    }

    /** Checks which property is the first that a step violates. */
    void ofProperties(int[] before, int[] after, OptionalInt violated) {
        compare(
                "the first violated property",
                violated,
                before,
                after,
                (from, to) -> firstFalse(tool.getImpliedActions(), property -> tool.isValid(property, from, to)));
    }

    /**
     * Checks anything about a step.
     *
     * @param known the engine's result
     * @param byTlc evaluates it on the whole states
     */
    @SuppressWarnings("ReferenceEquality")
    void compare(Object what, Object known, int[] before, int[] after, BiFunction<TLCState, TLCState, Object> byTlc) {
        long begin = System.nanoTime();
        TLCState from = layout.whole(before);
        TLCState to = after == before ? from : layout.whole(after);
        Object evaluated;
        EngineMode.set(false);
        try {
            evaluated = byTlc.apply(from, to);
        } catch (RuntimeException e) {
            evaluated = "an error: " + e.getMessage();
        } finally {
            EngineMode.set(true);
        }
        if (!known.equals(evaluated)) {
            TimeLimit.check();
            throw new EngineError("The engine and TLC differ in %s.\nengine: %s\nTLC:    %s\nstate:  %s%s"
                    .formatted(what, known, evaluated, new Step(from), to == from ? "" : "\nnext:   " + new Step(to)));
        }
        spent += System.nanoTime() - begin;
    }

    static OptionalInt firstFalse(Action[] formulas, Predicate<Action> holds) {
        for (int i = 0; i < formulas.length; i++) {
            if (!holds.test(formulas[i])) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    private static Stream<TLCState> stream(StateVec states) {
        return IntStream.range(0, states.size()).mapToObj(states::elementAt);
    }

    /** The state that a step leads to. TLC's own {@code equals} fails on values of different types. */
    private static final class Step {
        private final TLCState to;
        private final List<Long> fingerprints;

        Step(TLCState to) {
            this.to = to;
            fingerprints = Arrays.stream(to.getVars())
                    .map(variable -> TlcValues.fingerprint(to.lookup(variable.getName())))
                    .toList();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Step step && fingerprints.equals(step.fingerprints);
        }

        @Override
        public int hashCode() {
            return fingerprints.hashCode();
        }

        @Override
        public String toString() {
            return to.toString().replaceAll("\\s+", " ").strip();
        }
    }
}
