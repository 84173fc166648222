package dev.quorate.replication.majority;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of one node: the spec's {@code nodes[n]}. The node stores a value, and handles one client operation at a
 * time. {@code value}, {@code taken} and {@code operation} are durable: they must be on disk before the messages of a
 * step are sent.
 *
 * @param value the stored value
 * @param taken for each node, the number of its latest write that this node has accepted
 * @param operation the number of the node's latest operation
 * @param phase the phase of that operation
 * @param request the value to write; empty for a read
 * @param heard the answers to that operation, in the order in which they arrived
 */
public record Node(
        Optional<Command> value,
        Map<NodeId, Integer> taken,
        int operation,
        Phase phase,
        Optional<Command> request,
        List<Heard> heard) {
    public Node {
        taken = Map.copyOf(taken);
        heard = List.copyOf(heard);
    }

    Node withValue(Command stored, Map<NodeId, Integer> newest) {
        return new Node(Optional.of(stored), newest, operation, phase, request, heard);
    }

    Node withHeard(List<Heard> answers, Phase next) {
        return new Node(value, taken, operation, next, request, answers);
    }
}
