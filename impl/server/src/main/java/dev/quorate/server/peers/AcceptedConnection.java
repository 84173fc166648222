package dev.quorate.server.peers;

import dev.quorate.core.NodeId;
import dev.quorate.server.net.ConnectionErrors;
import dev.quorate.server.net.NettyChannels;
import dev.quorate.server.net.Printable;
import dev.quorate.server.net.ProtocolDetection;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** A connection that another node has opened. It begins with a {@link Hello} and our answer. Then the peer only sends. */
final class AcceptedConnection extends ChannelInboundHandlerAdapter {
    /**
     * How long a refused connection stays open, so that the other side can read the reason. If it were closed at once,
     * with unread bytes, the other side would only see a reset.
     */
    private static final long LINGER_NANOS = 500_000_000;

    private final Transport transport;
    private final Heartbeat heartbeat;
    private final FrameDecoder decoder = new FrameDecoder(Frame.HANDSHAKE_BYTES);
    private final String address;

    /** Empty during the handshake. */
    private Optional<Incoming> incoming = Optional.empty();

    private String peer = "";
    private String reason = "the peer closed it";
    private boolean hasSaidHello;
    private boolean isRefused;

    private AcceptedConnection(Transport transport, Channel channel) {
        this.transport = transport;
        heartbeat = new Heartbeat(transport.config.limits());
        address = Printable.address(channel.remoteAddress());
    }

    /** Sets up a connection: TLS if it is configured, heartbeats, frames, and the handshake. */
    static void begin(Transport transport, Channel channel, Consumer<Channel> grpc) {
        TransportLimits limits = transport.config.limits();
        transport.counters.handshakes.add(channel);
        if (transport.counters.handshakes.size() > limits.handshakes()) {
            // Not the new one: idle connections would keep all peers out.
            Channel oldest = transport.counters.handshakes.remove();
            oldest.pipeline().fireExceptionCaught(new IOException("too many others are in their handshake"));
            NettyChannels.abort(oldest);
        }
        transport.tls.ifPresent(tls -> channel.pipeline().addLast(tls.acceptor(channel, limits.handshake())));
        AcceptedConnection connection = new AcceptedConnection(transport, channel);
        channel.pipeline().addLast(new ProtocolDetection(grpc), connection.heartbeat, connection.decoder, connection);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        transport.counters.handshakes.remove(context.channel());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws RefusedException {
        Frame frame = (Frame) message;
        if (incoming.isEmpty()) {
            frame.expect(FrameType.HELLO);
            admit(context, Hello.decode(frame.payload()));
        } else if (frame.type() != FrameType.PING) {
            frame.expect(FrameType.DATA);
            transport.counters.received(frame.payload().length);
            incoming.get().deliver(context.channel(), frame.payload());
        }
    }

    /** Moves the connection of a peer from the port's thread to the transport's. */
    private void admit(ChannelHandlerContext context, Hello hello) throws RefusedException {
        if (hasSaidHello) {
            throw new RefusedException(Refusal.Reason.MALFORMED, "a second hello");
        }
        hasSaidHello = true;
        Admission.check(transport.config, hello, context.channel());
        peerOf(hello);

        // Nothing on the old thread may touch the connection afterwards.
        transport.counters.handshakes.remove(context.channel());
        heartbeat.stop();
        NettyChannels.move(context.channel(), transport.thread(), () -> {
            try {
                if (!isRefused && context.channel().isActive()) {
                    welcome(context, hello);
                }
            } catch (RefusedException | RuntimeException e) {
                exceptionCaught(context, e);
            }
        });
    }

    private Incoming peerOf(Hello hello) throws RefusedException {
        NodeId node = new NodeId(hello.from());
        RefusedException.throwIf(transport.handler.introduced(node, hello.introduction()));
        Incoming known = transport.incoming.get(node);
        if (known == null) {
            throw Admission.unknown(hello.from(), transport.incoming.keySet());
        }
        return known;
    }

    private void welcome(ChannelHandlerContext context, Hello hello) throws RefusedException {
        Transport.Config here = transport.config;
        // The node may have been replaced meanwhile. If it is replaced from now on, this connection is reset.
        Incoming known = peerOf(hello);
        RefusedException.throwIf(known.claim(context.channel(), heartbeat, hello.instance()));

        incoming = Optional.of(known);
        peer = "node " + hello.from() + " at " + address;
        transport.log.info("peer came", "accepted a connection from " + peer);
        int frameBytes = here.limits().peerFrameBytes();
        new Welcome(here.self(), frameBytes, transport.handler.introduction())
                .frame()
                .send(context);
        decoder.limit(frameBytes);
        heartbeat.start();
        transport.link(new NodeId(hello.from())).ifPresent(PeerLink::hurry);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
            exceptionCaught(context, handshake.cause());
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        decoder.stop();
        if (incoming.isPresent()) {
            end(context, cause);
        } else if (!isRefused) {
            refuse(context, cause);
        }
    }

    private void refuse(ChannelHandlerContext context, Throwable cause) {
        isRefused = true;
        transport.counters.refused.increment();
        if (cause instanceof RefusedException refused) {
            Refusal refusal = refused.refusal();
            transport.log.warn(refusal.reason().name(), "refused a connection from " + address + ": " + refusal.text());
            refusal.frame().send(context);
            NettyChannels.later(context.executor(), () -> NettyChannels.close(context), LINGER_NANOS);
        } else {
            String why = ConnectionErrors.of(cause, transport.tls);
            transport.log.warn("handshake", "handshake with " + address + " failed: " + why);
            NettyChannels.close(context);
        }
    }

    /** Closes an established connection, and tells the other side why if it is to blame. */
    private void end(ChannelHandlerContext context, Throwable cause) {
        reason = ConnectionErrors.of(cause);
        if (cause instanceof RefusedException refused) {
            // The other side may find the connection closed first.
            refused.refusal().frame().send(context);
        } else if (ConnectionErrors.isFault(cause)) {
            transport.log.error("fault", "unexpected exception while handling a payload from " + peer, cause);
        }
        NettyChannels.close(context);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (incoming.isPresent()) {
            incoming.get().gone(context.channel());
            transport.log.info("peer gone", "lost the connection from " + peer + ": " + reason);
        }
    }
}
