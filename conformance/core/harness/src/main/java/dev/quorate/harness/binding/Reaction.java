package dev.quorate.harness.binding;

import dev.quorate.core.NodeId;
import java.util.Optional;
import java.util.Set;

/**
 * What the code of a node does in an event.
 *
 * @param sent the messages that the node sends
 * @param traffic the effect on the network
 * @param answer the answer to a client of a register
 */
public record Reaction<S, E, M>(
        Choice.AtNode<E, M> choice,
        S before,
        S after,
        Set<M> sent,
        NetworkEffect<NodeId, M> traffic,
        Optional<ClientService.Answer> answer) {
    /** Whether anybody can notice it. If not, the node refuses the event, as a follower refuses a request. */
    public boolean hasEffect() {
        return !sent.isEmpty() || traffic.hangsUp() || answer.isPresent() || !after.equals(before);
    }
}
