package dev.quorate.server.net;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A socket that accepts connections, with these connections and their threads. The threads do not keep the process alive. */
public final class Port implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Port.class);

    /**
     * For each of a server's three ports; half as many connections again may be in a handshake. Suppose that clients took
     * all file descriptors. Then the server could write no log.
     */
    public static final int MAX_CLIENTS = (int) Math.min(10_000, fileDescriptors() / 5);

    private final EventLoopGroup group;
    private final ChannelGroup connections;
    private Optional<Channel> server = Optional.empty();

    /** Creates a port that does not listen yet. */
    public Port(int threads, String name) {
        group = NettyChannels.threads(threads, name);
        connections = new DefaultChannelGroup(group.next(), true);
    }

    private static long fileDescriptors() {
        long most = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : 0;
        return most > 0 ? most : Long.MAX_VALUE;
    }

    /** One of the threads. */
    public EventLoop thread() {
        return group.next();
    }

    /**
     * Starts to listen, and passes on each new connection.
     *
     * @param tls is renewed from now on
     * @throws IOException if that is not possible; the message says why. The port is closed then
     */
    public void listen(InetSocketAddress address, Optional<TlsContext> tls, Consumer<Channel> accept)
            throws IOException {
        ChannelFuture bound = new ServerBootstrap()
                .group(group)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, 1024)
                .childOption(ChannelOption.ALLOCATOR, NettyChannels.BUFFERS)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, NettyChannels.HELD)
                .childHandler(NettyChannels.initializer(accept.andThen(connections::add)))
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            close();
            Throwable why = bound.cause();
            throw new IOException("cannot listen on " + Printable.address(address) + ": " + why.getMessage(), why);
        }
        server = Optional.of(bound.channel());
        tls.ifPresent(context -> context.renewWith(group));
        if (tls.isEmpty() && !address().getAddress().isLoopbackAddress()) {
            LOG.warn(
                    "listening on {} without TLS: anybody who can reach this port can read and change all data",
                    Printable.address(address));
        }
    }

    /** How many accepted connections are open. */
    public int connections() {
        return connections.size();
    }

    /** The address that this port listens on. */
    public InetSocketAddress address() {
        return (InetSocketAddress) server.orElseThrow().localAddress();
    }

    /** Closes the port and all connections, and waits for that. Must not be called on one of its threads. */
    @Override
    public void close() {
        if (!group.isShuttingDown()) {
            server.ifPresent(socket -> socket.close().awaitUninterruptibly());
            connections.close().awaitUninterruptibly();
            group.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }
}
