package dev.quorate.harness.binding;

import dev.quorate.core.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The messages of a {@link Cluster} that are on their way.
 *
 * @param network the spec's variable. If it is a set, it keeps a message that has arrived, because a copy may follow
 * @param pool the messages of such a set that have not arrived yet, once for each time that they were sent
 * @param late the messages that let all others go first
 */
public record Transit<M>(
        Network<NodeId, M> network, List<AddressedMessage<NodeId, M>> pool, Set<AddressedMessage<NodeId, M>> late) {
    /** The messages that have not arrived yet. Those between the same nodes are in the order of sending. */
    public List<AddressedMessage<NodeId, M>> letters() {
        if (!(network instanceof FifoNetwork<NodeId, M> channels)) {
            return pool;
        }
        List<AddressedMessage<NodeId, M>> all = new ArrayList<>();
        channels.open()
                .forEach((channel, sequence) -> sequence.forEach(
                        message -> all.add(new AddressedMessage<>(channel.from(), channel.to(), message))));
        return all;
    }

    /** The messages after a step that leads to this network. */
    public Transit<M> after(NetworkEffect<NodeId, M> step, Network<NodeId, M> then) {
        List<AddressedMessage<NodeId, M>> left = new ArrayList<>(pool);
        Set<AddressedMessage<NodeId, M>> stillLate = new HashSet<>(late);
        step.received().ifPresent(letter -> {
            left.remove(letter);
            stillLate.remove(letter);
        });
        if (then instanceof UnorderedNetwork) {
            left.addAll(step.sent());
        }
        return new Transit<>(then, left, stillLate);
    }

    /** The messages after the network has changed in another way. Those that it no longer has are lost. */
    public Transit<M> with(Network<NodeId, M> then) {
        return new Transit<>(then, pool.stream().filter(then::delivers).toList(), late);
    }

    /** Adds a copy of a message that is in a set. */
    public Transit<M> with(AddressedMessage<NodeId, M> letter) {
        List<AddressedMessage<NodeId, M>> more = new ArrayList<>(pool);
        more.add(letter);
        return new Transit<>(network, more, late);
    }

    /** Loses a copy of a message. The spec's set keeps the message, which makes no difference if it never arrives. */
    public Transit<M> without(AddressedMessage<NodeId, M> letter) {
        List<AddressedMessage<NodeId, M>> fewer = new ArrayList<>(pool);
        fewer.remove(letter);
        return new Transit<>(network, fewer, late);
    }

    /** Loses these messages of a set. A message that is lost is no longer late, in case it is sent again. */
    Transit<M> losing(Predicate<AddressedMessage<NodeId, M>> isLost) {
        Transit<M> rest =
                new Transit<>(network, pool.stream().filter(isLost.negate()).toList(), new HashSet<>(late));
        rest.late.removeIf(letter -> !rest.letters().contains(letter));
        return rest;
    }

    Transit<M> delaying(AddressedMessage<NodeId, M> letter) {
        Set<AddressedMessage<NodeId, M>> more = new HashSet<>(late);
        more.add(letter);
        return new Transit<>(network, pool, more);
    }
}
