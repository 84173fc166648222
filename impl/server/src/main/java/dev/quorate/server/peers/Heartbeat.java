package dev.quorate.server.peers;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects dead connections. Each side sends pings, and closes a connection on which nothing has arrived for a while. Any
 * bytes count, not only whole frames, so a long frame on a slow line keeps the connection open. Before that, it limits the
 * time for the handshake.
 */
final class Heartbeat extends ChannelInboundHandlerAdapter {
    private final TransportLimits limits;

    @SuppressWarnings("NullAway.Init") // Set in channelActive.
    private ChannelHandlerContext context;

    private @Nullable Future<?> ticks;

    /** Counted in ticks, not by the clock: if this side was stopped for a while, that is not the other side's fault. */
    private volatile long silentNanos;

    Heartbeat(TransportLimits limits) {
        this.limits = limits;
    }

    @Override
    public void channelActive(ChannelHandlerContext active) {
        context = active;
        long millis = limits.handshake().toMillis();
        RefusedException late = new RefusedException(Refusal.Reason.TOO_SLOW, "no handshake within " + millis + " ms");
        ticks = context.executor().schedule(() -> context.fireExceptionCaught(late), millis, TimeUnit.MILLISECONDS);
        context.fireChannelActive();
    }

    /** Starts after the handshake. Called on the channel's thread. */
    void start() {
        stop();
        long period = limits.heartbeat().toNanos();
        ticks = context.executor().scheduleWithFixedDelay(this::tick, period, period, TimeUnit.NANOSECONDS);
    }

    /** Whether something has arrived recently, within half of the allowed silence. Any thread may ask. */
    boolean isFresh() {
        return silentNanos < limits.silence().toNanos() / 2;
    }

    @Override
    public void channelRead(ChannelHandlerContext reading, Object bytes) {
        silentNanos = 0;
        reading.fireChannelRead(bytes);
    }

    /** Netty removes the handlers of a connection that has ended. */
    @Override
    public void handlerRemoved(ChannelHandlerContext removed) {
        stop();
    }

    void stop() {
        if (ticks != null) {
            ticks.cancel(false);
        }
    }

    private void tick() {
        long silent = silentNanos + limits.heartbeat().toNanos();
        silentNanos = silent;
        if (silent > limits.silence().toNanos()) {
            context.fireExceptionCaught(new IOException(
                    "nothing received for " + limits.silence().toMillis() + " ms, not even a heartbeat"));
        } else if (context.channel().isWritable()) {
            // A writable channel has no half-written frame; see Outbox.drain.
            new Frame(FrameType.PING, Frame.EMPTY).send(context);
        }
    }
}
