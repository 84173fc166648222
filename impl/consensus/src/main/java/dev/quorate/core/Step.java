package dev.quorate.core;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;

/**
 * The result of one event at one node: the node's next state and the messages to send.
 *
 * <p>The caller must write the durable part of {@code state} to disk before it sends any of {@code messages}. The
 * durable part is what the spec's {@code Restart} keeps. If the node crashes in between, it has taken the step and lost
 * the messages, which every protocol must tolerate anyway.
 *
 * @param <S> the state of a node
 * @param <M> the messages between nodes
 */
public record Step<S, M>(S state, Set<M> messages) {
    public Step {
        // Keeps the order in which the protocol lists the messages, so that equal runs produce equal bytes. A single
        // message is not hashed, because it may contain a long batch of entries.
        messages =
                messages.size() < 2 ? Set.copyOf(messages) : Collections.unmodifiableSet(new LinkedHashSet<>(messages));
    }

    /** A step that sends nothing. */
    public static <S, M> Step<S, M> to(S state) {
        return new Step<>(state, Set.of());
    }

    /** A step that sends one message. */
    public static <S, M> Step<S, M> sending(S state, M message) {
        return new Step<>(state, Set.of(message));
    }

    /** A step that sends one message to each of these nodes: the spec's <code>{Message(p) : p \in receivers}</code>. */
    public static <S, M> Step<S, M> toEach(S state, Set<NodeId> receivers, Function<NodeId, M> message) {
        Set<M> messages = new LinkedHashSet<>();
        receivers.forEach(p -> messages.add(message.apply(p)));
        return new Step<>(state, messages);
    }
}
