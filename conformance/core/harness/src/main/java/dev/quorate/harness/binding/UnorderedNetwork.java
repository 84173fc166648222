package dev.quorate.harness.binding;

import dev.quorate.harness.binding.Network.Incident;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * A network that may lose, duplicate and reorder messages. It is a set: a message stays in it after it was received,
 * until it is lost.
 *
 * @param messages the messages, in the order in which each was first sent
 */
public record UnorderedNetwork<N, M>(Set<M> messages) implements Network<N, M> {
    public UnorderedNetwork {
        messages = Collections.unmodifiableSet(messages);
    }

    /** A network without messages. */
    public static <N, M> UnorderedNetwork<N, M> empty() {
        return new UnorderedNetwork<>(Set.of());
    }

    @Override
    public List<M> arriving() {
        return List.copyOf(messages);
    }

    @Override
    public boolean delivers(AddressedMessage<N, M> letter) {
        return messages.contains(letter.message());
    }

    @Override
    public UnorderedNetwork<N, M> after(NetworkEffect<N, M> step) {
        if (step.received().isPresent() && !delivers(step.received().get())) {
            throw new IllegalArgumentException(
                    "not in the network: " + step.received().get());
        }
        Set<M> after = new LinkedHashSet<>(messages);
        step.sent().forEach(letter -> after.add(letter.message()));
        return new UnorderedNetwork<>(after);
    }

    @Override
    public List<Incident<N, M>> incidents() {
        List<Incident<N, M>> losses = new ArrayList<>();
        messages.forEach(message -> losses.add(new Loss<>(message)));
        return losses;
    }

    @Override
    public UnorderedNetwork<N, M> after(Incident<N, M> incident) {
        Set<M> after = new LinkedHashSet<>(messages);
        if (!(incident instanceof Loss<N, M> loss) || !after.remove(loss.message())) {
            throw new IllegalArgumentException("there is no such message to lose: " + incident);
        }
        return new UnorderedNetwork<>(after);
    }

    @Override
    public <O, L> UnorderedNetwork<O, L> map(Function<N, O> nodes, Function<M, L> to) {
        Set<L> mapped = new LinkedHashSet<>();
        messages.forEach(message -> mapped.add(to.apply(message)));
        return new UnorderedNetwork<>(mapped);
    }
}
