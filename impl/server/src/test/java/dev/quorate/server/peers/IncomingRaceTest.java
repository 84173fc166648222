package dev.quorate.server.peers;

import dev.quorate.core.NodeId;
import dev.quorate.server.Races;
import io.netty.channel.Channel;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.lincheck.datastructures.BooleanGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two connections of one peer have different threads. Zab relies on the order of their payloads. */
@Tag("races")
@Tag("full")
@Param(name = "first", gen = BooleanGen.class)
public class IncomingRaceTest {
    private final List<String> heard = new ArrayList<>();
    private final Channel[] channels = {channel(), channel()};

    private final Incoming incoming = new Incoming(new NodeId("2"), new Transport.Handler() {
        @Override
        public void received(NodeId from, byte[] payload) {
            heard.add("payload " + payload.length);
        }

        @Override
        public void streamOpened(NodeId from) {
            heard.add("opened");
        }

        @Override
        public void streamClosed(NodeId from) {
            heard.add("closed");
        }

        @Override
        public void connected(NodeId peer) {}

        @Override
        public void disconnected(NodeId peer) {}
    });

    /** A channel that does nothing. Only Lincheck calls {@code equals}. */
    private static Channel channel() {
        return (Channel) Proxy.newProxyInstance(
                Channel.class.getClassLoader(),
                new Class<?>[] {Channel.class},
                (proxy, method, arguments) -> method.getName().equals("equals") ? (Object) false : null);
    }

    @Operation
    public void claim(boolean first) {
        incoming.claim(channels[first ? 0 : 1], null, 1);
    }

    @Operation
    public void deliver(boolean first) {
        incoming.deliver(channels[first ? 0 : 1], new byte[first ? 0 : 1]);
    }

    @Operation
    public void gone(boolean first) {
        incoming.gone(channels[first ? 0 : 1]);
    }

    @Operation
    public List<String> heard() {
        synchronized (incoming) {
            return new ArrayList<>(heard);
        }
    }

    @Test
    void aReplacedConnectionDeliversNothingMore() {
        Races.check(getClass());
    }
}
