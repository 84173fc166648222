package dev.quorate.checker.compiler.code;

import dev.quorate.checker.compiler.code.Node.Callee;
import dev.quorate.checker.compiler.code.Node.Region;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Values;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One thread's frame for a {@link Program}. It also has the steps that both back ends share, such as a call. */
public final class Machine {
    private static final int DEEPEST = 100_000;

    final Program program;
    final Values values;
    final int[] frame;

    /** The number of successors so far. */
    int emitted;

    private final Interpreter interpreter;
    private final int size;
    private BooleanSupplier listener = () -> true;
    private int depth;
    private int action;

    /** Why the last argument that has no value has failed. */
    private @Nullable Failure deferred;

    Machine(Program program, Values values, int[] frame) {
        this.program = program;
        this.values = values;
        this.frame = frame;
        size = program.variables.size();
        interpreter = new Interpreter(this);
    }

    /** Evaluates one of the program's terms. */
    public int run(int root) {
        return evaluate(program.roots[root]);
    }

    public boolean holds(int root) {
        return values.isTrue(run(root));
    }

    /** Sets who is told about each successor, which is then in the frame. It returns whether to go on. */
    public void onSuccessor(BooleanSupplier value) {
        listener = value;
    }

    /** Sets the current state, and empties the next one. */
    public void setState(int[] states, int start, int level) {
        System.arraycopy(states, start, frame, 0, size);
        frame[size] = Values.small(level);
        Arrays.fill(frame, size + 1, 2 * size + 1, 0);
        frame[2 * size + 1] = Values.small(level + 1);
        // The cells of the step follow those of the state.
        Arrays.fill(frame, program.stateCells.cells(), program.stepCells.end(), 0);
    }

    /** Sets the next state. See {@link Variables#changed} for the mask. */
    public void setNext(int[] states, int start, int changed) {
        System.arraycopy(states, start, frame, size + 1, size);
        beginStep(changed);
    }

    /** Says that the next state in the frame is complete. */
    public void beginStep(int changed) {
        frame[2 * size + 2] = Values.small(changed);
        empty(program.stepCells);
    }

    public int now(int variable) {
        return frame[variable];
    }

    /** A variable of the next state; 0 if it has no value. */
    public int next(int variable) {
        return frame[size + 1 + variable];
    }

    /** The number that the last successor was {@linkplain Term#emit reported} with. */
    public int action() {
        return action;
    }

    /** Gives a variable of the next state another form of the same value. */
    public void settle(int variable, int value) {
        frame[size + 1 + variable] = value;
    }

    /** Copies the next state into an array. */
    public void copyNext(int[] states, int start) {
        System.arraycopy(frame, size + 1, states, start, size);
    }

    /** Gives a value to a slot that the program reads but does not bind. Outer slots must be set before inner ones. */
    public void bind(Slot slot, int value) {
        int index = program.indexOf(slot);
        if (index >= 0) {
            frame[index] = value;
            empty(slot.index >= 0 ? Region.NONE : program.regionOf(slot));
        }
    }

    /** Forgets all values, after a collection of the heap or an evaluation that has not ended. */
    public void reset() {
        Arrays.fill(frame, 0);
        depth = 0;
        deferred = null;
    }

    private int evaluate(Node entry) {
        Compiled compiled = program.compiled();
        return compiled == null ? interpreter.enter(entry) : compiled.run(this, values, frame, entry.method);
    }

    /** Empties the cells of a region. */
    void empty(Region region) {
        for (int i = region.cells(); i < region.end(); i++) {
            frame[i] = 0;
        }
    }

    int emit(int number) {
        action = number;
        emitted++;
        return Values.bool(listener.getAsBoolean());
    }

    /** Notes an action if there are more successors than before it ran. */
    void cover(int action, int emittedBefore) {
        if (emitted != emittedBefore && !program.covered[action]) {
            program.covered[action] = true;
        }
    }

    /** Calls a routine with the arguments that are on the stack from {@code start} on. */
    int call(Callee callee, int start) {
        if (depth == DEEPEST) {
            throw tooDeep();
        }
        int top = values.height();
        for (Region region : callee.saved) {
            for (int i = region.start(); i < region.end(); i++) {
                values.push(frame[i]);
            }
        }
        for (int i = start; i < top; i++) {
            frame[callee.parameters.start() + i - start] = values.pushed(i);
        }
        empty(callee.parameters);
        depth++;
        try {
            return evaluate(callee.body());
        } finally {
            depth--;
            for (Region region : callee.saved) {
                for (int i = region.start(); i < region.end(); i++) {
                    frame[i] = values.pushed(top++);
                }
            }
            values.popTo(start);
        }
    }

    public static Failure tooDeep() {
        return new Failure(Failure.Cause.DEPTH, () -> "a recursion does not end, or is too deep");
    }

    /** The same for a host. */
    int host(Host host, int start) {
        int[] arguments = new int[values.height() - start];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = values.pushed(start + i);
        }
        values.popTo(start);
        return host.call(values, arguments);
    }

    /** Keeps the failure of an argument until the argument is used, and returns no value. */
    int defer(Failure failure, int height) {
        if (failure.cause() == Failure.Cause.DEPTH) {
            // Otherwise a recursion without end could take exponential time.
            throw failure;
        }
        deferred = failure;
        values.popTo(height);
        return 0;
    }

    /** The failure for reading an empty slot. */
    Failure missing(Slot slot) {
        boolean isInitial = slot.index >= 0 && frame[size] == Values.small(0);
        String prime = slot.kind == Slot.Kind.OPEN && !isInitial ? "'" : "";
        return slot.kind == Slot.Kind.ARGUMENT && deferred != null
                ? deferred
                : Failure.error(slot.name + prime + " is read before it has a value");
    }

    Failure noChoice(int set) {
        return values.failure("no element satisfies the condition of a CHOOSE, in %s", set);
    }
}
