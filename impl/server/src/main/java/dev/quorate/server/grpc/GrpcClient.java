package dev.quorate.server.grpc;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.quorate.server.grpc.CallException.Outcome;
import dev.quorate.server.net.ConnectionErrors;
import dev.quorate.server.net.NettyChannels;
import dev.quorate.server.net.Printable;
import dev.quorate.server.net.Tls;
import dev.quorate.server.net.TlsContext;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Calls methods of any servers, any number at a time. A call fails with a {@link CallException}. Thread-safe. */
public final class GrpcClient implements AutoCloseable {
    private static final int CONNECT_MILLIS = 1_000;
    private static final Duration HANDSHAKE = Duration.ofSeconds(5);
    private static final int WINDOW_BYTES = 4 << 20;

    /** A field, because a logger forgets its level when it is collected. */
    private static final Logger LIBRARY = Logger.getLogger(Status.class.getPackageName());

    private final Optional<TlsContext> tls;
    private final EventLoopGroup group = NettyChannels.threads(1, "quorate-client");

    /** Only for the group's thread. */
    private final Map<InetSocketAddress, Connection> connections = new HashMap<>();

    /**
     * What a call sends.
     *
     * @param method such as {@code etcdserverpb.KV/Put}
     * @param answer parses an answer
     */
    public record Request<R>(String method, Map<String, String> headers, MessageLite message, Parser<R> answer) {}

    /**
     * Creates a client. It connects to a server when it first calls it.
     *
     * @throws IOException if a TLS file cannot be used; the message says which and why
     */
    public GrpcClient(Optional<Tls> files) throws IOException {
        tls = Tls.load(files);
        tls.ifPresent(context -> context.renewWith(group));
        quietLibrary();
    }

    /** The library logs a stack trace for each broken connection and each bad frame, without a limit. */
    static void quietLibrary() {
        LIBRARY.setLevel(Level.SEVERE);
    }

    /** Calls a method with one answer. */
    public <R> CompletableFuture<R> call(InetSocketAddress server, Request<R> request, Duration timeout) {
        CompletableFuture<R> answer = new CompletableFuture<>();
        withConnection(server, answer, connection -> {
            ClientCall<?, ?> call = connection.begin(request, false, answer::complete, answer);
            call.halfClose();
            // The call then ends, and tells whether it was sent.
            Future<?> timer =
                    group.schedule(() -> call.cancel("timeout", null), timeout.toNanos(), TimeUnit.NANOSECONDS);
            var _ = answer.whenComplete((done, failure) -> timer.cancel(false));
        });
        return answer;
    }

