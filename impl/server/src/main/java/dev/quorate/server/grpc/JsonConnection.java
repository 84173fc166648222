package dev.quorate.server.grpc;

import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import dev.quorate.server.grpc.Methods.Method;
import dev.quorate.server.peers.CertificateIdentity;
import dev.quorate.server.peers.ConnectionErrors;
import dev.quorate.server.peers.NettyChannels;
import dev.quorate.server.peers.SharedMemory;
import io.grpc.Status.Code;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpMessage;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A client that speaks JSON over HTTP 1. Each request is a call. The answer to a call with a stream of messages has a line for
 * each of them. A client's next request must wait for the answer to the one before.
 */
final class JsonConnection extends SimpleChannelInboundHandler<FullHttpRequest> {
    /** What a part of a body counts at least. The library copies the whole body after every 1,024 of them. */
    private static final int MIN_PART_BYTES = 1024;

    private final Methods methods;
    private final GrpcServer server;
    private Optional<JsonCall<?>> current = Optional.empty();
    private Optional<CompletableFuture<Page>> awaitedPage = Optional.empty();

    private final SharedMemory.Account incomplete;

    /** The memory of the answers that the socket has not taken yet. */
    private long queued;

    /** Whether somebody was told that the call is not ready. */
    private boolean isAwaited;

    JsonConnection(Methods methods, GrpcServer server, Channel connection) {
        this.methods = methods;
        this.server = server;
        incomplete = server.requests.open(connection);
    }

    /** Reads and writes HTTP. A request with too many headers is malformed. */
    static HttpServerCodec codec() {
        return new HttpServerCodec(new HttpDecoderConfig()
                .setHeadersFactory(new FewHeaders(DefaultHttpHeadersFactory.headersFactory()))
                .setTrailersFactory(new FewHeaders(DefaultHttpHeadersFactory.trailersFactory())));
    }

    /** The library limits only their length. But a header of two characters takes a hundred bytes. */
    private record FewHeaders(DefaultHttpHeadersFactory usual) implements HttpHeadersFactory {
        private static final int MAX = 64;

        @Override
        public HttpHeaders newHeaders() {
            int[] count = {0};
            return usual.withNameValidator(name -> {
                        usual.getNameValidator().validateName(name);
                        if (++count[0] > MAX) {
                            throw new IllegalArgumentException("too many headers");
                        }
                    })
                    .newHeaders();
        }

        @Override
        public HttpHeaders newEmptyHeaders() {
            return newHeaders();
        }
    }

    /** Gathers the parts of each request for this handler. It disconnects a client whose request finds no memory. */
    HttpObjectAggregator aggregator() {
        return new HttpObjectAggregator(2 * server.maxBytes) {
            /* The library answers some requests itself, and these answers must neither pile up nor overtake others. */
            @Override
            public void channelRead(ChannelHandlerContext context, Object part) throws Exception {
                if (part instanceof HttpRequest && isAnswering(context)) {
                    ReferenceCountUtil.release(part);
                    NettyChannels.abort(context.channel());
                } else {
                    super.channelRead(context, part);
                }
            }

            @Override
            protected void aggregate(FullHttpMessage request, HttpContent part) throws Exception {
                if (!incomplete.add(Math.max(MIN_PART_BYTES, part.content().readableBytes()))) {
                    // The end of the connection would free it only after the round, when a whole herd has failed.
                    releaseCurrentMessage();
                    incomplete.clear();
                    throw new IOException("the open requests take too much memory");
                }
                super.aggregate(request, part);
            }
        };
    }

