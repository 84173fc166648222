package dev.quorate.server.peers;

import static java.util.Objects.requireNonNull;

import dev.quorate.core.NodeId;
import dev.quorate.server.net.NettyChannels;
import dev.quorate.server.net.Printable;
import io.netty.channel.Channel;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the payloads of one peer, from one connection at a time. If the peer's process connects again, the newer
 * connection replaces the older one, which delivers nothing more. Another process with the same name is refused while
 * the first is alive. Connections may use different threads, but payloads are delivered one after the other.
 */
final class Incoming {
    private final NodeId peer;
    private final Transport.Handler handler;
    private @Nullable Channel current;
    private @Nullable Heartbeat heartbeat;
    private long instance;

    Incoming(NodeId peer, Transport.Handler handler) {
        this.peer = peer;
        this.handler = handler;
    }

    /** Makes this the peer's current connection, unless another process with its name is alive. */
    synchronized Optional<Refusal> claim(Channel channel, Heartbeat itsHeartbeat, long itsInstance) {
        if (current != null) {
            if (instance != itsInstance
                    && current.isActive()
                    && requireNonNull(heartbeat).isFresh()) {
                return Optional.of(new Refusal(
                        Refusal.Reason.DUPLICATE,
                        "another process is connected as node " + Printable.name(peer.name()) + " already, from "
                                + Printable.address(current.remoteAddress())));
            }
            reset();
        }
        current = channel;
        heartbeat = itsHeartbeat;
        instance = itsInstance;
        handler.streamOpened(peer);
        return Optional.empty();
    }

    /** Closes the connection. If the peer connects again, it has to introduce itself again. */
    synchronized void reset() {
        if (current != null) {
            Channel old = current;
            gone(old);
            NettyChannels.close(old);
        }
    }

    @SuppressWarnings("ReferenceEquality")
    synchronized void deliver(Channel channel, byte[] payload) {
        if (channel == current) {
            handler.received(peer, payload);
        }
    }

    @SuppressWarnings("ReferenceEquality")
    synchronized void gone(Channel channel) {
        if (channel == current) {
            current = null;
            handler.streamClosed(peer);
        }
    }
}
