package dev.quorate.conformance.server.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMethod;
import dev.quorate.server.grpc.CallException;
import dev.quorate.testing.Await;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.lock.LockRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.lite.ProtoLiteUtils;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.Size;

/**
 * Sends expensive requests to a server with a small heap. It must answer or refuse each, go on serving, and start again
 * from its log.
 */
class EtcdCostProperties {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int STATE_BYTES = 16 << 20;
    private static final ByteString FIRST = ByteString.copyFromUtf8("k");
    private static final ByteString END = ByteString.copyFromUtf8("l");
    private static final RangeRequest ALL =
            RangeRequest.newBuilder().setKey(FIRST).setRangeEnd(END).build();

    /** What a transaction does many times. */
    enum Part {
        READ_ALL,
        READ_KEYS,
        READ_ONE,
        READ_NEWEST,
        READ_PAST,
        COMPARE_ALL,
        CREATE,
        KEEP_VALUE,
        DELETE_ALL
    }

    /**
     * Transactions that are sent at once.
     *
     * @param widths the lengths of the nested lists
     * @param parts the innermost lists have these in turn
     */
    record Attack(List<Integer> widths, List<Part> parts, boolean writes, int copies) {}

    private int created;

    @Tag("full")
    @Example
    void eachKindOfCostIsBounded() throws IOException {
        aServerSurvives(
                1,
                List.of(
                        new Attack(List.of(127), List.of(Part.READ_KEYS), true, 1),
                        new Attack(List.of(40, 40, 30), List.of(Part.COMPARE_ALL), true, 1),
                        new Attack(List.of(60, 60), List.of(Part.CREATE), true, 100)));
    }