    private boolean isAnswering(ChannelHandlerContext context) {
        return current.isPresent()
                || awaitedPage.isPresent()
                || !context.channel().isWritable();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        incomplete.clear();
        QueryStringDecoder uri = new QueryStringDecoder(request.uri());
        boolean keepAlive = HttpUtil.isKeepAlive(request);
        Optional<Methods.PageSource> page = methods.page(uri.rawPath());
        Optional<MethodDescriptor> method = methods.json(uri.rawPath());
        if (isAnswering(context)
                || !context.channel().isActive()
                || request.decoderResult().isFailure()) {
            NettyChannels.close(context);
        } else if (request.headers().contains(HttpHeaderNames.ORIGIN)) {
            // Any page that the user of this machine visits could send this.
            respond(context, error(Code.PERMISSION_DENIED, "browsers are refused"), false);
        } else if (page.isPresent()) {
            CompletableFuture<Page> making = page.get().get(uri.parameters());
            awaitedPage = Optional.of(making);
            var _ = making.whenCompleteAsync(
                    (made, failure) -> {
                        awaitedPage = Optional.empty();
                        respond(context, failure == null ? made : error(Code.INTERNAL, failure.toString()), keepAlive);
                    },
                    context.executor());
        } else if (method.isEmpty()) {
            respond(context, error(Code.NOT_FOUND, "unknown path"), keepAlive);
        } else if (!request.method().equals(HttpMethod.POST)) {
            respond(context, Page.text(405, "Method Not Allowed\n"), keepAlive);
        } else {
            String path =
                    method.get().getService().getFullName() + "/" + method.get().getName();
            JsonCall<?> call =
                    new JsonCall<>(context, methods.find(path).orElseThrow(), new JsonMessages(method.get()), request);
            current = Optional.of(call);
            Runnable begin = call.prepare(request.content());
            // Suppose that it were answered at once. Thousands of pipelined requests would then pass, and hold the
            // thread.
            context.executor().execute(() -> call.attempt(begin));
        }
    }

    private static Page error(Code code, String message) {
        JsonPrimitive text = new JsonPrimitive(message);
        return Page.json(http(code), "{\"error\":" + text + ",\"message\":" + text + ",\"code\":" + code.value() + "}");
    }

    /** The last line of a stream that has failed. */
    private static String errorInStream(Code code, String message) {
        return "{\"error\":{\"grpc_code\":" + code.value() + ",\"http_code\":" + http(code) + ",\"message\":"
                + new JsonPrimitive(message) + ",\"http_status\":\""
                + HttpResponseStatus.valueOf(http(code)).reasonPhrase() + "\"}}";
    }

    private static int http(Code code) {
        return switch (code) {
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
            case PERMISSION_DENIED -> 403;
            case NOT_FOUND -> 404;
            case RESOURCE_EXHAUSTED -> 429;
            case UNIMPLEMENTED -> 501;
            case UNAVAILABLE -> 503;
            default -> 500;
        };
    }

