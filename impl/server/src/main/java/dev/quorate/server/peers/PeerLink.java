package dev.quorate.server.peers;

import dev.quorate.core.NodeId;
import dev.quorate.server.net.ConnectionErrors;
import dev.quorate.server.net.NettyChannels;
import dev.quorate.server.net.Printable;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The outgoing connection to one peer. Connects again whenever it fails or ends, until it is closed. */
final class PeerLink {
    /** A name server may take seconds, for which the event loop must not wait. */
    private static final Executor RESOLVER =
            Executors.newCachedThreadPool(new DefaultThreadFactory("quorate-dns", true));

    final NodeId peer;
    private final Transport transport;
    private final EventLoop loop;
    private final Outbox outbox;
    private final Backoff backoff =
            new Backoff(Duration.ofMillis(50), Duration.ofSeconds(2), ThreadLocalRandom.current());

    private final AtomicBoolean unflushed = new AtomicBoolean();

    /** The addresses where the peer may be. They are tried in turn. */
    private volatile List<InetSocketAddress> addresses;

    // Only for the loop's thread.
    private int attempts;
    private String address = "";
    private Optional<Channel> channel = Optional.empty();
    private String lastFailure = "";
    private Optional<Future<?>> nextDial = Optional.empty();
    private boolean closed;

    PeerLink(Transport transport, NodeId peer, List<InetSocketAddress> addresses, EventLoop loop) {
        this.transport = transport;
        this.peer = peer;
        this.addresses = addresses;
        this.loop = loop;
        outbox = new Outbox(transport.config.limits().peerQueueBytes());
    }

    void start() {
        loop.execute(this::dial);
    }

    /** Uses other addresses from the next attempt on. */
    void moved(List<InetSocketAddress> to) {
        addresses = to;
    }

    /** Closes the connection, and connects again. */
    void reset() {
        loop.execute(() -> channel.ifPresent(NettyChannels::close));
    }

    /** Adds a payload to the queue. It is sent at the next {@link #flush} or earlier. */
    Outbox.Offer send(byte[] payload) {
        Outbox.Offer offer = outbox.offer(payload);
        transport.counters.offered(offer, payload.length);
        if (offer == Outbox.Offer.TAKEN) {
            unflushed.lazySet(true);
        } else if (offer == Outbox.Offer.TOO_LARGE) {
            transport.log.warn(
                    "too large",
                    "dropped a message of " + payload.length + " bytes to node " + peer + ": longer than it accepts");
        }
        return offer;
    }

    void flush() {
        if (unflushed.get() && unflushed.getAndSet(false)) {
            if (loop.inEventLoop()) {
                // The peer can begin while the turn goes on.
                drain();
            } else {
                loop.execute(this::drain);
            }
        }
    }

    /** Only for the loop's thread. */
    void drain() {
        channel.ifPresent(outbox::drain);
    }

    boolean isConnected() {
        return outbox.isOpen();
    }

    long queuedBytes() {
        return outbox.bytes();
    }

    void close() {
        loop.execute(() -> {
            closed = true;
            channel.ifPresent(NettyChannels::close);
        });
    }

    private void dial() {
        if (closed) {
            return;
        }
        List<InetSocketAddress> known = addresses;
        InetSocketAddress next = known.get(attempts % known.size());
        address = Printable.address(next);
        if (next.isUnresolved()) {
            var _ = CompletableFuture.supplyAsync(
                            () -> new InetSocketAddress(next.getHostString(), next.getPort()), RESOLVER)
                    .thenAcceptAsync(this::connect, loop);
        } else {
            connect(next);
        }
    }

    private void connect(InetSocketAddress next) {
        if (closed) {
            return;
        } else if (next.isUnresolved()) {
            failed(new UnknownHostException(next.getHostString()));
            return;
        }
        DialledConnection connection = new DialledConnection(transport, this);
        NettyChannels.connect(
                transport.port.thread(),
                next,
                transport.config.limits().handshake(),
                connection::setUp,
                cause -> loop.execute(() -> failed(cause)));
    }

    /** Only for the loop's thread. */
    boolean isClosed() {
        return closed;
    }

    /** The handshake has succeeded. */
    void up(Channel dialled, int frameBytes) {
        channel = Optional.of(dialled);
        backoff.reset();
        lastFailure = "";
        outbox.open(frameBytes);
        transport.log.info("link up", "connected to node " + peer + " at " + address);
        tell(transport.handler::connected);
    }

    /** The established connection has ended. */
    void down(String reason) {
        channel = Optional.empty();
        transport.counters.droppedAway.add(outbox.close());
        if (!closed) {
            transport.log.info("link down", "lost the connection to node " + peer + ": " + reason);
        }
        tell(transport.handler::disconnected);
        dialAgain();
    }

    /** Calls the handler. An exception in it must not end the link. */
    private void tell(Consumer<NodeId> listener) {
        try {
            listener.accept(peer);
        } catch (RuntimeException e) {
            transport.log.error("fault", "unexpected exception while reporting the connection to node " + peer, e);
        }
    }

    /** An attempt has failed. Logs that, unless it has the same reason as the last one. */
    void failed(Throwable cause) {
        attempts++;
        String reason = ConnectionErrors.of(cause, transport.tls);
        if (!closed && !reason.equals(lastFailure)) {
            lastFailure = reason;
            transport.log.warn(
                    "link failed",
                    "could not connect to node " + peer + " at " + address + ": " + reason + "; will keep trying");
        }
        dialAgain();
    }

    private void dialAgain() {
        if (!closed) {
            nextDial = Optional.of(loop.schedule(this::dial, backoff.next().toNanos(), TimeUnit.NANOSECONDS));
        }
    }

    /** The peer is back, so the next attempt need not wait. Only for the loop's thread. */
    void hurry() {
        if (nextDial.filter(waiting -> waiting.cancel(false)).isPresent()) {
            dial();
        }
    }
}
