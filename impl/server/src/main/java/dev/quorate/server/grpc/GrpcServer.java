package dev.quorate.server.grpc;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import dev.quorate.server.grpc.Methods.Method;
import dev.quorate.server.peers.CertificateIdentity;
import dev.quorate.server.peers.NettyChannels;
import dev.quorate.server.peers.Port;
import dev.quorate.server.peers.Printable;
import dev.quorate.server.peers.ProtocolDetection;
import dev.quorate.server.peers.RateLimitedLog;
import dev.quorate.server.peers.RefusedException;
import dev.quorate.server.peers.SharedMemory;
import dev.quorate.server.peers.TlsContext;
import io.grpc.Attributes;
import io.grpc.Codec;
import io.grpc.Context;
import io.grpc.DecompressorRegistry;
import io.grpc.Grpc;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.ServerTransportFilter;
import io.grpc.Status.Code;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalIoHandler;
import io.netty.channel.local.LocalServerChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves gRPC on connections that a port has accepted. They keep their thread and their TLS. */
public final class GrpcServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcServer.class);

    /** For each connection. A refused call takes up to 3 kB while it is open, and as many calls again may wait for the socket. */
    private static final int MAX_CALLS =
            (int) Math.min(100_000, Runtime.getRuntime().maxMemory() / (48 << 10));

    /** Enough for the headers and trailers of all these calls. */
    private static final long MAX_UNSENT_BYTES = (1 << 20) + 512L * MAX_CALLS;

    private static final int HANDSHAKE_SECONDS = 10;
    /** The memory for open requests. Streams and watches each have as much again. */
    static final long MAX_HELD = Runtime.getRuntime().maxMemory() / 8;

    /** Clients cancel calls by these frames, for example thousands of watches at once. */
    private static final int MAX_RESETS_PER_SECOND = 10_000;

    /** A refusal keeps an unknown method, and repeats an unknown encoding with up to nine bytes for each character. */
    private static final int MAX_NAMES = 200;

    /** Even a refused call keeps its authority. The client of etcd 3.5.0 lists all its endpoints there. */
    private static final int MAX_AUTHORITY = 1_000;

    private static final Metadata.Key<String> ACCEPTED_ENCODINGS =
            Metadata.Key.of("grpc-accept-encoding", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> ENCODING =
            Metadata.Key.of("grpc-encoding", Metadata.ASCII_STRING_MARSHALLER);
    private static final Attributes.Key<Channel> CONNECTION = Attributes.Key.create("connection");
    private static final Context.Key<GrpcCall> CALL = Context.key("call");

    final int maxBytes;
    final Meter meter;
    final RateLimitedLog log = new RateLimitedLog(LOG, System::nanoTime);
    final UnreadAnswers unread = new UnreadAnswers(Runtime.getRuntime().maxMemory() / 4, System::nanoTime, log);

    final SharedMemory requests = new SharedMemory(MAX_HELD);
    final SharedMemory streams = new SharedMemory(MAX_HELD);
    final SharedMemory watches = new SharedMemory(MAX_HELD);
    final Crowd crowd = new Crowd();

    /** The library listens here, where there is no socket, and takes what arrives for an accepted connection. */
    private final LocalServerChannel entrance = new LocalServerChannel();

    private final EventLoopGroup group = new KeepingThreads();
    private final Map<Ends, Channel> connections = new ConcurrentHashMap<>();
    private final Server server;
    private volatile boolean isClosed;

    /** Is told how long each call with one request has taken. */
    public interface Meter {
        /**
         * A call has ended.
         *
         * @param method service and method, such as {@code etcdserverpb.KV/Put}
         */
        void ended(String method, boolean succeeded, long nanos);
    }

    /** Closes a connection that reads nothing. Errors have no flow control, so they would pile up. */
    private final class UnsentLimit extends ChannelOutboundHandlerAdapter {
        @Override
        public void flush(ChannelHandlerContext context) {
            context.flush();
            Channel connection = context.channel();
            if (connection.isActive() && connection.bytesBeforeWritable() > MAX_UNSENT_BYTES) {
                abort(connection, "it does not read its answers");
            }
        }
    }

    void abort(Channel connection, String why) {
        log.warn("unsent", "closed the connection of " + connection.remoteAddress() + ": " + why);
        NettyChannels.abort(connection);
    }

    /** Writes to a connection. If memory for sockets runs out, its client must not miss only this message, nor other clients theirs. */
    void sendOrAbort(Channel connection, Runnable write) {
        try {
            write.run();
        } catch (OutOfMemoryError e) {
            abort(connection, e.toString());
        }
    }

    /** The library tells only these addresses of a connection. */
    private record Ends(SocketAddress local, SocketAddress remote) {}

    /** Leaves a connection on its thread, where the library would give it one. By then it has the library's handlers. */
    private static final class KeepingThreads extends MultiThreadIoEventLoopGroup {
        KeepingThreads() {
            super(1, new DefaultThreadFactory("quorate-grpc-entrance", true), LocalIoHandler.newFactory());
        }

        @Override
        public ChannelFuture register(Channel channel) {
            if (!channel.isRegistered()) {
                return channel instanceof LocalServerChannel ? super.register(channel) : channel.close();
            }
            channel.eventLoop()
                    .execute(() -> Optional.ofNullable(channel.pipeline().get(ProtocolDetection.class))
                            .ifPresent(channel.pipeline()::remove));
            return channel.newSucceededFuture();
        }
    }

    /**
     * Starts a server.
     *
     * @param maxBytes maximum size of a message from a client
     * @param age after this time, a connection takes no more calls; after twice this time, it is closed
     */
    public GrpcServer(Methods methods, int maxBytes, Optional<Duration> age, Meter meter) throws IOException {
        this.maxBytes = maxBytes;
        this.meter = meter;
        GrpcClient.quietLibrary();
        NettyServerBuilder builder = NettyServerBuilder.forAddress(LocalAddress.ANY)
                .channelFactory(() -> entrance)
                .bossEventLoopGroup(group)
                .workerEventLoopGroup(group)
                .withChildOption(ChannelOption.ALLOCATOR, NettyChannels.BUFFERS)
                // The port has set it. On a connection that has ended, it would fail with a stack trace.
                .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                .directExecutor()
                .handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                .flowControlWindow(FrameLimits.WINDOW_BYTES)
                .maxInboundMessageSize(maxBytes)
                .maxConcurrentCallsPerConnection(MAX_CALLS)
                .maxRstFramesPerWindow(MAX_RESETS_PER_SECOND, 1)
                // The default closes connections that ping more often than every five minutes, as etcd's clients do.
                .permitKeepAliveTime(0, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                // A compressed request would take more memory than is counted.
                .decompressorRegistry(DecompressorRegistry.emptyInstance().with(Codec.Identity.NONE, false))
                .addTransportFilter(new FindingConnections())
                .addStreamTracerFactory(new CountingBytes())
                .fallbackHandlerRegistry(new Registry(methods));
        age.map(Duration::toMillis)
                .ifPresent(millis -> builder.maxConnectionAge(millis, TimeUnit.MILLISECONDS)
                        .maxConnectionAgeGrace(millis, TimeUnit.MILLISECONDS));

        server = builder.build().start();
    }

    /** Closes all connections. Must run on the one thread that they all have. */
    void disconnectAll() {
        connections.values().forEach(NettyChannels::abort);
    }

    /** How many connections are open. */
    public int connections() {
        return connections.size();
    }

    /** Takes a connection from {@link ProtocolDetection}, on the connection's thread. */
    public void adopt(Channel channel) {
        adopt(channel, ConnectionTurns.TURN_NANOS);
    }

    /** @param turnNanos how long its frames may take before other connections go first */
    void adopt(Channel channel, long turnNanos) {
        if (connections.size() >= Port.MAX_CLIENTS) {
            log.warn("connections", "refused a connection, because there are " + Port.MAX_CLIENTS + " already");
            NettyChannels.close(channel);
            return;
        }
        Ends ends = new Ends(channel.localAddress(), channel.remoteAddress());
        connections.put(ends, channel);
        var _ = channel.closeFuture().addListener(closed -> connections.remove(ends, channel));
        if (isClosed) {
            NettyChannels.abort(channel);
        } else {
            channel.pipeline()
                    .addFirst(new UnsentLimit())
                    .addLast(new FrameSplitter(crowd, turnNanos, System::nanoTime))
                    .addLast(new FrameLimits(MAX_CALLS, why -> abort(channel, why)));
            entrance.pipeline().fireChannelRead(channel);
        }
    }

    private final class FindingConnections extends ServerTransportFilter {
        @Override
        public Attributes transportReady(Attributes known) {
            Ends ends = new Ends(known.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR), known.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
            return known.toBuilder().set(CONNECTION, connections.get(ends)).build();
        }
    }

    /** Only a tracer sees the bytes of an incomplete message, which take memory, too. */
    private final class CountingBytes extends ServerStreamTracer.Factory {
        @Override
        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            if (method.length() + Objects.toString(headers.get(ENCODING), "").length() > MAX_NAMES) {
                // The library then resets the stream.
                throw new StatusException(Code.UNIMPLEMENTED, "the names of the method and the encoding are too long");
            }
            // No answer is compressed, and the library would keep this header even for a refused call.
            headers.discardAll(ACCEPTED_ENCODINGS);
            GrpcCall call = new GrpcCall(GrpcServer.this);
            return new ServerStreamTracer() {
                @Override
                public void serverCallStarted(ServerCallInfo<?, ?> begun) {
                    Channel connection = begun.getAttributes().get(CONNECTION);
                    if (Objects.toString(begun.getAuthority(), "").length() > MAX_AUTHORITY) {
                        abort(connection, "the authority of a call is too long");
                    }
                }

                @Override
                public Context filterContext(Context context) {
                    return context.withValue(CALL, call);
                }

                @Override
                public void inboundWireSize(long bytes) {
                    call.arrived(bytes);
                }
            };
        }
    }

    private static final class Registry extends HandlerRegistry {
        private final Methods methods;
        private final Map<String, ServerMethodDefinition<?, ?>> known = new ConcurrentHashMap<>();

        Registry(Methods methods) {
            this.methods = methods;
        }

        @Override
        public ServerMethodDefinition<?, ?> lookupMethod(String name, String authority) {
            return methods.find(name)
                    .<ServerMethodDefinition<?, ?>>map(method -> known.computeIfAbsent(name, same -> define(method)))
                    .orElseGet(() -> unknown(name));
        }

        /** The library's own refusal would bypass the limits of a call. */
        private static ServerMethodDefinition<?, ?> unknown(String name) {
            return define(new Method<>(name, Empty.getDefaultInstance(), true, false, call -> {
                throw new StatusException(Code.UNIMPLEMENTED, "unknown method " + Printable.name(name));
            }));
        }

        private static <Q extends Message> ServerMethodDefinition<?, ?> define(Method<Q> method) {
            return ServerMethodDefinition.create(
                    Marshalling.method(method.path(), method.isStream(), Marshalling.UNPARSED, Marshalling.MESSAGES),
                    (call, headers) -> CALL.get()
                            .begin(method, call, headers, call.getAttributes().get(CONNECTION)));
        }
    }

    /** See {@link Call#hold}. */
    void hold(SharedMemory.Account account, long bytes) {
        if (!account.add(bytes)) {
            log.warn("memory", "refused a call, because the calls and watches of its connection take too much memory");
            throw new StatusException(Code.RESOURCE_EXHAUSTED, "etcdserver: too many requests");
        }
    }

    static Optional<CertificateIdentity> certificate(Channel connection) {
        try {
            // A closed connection has lost its handlers, and must not pass for one without TLS.
            Optional<CertificateIdentity> owner = TlsContext.identity(connection);
            if (connection.isActive()) {
                return owner;
            }
            throw new StatusException(Code.UNAVAILABLE, "the connection was closed");
        } catch (RefusedException e) {
            throw new StatusException(Code.PERMISSION_DENIED, e.refusal().text());
        }
    }

    /** Runs a step of a call. If it fails, the call fails. */
    void attempt(Call call, Runnable step) {
        try {
            step.run();
        } catch (StatusException e) {
            call.fail(e);
        } catch (RuntimeException e) {
            log.error("faults", "a call failed because of a bug in Quorate", e);
            call.fail(new StatusException(Code.INTERNAL, "internal error: " + e));
        }
    }

    /** Ends all calls and connections. Their threads must still run, and must not call this. */
    @Override
    public void close() {
        isClosed = true;
        // The library would cancel the calls. etcd's Go client repeats a cancelled write, and gives up a cancelled
        // watch.
        for (Channel connection : connections.values()) {
            connection.eventLoop().submit(() -> NettyChannels.abort(connection)).awaitUninterruptibly();
        }
        server.shutdownNow();
        group.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
