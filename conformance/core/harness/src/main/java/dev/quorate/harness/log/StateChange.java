package dev.quorate.harness.log;

import dev.quorate.checker.value.Value;
import java.util.List;
import java.util.Map;

/** How an event changes the state of its node, or a field of that state. */
public sealed interface StateChange {
    /** The complete new value. */
    record To(Value value) implements StateChange {}

    /** Some fields of a record have changed. */
    record Within(Map<String, StateChange> fields) implements StateChange {}

    /** A sequence keeps its first {@code keep} elements, followed by new ones. */
    record Extended(int keep, List<Value> append) implements StateChange {}
}
