package dev.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.Empty;
import dev.quorate.server.etcd.Schema;
import dev.quorate.server.limits.Budget;
import dev.quorate.server.peers.Transport;
import dev.quorate.testing.Await;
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
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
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
    private static final Budget BUDGET = Budget.of(8 << 20);
    private static final String WATCH = "etcdserverpb.Watch/Watch";

    private final Methods methods = new Methods();
    private final AtomicInteger sent = new AtomicInteger();

    private final CompletableFuture<Call> waiting = new CompletableFuture<>();
    private final CompletableFuture<Page> slowPage = new CompletableFuture<>();
    private final BlockingQueue<Call> held = new LinkedBlockingQueue<>();
    private GrpcServer server;
    private GrpcPort port;
    private ManagedChannel channel;
    private CallOptions options = CallOptions.DEFAULT;

    @BeforeEach
    void open() throws IOException {
        methods.add("test/Echo", PART, (request, call) -> call.reply(request))
                .add(
                        "test/Large",
                        PART,
                        (request, call) -> call.whenRoom(() -> {
                            sent.incrementAndGet();
                            call.reply(BytesValue.of(ByteString.copyFrom(new byte[2 << 20])));
                        }))
                .add("test/Wait", PART, (request, call) -> waiting.complete(call))
                .add("test/Hold", PART, (request, call) -> held.add(call))
                .addPage("/slow", query -> slowPage)
                .addStream("test/Flood", PART, Flood::new)
                .addStream(WATCH, WatchRequest.getDefaultInstance(), call -> new FailingFlood(call, sent, waiting))
                .addJson("/watch", () -> Schema.method(WATCH));
        server = new GrpcServer(methods, BUDGET, 1 << 17, Optional.empty(), (method, succeeded, nanos) -> {});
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

    @Test
    void longAnswersWaitForMemoryAndShortOnesDoNot() {
        List<CompletableFuture<Code>> ends =
                Stream.generate(CompletableFuture<Code>::new).limit(40).toList();
        List<? extends ClientCall<?, ?>> calls =
                ends.stream().map(end -> begin("Large", new byte[0], end)).toList();
        assertEquals(Code.OK, echo(new byte[0]));
        assertTrue(sent.get() < 20, sent + " answers were built");
        calls.forEach(call -> call.request(1));
        ends.forEach(end -> assertEquals(Code.OK, end.join()));
    }

    @Test
    void aClientThatReadsNothingIsDisconnectedWhenOthersWait() {
        CompletableFuture<Code> unread = new CompletableFuture<>();
        for (int i = 0; i < 10; i++) {
            begin("Large", new byte[0], unread);
        }
        assertEquals(Code.OK, echo(new byte[0]));
        ManagedChannel deaf = channel;
        channel = connect();
        CompletableFuture<Code> end = new CompletableFuture<>();
        begin("Large", new byte[0], end).request(1);
        assertEquals(List.of(Code.OK, Code.UNAVAILABLE), List.of(end.join(), unread.join()));
        deaf.shutdownNow();
    }

    @Test
    void requestsAreNotReadWhileTheOpenOnesFillTheirBudget() {
        List<CompletableFuture<Code>> ends =
                Stream.generate(CompletableFuture<Code>::new).limit(20).toList();
        ends.forEach(end -> begin("Hold", PART.toByteArray(), end).request(1));
        for (int answered = 0; answered < ends.size(); answered++) {
            Call next = Uninterruptibles.takeUninterruptibly(held);
            port.thread()
                    .submit(() -> {
                        assertTrue(held.size() <= 4, held.size() + " open");
                        next.reply(PART);
                    })
                    .syncUninterruptibly();
        }
        ends.forEach(end -> assertEquals(Code.OK, end.join()));
    }

    @Test
    void allConnectionsShareTheLimitOnLastingCalls() {
        methods.addWaiting("test/Lock", PART, call -> request -> held.add(call));
        CompletableFuture<Code> firstEnd = new CompletableFuture<>();
        List<Call> open = Stream.generate(() -> {
                    begin("Lock", new byte[0], firstEnd).request(1);
                    return Uninterruptibles.takeUninterruptibly(held);
                })
                .limit(BUDGET.watches() / GrpcCall.CALL_BYTES)
                .toList();
        ManagedChannel full = channel;
        channel = connect();
        CompletableFuture<Code> refused = new CompletableFuture<>();
        begin("Lock", new byte[0], refused);
        assertEquals(List.of(Code.RESOURCE_EXHAUSTED, Code.OK), List.of(refused.join(), echo(new byte[0])));
        open.getFirst().reply(Empty.getDefaultInstance());
        assertEquals(Code.OK, firstEnd.join());
        CompletableFuture<Code> end = new CompletableFuture<>();
        begin("Lock", new byte[0], end).request(1);
        Uninterruptibles.takeUninterruptibly(held).reply(Empty.getDefaultInstance());
        assertEquals(Code.OK, end.join());
        full.shutdownNow();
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
    void aBadRequestFailsOnlyItsCall() {
        assertEquals(Code.RESOURCE_EXHAUSTED, echo(new byte[1 << 18]));
        assertEquals(Code.INTERNAL, echo(new byte[] {-1}));
        assertEquals(Code.OK, echo(new byte[0]));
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
}
