package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.compiler.search.EngineError;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tlc2.corrections.Counterexamples;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;

/**
 * Finds the steps from a state and checks them, for one worker. It changes nothing in the graph. It only reports what the
 * search has to act on, in TLC's order ({@code tlc2.tool.Worker.addElement}).
 */
final class Expander {
    /** Reading the clock takes as long as a remembered step. */
    private static final int STEPS_PER_CLOCK = 16;

    private final Worker worker;
    private final Graph graph;
    private final Known known;
    private final Tool tool;
    private final Layout layout;
    private final SelfCheck selfCheck;
    private final boolean checksDeadlock;
    private final StateRules invariants;
    private final StateRules constraints;
    private final StepRules stepConstraints;
    private final StepRules properties;

    /** The state that a step leads to. */
    private final int[] next;

    private final long[] sums;
    private final long[] stepSums;
    private final List<Move> moves = new ArrayList<>();

    /** The steps since the last finding. */
    private int generated;

    /** The fingerprint of the state that is expanded, and its second half. */
    private long from;

    private long fromSecond;

    /** The same for {@link #next}; 0 if it is outside the model's constraints. */
    private long to;

    private long toSecond;

    /** Says whether a state was found before. It may say no if it does not know. */
    interface Known {
        /** The second half of the fingerprint is 0 unless fingerprints are wide. */
        boolean has(long fingerprint, long second);
    }

    /**
     * What all workers share.
     *
     * @param needsEveryStep whether steps to known states are findings, too
     * @param recorder null unless the steps of a protocol are recorded. There is only one worker then.
     * @param events null unless the steps of a state machine are recorded, also by one worker
     */
    record Graph(Relation relation, Rules rules, boolean needsEveryStep, Recorder recorder, EventRecorder events) {}

    /**
     * A step that may change the graph or the verdict; or with no step, the end of a state's steps.
     *
     * @param generated the steps since the last finding, including this one
     * @param from the fingerprint of the state before; 0 for an initial state
     * @param to the fingerprint of the next state; 0 if it is outside the model's constraints
     * @param second the second half of that, if fingerprints are wide
     * @param state the next state; null if it is known, and nothing is violated
     * @param invariant the first one that the state violates, or null. It counts only if the state turns out to be new.
     * @param property the first one that the step violates, or null
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Finding(int generated, long from, long to, long second, int[] state, String invariant, String property) {}

    Expander(Worker worker, Graph graph, Known known) {
        this.worker = worker;
        this.known = known;
        this.graph = graph;
        tool = worker.expressions.tool();
        layout = worker.expressions.layout();
        selfCheck = worker.selfCheck;
        checksDeadlock = tool.getModelConfig().getCheckDeadlock();
        invariants = new StateRules(worker, graph.rules.invariants());
        constraints = new StateRules(worker, graph.rules.constraints());
        stepConstraints = new StepRules(worker, graph.rules.stepConstraints());
        properties = new StepRules(worker, graph.rules.properties());
        sums = new long[layout.symmetry.width()];
        stepSums = new long[sums.length];
        next = new int[layout.cells.length];
    }

    /** Checks an initial state, with memos or without. */
    void begin(TLCState whole, boolean isPlain, Consumer<Finding> findings) {
        int[] state = layout.numbers(whole);
        identify(state);
        boolean isIn = isPlain ? tool.isInModel(whole) : graph.rules.allow(worker, state);
        if (isIn && selfCheck.isDue()) {
            selfCheck.ofIdentity(state, from);
        }
        boolean mayBeNew = !isIn || !known.has(from, fromSecond);
        String violated = mayBeNew ? violatedAtFirst(state, whole, isPlain) : null;
        findings.accept(new Finding(1, 0, isIn ? from : 0, fromSecond, mayBeNew ? state : null, violated, null));
    }

