package dev.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.quorate.core.NodeId;
import dev.quorate.server.replica.ReplicaOptions;
import dev.quorate.testing.Await;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a server tells etcd's clients when it has lost the others. */
@Timeout(120)
class CutOffServerTest {
    private static final String NO_LEADER = "UNAVAILABLE: etcdserver: no leader";
    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final RangeRequest STALE_READ =
            RangeRequest.newBuilder().setKey(KEY).setSerializable(true).build();

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private Path folder;

    private String address;

    @Tag("full")
    @Test
    void aFollowerOfRaftSaysThatItHasNoLeader() throws Exception {
        check("raft", false);
    }

    @Tag("full")
    @Test
    void soDoLeadersAndTheOtherProtocols() throws Exception {
        check("raft", true);
        for (String protocol : List.of("zab", "multi-paxos")) {
            check(protocol, false);
            check(protocol, true);
        }
    }

    private void check(String protocol, boolean leads) throws Exception {
        try (TestCluster cluster =
                new TestCluster(2, folder.resolve(protocol + leads), ReplicaOptions.DEFAULT, protocol)) {
            NodeId left = leads ? cluster.leader() : cluster.other(cluster.leader());
            address = "127.0.0.1:"
                    + cluster.server(left).etcdAddress().orElseThrow().getPort();
            ManagedChannel channel = Grpc.newChannelBuilder(address, InsecureChannelCredentials.create())
                    .build();
            try {
                check(channel, () -> cluster.stop(cluster.other(left)));
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private void check(Channel patient, Runnable cutOff) throws Exception {
        Metadata header = new Metadata();
        header.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
        Channel demanding = ClientInterceptors.intercept(patient, MetadataUtils.newAttachHeadersInterceptor(header));
        Await.until("it is ready", () -> get("/readyz").equals("200 ok\n"));
        Await.until("it serves", () -> health(patient) == ServingStatus.SERVING);
        HealthCheckRequest huge =
                HealthCheckRequest.newBuilder().setService("x".repeat(1 << 20)).build();
        String refusal = assertThrows(
                        StatusRuntimeException.class,
                        () -> HealthGrpc.newBlockingStub(patient).check(huge))
                .getMessage();
        assertEquals("NOT_FOUND: unknown service", refusal);
        var reports = HealthGrpc.newBlockingStub(patient).watch(HealthCheckRequest.getDefaultInstance());
        assertEquals(ServingStatus.SERVING, reports.next().getStatus());
        assertEquals("200 {\"health\":\"true\",\"reason\":\"\"}", get("/health"));
        assertTrue(get("/metrics").contains("\nquorate_applied_index"));
        Stream<?> waiting = watch(patient);
        Stream<?> watch = watch(demanding);
        Stream<LeaseKeepAliveResponse> lease = new Stream<>();
        LeaseGrpc.newStub(demanding).leaseKeepAlive(lease).onNext(LeaseKeepAliveRequest.getDefaultInstance());
        CompletableFuture.allOf(waiting.first, watch.first, lease.first).get();

        cutOff.run();

        // It may forget its leader before it stops serving. A read that it accepts until then fails with another error.
        RangeRequest read = RangeRequest.newBuilder().setKey(KEY).build();
        assertThrows(
                StatusRuntimeException.class,
                () -> KVGrpc.newBlockingStub(patient).range(read));
        assertEquals(NO_LEADER, watch.end.get());
        assertEquals(NO_LEADER, lease.end.get());
        assertEquals(ServingStatus.NOT_SERVING, reports.next().getStatus());
        assertEquals(NO_LEADER, watch(demanding).end.get());
        assertEquals(
                NO_LEADER,
                assertThrows(
                                StatusRuntimeException.class,
                                () -> KVGrpc.newBlockingStub(demanding).range(STALE_READ))
                        .getMessage());
        assertEquals(0, KVGrpc.newBlockingStub(patient).range(STALE_READ).getCount());
        onlyTransactionsThatAskForItAreStale(patient);
        assertFalse(waiting.end.isDone());
        assertTrue(send(request("/v3/maintenance/status")
                        .header("Grpc-Metadata-Hasleader", "true")
                        .POST(HttpRequest.BodyPublishers.noBody()))
                .startsWith("503 {\"error\":\"etcdserver: no leader\""));
        assertEquals("503 {\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}", get("/health"));
        assertTrue(get("/health?serializable=true").startsWith("200"));
        assertTrue(get("/readyz").startsWith("503"));
        assertEquals("200 ok\n", get("/livez"));
        assertEquals(ServingStatus.NOT_SERVING, health(patient));
    }

    private static void onlyTransactionsThatAskForItAreStale(Channel channel) throws Exception {
        KVGrpc.KVFutureStub keys = KVGrpc.newFutureStub(channel);
        TxnRequest compares = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(KEY))
                .build();
        TxnRequest nested = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestTxn(compares))
                .build();
        TxnRequest stale = compares.toBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestRange(STALE_READ))
                .build();
        assertTrue(keys.txn(stale).get().getSucceeded());
        for (var answer : List.of(keys.txn(compares), keys.txn(nested))) {
            assertEquals(
                    NO_LEADER,
                    assertThrows(ExecutionException.class, answer::get)
                            .getCause()
                            .getMessage());
        }
    }

    private static ServingStatus health(Channel channel) {
        return HealthGrpc.newBlockingStub(channel)
                .check(HealthCheckRequest.getDefaultInstance())
                .getStatus();
    }

    private static Stream<?> watch(Channel channel) {
        Stream<WatchResponse> stream = new Stream<>();
        WatchGrpc.newStub(channel)
                .watch(stream)
                .onNext(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                        .build());
        return stream;
    }

    private static final class Stream<R> implements StreamObserver<R> {
        final CompletableFuture<R> first = new CompletableFuture<>();
        final CompletableFuture<String> end = new CompletableFuture<>();

        @Override
        public void onNext(R message) {
            first.complete(message);
        }

        @Override
        public void onError(Throwable why) {
            first.completeExceptionally(why);
            end.complete(why.getMessage());
        }

        @Override
        public void onCompleted() {
            end.complete("OK");
        }
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + address + path));
    }

    private String get(String path) {
        return send(request(path));
    }

    private String send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
