package dev.quorate.harness.simulation;

import dev.quorate.harness.binding.AddressedMessage;
import dev.quorate.harness.binding.Channel;
import dev.quorate.harness.binding.FifoNetwork;
import dev.quorate.harness.binding.Network.Break;
import dev.quorate.harness.binding.Network.Incident;
import dev.quorate.harness.binding.NetworkEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * A network of FIFO channels. {@link FifoNetwork} has the rules; this class adds delays and broken connections.
 *
 * <p>A connection breaks at random moments, when it is cut in either direction, and when one of its nodes stops. A new
 * connection to a node that is down or cut off breaks at once. Single messages are neither lost nor duplicated.
 */
final class FifoTransport<M> extends SimulatedLinks<M> {
    private final IntPredicate isDown;
    private FifoNetwork<Integer, Parcel<M>> channels = FifoNetwork.closed();

    /** A message in transit. It has no equals method, because two equal messages are still two messages. */
    private static final class Parcel<M> {
        private final M message;
        private long arrival;

        Parcel(M message) {
            this.message = message;
        }
    }

    FifoTransport(boolean[] slow, IntPredicate isDown, Environment environment, SplittableRandom random) {
        super(slow, environment, random);
        this.isDown = isDown;
    }

    @Override
    void step(NetworkEffect<Integer, M> traffic, Delivery<M> delivery) {
        List<AddressedMessage<Integer, Parcel<M>>> sent = new ArrayList<>();
        for (AddressedMessage<Integer, M> letter : traffic.sent()) {
            sent.add(new AddressedMessage<>(
                    letter.from(), letter.to(), new Parcel<>(letter.message()), letter.opening()));
        }
        // The received message was already removed from its channel when it arrived.
        channels = channels.after(new NetworkEffect<>(traffic.node(), Optional.empty(), traffic.hangsUp(), sent));
        for (AddressedMessage<Integer, Parcel<M>> letter : sent) {
            environment.statistics.count("messages sent");
            post(letter, delivery);
        }
    }

    private void post(AddressedMessage<Integer, Parcel<M>> letter, Delivery<M> delivery) {
        int from = letter.from();
        int to = letter.to();
        List<Parcel<M>> sequence = channels.open().getOrDefault(letter.channel(), List.of());
        int place = sequence.indexOf(letter.message());
        if (place < 0) {
            environment.statistics.count("messages lost");
            return;
        }
        long earliest = place == 0 ? 0 : sequence.get(place - 1).arrival + 1;
        letter.message().arrival = Math.max(earliest, environment.now() + delay(to));
        environment.agenda.in(letter.message().arrival - environment.now(), () -> arrive(letter, delivery));
        if (isCut(from, to) || isCut(to, from) || isDown.test(to)) {
            disconnect(from, to);
        }
    }

    private void arrive(AddressedMessage<Integer, Parcel<M>> letter, Delivery<M> delivery) {
        if (channels.delivers(letter)) {
            channels = channels.after(new NetworkEffect<>(letter.to(), Optional.of(letter), false, List.of()));
            delivery.arrives(letter.to(), letter.message().message);
        } else {
            environment.statistics.count("messages lost");
        }
    }

    @Override
    boolean connects(int from, int to) {
        return channels.open().containsKey(new Channel<>(from, to));
    }

    /** Breaks the connection between two nodes, if there is one. */
    void disconnect(int one, int other) {
        breakWhere(broken -> List.of(broken.one(), broken.other()).containsAll(List.of(one, other)));
    }

    /** Breaks a random connection, if there is one. */
    void breakOne() {
        List<Incident<Integer, Parcel<M>>> breaks = channels.incidents();
        if (!breaks.isEmpty()) {
            breaks(breaks.get(random.nextInt(breaks.size())));
        }
    }

    @Override
    void stop(int node) {
        breakWhere(broken -> broken.one() == node || broken.other() == node);
    }

    @Override
    void cut(int one, int other, boolean oneWay) {
        super.cut(one, other, oneWay);
        disconnect(one, other);
    }

    private void breakWhere(Predicate<Break<Integer, Parcel<M>>> which) {
        for (Incident<Integer, Parcel<M>> incident : channels.incidents()) {
            if (incident instanceof Break<Integer, Parcel<M>> broken && which.test(broken)) {
                breaks(incident);
            }
        }
    }

    private void breaks(Incident<Integer, Parcel<M>> incident) {
        channels = channels.after(incident);
        environment.statistics.count("connections broken");
    }
}