    @Tag("full")
    @Property(tries = 4, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void aServerSurvives(@ForAll("lengths") int valueBytes, @ForAll("attacks") List<Attack> attacks)
            throws IOException {
        survives((client, address) -> {
            fill(client, valueBytes);
            for (Attack attack : attacks) {
                List<TxnRequest> requests = Stream.generate(() -> request(attack))
                        .limit(attack.copies())
                        .toList();
                for (var answer : requests.stream()
                        .map(one -> client.call(EtcdMethod.TXN, one))
                        .toList()) {
                    try {
                        EtcdClient.await(answer);
                    } catch (CallException e) {
                        assertTrue(e.getMessage().contains("etcdserver: "), attack + ": " + e.getMessage());
                    }
                }
                assertEquals(Optional.of("here"), EtcdClient.await(client.get("still")), attack::toString);
            }
        });
    }

    /** How a client reads the whole state. */
    enum Reader {
        /** It gets every event, and reads them. */
        WATCH_OF_HISTORY,
        UNREAD_WATCHES_ON_ONE_STREAM,
        UNREAD_STREAMS,
        UNREAD_RANGES,
        /** Each stream gets less than a long queue holds. */
        MANY_UNREAD_STREAMS,
        WATCHES_OF_LONG_KEYS
    }

    @Tag("full")
    @Example
    void eachKindOfReaderIsBounded() throws IOException {
        aServerSurvivesItsReaders(1_000_000, List.of(Reader.values()));
    }

    @Tag("soak")
    @Property(tries = 4, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void aServerSurvivesItsReaders(
            @ForAll("lengths") int valueBytes, @ForAll @Size(min = 1, max = 4) List<Reader> readers)
            throws IOException {
        survives((client, address) -> {
            fill(client, valueBytes);
            for (Reader reader : readers) {
                ManagedChannel channel = NettyChannelBuilder.forAddress(address)
                        .usePlaintext()
                        .flowControlWindow(1 << 16)
                        .build();
                try {
                    read(reader, client, channel);
                    awaitEarlierCalls(channel);
                    client.await(
                            EtcdMethod.PUT,
                            key(created++)
                                    .setValue(ByteString.copyFrom(new byte[1 << 20]))
                                    .build());
                    assertEquals(Optional.of("here"), EtcdClient.await(client.get("still")), reader::toString);
                    // The client repeats this until the server has disconnected the one that does not read.
                    assertTrue(EtcdClient.await(client.get("k" + (created - 1))).isPresent());
                } finally {
                    channel.shutdownNow();
                }
            }
        });
    }

    /** A hundred megabytes need new files, for the log and for a snapshot. */
    @Tag("full")
    @Example
    void idleConnectionsLeaveFileDescriptorsForTheLog() throws IOException {
        Path folder = Files.createTempDirectory("cost");
        try (Processes servers = Processes.start(QuorateProgram.of("raft", "--etcd"), 1, folder);
                EtcdClient client = EtcdClient.open(servers.endpoints(), Optional.empty(), PATIENCE);
                Closer sockets = Closer.create()) {
            servers.killAll();
            servers.process(0)
                    .startAs(command -> Stream.concat(
                                    Stream.of("sh", "-c", "ulimit -n 400 && exec \"$@\"", "sh"), command.stream())
                            .toList());
            EtcdClient.await(client.get("connects"));
            for (int i = 0; i < 500; i++) {
                sockets.register(new Socket()).connect(servers.endpoints().get(0));
            }
            for (int i = 0; i < 100; i++) {
                client.await(
                        EtcdMethod.PUT,
                        key(i).setValue(ByteString.copyFrom(new byte[1 << 20])).build());
            }
            assertEquals(List.of(), servers.failures());
        } finally {
            MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    @Tag("full")
    @Example
    void manyWatchesOfALargeDeletionAreBounded() throws IOException {
        survives((client, address) -> {
            fill(client, 1);
            ManagedChannel channel =
                    NettyChannelBuilder.forAddress(address).usePlaintext().build();
            try {
                sendAndNeverRead(channel, "Watch/Watch", watch(0), 1, 2000);
                awaitEarlierCalls(channel);
                client.await(EtcdMethod.TXN, request(new Attack(List.of(1), List.of(Part.DELETE_ALL), false, 1)));
            } finally {
                channel.shutdownNow();
            }
        });
    }

    @Tag("full")
    @Example
    void waitingLocksKeepNoOldValues() throws IOException {
        survives((client, address) -> {
            EtcdClient.await(client.put("still", "here"));
            client.await(
                    new EtcdMethod<>("Lease/LeaseGrant", false, Empty.parser()),
                    LeaseGrantRequest.newBuilder().setID(1).setTTL(600).build());
            LockRequest lock =
                    LockRequest.newBuilder().setName(FIRST).setLease(1).build();
            ManagedChannel channel =
                    NettyChannelBuilder.forAddress(address).usePlaintext().build();
            try {
                for (int i = 0; i < 400; i++) {
                    EtcdClient.await(client.put("k/0", "v".repeat(1 << 20)));
                    sendAndNeverRead(channel, "v3lockpb.Lock/Lock", lock, 1, 1);
                    awaitEarlierCalls(channel);
                }
            } finally {
                channel.shutdownNow();
            }
        });
    }

    /** The server takes a connection's calls in order. It may refuse this greedy client, or disconnect it. */
    private static void awaitEarlierCalls(Channel channel) {
        try {
            ClientCalls.blockingUnaryCall(
                    call(channel, "KV/Range"),
                    ALL.toBuilder().setCountOnly(true).build());
        } catch (StatusRuntimeException e) {
            assertTrue(
                    List.of(Status.Code.UNAVAILABLE, Status.Code.RESOURCE_EXHAUSTED)
                            .contains(e.getStatus().getCode()),
                    e::toString);
        }
    }

    private void read(Reader reader, EtcdClient client, Channel channel) {
        switch (reader) {
            case WATCH_OF_HISTORY -> {
                AtomicInteger events = new AtomicInteger();
                var end = client.stream(
                        EtcdMethod.WATCH, watch(1), response -> events.addAndGet(response.getEventsCount()));
                Await.within(PATIENCE, () -> events.get() == created || end.isDone());
                assertEquals(created, events.get());
            }
            case UNREAD_WATCHES_ON_ONE_STREAM -> sendAndNeverRead(channel, "Watch/Watch", watch(0), 1, 1000);
            case UNREAD_STREAMS -> sendAndNeverRead(channel, "Watch/Watch", watch(1), 400, 1);
            case UNREAD_RANGES -> sendAndNeverRead(channel, "KV/Range", ALL, 50, 1);
            case MANY_UNREAD_STREAMS -> {
                sendAndNeverRead(channel, "Watch/Watch", watch(0), 4000, 1);
                awaitEarlierCalls(channel);
                client.await(
                        EtcdMethod.PUT,
                        key(created++)
                                .setValue(ByteString.copyFrom(new byte[120_000]))
                                .build());
            }
            case WATCHES_OF_LONG_KEYS -> {
                WatchRequest request = WatchRequest.newBuilder()
                        .setCreateRequest(
                                WatchCreateRequest.newBuilder().setKey(ByteString.copyFrom(new byte[1 << 20])))
                        .build();
                for (int i = 0; i < 400; i++) {
                    CompletableFuture<Object> answered = new CompletableFuture<>();
                    ClientCall<MessageLite, MessageLite> call = call(channel, "Watch/Watch");
                    call.start(
                            new ClientCall.Listener<>() {
                                @Override
                                public void onHeaders(Metadata headers) {
                                    answered.complete(headers);
                                }

                                @Override
                                public void onClose(Status status, Metadata trailers) {
                                    answered.complete(status);
                                }
                            },
                            new Metadata());
                    call.sendMessage(request);
                    answered.join();
                }
            }
        }
    }

    private static WatchRequest watch(long revision) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(FIRST)
                        .setRangeEnd(END)
                        .setStartRevision(revision))
                .build();
    }

    private static void sendAndNeverRead(Channel channel, String method, MessageLite request, int calls, int copies) {
        for (int i = 0; i < calls; i++) {
            ClientCall<MessageLite, MessageLite> call = call(channel, method);
            call.start(new ClientCall.Listener<>() {}, new Metadata());
            Collections.nCopies(copies, request).forEach(call::sendMessage);
            call.halfClose();
        }
    }

    private static ClientCall<MessageLite, MessageLite> call(Channel channel, String method) {
        Marshaller<MessageLite> any = ProtoLiteUtils.marshaller(Empty.getDefaultInstance());
        return channel.newCall(
                MethodDescriptor.newBuilder(any, any)
                        .setFullMethodName(method.contains(".") ? method : "etcdserverpb." + method)
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .build(),
                CallOptions.DEFAULT.withDeadlineAfter(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }

    private void survives(BiConsumer<EtcdClient, InetSocketAddress> attack) throws IOException {
        Path folder = Files.createTempDirectory("cost");
        QuorateProgram program = QuorateProgram.of("raft", "--etcd")
                .withJvm(server -> QuorateProgram.COLLECTOR)
                .withJvm(server -> List.of("-Xmx320m", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError"));
        try (Processes servers = Processes.start(program, 1, folder);
                EtcdClient client = EtcdClient.open(servers.endpoints(), Optional.empty(), PATIENCE)) {
            attack.accept(client, servers.endpoints().get(0));
            // The JVM does not exit if only its memory for sockets runs out.
            assertFalse(
                    String.join("\n", servers.process(0).printed()).contains("MemoryError"), "out of direct memory");
            servers.killAll();
            servers.startAll();
            assertEquals(Optional.of("here"), EtcdClient.await(client.get("still")));
            assertEquals(List.of(), servers.failures());
        } finally {
            MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    private void fill(EtcdClient client, int valueBytes) {
        created = 0;
        EtcdClient.await(client.put("still", "here"));
        ByteString value = ByteString.copyFrom(new byte[valueBytes]);
        List<Integer> widths = List.of(Math.min(128, 1_000_000 / valueBytes));
        while (created < STATE_BYTES / (valueBytes + 256)) {
            client.await(
                    EtcdMethod.TXN,
                    nested(widths, () -> put(key(created++).setValue(value))).build());
        }
    }

    private TxnRequest request(Attack attack) {
        AtomicInteger count = new AtomicInteger();
        TxnRequest.Builder txn = nested(attack.widths(), () -> {
            int number = count.getAndIncrement();
            return operation(attack.parts().get(number % attack.parts().size()), number);
        });
        return (attack.writes() ? txn.addSuccess(put(PutRequest.newBuilder().setKey(END))) : txn).build();
    }

    private static TxnRequest.Builder nested(List<Integer> widths, Supplier<RequestOp.Builder> operations) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        List<Integer> inner = widths.subList(1, widths.size());
        for (int i = 0; i < widths.get(0); i++) {
            txn.addSuccess(
                    inner.isEmpty()
                            ? operations.get()
                            : RequestOp.newBuilder().setRequestTxn(nested(inner, operations)));
        }
        return txn;
    }

    private RequestOp.Builder operation(Part part, int number) {
        RequestOp.Builder operation = RequestOp.newBuilder();
        return switch (part) {
            case READ_ALL -> operation.setRequestRange(ALL);
            case READ_KEYS -> operation.setRequestRange(ALL.toBuilder().setKeysOnly(true));
            case READ_ONE -> operation.setRequestRange(ALL.toBuilder().setLimit(1));
            case READ_NEWEST ->
                operation.setRequestRange(ALL.toBuilder()
                        .setLimit(1)
                        .setSortTarget(RangeRequest.SortTarget.MOD)
                        .setSortOrder(RangeRequest.SortOrder.DESCEND));
            case READ_PAST ->
                operation.setRequestRange(
                        RangeRequest.newBuilder().setKey(FIRST).setRevision(2));
            case COMPARE_ALL ->
                operation.setRequestTxn(TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder()
                                .setKey(FIRST)
                                .setRangeEnd(END)
                                .setResult(Compare.CompareResult.GREATER)));
            case CREATE -> put(key(created++));
            case KEEP_VALUE -> put(key(number).setIgnoreValue(true).setPrevKv(true));
            case DELETE_ALL ->
                operation.setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(FIRST)
                        .setRangeEnd(END)
                        .setPrevKv(true));
        };
    }

    private static PutRequest.Builder key(int number) {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k" + number));
    }

    private static RequestOp.Builder put(PutRequest.Builder put) {
        return RequestOp.newBuilder().setRequestPut(put);
    }

    @Provide
    Arbitrary<Integer> lengths() {
        return Arbitraries.of(1, 4000, 120_000, 1_000_000);
    }

    @Provide
    Arbitrary<List<Attack>> attacks() {
        return Combinators.combine(
                        Arbitraries.of(
                                List.of(List.of(1), List.of(15), List.of(127), List.of(60, 60), List.of(40, 40, 30))),
                        Arbitraries.of(Part.class).list().ofMinSize(1).ofMaxSize(2),
                        Arbitraries.of(true, false),
                        Arbitraries.of(1, 1, 1, 20))
                .as(Attack::new)
                .list()
                .ofSize(8);
    }
}
