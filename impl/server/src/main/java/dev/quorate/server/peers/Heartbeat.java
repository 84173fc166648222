package dev.quorate.server.peers;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Detects dead connections. Each side sends a ping when it has sent nothing else for a while. It closes a connection on
 * which nothing has arrived for longer. Any bytes count, not only whole frames, so a long frame on a slow line keeps
 * the connection open. Before that, it limits the time for the handshake.
 */
final class Heartbeat extends ChannelDuplexHandler {
    private final TransportLimits limits;
    private ChannelHandlerContext context;
    private Future<?> ticks;
    private long lastTick;
    private volatile long lastHeard = System.nanoTime();
    private long lastSent = System.nanoTime();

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
        lastTick = System.nanoTime();
        lastHeard = lastTick;
        ticks = context.executor().scheduleAtFixedRate(this::tick, period, period, TimeUnit.NANOSECONDS);
    }

    /** Whether something has arrived recently, within half of the allowed silence. Any thread may ask. */
    boolean isFresh() {
        return System.nanoTime() - lastHeard < limits.silence().toNanos() / 2;
    }

    @Override
    public void channelRead(ChannelHandlerContext reading, Object bytes) {
        lastHeard = System.nanoTime();
        reading.fireChannelRead(bytes);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the caller has the promise already
    public void write(ChannelHandlerContext writing, Object bytes, ChannelPromise promise) {
        lastSent = System.nanoTime();
        writing.write(bytes, promise);
    }

    /** Netty removes the handlers of a connection that has ended. */
    @Override
    public void handlerRemoved(ChannelHandlerContext removed) {
        stop();
    }

    private void stop() {
        if (ticks != null) {
            ticks.cancel(false);
        }
    }

    private void tick() {
        long now = System.nanoTime();
        // If this side does not read, or was stopped for a while, silence is not the other side's fault.
        boolean deaf = !context.channel().config().isAutoRead()
                || now - lastTick > 2 * limits.heartbeat().toNanos();
        lastTick = now;
        if (deaf) {
            lastHeard = now;
        }
        Duration silent = Duration.ofNanos(now - lastHeard);
        if (silent.compareTo(limits.silence()) > 0) {
            stop();
            context.fireExceptionCaught(new IOException(
                    "nothing received for " + limits.silence().toMillis() + " ms, not even a heartbeat"));
        } else if (now - lastSent >= limits.heartbeat().toNanos() / 2
                && context.channel().isWritable()) {
            // A writable channel has no half-written frame; see Outbox.drain.
            NettyChannels.send(context, new Frame(FrameType.PING, Frame.EMPTY));
            lastSent = now;
        }
    }
}
