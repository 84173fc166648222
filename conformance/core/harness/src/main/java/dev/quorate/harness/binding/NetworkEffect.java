package dev.quorate.harness.binding;

import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The effect of one step on the network. The parts happen in the order of the parameters.
 *
 * @param <N> the type of a node
 * @param <M> the type of a message
 * @param node the node that takes the step
 * @param received the message that it receives, if there is one
 * @param hangsUp whether the node then closes its channels
 * @param sent the messages that it then sends, in order. A message to several nodes occurs once for each.
 */
public record NetworkEffect<N, M>(
        N node, Optional<AddressedMessage<N, M>> received, boolean hangsUp, List<AddressedMessage<N, M>> sent) {
    public NetworkEffect {
        sent = List.copyOf(sent);
    }

    /** The effect of a step in a cluster. */
    public static <S, E, M> NetworkEffect<NodeId, M> of(
            Binding<S, E, M> binding, NodeId node, Optional<M> received, S before, E event, Step<S, M> step) {
        Optional<ChannelRules<S, M>> connections = binding.connections();
        List<AddressedMessage<NodeId, M>> sent = new ArrayList<>(step.messages().size());
        for (M message : step.messages()) {
            ChannelRules.Opening opening =
                    connections.map(each -> each.opening(message)).orElse(ChannelRules.Opening.NOTHING);
            // Sort the receivers: a set has no defined order, and equal seeds must give identical runs.
            for (NodeId to : new TreeSet<>(binding.to(message))) {
                sent.add(new AddressedMessage<>(node, to, message, opening));
            }
        }
        return new NetworkEffect<>(
                node,
                received.map(message -> new AddressedMessage<>(binding.from(message), node, message)),
                connections.isPresent() && connections.get().hangsUp(before, event, step.state()),
                sent);
    }

    /** Converts the nodes and the messages. */
    public <O, L> NetworkEffect<O, L> map(Function<N, O> nodes, Function<M, L> messages) {
        return new NetworkEffect<>(
                nodes.apply(node),
                received.map(letter -> letter.map(nodes, messages)),
                hangsUp,
                sent.stream().map(letter -> letter.map(nodes, messages)).toList());
    }

    /**
     * Whether both effects change every network in the same way. The order of messages to different nodes does not
     * matter.
     */
    public boolean isLike(NetworkEffect<N, M> other) {
        return node.equals(other.node)
                && received.equals(other.received)
                && hangsUp == other.hangsUp
                && byReceiver().equals(other.byReceiver());
    }

    private Map<N, List<AddressedMessage<N, M>>> byReceiver() {
        Map<N, List<AddressedMessage<N, M>>> letters = new LinkedHashMap<>();
        sent.forEach(letter ->
                letters.computeIfAbsent(letter.to(), to -> new ArrayList<>()).add(letter));
        return letters;
    }
}