    /**
     * Calls a method whose answers do not end, such as a watch.
     *
     * @param each receives the answers, on the client's own thread
     * @return fails when the server or the connection has ended the call
     */
    public <R> CompletableFuture<Void> stream(InetSocketAddress server, Request<R> request, Consumer<R> each) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        withConnection(server, end, connection -> connection.begin(request, true, each, end));
        return end;
    }

    /** Runs a task after a pause, on the client's own thread. Returns false if the client is closed. */
    public boolean later(Runnable task, long millis) {
        if (group.isShuttingDown()) {
            return false;
        }
        var _ = group.schedule(task, millis, TimeUnit.MILLISECONDS);
        return true;
    }

    private void withConnection(InetSocketAddress server, CompletableFuture<?> result, Consumer<Connection> call) {
        group.execute(() -> {
            try {
                if (!connections.containsKey(server)) {
                    connections.put(server, new Connection(server));
                }
                call.accept(connections.get(server));
            } catch (UnknownHostException e) {
                result.completeExceptionally(new CallException(Outcome.NOT_SENT, unreachable(server, "unknown host")));
            }
        });
    }

    private static String unreachable(InetSocketAddress server, String why) {
        return "cannot connect to " + Printable.address(server) + ": " + why;
    }

    private final class Connection {
        private final InetSocketAddress server;
        private final ManagedChannel channel;
        private Optional<Throwable> tlsFailure = Optional.empty();

        Connection(InetSocketAddress server) throws UnknownHostException {
            this.server = server;
            // Without its name, because the library refuses some names that resolve, such as those with an underscore.
            InetAddress host = InetAddress.getByAddress(
                    "quorate", InetAddress.getByName(server.getHostString()).getAddress());
            channel = NettyChannelBuilder.forAddress(new InetSocketAddress(host, server.getPort()))
                    .eventLoopGroup(group)
                    // The socket does TLS, with our rules for names and renewal.
                    .channelFactory(this::socket)
                    .usePlaintext()
                    .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                    .withOption(ChannelOption.ALLOCATOR, ByteBufAllocator.DEFAULT)
                    .directExecutor()
                    .disableRetry()
                    .flowControlWindow(WINDOW_BYTES)
                    .maxInboundMessageSize(Integer.MAX_VALUE)
                    .build();
        }

        private Channel socket() {
            Channel socket = new NioSocketChannel();
            tls.ifPresent(
                    context -> socket.pipeline().addLast(context.dialler(socket, HANDSHAKE, "h2"), new TlsFailures()));
            return socket;
        }

        /** Keeps the reason, because the library may only notice that the connection has closed. */
        private final class TlsFailures extends ChannelInboundHandlerAdapter {
            @Override
            public void userEventTriggered(ChannelHandlerContext context, Object event) {
                if (event instanceof SslHandshakeCompletionEvent handshake) {
                    tlsFailure = Optional.ofNullable(handshake.cause());
                }
                context.fireUserEventTriggered(event);
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                tlsFailure = tlsFailure.or(() -> Optional.of(cause));
                context.fireExceptionCaught(cause);
            }
        }

        /** @param result fails when the call ends, unless it is complete by then */
        <R> ClientCall<?, ?> begin(
                Request<R> request, boolean isStream, Consumer<R> each, CompletableFuture<?> result) {
            Sending sending = new Sending();
            ClientCall<MessageLite, InputStream> call = channel.newCall(
                    Marshalling.method(request.method(), isStream, Marshalling.MESSAGES, Marshalling.UNPARSED),
                    CallOptions.DEFAULT.withStreamTracerFactory(sending));
            Metadata headers = new Metadata();
            request.headers()
                    .forEach((name, value) ->
                            headers.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
            call.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onMessage(InputStream message) {
                            each.accept(Marshalling.parse(message, request.answer()));
                        }

                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            if (!result.isDone()) {
                                result.completeExceptionally(failure(status, sending.hasBegun));
                            }
                        }
                    },
                    headers);
            call.request(Integer.MAX_VALUE);
            call.sendMessage(request.message());
            return call;
        }

        private CallException failure(Status status, boolean wasSent) {
            if (status.isOk()) {
                return new CallException(Outcome.UNKNOWN, "the server has ended the call");
            }
            String why = status.getCode() == Code.CANCELLED && status.getCause() == null
                    ? "the server did not answer in time"
                    : explain(status, wasSent);
            CallException failure = CallException.of(status.getCode(), why, wasSent);
            // A new connection need not wait for the library's pause between attempts.
            if (failure.outcome() != Outcome.REFUSED && connections.remove(server, this)) {
                channel.shutdown();
            }
            return failure;
        }

        private String explain(Status status, boolean wasSent) {
            Throwable cause = wasSent || status.getCause() instanceof ConnectException
                    ? status.getCause()
                    : tlsFailure.orElse(status.getCause());
            String why = cause != null
                    ? ConnectionErrors.of(cause, tls)
                    : Optional.ofNullable(status.getDescription()).orElse("gRPC status " + status.getCode());
            if (wasSent) {
                return why;
            }
            boolean wasDropped =
                    tls.isEmpty() && !(cause instanceof ConnectException) && !(cause instanceof NoRouteToHostException);
            return unreachable(
                    server,
                    wasDropped ? "the other side closed the connection; perhaps it requires TLS, or is starting" : why);
        }
    }

    /** Notices when a call gets a connection. */
    private static final class Sending extends ClientStreamTracer.Factory {
        private volatile boolean hasBegun;

        @Override
        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
            return new ClientStreamTracer() {
                @Override
                public void streamCreated(Attributes connection, Metadata sent) {
                    hasBegun = true;
                }
            };
        }
    }

    /** Closes all connections, and waits until they have ended. Calls in progress fail. */
    @Override
    public void close() {
        if (!group.isShuttingDown()) {
            group.execute(() -> List.copyOf(connections.values()).forEach(connection -> connection.channel.shutdown()));
        }
        group.shutdownGracefully(0, 2, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
