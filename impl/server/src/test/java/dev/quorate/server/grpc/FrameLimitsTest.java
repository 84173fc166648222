package dev.quorate.server.grpc;

import static io.netty.handler.codec.http2.Http2FrameTypes.DATA;
import static io.netty.handler.codec.http2.Http2FrameTypes.HEADERS;
import static io.netty.handler.codec.http2.Http2FrameTypes.SETTINGS;
import static io.netty.handler.codec.http2.Http2FrameTypes.WINDOW_UPDATE;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import dev.quorate.server.peers.Transport;
import io.grpc.Status.Code;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The library forgets a call only when its end has left. A client can prevent that, and go on sending. */
@Timeout(60)
@Tag("long")
class FrameLimitsTest {
    private static final BytesValue EMPTY = BytesValue.getDefaultInstance();
    private static final int PIECE = 16 << 10;

    private final UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(true);
    private final CompletableFuture<Call> first = new CompletableFuture<>();
    private final CompletableFuture<Call> single = new CompletableFuture<>();
    private final CompletableFuture<Long> heldAtEnd = new CompletableFuture<>();
    private final Http2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
    private final List<ByteBuf> frames = new ArrayList<>();
    private final Socket socket = new Socket();
    private GrpcPort port;
    private int stream = -1;
    private String authority = "test";

    @BeforeEach
    void open() throws IOException {
        Methods methods = new Methods()
                .addStream("test/First", EMPTY, call -> request -> first.complete(call))
                .addStream("test/Last", EMPTY, call -> request -> heldAtEnd.complete(held()))
                .add("test/Single", EMPTY, (request, call) -> single.complete(call))
                .addStream("test/Ended", EMPTY, call -> {
                    call.reply(EMPTY);
                    return request -> {};
                })
                .addStream("test/Refused", EMPTY, call -> {
                    throw new StatusException(Code.UNAVAILABLE, "refused");
                });
        port = new GrpcPort(methods, new GrpcServer(methods, 1 << 20, Optional.empty(), (method, ok, nanos) -> {}));
        port.listen(Transport.Config.local(0), Optional.empty(), names -> false);
        socket.setReceiveBufferSize(PIECE);
        socket.connect(port.address());
    }

    private long held() {
        return buffers.metric().usedDirectMemory()
                + buffers.metric().usedHeapMemory()
                + frames.stream()
                        .filter(frame -> frame.refCnt() > 0)
                        .mapToLong(ByteBuf::capacity)
                        .sum();
    }

    @AfterEach
    void close() throws IOException {
        socket.close();
        port.close();
    }

    /** Either the window is closed, or the socket fills.  */
    static Stream<Arguments> calls() {
        return Stream.of("Ended", "Refused", "Unknown", "Malformed")
                .flatMap(method -> Stream.of(Arguments.of(method, 0), Arguments.of(method, 1 << 30)));
    }

    private void connect(int window) throws Exception {
        socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
        send(
                SETTINGS,
                0,
                Unpooled.buffer()
                        .writeShort(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE)
                        .writeInt(window));
        send(WINDOW_UPDATE, 0, Unpooled.copyInt(1 << 30));
        begin("First");
        Channel connection = (Channel) first.get().connection();
        connection.config().setAllocator(buffers).setOption(ChannelOption.SO_SNDBUF, PIECE);
        connection
                .pipeline()
                .addAfter(
                        connection.pipeline().context(FrameSplitter.class).name(),
                        "frames",
                        new ChannelInboundHandlerAdapter() {
                            @Override
                            public void channelRead(ChannelHandlerContext context, Object frame) {
                                frames.add((ByteBuf) frame);
                                context.fireChannelRead(frame);
                            }
                        });
        var _ = connection.closeFuture().addListener(closed -> heldAtEnd.complete(0L));
    }

    @Test
    void unsentBytesAreLimitedAlthoughNothingArrives() throws Exception {
        connect(0);
        Channel connection = (Channel) first.get().connection();
        ByteBuf refusals = Unpooled.wrappedBuffer(new byte[60 << 20]);
        assertFalse(connection
                .pipeline()
                .context(FrameLimits.class)
                .writeAndFlush(refusals)
                .await()
                .isSuccess());
        assertFalse(connection.isActive());
    }

