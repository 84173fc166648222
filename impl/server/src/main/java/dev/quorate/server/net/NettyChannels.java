package dev.quorate.server.net;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundInvoker;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Opens sockets, with the same options for all, and has the operations on a channel that nobody waits for. The result of
 * such an operation can be ignored: if it fails, the channel closes, and its handler is told.
 */
@SuppressWarnings("FutureReturnValueIgnored")
public final class NettyChannels {
    /** How many bytes Netty buffers for one socket before the channel is not writable. */
    static final WriteBufferWaterMark HELD = new WriteBufferWaterMark(128 * 1024, 512 * 1024);

    /**
     * Makes the buffers of all sockets. Netty's default reuses some chunks only when all of their buffers are free. One unread
     * message then keeps a whole chunk, and a few slow clients among many fast ones take all memory.
     */
    public static final ByteBufAllocator BUFFERS = PooledByteBufAllocator.DEFAULT;

    private NettyChannels() {}

    /** Threads for sockets. They do not keep the process alive. */
    public static EventLoopGroup threads(int count, String name) {
        return new MultiThreadIoEventLoopGroup(count, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
    }

    /** Starts to connect. Once it has connected, only the handlers of the channel hear of its end. */
    public static void connect(
            EventLoopGroup group,
            InetSocketAddress address,
            Duration timeout,
            Consumer<Channel> setUp,
            Consumer<Throwable> failed) {
        new Bootstrap()
                .group(group)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) timeout.toMillis())
                .option(ChannelOption.ALLOCATOR, BUFFERS)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, HELD)
                .handler(initializer(setUp))
                .connect(address)
                .addListener(done -> Optional.ofNullable(done.cause()).ifPresent(failed));
    }

    static ChannelInitializer<Channel> initializer(Consumer<Channel> setUp) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                setUp.accept(channel);
            }
        };
    }

    public static void write(ChannelOutboundInvoker channel, ByteBuf bytes) {
        channel.write(bytes);
    }

    public static void close(ChannelOutboundInvoker channel) {
        channel.close();
    }

    /** Closes the socket past all handlers, which might send more, or wait for the other side. Only for its own thread. */
    public static void abort(Channel channel) {
        if (channel.isOpen()) {
            channel.pipeline().firstContext().close();
        }
    }

    /** Hands a connection over to another thread, and goes on there. If it has ended meanwhile, its handlers may not be told. */
    public static void move(Channel channel, EventLoop thread, Runnable then) {
        // The channel's own promise calls its listener on the thread that the channel has by then.
        ChannelPromise arrived = channel.newPromise().addListener(registered -> then.run());
        // In a task of its own, because the old thread may still be telling the handlers that the connection has left.
        channel.deregister().addListener(left -> channel.eventLoop().execute(() -> thread.register(arrived)));
    }

    public static void later(EventExecutor executor, Runnable task, long nanos) {
        executor.schedule(task, nanos, TimeUnit.NANOSECONDS);
    }
}