    private String violatedAtFirst(int[] state, TLCState whole, boolean isPlain) {
        OptionalInt violated = isPlain ? violatedInvariant(whole) : graph.rules.violatedBy(worker, state);
        if (violated.isPresent() || selfCheck.isDue()) {
            selfCheck.ofInvariants(state, violated);
        }
        if (violated.isPresent()) {
            return tool.getInvNames()[violated.getAsInt()];
        }
        for (int i = 0; i < tool.getImpliedInits().length; i++) {
            if (!tool.isValid(tool.getImpliedInits()[i], whole)) {
                return tool.getImpliedInitNames()[i];
            }
        }
        return null;
    }

    private void identify(int[] state) {
        layout.fingerprints(state, sums);
        int representative = layout.representative(state);
        from = layout.fingerprint(sums, representative, 0);
        fromSecond = secondHalf(sums, representative);
    }

    private long secondHalf(long[] of, int representative) {
        return layout.symmetry.isWide ? layout.fingerprint(of, representative, 1) : 0;
    }

    /**
     * Must come before {@link #expand} for a state that was not checked with these rules. A conjunct is skipped if a step changes
     * no cell that it has read, and here it has not yet read this state.
     */
    void adopt(int[] state) {
        if (!constraints.hold(state) || !invariants.hold(state)) {
            throw new EngineError("Two evaluations differ in the invariants or constraints of " + layout.values(state));
        }
    }

    /** @param isLate whether memos have taken too long. The remaining steps are then checked without them */
    void expand(int[] state, BooleanSupplier isLate, Consumer<Finding> findings) {
        identify(state);
        if (graph.recorder != null) {
            graph.recorder.expand(state, from);
        }
        moves.clear();
        graph.relation.steps(worker, state, moves);
        if (graph.events != null) {
            graph.events.record(state, from, moves);
        }
        boolean isDeadlock = checksDeadlock && moves.isEmpty();
        boolean isSample = isDeadlock || selfCheck.areStepsDue();
        if (isSample) {
            selfCheck.ofSteps(worker, state, moves);
            selfCheck.ofIdentity(state, from);
        }
        boolean isPlain = false;
        for (int i = 0; i < moves.size(); i++) {
            isPlain |= i % STEPS_PER_CLOCK == 2 && isLate.getAsBoolean();
            moves.get(i).apply(worker, state, next);
            if (isPlain) {
                stepPlainly(state, layout.whole(state), layout.whole(next), () -> {}, findings);
            } else {
                step(state, moves.get(i), isSample, findings);
            }
        }
        end(isDeadlock, findings);
    }

    /** Finds the same as {@link #expand}, but TLC evaluates everything on whole states, and nothing is remembered. */
    void expandPlainly(int[] state, Consumer<Finding> findings) {
        identify(state);
        TLCState before = layout.whole(state);
        StateVec steps = new StateVec(0);
        tool.getNextStates(steps, before);
        for (int i = 0; i < steps.size(); i++) {
            TLCState after = steps.elementAt(i);
            if (!after.allAssigned()) {
                throw new EngineRefusal("an action leaves a variable without a value");
            }
            stepPlainly(state, before, after, () -> layout.numbers(state, before, after, next), findings);
        }
        end(checksDeadlock && steps.size() == 0, findings);
    }

    /** @param numbering sets {@link #next}. The tables need the values of a state outside the model only for a counterexample */
    private void stepPlainly(
            int[] state, TLCState before, TLCState after, Runnable numbering, Consumer<Finding> findings) {
        boolean isIn = tool.isInModel(after) && tool.isInActions(before, after);
        if (isIn) {
            numbering.run();
        }
        boolean mayBeNew = arrive(state, isIn);
        OptionalInt invariant = mayBeNew ? violatedInvariant(after) : OptionalInt.empty();
        invariant.ifPresent(any -> numbering.run());
        reportState(mayBeNew, invariant, findings);
        OptionalInt property =
                SelfCheck.firstFalse(tool.getImpliedActions(), each -> tool.isValid(each, before, after));
        property.ifPresent(any -> numbering.run());
        reportStep(property, findings);
    }

    private void end(boolean isDeadlock, Consumer<Finding> findings) {
        if (generated > 0 || isDeadlock) {
            findings.accept(new Finding(generated, from, 0, 0, null, null, isDeadlock ? "deadlock" : null));
            generated = 0;
        }
    }

