package dev.quorate.harness.simulation;

import static dev.quorate.harness.simulation.Profile.Setting.DUPLICATION;

import dev.quorate.harness.binding.AddressedMessage;
import dev.quorate.harness.binding.NetworkEffect;
import java.util.SplittableRandom;

/** A network in which messages are independent: each one may be lost, duplicated or reordered. */
final class DatagramTransport<M> extends SimulatedLinks<M> {
    DatagramTransport(boolean[] slow, Environment environment, SplittableRandom random) {
        super(slow, environment, random);
    }

    @Override
    void step(NetworkEffect<Integer, M> traffic, Delivery<M> delivery) {
        traffic.sent().forEach(letter -> send(letter, delivery));
    }

    private void send(AddressedMessage<Integer, M> letter, Delivery<M> delivery) {
        environment.statistics.count("messages sent");
        do {
            if (isLost()) {
                environment.statistics.count("messages lost");
                return;
            }
            environment.agenda.in(delay(letter.to()), () -> {
                if (isCut(letter.from(), letter.to())) {
                    environment.statistics.count("messages cut off");
                } else {
                    delivery.arrives(letter.to(), letter.message());
                }
            });
        } while (isDuplicated());
    }

    private boolean isDuplicated() {
        boolean duplicated = chance(DUPLICATION);
        if (duplicated) {
            environment.statistics.count("messages doubled");
        }
        return duplicated;
    }

    @Override
    boolean connects(int from, int to) {
        return !isCut(from, to) && !isLost();
    }

    /** Messages in transit still arrive. The node may be stopped, or already running again. */
    @Override
    void stop(int node) {}
}
