package dev.quorate.server.peers;

import dev.quorate.server.net.ConnectionErrors;
import dev.quorate.server.net.NettyChannels;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.IOException;
import java.util.Optional;

/**
 * One attempt of a {@link PeerLink}. It sends a {@link Hello} and waits for the answer. After that, the peer sends nothing
 * except heartbeats.
 */
final class DialledConnection extends ChannelInboundHandlerAdapter {
    private final Transport transport;
    private final PeerLink link;
    private final Hello hello;
    private final Heartbeat heartbeat;
    private final FrameDecoder decoder = new FrameDecoder(Frame.HANDSHAKE_BYTES);
    private boolean isWelcome;
    private volatile Optional<Throwable> failure = Optional.empty();

    // Only the transport's thread writes these.
    private boolean isEstablished;
    private boolean hasEnded;

    DialledConnection(Transport transport, PeerLink link) {
        this.transport = transport;
        this.link = link;
        hello = transport.hello(link.peer);
        heartbeat = new Heartbeat(transport.config.limits());
    }

    void setUp(Channel channel) {
        transport.tls.ifPresent(tls -> channel.pipeline()
                .addLast(tls.dialler(channel, transport.config.limits().handshake())));
        channel.pipeline().addLast(heartbeat, decoder, this);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (transport.tls.isEmpty()) {
            hello.frame().send(context);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws RefusedException {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (handshake.isSuccess()) {
                Admission.checkCertificate(context.channel(), link.peer);
                hello.frame().send(context);
            } else {
                exceptionCaught(context, handshake.cause());
            }
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws RefusedException {
        Frame frame = (Frame) message;
        if (frame.type() == FrameType.REFUSAL) {
            Refusal refusal = Refusal.decode(frame.payload());
            transport.handler.refused(link.peer, refusal);
            throw new RefusedException(refusal);
        }
        frame.expect(isWelcome ? FrameType.PING : FrameType.WELCOME);
        if (!isWelcome) {
            Welcome welcome = Welcome.decode(frame.payload());
            Admission.checkNode(hello.to(), welcome.node());
            Admission.checkCertificate(context.channel(), link.peer);
            RefusedException.throwIf(transport.handler.introduced(link.peer, welcome.introduction()));
            isWelcome = true;
            decoder.limit(hello.frameBytes());
            heartbeat.stop();
            NettyChannels.move(context.channel(), transport.thread(), () -> establish(context, welcome));
        }
    }

    private void establish(ChannelHandlerContext context, Welcome welcome) {
        if (!context.channel().isActive()) {
            channelInactive(context);
            return;
        } else if (link.isClosed()) {
            NettyChannels.close(context);
            return;
        }
        // The node may have been replaced meanwhile.
        Optional<Refusal> refusal = transport.handler.introduced(link.peer, welcome.introduction());
        if (refusal.isPresent()) {
            exceptionCaught(context, new RefusedException(refusal.get()));
            return;
        }
        isEstablished = true;
        heartbeat.start();
        link.up(context.channel(), Math.min(hello.frameBytes(), welcome.frameBytes()));
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (isEstablished) {
            link.drain();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        failure = failure.or(() -> Optional.of(cause));
        decoder.stop();
        NettyChannels.close(context);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (!transport.thread().inEventLoop()) {
            transport.thread().execute(() -> channelInactive(context));
        } else if (!hasEnded) {
            hasEnded = true;
            tellLink();
        }
    }

    private void tellLink() {
        if (isEstablished) {
            link.down(failure.map(ConnectionErrors::of).orElse("the peer closed it"));
        } else {
            String hint =
                    transport.tls.isPresent() ? "" : "; perhaps it requires TLS, which is not configured on this side";
            link.failed(failure.orElse(
                    new IOException("the other side closed the connection during the handshake" + hint)));
        }
    }
}
