package dev.quorate.checker.graph;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.quorate.checker.value.Value;
import java.util.List;
import java.util.Set;

/**
 * The behaviour of a spec in a model, reduced to local steps. A graph with millions of edges has only a few thousand of
 * them. All lists are in the order of the search, and each {@code from} is a state for a {@link Place}.
 *
 * @param initial the initial states of the nodes
 * @param steps the local steps, including those that lead outside the model's bounds
 * @param states the states of the nodes in the graph
 * @param arrivals the messages that are in the network while a node is in a certain state
 * @param sideEffects the changes of nodes at which the event does not happen. No code can make them
 * @param machineSteps the steps of a state machine; it has none of the other parts
 * @param edges the number of edges in the graph
 * @param environmentEdges how many of these edges change only the network
 */
public record SpecSteps(
        List<NodeState> initial,
        List<Step> steps,
        List<NodeState> states,
        List<Arrival> arrivals,
        List<SideEffect> sideEffects,
        List<MachineStep> machineSteps,
        long edges,
        long environmentEdges) {
    /** The steps of a state machine. */
    public static SpecSteps ofMachine(List<MachineStep> steps, long edges) {
        return new SpecSteps(List.of(), List.of(), List.of(), List.of(), List.of(), steps, edges, 0);
    }

    /** Says where a search finds the steps. */
    public enum Kind {
        /** In the variables {@code nodes}, {@code network} and {@code event}. */
        PROTOCOL,
        /** In the variable {@code event} alone. */
        MACHINE
    }

    /**
     * A node in a certain state.
     *
     * @param from the first state in the graph where this occurred
     */
    public record NodeState(Value node, Value state, long from) {}

    /** A message that may reach a node in a certain state, if it is addressed to that node. */
    public record Arrival(Value node, Value state, Value message, long from) {}

    /**
     * An event in one state of a node.
     *
     * @param before the node's state
     * @param event the event, which includes the node
     * @param outcomes the outcomes that the spec allows; the code must have one of them
     * @param isWithin whether an outcome is within the model's bounds
     * @param from the first state in the graph where this occurred
     */
    public record Step(Value before, Value event, List<Outcome> outcomes, boolean isWithin, long from) {}

    /** An event changes a node, although it happens elsewhere. */
    public record SideEffect(Value node, Value before, Value event, Value after, long from) {}

    /**
     * A step of a state machine.
     *
     * @param event holds what the code gets, and what it must compute
     * @param edges the number of edges with this event; 0 if only initial states have it
     */
    public record MachineStep(Value event, long edges, long from) {}

    /**
     * An outcome that the spec allows.
     *
     * @param after the new state of the node
     */
    public record Outcome(Value after, NetworkChange network) {}

    /** The effect of a step on the network. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.MINIMAL_CLASS)
    public sealed interface NetworkChange {
        /**
         * A set of messages gains and loses some.
         *
         * @param kept messages that are there before and after the step. If the source has only seen the two sets, it
         *     cannot tell whether the step sends them again
         */
        record Difference(Set<Value> added, Set<Value> removed, Set<Value> kept) implements NetworkChange {}

        /** A certain network changes from one value to another. */
        record Whole(Value before, Value after) implements NetworkChange {}
    }
}
