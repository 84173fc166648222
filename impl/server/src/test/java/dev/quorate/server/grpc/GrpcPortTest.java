package dev.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import dev.quorate.server.etcd.Schema;
import dev.quorate.server.peers.Transport;
import dev.quorate.testing.Await;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** No client can fill the memory of a server. */
@Timeout(60)
@Tag("long")
class GrpcPortTest {
    private static final BytesValue PART = BytesValue.of(ByteString.copyFrom(new byte[1 << 16]));
    private static final int PARTS = 1_000;
    private static final String WATCH = "etcdserverpb.Watch/Watch";

    private final Methods methods = new Methods();
    private final AtomicInteger sent = new AtomicInteger();
    private final CompletableFuture<Integer> sentAtFirst = new CompletableFuture<>();
    private final CompletableFuture<Call> waiting = new CompletableFuture<>();
    private final CompletableFuture<Page> slowPage = new CompletableFuture<>();
    private GrpcServer server;
    private GrpcPort port;
    private ManagedChannel channel;
    private CallOptions options = CallOptions.DEFAULT;

    @BeforeEach
    void open() throws IOException {
        methods.add("test/Echo", PART, (request, call) -> call.reply(request))
                .add("test/Wait", PART, (request, call) -> waiting.complete(call))
                .addPage("/slow", query -> slowPage)
                .addStream("test/Flood", PART, Flood::new)
                .addStream(WATCH, WatchRequest.getDefaultInstance(), call -> new FailingFlood(call, sent, waiting))
                .addJson("/watch", () -> Schema.method(WATCH));
        server = new GrpcServer(methods, 1 << 17, Optional.empty(), (method, succeeded, nanos) -> {});
        port = new GrpcPort(methods, server);
        port.listen(Transport.Config.local(0), Optional.empty(), names -> false);
        channel = connect();
    }

    private ManagedChannel connect() {
        return Grpc.newChannelBuilderForAddress(
                        "127.0.0.1", port.address().getPort(), InsecureChannelCredentials.create())
                .build();
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        port.close();
    }

    private final class Flood implements Receiver<BytesValue> {
        private final Call call;

        Flood(Call call) {
            this.call = call;
        }

        @Override
        public void received(BytesValue request) {
            ready();
            sentAtFirst.complete(sent.get());
        }

        @Override
        public void ready() {
            while (call.isReady()) {
                call.send(PART);
                if (sent.incrementAndGet() == PARTS) {
                    call.end();
                }
            }
        }
    }

