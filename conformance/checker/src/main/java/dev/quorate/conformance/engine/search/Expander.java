package dev.quorate.conformance.engine.search;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import tlc2.tool.impl.Tool;

/**
 * Finds the steps from a state and checks them, for one worker. It changes nothing in the graph. It only reports what the
 * search has to act on, in TLC's order ({@code tlc2.tool.Worker.addElement}).
 */
final class Expander {
    private final Worker worker;
    private final Graph graph;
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

    /**
     * What all workers share.
     *
     * @param needsEveryStep whether steps to known states are findings, too
     * @param recorder null unless the steps of a protocol are recorded. There is only one worker then.
     * @param events null unless the steps of a state machine are recorded, also by one worker
     */
    record Graph(
            Relation relation,
            Rules rules,
            FoundStates states,
            boolean needsEveryStep,
            Recorder recorder,
            EventRecorder events) {}

    /**
     * A step that may change the graph or the verdict; or with no step, the end of a state's steps.
     *
     * @param generated the steps since the last finding, including this one
     * @param to the fingerprint of the next state; 0 if it is outside the model's constraints
     * @param state the next state; null if it is known, and nothing is violated
     * @param invariant the first one that the state violates, or null. It counts only if the state turns out to be new.
     * @param property the first one that the step violates, or null
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Finding(int generated, long from, long to, int[] state, String invariant, String property) {}

    Expander(Worker worker, Graph graph) {
        this.worker = worker;
        this.graph = graph;
        tool = worker.expressions.tool();
        layout = worker.expressions.layout();
        selfCheck = worker.selfCheck;
        checksDeadlock = tool.getModelConfig().getCheckDeadlock();
        invariants = new StateRules(worker, graph.rules.invariants());
        constraints = new StateRules(worker, graph.rules.constraints());
        stepConstraints = new StepRules(worker, graph.rules.stepConstraints());
        properties = new StepRules(worker, graph.rules.properties());
        sums = new long[layout.symmetry.size()];
        stepSums = new long[sums.length];
        next = new int[layout.cells.length];
    }

    void expand(int[] state, Consumer<Finding> findings) {
        layout.fingerprints(state, sums);
        long from = layout.fingerprint(state, sums);
        if (graph.recorder != null) {
            graph.recorder.expand(state, from);
        }
        moves.clear();
        graph.relation.steps(worker, state, moves);
        if (graph.events != null) {
            graph.events.record(state, from, moves);
        }
        boolean isDeadlock = checksDeadlock && moves.isEmpty();
        boolean isSample = isDeadlock || selfCheck.isDue();
        if (isSample) {
            selfCheck.ofSteps(worker, state, moves);
        }
        for (Move move : moves) {
            move.apply(worker, state, next);
            step(state, from, move, isSample, findings);
        }
        if (generated > 0 || isDeadlock) {
            findings.accept(new Finding(generated, from, 0, null, null, isDeadlock ? "deadlock" : null));
            generated = 0;
        }
    }

    /**
     * Handles a step to the state in {@link #next}.
     *
     * @param isSample whether TLC evaluates everything again. It always does so for a violation.
     */
    private void step(int[] state, long from, Move move, boolean isSample, Consumer<Finding> findings) {
        generated++;
        long changes = Layout.changes(state, next);
        boolean isIn = constraints.stillHold(next, changes)
                && stepConstraints.violatedBy(state, next, changes).isEmpty();
        if (isSample) {
            selfCheck.ofConstraints(state, next, isIn);
        }
        long to = 0;
        if (isIn) {
            layout.fingerprints(state, sums, next, stepSums);
            to = layout.fingerprint(next, stepSums);
            if (graph.recorder != null) {
                graph.recorder.count(move);
            }
        }
        boolean mayBeNew = !isIn || !graph.states.has(to);
        String invariant = mayBeNew ? violatedInvariant(changes, isSample) : null;
        if (invariant != null || (isIn && (mayBeNew || graph.needsEveryStep))) {
            // Before the properties, because TLC does not evaluate them after a violation, and they may fail.
            findings.accept(new Finding(generated, from, to, mayBeNew ? layout.settled(next) : null, invariant, null));
            generated = 0;
        }
        OptionalInt violated = properties.violatedBy(state, next, changes);
        if (isSample || violated.isPresent()) {
            selfCheck.ofProperties(state, next, violated);
        }
        if (violated.isPresent()) {
            findings.accept(new Finding(
                    generated, from, 0, layout.settled(next), null, tool.getImpliedActNames()[violated.getAsInt()]));
            generated = 0;
        }
    }

    /** All invariants held in the state before. */
    private String violatedInvariant(long changes, boolean isSample) {
        OptionalInt violated =
                invariants.stillHold(next, changes) ? OptionalInt.empty() : graph.rules.violatedBy(worker, next);
        if (isSample || violated.isPresent()) {
            selfCheck.ofInvariants(next, violated);
        }
        return violated.isPresent() ? tool.getInvNames()[violated.getAsInt()] : null;
    }
}