    /**
     * Handles a step to the state in {@link #next}.
     *
     * @param isSample whether TLC evaluates everything again. It always does so for a violation.
     */
    private void step(int[] state, Move move, boolean isSample, Consumer<Finding> findings) {
        long changes = Layout.changes(state, next);
        boolean isIn = constraints.stillHold(next, changes)
                && stepConstraints.violatedBy(state, next, changes).isEmpty();
        if (isSample) {
            selfCheck.ofConstraints(state, next, isIn);
        }
        boolean mayBeNew = arrive(state, isIn);
        if (isIn && isSample) {
            selfCheck.ofIdentity(next, to);
        }
        if (isIn && graph.recorder != null) {
            graph.recorder.count(move);
        }
        reportState(mayBeNew, mayBeNew ? violatedInvariant(changes, isSample) : OptionalInt.empty(), findings);
        OptionalInt violated = properties.violatedBy(state, next, changes);
        if (isSample || violated.isPresent()) {
            selfCheck.ofProperties(state, next, violated);
        }
        reportStep(violated, findings);
    }

    /** Counts a step to {@link #next}, and identifies that state. Returns whether it may be new. */
    private boolean arrive(int[] state, boolean isIn) {
        generated++;
        to = 0;
        toSecond = 0;
        if (isIn) {
            layout.fingerprints(state, sums, next, stepSums);
            int representative = layout.representative(next);
            to = layout.fingerprint(stepSums, representative, 0);
            toSecond = secondHalf(stepSums, representative);
        }
        return !isIn || ((to != from || toSecond != fromSecond) && !known.has(to, toSecond));
    }

    /** Comes before the properties, because TLC does not evaluate them after a violation, and they may fail. */
    private void reportState(boolean mayBeNew, OptionalInt violated, Consumer<Finding> findings) {
        if (violated.isPresent() || (to != 0 && (mayBeNew || graph.needsEveryStep))) {
            String invariant = violated.isPresent() ? tool.getInvNames()[violated.getAsInt()] : null;
            findings.accept(new Finding(
                    generated, from, to, toSecond, mayBeNew ? layout.settled(next) : null, invariant, null));
            generated = 0;
        }
    }

    private void reportStep(OptionalInt violated, Consumer<Finding> findings) {
        if (violated.isPresent()) {
            findings.accept(new Finding(
                    generated, from, 0, 0, layout.settled(next), null, tool.getImpliedActNames()[violated.getAsInt()]));
            generated = 0;
        }
    }

    private OptionalInt violatedInvariant(TLCState whole) {
        return SelfCheck.firstFalse(tool.getInvariants(), each -> tool.isValid(each, whole));
    }

    /** All invariants held in the state before. */
    private OptionalInt violatedInvariant(long changes, boolean isSample) {
        OptionalInt violated =
                invariants.stillHold(next, changes) ? OptionalInt.empty() : graph.rules.violatedBy(worker, next);
        if (isSample || violated.isPresent()) {
            selfCheck.ofInvariants(next, violated);
        }
        return violated;
    }

    /**
     * The states with these fingerprints, from an initial state on. TLC stores only fingerprints, and rebuilds a trace
     * from them. If several steps lead to the next fingerprint, it shows the first. This method does the same.
     */
    List<int[]> follow(StateVec initial, Collection<Long> fingerprints) {
        List<int[]> path = new ArrayList<>();
        for (long each : fingerprints) {
            Stream<int[]> candidates = path.isEmpty()
                    ? IntStream.range(0, initial.size()).mapToObj(i -> layout.numbers(initial.elementAt(i)))
                    : successors(path.getLast());
            path.add(candidates
                    .filter(state -> layout.fingerprint(state) == each)
                    .filter(state -> Counterexamples.isAllowed(
                            tool, path.isEmpty() ? null : layout.whole(path.getLast()), layout.whole(state)))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("the engine does not find its own path again")));
        }
        return path;
    }

    Stream<int[]> successors(int[] state) {
        List<Move> all = new ArrayList<>();
        graph.relation.steps(worker, state, all);
        return all.stream().map(move -> move.after(worker, state));
    }
}