    private ClientCall<InputStream, InputStream> begin(String method, byte[] request, CompletableFuture<Code> end) {
        ClientCall<InputStream, InputStream> call = channel.newCall(
                Marshalling.method("test/" + method, true, Marshalling.UNPARSED, Marshalling.UNPARSED), options);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end.complete(status.getCode());
                    }
                },
                new Metadata());
        call.sendMessage(new ByteArrayInputStream(request));
        call.halfClose();
        return call;
    }

    private Code echo(byte[] request) {
        CompletableFuture<Code> end = new CompletableFuture<>();
        begin("Echo", request, end).request(1);
        return end.join();
    }

    /** The library does that by a race, about once in 50 times. */
    @Tag("full")
    @RepeatedTest(150)
    void aServerThatClosesCancelsNoCall() {
        CompletableFuture<Code> end = new CompletableFuture<>();
        begin("Wait", new byte[0], end);
        waiting.join();
        server.close();
        assertEquals(Code.UNAVAILABLE, end.join());
    }

    @Test
    void aConnectionWaitsUntilTheServerHasStarted() {
        AtomicInteger looks = new AtomicInteger();
        port.holdWhile(() -> looks.incrementAndGet() < 5);
        assertEquals(Code.OK, echo(new byte[0]));
        assertEquals(5, looks.get());
    }

    @Test
    void aPortThatStaysHeldSendsItsClientsAway() {
        CompletableFuture<Code> end = new CompletableFuture<>();
        begin("Wait", new byte[0], end);
        waiting.join();
        port.holdWhile(() -> true);
        for (int second = 0; second < 4; second++) {
            assertEquals(Code.OK, echo(new byte[0]));
            port.thread().submit(port::secondPassed).syncUninterruptibly();
        }
        assertEquals(Code.UNAVAILABLE, end.join());
    }

    @Test
    void aStreamWaitsForASlowClientAndOthersDoNot() {
        CompletableFuture<Code> end = new CompletableFuture<>();
        ClientCall<?, ?> slow = begin("Flood", new byte[0], end);
        for (int i = 0; i < 50; i++) {
            assertEquals(Code.OK, echo(PART.toByteArray()));
        }
        // The client's window has at most 8 MiB.
        assertTrue(sent.get() > 0 && sent.get() < 150, sent + " parts");
        slow.request(PARTS);
        assertEquals(Code.OK, end.join());
    }

    /** The library sees no reason to wake this stream: its own client has read everything. */
    @Test
    void aStreamThatWaitsForTheAnswersOfOthersGoesOnWhenTheyAreRead() {
        Object answers = new Object();
        long mostOfTheRoom = Runtime.getRuntime().maxMemory() / 5;
        port.thread()
                .submit(() -> server.unread.add(answers, new EmbeddedChannel(), mostOfTheRoom))
                .syncUninterruptibly();
        CompletableFuture<Code> end = new CompletableFuture<>();
        begin("Flood", new byte[0], end).request(PARTS);
        assertEquals(0, sentAtFirst.join());
        port.thread().submit(() -> server.unread.release(answers)).syncUninterruptibly();
        assertEquals(Code.OK, end.join());
    }

    /** Sends more than the sockets hold, and then fails. */
    private record FailingFlood(Call call, AtomicInteger sent, CompletableFuture<Call> waiting)
            implements Receiver<WatchRequest> {
        @Override
        public void received(WatchRequest request) {
            ready();
        }

        @Override
        public void ready() {
            while (call.isReady()) {
                call.send(WatchResponse.newBuilder()
                        .setCancelReason("x".repeat(1 << 16))
                        .build());
                if (sent.incrementAndGet() == PARTS) {
                    call.fail(new StatusException(Code.UNAVAILABLE, "no \"leader\""));
                }
            }
            waiting.complete(call);
        }
    }

    @Tag("full")
    @Test
    void aStreamOfJsonWaitsForASlowClientAndEndsWithItsError() throws IOException {
        URI watch = URI.create("http://127.0.0.1:" + port.address().getPort() + "/watch");
        HttpURLConnection http = (HttpURLConnection) watch.toURL().openConnection();
        http.setDoOutput(true);
        http.getOutputStream().write("{}".getBytes(StandardCharsets.UTF_8));
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(http.getInputStream(), StandardCharsets.UTF_8))) {
            waiting.join();
            assertTrue(sent.get() < PARTS, sent + " parts");
            for (int part = 0; part < PARTS; part++) {
                assertTrue(lines.readLine().startsWith("{\"result\":"));
            }
            assertEquals("""
                    {"error":{"grpc_code":14,"http_code":503,"message":"no \\"leader\\"","http_status":"Service Unavailable"}}""", lines.readLine());
            assertNull(lines.readLine());
        }
    }

    @Test
    void aPageIsNotMadeForAClientThatHasLeft() throws IOException {
        try (Socket client =
                new Socket(port.address().getAddress(), port.address().getPort())) {
            client.getOutputStream().write("GET /slow HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        }
        Await.until("the page is cancelled", slowPage::isCancelled);
    }

    @Test
    void theLibrarysRefusalOfARequestIsNotTakenForTheAnswerToAnEarlierOne() throws IOException {
        try (Socket client =
                new Socket(port.address().getAddress(), port.address().getPort())) {
            client.getOutputStream()
                    .write("GET /slow HTTP/1.1\r\n\r\nGET / HTTP/1.1\r\nExpect: x\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            assertEquals(-1, client.getInputStream().read());
        }
    }

    @Test
    void onlyAShortUnknownNameIsRepeated() {
        CompletableFuture<Code> refused = new CompletableFuture<>();
        CompletableFuture<Code> reset = new CompletableFuture<>();
        begin("x".repeat(1_000), new byte[0], reset);
        begin("x", new byte[0], refused);
        assertEquals(List.of(Code.INTERNAL, Code.UNIMPLEMENTED), List.of(reset.join(), refused.join()));
    }

    @Test
    void aBadRequestFailsOnlyItsCall() {
        assertEquals(Code.RESOURCE_EXHAUSTED, echo(new byte[1 << 18]));
        assertEquals(Code.INTERNAL, echo(new byte[] {-1}));
        assertEquals(Code.OK, echo(new byte[0]));
    }

    @Test
    void aRequestCountsWithTheMemoryThatItTakesWhenItIsParsed() {
        // Each pair of bytes is a value of the unknown field 2.
        byte[] request = new byte[10_000];
        Arrays.fill(request, (byte) 16);
        assertEquals(Code.OK, echo(request));

        // That is enough for the longer request below, in however many frames the client sends it.
        leaveRoomFor(50 * request.length);
        assertEquals(Code.RESOURCE_EXHAUSTED, echo(request));
        assertEquals(Code.OK, echo(PART.toByteArray()));
    }

    @Test
    void soDoesEachElementOfAPackedList() {
        WatchCreateRequest request = WatchCreateRequest.newBuilder()
                .addAllFiltersValue(Collections.nCopies(10_000, 200))
                .build();
        List<Long> counted = new ArrayList<>();
        Marshalling.parse(
                request.toByteString().newInput(),
                new Methods.Method<>("", request, true, true, call -> any -> {}),
                counted::add);
        assertTrue(counted.get(0) >= 10_000 * 20);
    }

    /** Returns the call that takes the rest of this connection's memory. */
    private ClientCall<?, ?> leaveRoomFor(int bytes) {
        ClientCall<?, ?> unanswered = begin("Wait", new byte[0], new CompletableFuture<>());
        Call call = waiting.join();
        port.thread().submit(() -> call.hold(GrpcServer.MAX_HELD / 2 - bytes)).syncUninterruptibly();
        return unanswered;
    }

    @Test
    void aClientMaySayThatItDoesNotCompress() {
        // The library's client removes this header if it is set earlier.
        options = options.withStreamTracerFactory(new ClientStreamTracer.Factory() {
            @Override
            public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
                headers.put(Metadata.Key.of("grpc-encoding", Metadata.ASCII_STRING_MARSHALLER), "identity");
                return new ClientStreamTracer() {};
            }
        });
        assertEquals(Code.OK, echo(new byte[0]));
    }

    @Test
    void aConnectionThatHoldsTooMuchMemoryIsRefusedAndOthersAreNot() {
        ClientCall<?, ?> unanswered = leaveRoomFor(PART.getSerializedSize());
        assertEquals(Code.RESOURCE_EXHAUSTED, echo(PART.toByteArray()));

        ManagedChannel greedy = channel;
        channel = connect();
        assertEquals(Code.OK, echo(PART.toByteArray()));
        channel.shutdownNow();

        channel = greedy;
        unanswered.cancel("gives up", null);
        Await.until("there is room again", () -> echo(PART.toByteArray()) == Code.OK);
    }
}
