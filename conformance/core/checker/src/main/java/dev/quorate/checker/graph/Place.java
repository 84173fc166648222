package dev.quorate.checker.graph;

import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.value.Value;

/**
 * A place in a state graph: a state, or a step from there.
 *
 * @param state the fingerprint that the search has given to the state
 * @param event the fingerprint of the step's event; 0 for the state itself
 */
public record Place(long state, long event) {
    /** No path leads here. */
    public static final Place NOWHERE = new Place(0, 0);

    /** A state. */
    public static Place of(long state) {
        return new Place(state, 0);
    }

    /** The first step with this event from a state. */
    public static Place of(long state, Value event) {
        return new Place(state, Fingerprint.of(event));
    }
}
