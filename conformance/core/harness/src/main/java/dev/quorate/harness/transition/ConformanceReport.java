package dev.quorate.harness.transition;

import java.util.List;
import java.util.Map;

/**
 * The result of checking Java code against a model.
 *
 * @param edges the number of edges in the graph, all of which were compared with the code
 * @param environmentEdges how many of these edges change only the network
 * @param localTransitions the number of distinct pairs of a node's state and an event
 * @param boundaryTransitions how many further pairs lead outside the model's bounds
 * @param renamedTransitions how many were executed again with renamed nodes
 * @param localStates the number of distinct states of one node
 * @param disabledEvents the number of distinct pairs in which the spec does not enable the event, so the code must do
 *     nothing
 * @param severalOutcomes how many local transitions have several outcomes in the spec
 * @param uncheckedEdges the number of edges that could not be compared
 * @param byEvent the number of local transitions by event, such as {@code Receive RequestVote}
 * @param uncovered the actions and handlers of the code that the model never reaches
 * @param divergences the first difference for each kind and event; empty if the code conforms
 * @param divergenceCount the number of local transitions with a difference
 */
public record ConformanceReport(
        long edges,
        long environmentEdges,
        long localTransitions,
        long boundaryTransitions,
        long renamedTransitions,
        long localStates,
        long disabledEvents,
        long severalOutcomes,
        long uncheckedEdges,
        Map<String, Long> byEvent,
        List<String> uncovered,
        List<Divergence> divergences,
        long divergenceCount) {

    /** Whether the code does exactly what the spec does, everywhere in the model. */
    public boolean conforms() {
        return edges > 0 && uncheckedEdges == 0 && divergenceCount == 0 && uncovered.isEmpty();
    }
}