    private void respond(ChannelHandlerContext context, Page page, boolean keepAlive) {
        ByteBuf content = utf8(context.alloc(), page.text());
        DefaultFullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(page.status()), content);
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, page.type())
                .set(HttpHeaderNames.CONTENT_LENGTH, content.readableBytes());
        HttpUtil.setKeepAlive(response, keepAlive);
        var _ = write(context, response).addListener(keepAlive ? written -> {} : ChannelFutureListener.CLOSE);
    }

    /** Netty would reserve three bytes for each character, while only the written ones are counted. */
    static ByteBuf utf8(ByteBufAllocator allocator, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return allocator.buffer(bytes.length).writeBytes(bytes);
    }

    private ChannelFuture write(ChannelHandlerContext context, HttpContent part) {
        ChannelPromise promise = context.newPromise();
        long bytes = (long) part.content().readableBytes() + GrpcCall.MESSAGE_BYTES;
        queued += bytes;
        server.unread.add(promise, context.channel(), bytes);
        return context.writeAndFlush(part, promise).addListener(written -> {
            queued -= bytes;
            server.unread.release(promise);
            if (!written.isSuccess()) {
                NettyChannels.abort(context.channel());
            } else if (isAwaited && queued == 0) {
                isAwaited = false;
                context.executor().execute(this::wakeCall);
            }
        });
    }

    private void wakeCall() {
        current.filter(JsonCall::isReady).ifPresent(JsonCall::ready);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (ConnectionErrors.isFault(cause) && !(cause instanceof IllegalArgumentException)) {
            server.log.error("faults", "a call failed because of a bug in Quorate", cause);
        } else {
            // Netty reports a malformed query as an illegal argument.
            server.log.info("failures", "closed a connection: " + ConnectionErrors.of(cause));
        }
        NettyChannels.close(context);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        incomplete.clear();
        current.ifPresent(JsonCall::closed);
        // A client can ask and hang up faster than pages are made.
        awaitedPage.ifPresent(page -> page.cancel(false));
        context.fireChannelInactive();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        wakeCall();
        context.fireChannelWritabilityChanged();
    }

    private final class JsonCall<Q extends Message> implements Call {
        private final ChannelHandlerContext context;
        private final Method<Q> method;
        private final JsonMessages messages;
        private final HttpHeaders headers;
        private final boolean keepAlive;
        private final SharedMemory.Account memory;
        private Optional<Receiver<Q>> receiver = Optional.empty();

        private boolean hasBegun;
        private boolean hasEnded;

        JsonCall(ChannelHandlerContext context, Method<Q> method, JsonMessages messages, HttpRequest request) {
            this.context = context;
            this.method = method;
            this.messages = messages;
            headers = request.headers();
            memory = server.requests.open(context.channel());
            keepAlive = HttpUtil.isKeepAlive(request);
        }

        /** Counts the body before it is copied, because the thread reads all sockets before it begins any call. */
        Runnable prepare(ByteBuf content) {
            try {
                hold(content.readableBytes());
            } catch (StatusException full) {
                return () -> fail(full);
            }
            String body = content.toString(StandardCharsets.UTF_8);
            return () -> begin(body);
        }

        private void begin(String body) {
            if (hasEnded) {
                return;
            }
            List<Q> requests = messages.requests(body, method.parser());
            Receiver<Q> begun = method.begin().apply(this);
            receiver = Optional.of(begun);
            requests.forEach(begun::received);
            begun.finished();
        }

        void ready() {
            receiver.ifPresent(one -> attempt(one::ready));
        }

        @Override
        public void hold(long bytes) {
            if (!hasEnded) {
                server.hold(memory, bytes);
            }
        }

        /** This connection makes no other request while it watches. */
        @Override
        public void holdForWatches(long bytes) {
            hold(bytes);
        }

        void closed() {
            hasEnded = true;
            memory.clear();
            // A request that waits for the cluster still refers to its call.
            headers.clear();
            current = Optional.empty();
            // Later, as with gRPC: a call can fail while its receiver is sending.
            receiver.ifPresent(one -> context.executor().execute(one::closed));
            receiver = Optional.empty();
        }

        @Override
        public Runnable prepareReply(MessageLite message) {
            String json = messages.response(message);
            return () -> {
                send(message, () -> json);
                end();
            };
        }

        @Override
        public void send(MessageLite message) {
            send(message, () -> messages.response(message));
        }

        private void send(MessageLite message, Supplier<String> printed) {
            if (hasEnded || !server.unread.admits(this, message.getSerializedSize(), queued == 0)) {
                return;
            }
            String json = printed.get();
            if (!method.isStream()) {
                respond(context, Page.json(200, json), keepAlive);
                return;
            }
            if (!hasBegun) {
                hasBegun = true;
                HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
                response.headers().set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON);
                HttpUtil.setTransferEncodingChunked(response, true);
                var _ = context.write(response);
            }
            writeLine("{\"result\":" + json + "}");
        }

        private void writeLine(String json) {
            server.sendOrAbort(context.channel(), () -> {
                var _ = write(context, new DefaultHttpContent(utf8(context.alloc(), json + "\n")));
            });
        }

        @Override
        public void end() {
            if (!hasEnded) {
                if (hasBegun) {
                    var _ = context.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT)
                            .addListener(keepAlive ? written -> {} : ChannelFutureListener.CLOSE);
                } else if (method.isStream()) {
                    respond(context, Page.json(200, ""), keepAlive);
                }
                closed();
            }
        }

        @Override
        public void fail(StatusException why) {
            if (hasEnded) {
                return;
            } else if (hasBegun) {
                writeLine(errorInStream(why.status(), why.getMessage()));
                end();
            } else {
                respond(context, error(why.status(), why.getMessage()), keepAlive);
                closed();
            }
        }

        @Override
        public Optional<CertificateIdentity> certificate() {
            return GrpcServer.certificate(context.channel());
        }

        @Override
        public void attempt(Runnable step) {
            server.attempt(this, step);
        }

        @Override
        public Optional<String> header(String name) {
            return Optional.ofNullable(headers.get("grpc-metadata-" + name));
        }

        /** Unlike those of gRPC, these streams never wait for others. So they must leave room. */
        @Override
        public boolean prefersShortMessages() {
            return server.unread.isTight();
        }

        /** On its way to JSON, a message is copied several times. */
        @Override
        public long maxAnswerBytes() {
            return Call.super.maxAnswerBytes() / 4;
        }

        @Override
        public boolean hasEnded() {
            return hasEnded;
        }

        @Override
        public boolean isReady() {
            boolean isReady = !hasEnded && context.channel().isWritable() && (queued == 0 || !server.unread.isTight());
            isAwaited |= !isReady;
            return isReady;
        }
    }
}