    /** The limits rely on this habit of the library: after a short answer, nothing would count a second request. */
    @Test
    void aSingleRequestIsNotAnsweredWhileItsClientCanSend() throws Exception {
        connect(0);
        begin("Single");
        ByteBuf end = frame(DATA, new Http2Flags().endOfStream(true), stream, Unpooled.EMPTY_BUFFER);
        begin("Last");
        heldAtEnd.get();
        assertFalse(single.isDone());
        socket.getOutputStream().write(ByteBufUtil.getBytes(end));
        single.get();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Refused", "Unknown"})
    void theHeadersThatOutliveARefusalCannotBeLong(String method) throws Exception {
        authority = "a".repeat(1_000);
        connect(0);
        assertEquals(Optional.empty(), first.get().header("grpc-accept-encoding"));
        authority += "a";
        sendHeaders(method);
        assertEquals(0, heldAtEnd.get());
    }

    @Test
    void aFrameThatStaysForOneByteCounts() throws Exception {
        connect(0);
        byte[] request =
                BytesValue.of(ByteString.copyFrom(new byte[PIECE - 10])).toByteArray();
        send(
                DATA,
                stream,
                Unpooled.buffer()
                        .writeByte(0)
                        .writeInt(request.length)
                        .writeBytes(request)
                        .writeByte(0));
        begin("Last");
        assertTrue(heldAtEnd.get() >= PIECE);
        Call call = first.get();
        ((Channel) call.connection())
                .eventLoop()
                .submit(() -> {
                    assertThrows(StatusException.class, () -> call.hold(GrpcServer.MAX_HELD / 2 - PIECE));
                    call.hold(GrpcServer.MAX_HELD / 2 - 2 * PIECE);
                })
                .sync();
    }

    @Test
    void aRefusedRequestIsNotGathered() throws Exception {
        connect(1 << 30);
        Channel connection = (Channel) first.get().connection();
        ByteBuf headers = headers("Refused");
        ByteBuf burst =
                Unpooled.buffer().writeBytes(frame(HEADERS, new Http2Flags().endOfHeaders(true), stream, headers));
        for (int piece = 0; piece < 50; piece++) {
            burst.writeBytes(frame(
                    DATA,
                    new Http2Flags(),
                    stream,
                    Unpooled.buffer().writeByte(0).writeInt(1 << 20).writeZero(PIECE - 5)));
        }
        long held = connection
                .eventLoop()
                .submit(() -> {
                    connection.pipeline().fireChannelRead(burst);
                    return held();
                })
                .get();
        assertTrue(held < 3 * PIECE, held + " bytes");
        begin("Last");
        heldAtEnd.get();
        assertTrue(connection.isActive());
    }

    @Test
    void aFrameThatCanBeNeitherCountedNorFreedEndsTheConnection() throws Exception {
        connect(0);
        Call call = first.get();
        ((Channel) call.connection())
                .eventLoop()
                .submit(() -> {
                    call.send(EMPTY);
                    call.hold(GrpcServer.MAX_HELD / 2 - PIECE / 2);
                })
                .sync();
        send(DATA, stream, Unpooled.buffer().writeZero(PIECE));
        assertEquals(0, heldAtEnd.get());
    }

    @Test
    void trailersEndTheConnection() throws Exception {
        connect(0);
        send(HEADERS, stream, Unpooled.EMPTY_BUFFER);
        assertEquals(0, heldAtEnd.get());
    }

    @Test
    void moreCallsThanMayBeOpenNeedASocketThatTakesWrites() {
        List<String> reasons = new ArrayList<>();
        EmbeddedChannel channel = new EmbeddedChannel(new FrameLimits(160, reasons::add));
        IntConsumer begin = id -> channel.writeInbound(frame(HEADERS, new Http2Flags(), id, Unpooled.EMPTY_BUFFER));
        for (int round = 0; round < 20; round++) {
            IntStream.range(0, 160 - round % 2).forEach(begin);
            channel.flush();
        }
        assertEquals(List.of(), reasons);
        IntStream.range(0, 171).forEach(begin);
        assertFalse(reasons.isEmpty());
        channel.finishAndReleaseAll();
    }

    @Test
    void piecesThatWaitForTheSocketDoNotKeepTheirAnswer() {
        EmbeddedChannel channel = new EmbeddedChannel(new FrameLimits(160, why -> {}));
        ByteBuf answer = Unpooled.buffer().writeZero(1 << 20);
        channel.writeOutbound(
                answer.readRetainedSlice(PIECE),
                Unpooled.compositeBuffer().addComponent(true, answer.readRetainedSlice(2)),
                answer.readerIndex((1 << 20) - 3));
        assertEquals(0, answer.refCnt());
        assertEquals(
                List.of(PIECE, 2, 3),
                channel.outboundMessages().stream()
                        .map(piece -> ((ByteBuf) piece).readableBytes())
                        .toList());
        channel.finishAndReleaseAll();
    }

    @Test
    void framesWithoutDataCannotPileUp() {
        List<String> reasons = new ArrayList<>();
        EmbeddedChannel channel = new EmbeddedChannel(new FrameLimits(160, reasons::add));
        assertFalse(channel.writeInbound(frame(DATA, new Http2Flags(), 1, Unpooled.EMPTY_BUFFER)));
        assertTrue(channel.writeInbound(frame(DATA, new Http2Flags().endOfStream(true), 1, Unpooled.EMPTY_BUFFER)));
        for (int count = 0; count <= 100; count++) {
            channel.writeInbound(frame(
                    DATA,
                    new Http2Flags().paddingPresent(true),
                    3,
                    Unpooled.buffer().writeByte(2).writeZero(2)));
        }
        assertEquals(List.of("its calls are not gRPC"), reasons);
        channel.finishAndReleaseAll();
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("calls")
    void endedCallsHoldFewBuffers(String method, int window) throws Exception {
        connect(window);
        first.get().reply(BytesValue.of(ByteString.copyFrom(new byte[1 << 20])));

        try {
            for (int call = 0; call < 1_500; call++) {
                begin(method);
                send(
                        DATA,
                        stream,
                        Unpooled.buffer().writeByte(0).writeInt(PIECE).writeZero(PIECE - 5));
            }
            begin("Last");
        } catch (SocketException closedByTheServer) {
            // That frees everything.
        }
        assertTrue(heldAtEnd.get() < 12 << 20, heldAtEnd.get() + " bytes");
    }

    /** Sends the headers and an empty request. */
    private void begin(String method) throws IOException, Http2Exception {
        sendHeaders(method);
        send(DATA, stream, Unpooled.buffer().writeZero(5));
    }

    private void sendHeaders(String method) throws IOException, Http2Exception {
        ByteBuf headers = headers(method);
        send(HEADERS, stream, headers);
    }

    /** Goes on to the next stream. */
    private ByteBuf headers(String method) throws Http2Exception {
        Http2Headers headers = new DefaultHttp2Headers()
                .method("POST")
                .scheme("http")
                .authority(authority)
                .path("/test/" + method)
                .add("te", "trailers")
                .add("grpc-accept-encoding", "gzip")
                .add("content-type", method.equals("Malformed") ? "x".repeat(7_000) : "application/grpc");
        ByteBuf encoded = Unpooled.buffer();
        stream += 2;
        encoder.encodeHeaders(stream, headers, encoded);
        return encoded;
    }

    private void send(byte type, int id, ByteBuf payload) throws IOException {
        socket.getOutputStream()
                .write(ByteBufUtil.getBytes(frame(type, new Http2Flags().endOfHeaders(type == HEADERS), id, payload)));
    }

    private static ByteBuf frame(byte type, Http2Flags flags, int id, ByteBuf payload) {
        ByteBuf frame = Unpooled.buffer();
        Http2CodecUtil.writeFrameHeader(frame, payload.readableBytes(), type, flags, id);
        return frame.writeBytes(payload);
    }
}
