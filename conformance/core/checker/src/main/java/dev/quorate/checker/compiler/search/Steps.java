package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.code.Machine;
import dev.quorate.checker.compiler.code.Program;
import dev.quorate.checker.compiler.code.Variables;
import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.compiler.front.Translation.Root;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.compiler.values.Values;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One thread's means to find the steps from a state, and to check each. Level 0 has one empty state, before the initial ones. */
public final class Steps {
    public final Machine machine;
    private final Translation model;
    private final Values values;
    private final int size;
    private final boolean[] isPresent = new boolean[Root.values().length];
    private boolean isInitial;

    public Steps(Translation model, Program program, Values values) {
        this.model = model;
        this.values = values;
        machine = program.newMachine(values);
        size = model.spec().variables().size();
        for (Root root : Root.values()) {
            isPresent[root.index()] = model.has(root);
        }
    }

    public void setState(int[] states, int start, int level) {
        isInitial = level == 0;
        machine.setState(states, start, level);
    }

    /** Runs the initial predicate or the next-state relation. The listener returns whether to go on. */
    public void generate(BooleanSupplier listener) {
        machine.onSuccessor(listener);
        machine.run((isInitial ? Root.INIT : Root.NEXT).index());
    }

    /** The successor of a state that has this position among all, counted from 0. */
    public int[] successor(int[] state, int level, int ordinal) {
        int[] found = new int[size];
        int[] left = {ordinal};
        setState(state, 0, level);
        generate(() -> {
            if (left[0] == 0) {
                complete();
                machine.copyNext(found, 0);
            }
            return left[0]-- > 0;
        });
        return found;
    }

    /** Must be called for each successor, before it is checked. Returns the mask of the variables that change. */
    public int complete() {
        int changed = 0;
        for (int i = 0; i < size; i++) {
            int value = machine.next(i);
            if (value != machine.now(i) || value == 0) {
                changed |= isSettled(value) || settle(i) != machine.now(i) ? Variables.bit(i) : 0;
            }
        }
        machine.beginStep(changed);
        return changed;
    }

    private boolean isSettled(int value) {
        return value != 0 && !values.hasDescription(value);
    }

    private int settle(int variable) {
        if (machine.next(variable) == 0) {
            String names = IntStream.range(0, size)
                    .filter(i -> machine.next(i) == 0)
                    .mapToObj(model.spec().variables().names()::get)
                    .collect(Collectors.joining(", "));
            throw Failure.error(
                    isInitial ? "no initial value is given to " + names : "a step gives no value to " + names);
        }
        machine.settle(variable, Listing.settled(values, machine.next(variable)));
        return machine.next(variable);
    }

    /** The next state. A variable without a value is 0. */
    public int[] next() {
        int[] next = new int[size];
        machine.copyNext(next, 0);
        return next;
    }

    /** Whether the step satisfies the constraints. */
    public boolean isWithin() {
        int root = (isInitial ? Root.STATE_IS_WITHIN : Root.STEP_IS_WITHIN).index();
        return !isPresent[root] || machine.holds(root);
    }

    public boolean hasInvariants() {
        return isPresent[Root.INVARIANTS.index()];
    }

    /** The first invariant that the next state violates. */
    public @Nullable Problem checkState() {
        return check(Root.INVARIANTS);
    }

    /** The first property that the step violates, or the initial state. */
    public @Nullable Problem checkStep() {
        return check(isInitial ? Root.INITIAL_PROPERTIES : Root.STEP_PROPERTIES);
    }

    /** Both, in TLC's order. */
    public @Nullable Problem checkAll() {
        Problem problem = checkState();
        return problem != null ? problem : checkStep();
    }

    private @Nullable Problem check(Root root) {
        int violated = isPresent[root.index()] ? machine.run(root.index()) : Values.small(0);
        return violated == Values.small(0) ? null : new Problem.Violation(model.check(violated));
    }
}
