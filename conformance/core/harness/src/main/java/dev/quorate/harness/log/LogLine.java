package dev.quorate.harness.log;

import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** A line of a log, after the header. In its values, node names and commands are strings instead of model values. */
public sealed interface LogLine {
    /** The position in the log. */
    Place place();

    /** A line of a file, counted from 1. */
    record Place(Path file, long line) {
        @Override
        public String toString() {
            return file + ":" + line;
        }
    }

    /**
     * A cluster starts.
     *
     * @param states the initial states of some or all nodes
     */
    record Init(Place place, Map<NodeId, Value> states) implements LogLine {}

    /**
     * An event at a node.
     *
     * @param event the spec's event record
     * @param change the node's new state
     * @param sent the set of messages that were sent
     * @param clock the vector clock; empty if the log has none
     */
    record Event(Place place, NodeId node, Value event, StateChange change, Value sent, Map<NodeId, Long> clock)
            implements LogLine {
        /** The name of the event, such as Timeout. */
        public String type() {
            return ((Value.Rec) event).fields().get("type") instanceof Value.Str type ? type.value() : "event";
        }

        /** The message that the event receives, which is one of its arguments. */
        public Optional<Value> message() {
            return Optional.ofNullable(((Value.Rec) event).fields().get("message"));
        }
    }
}
