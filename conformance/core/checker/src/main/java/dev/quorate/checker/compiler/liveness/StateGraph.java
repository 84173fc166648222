package dev.quorate.checker.compiler.liveness;

import dev.quorate.checker.compiler.code.Machine;

/** States and steps, by number. The initial states come first. Each state can also stutter, which is no listed step. */
public interface StateGraph {
    /** The number of the stuttering step of any state. */
    int STUTTER = -1;

    int size();

    int initialStates();

    /** The steps of a state are those from here to the first one of the next state. */
    int firstStep(int state);

    int target(int step);

    /** Makes this the current state of a machine. */
    void loadState(Machine machine, int state);

    /** Makes the target of one of that state's steps the next state. */
    void loadStep(Machine machine, int state, int step);
}
