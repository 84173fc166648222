package dev.quorate.harness.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.harness.binding.AddressedMessage;
import dev.quorate.harness.binding.ChannelRules;
import dev.quorate.harness.binding.NetworkEffect;
import dev.quorate.harness.simulation.Profile.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests what the simulated network does to messages. */
class SimulatedLinksTest {
    private static final int MESSAGES = 200;

    private Environment environment;
    private final List<Integer> arrived = new ArrayList<>();
    private final boolean[] down = new boolean[2];

    @Test
    void fifoChannelsDeliverInOrderAndOnce() {
        FifoTransport<Integer> links = connected(Profile.LOSSY);
        send(links, 0, 1, 0, ChannelRules.Opening.CONNECTION);
        IntStream.range(1, MESSAGES).forEach(i -> send(links, 0, 1, i, ChannelRules.Opening.NOTHING));
        arrive();
        assertEquals(IntStream.range(0, MESSAGES).boxed().toList(), arrived);
    }

    @Test
    void anUnreliableNetworkReordersAndDuplicatesMessages() {
        SimulatedLinks<Integer> links = datagrams(Profile.LOSSY.with(Setting.LOSS, 0));
        IntStream.range(0, MESSAGES).forEach(i -> send(links, 0, 1, i, ChannelRules.Opening.NOTHING));
        arrive();
        assertTrue(arrived.size() > MESSAGES, "some arrive twice");
        assertNotEquals(arrived.stream().sorted().toList(), arrived, "some are overtaken");
    }

    @Test
    void aBrokenConnectionLosesAllMessagesUntilANewOneOpens() {
        FifoTransport<Integer> links = connected(Profile.CALM);
        send(links, 0, 1, 0, ChannelRules.Opening.CONNECTION);
        send(links, 1, 0, 1, ChannelRules.Opening.CHANNEL);
        links.disconnect(0, 1);
        send(links, 0, 1, 2, ChannelRules.Opening.NOTHING);
        send(links, 1, 0, 3, ChannelRules.Opening.NOTHING);
        send(links, 0, 1, 4, ChannelRules.Opening.CONNECTION);
        send(links, 0, 1, 5, ChannelRules.Opening.NOTHING);
        arrive();
        assertEquals(List.of(4, 5), arrived);
    }

    @Test
    void aNewConnectionClosesTheReturnChannel() {
        FifoTransport<Integer> links = connected(Profile.CALM);
        send(links, 0, 1, 0, ChannelRules.Opening.CONNECTION);
        send(links, 1, 0, 1, ChannelRules.Opening.CHANNEL);
        send(links, 0, 1, 2, ChannelRules.Opening.CONNECTION);
        send(links, 1, 0, 3, ChannelRules.Opening.NOTHING);
        arrive();
        assertEquals(List.of(2), arrived);
    }

    @Test
    void aNodeThatHangsUpNeitherSendsNorReceives() {
        FifoTransport<Integer> links = connected(Profile.CALM);
        send(links, 0, 1, 0, ChannelRules.Opening.CONNECTION);
        send(links, 1, 0, 1, ChannelRules.Opening.CHANNEL);
        links.step(new NetworkEffect<>(1, Optional.empty(), true, List.of()), this::arrived);
        arrive();
        assertEquals(List.of(), arrived);
    }

    @Test
    void aNodeThatIsDownOrCutOffCannotBeConnectedTo() {
        FifoTransport<Integer> links = connected(Profile.CALM.with(Setting.PARTIAL, 1));
        down[1] = true;
        send(links, 0, 1, 0, ChannelRules.Opening.CONNECTION);
        down[1] = false;
        send(links, 0, 1, 1, ChannelRules.Opening.NOTHING);
        links.part();
        send(links, 0, 1, 2, ChannelRules.Opening.CONNECTION);
        links.heal();
        send(links, 0, 1, 3, ChannelRules.Opening.NOTHING);
        arrive();
        assertEquals(List.of(), arrived);
    }

    @Test
    void aPartitionBlocksMessagesUntilItHeals() {
        SimulatedLinks<Integer> links = datagrams(Profile.CALM.with(Setting.PARTIAL, 1));
        links.part();
        send(links, 0, 1, 0, ChannelRules.Opening.NOTHING);
        arrive();
        assertEquals(List.of(), arrived);
        links.heal();
        send(links, 0, 1, 1, ChannelRules.Opening.NOTHING);
        arrive();
        assertEquals(List.of(1), arrived);
    }

    @Test
    void aRequestThatIsPassedOnMeetsPartitionsAndLossesToo() {
        SimulatedLinks<Integer> links = datagrams(Profile.CALM.with(Setting.PARTIAL, 1));
        links.part();
        assertFalse(links.connects(0, 1));
        links.heal();
        assertTrue(links.connects(0, 1));
        assertFalse(datagrams(Profile.CALM.with(Setting.LOSS, 1)).connects(0, 1));
    }

    private void send(SimulatedLinks<Integer> links, int from, int to, int message, ChannelRules.Opening opening) {
        links.step(
                new NetworkEffect<>(
                        from, Optional.empty(), false, List.of(new AddressedMessage<>(from, to, message, opening))),
                this::arrived);
    }

    private void arrived(int node, int message) {
        arrived.add(message);
    }

    private void arrive() {
        while (environment.agenda.next()) {
            // Continue until no message is in transit.
        }
    }

    private FifoTransport<Integer> connected(Profile profile) {
        environment = new Environment(profile, new Statistics());
        return new FifoTransport<>(new boolean[2], node -> down[node], environment, new SplittableRandom(1));
    }

    private SimulatedLinks<Integer> datagrams(Profile profile) {
        environment = new Environment(profile, new Statistics());
        return new DatagramTransport<>(new boolean[2], environment, new SplittableRandom(1));
    }
}
