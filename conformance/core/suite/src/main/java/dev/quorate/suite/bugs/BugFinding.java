package dev.quorate.suite.bugs;

import java.util.List;

/**
 * How a layer found a bug.
 *
 * @param where the model, the trace or the simulation
 * @param what what was wrong there: a property, or the event and the field that differ
 * @param details the whole failure, if the layer has one; it is not recorded
 */
public record BugFinding(Layer layer, String where, String what, List<String> details) {
    public BugFinding(Layer layer, String where, String what) {
        this(layer, where, what, List.of());
    }
}
