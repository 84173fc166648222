package dev.quorate.server.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quorate.server.grpc.CallException;
import dev.quorate.server.grpc.CallException.Outcome;
import dev.quorate.server.grpc.GrpcClient;
import dev.quorate.server.net.Tls;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.Compare.CompareTarget;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A client of etcd's API. It talks to one server at a time, and goes on to the next one if that server is lost. A call is
 * sent again only if it has certainly had no effect, or reads. Thread-safe.
 */
public final class EtcdClient implements AutoCloseable {
    /** Without this header, a watch on a server that is cut off would stay silent. */
    private static final Map<String, String> REQUIRE_LEADER = Map.of("hasleader", "true");

    private static final long PAUSE_MILLIS = 20;

    private final List<InetSocketAddress> servers;
    private final GrpcClient grpc;
    private final Duration timeout;

    /** How often a server was lost. It chooses the server for new calls. */
    private final AtomicInteger losses = new AtomicInteger();

    private EtcdClient(List<InetSocketAddress> servers, GrpcClient grpc, Duration timeout) {
        this.servers = servers;
        this.grpc = grpc;
        this.timeout = timeout;
    }

    /**
     * Creates a client. It connects when it is first used.
     *
     * @param servers where servers listen for etcd's clients; the first one is tried first
     * @param timeout how long a call may take
     * @throws IOException if a TLS file cannot be used; the message says which and why
     */
    public static EtcdClient open(List<InetSocketAddress> servers, Optional<Tls> tls, Duration timeout)
            throws IOException {
        return new EtcdClient(List.copyOf(servers), new GrpcClient(tls), timeout);
    }

    /** Calls a method. Fails with a {@link CallException}. */
    public <R> CompletableFuture<R> call(EtcdMethod<R> method, MessageLite request) {
        CompletableFuture<R> result = new CompletableFuture<>();
        attempt(method, request, System.nanoTime() + timeout.toNanos(), "", result);
        return result;
    }

    /** @param trouble why the last attempt has failed */
    private <R> void attempt(
            EtcdMethod<R> method, MessageLite request, long end, String trouble, CompletableFuture<R> result) {
        Duration left = Duration.ofNanos(end - System.nanoTime());
        if (left.isNegative()) {
            result.completeExceptionally(late(Outcome.NOT_SENT, trouble));
            return;
        }
        onPresentServer(server -> grpc.call(server, method.with(Map.of(), request), left), result, why -> {
            boolean mayRepeat =
                    why.outcome() == Outcome.NOT_SENT || (why.outcome() == Outcome.UNKNOWN && method.reads());
            if (end - System.nanoTime() <= 0) {
                result.completeExceptionally(late(mayRepeat ? Outcome.NOT_SENT : why.outcome(), trouble));
            } else if (!mayRepeat
                    || !grpc.later(
                            () -> attempt(method, request, end, ": " + why.getMessage(), result), PAUSE_MILLIS)) {
                result.completeExceptionally(why);
            }
        });
    }

    private CallException late(Outcome outcome, String trouble) {
        return new CallException(outcome, "no answer within " + timeout.toSeconds() + " s" + trouble);
    }

    /** Makes a call. If its server is lost, later calls go to the next one. */
    private <T> void onPresentServer(
            Function<InetSocketAddress, CompletableFuture<T>> call,
            CompletableFuture<T> result,
            Consumer<CallException> failed) {
        int before = losses.get();
        var _ = call.apply(servers.get(Math.floorMod(before, servers.size()))).whenComplete((answer, failure) -> {
            if (failure instanceof CallException why) {
                losses.compareAndSet(before, why.outcome() == Outcome.REFUSED ? before : before + 1);
                failed.accept(why);
            } else {
                result.complete(answer);
            }
        });
    }

    /** Calls a method, and waits for the answer. */
    public <R> R await(EtcdMethod<R> method, MessageLite request) {
        return await(call(method, request));
    }

    /** Waits for the end of a call. */
    public static <T> T await(CompletableFuture<T> call) {
        try {
            return call.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof CallException known ? known : e;
        }
    }

    /** Sets a key. */
    public CompletableFuture<PutResponse> put(String key, String value) {
        return call(EtcdMethod.PUT, putting(key, value));
    }

    private static PutRequest putting(String key, String value) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
    }

    /** Deletes a key. Completes with whether it existed. */
    public CompletableFuture<Boolean> delete(String key) {
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .build();
        return call(EtcdMethod.DELETE, request).thenApply(deleted -> deleted.getDeleted() > 0);
    }

    /** Sets a key if it has the expected value, or does not exist if none is expected. Completes with whether it did. */
    public CompletableFuture<Boolean> compareAndSet(String key, Optional<String> expected, String value) {
        Compare.Builder condition = Compare.newBuilder().setKey(ByteString.copyFromUtf8(key));
        if (expected.isPresent()) {
            condition.setTarget(CompareTarget.VALUE).setValue(ByteString.copyFromUtf8(expected.get()));
        } else {
            condition.setTarget(CompareTarget.VERSION).setVersion(0);
        }
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(condition)
                .addSuccess(RequestOp.newBuilder().setRequestPut(putting(key, value)))
                .build();
        return call(EtcdMethod.TXN, request).thenApply(TxnResponse::getSucceeded);
    }

    /** Reads the latest value of a key. */
    public CompletableFuture<Optional<String>> get(String key) {
        return get(key, false);
    }

    /**
     * Reads a key.
     *
     * @param serializable whether the server may answer from what it has, which may be out of date
     */
    public CompletableFuture<Optional<String>> get(String key, boolean serializable) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setSerializable(serializable)
                .build();
        return call(EtcdMethod.RANGE, request)
                .thenApply(found -> found.getKvsList().stream()
                        .map(one -> one.getValue().toStringUtf8())
                        .findFirst());
    }

    /**
     * Calls a method whose answers do not end, such as a watch.
     *
     * @param each receives the answers, on the client's own thread
     * @return fails when the server or the connection has ended the call
     */
    public <R> CompletableFuture<Void> stream(EtcdMethod<R> method, MessageLite request, Consumer<R> each) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        onPresentServer(
                server -> grpc.stream(server, method.with(REQUIRE_LEADER, request), each),
                end,
                end::completeExceptionally);
        return end;
    }

    /** Closes the connection. Calls in progress fail. */
    @Override
    public void close() {
        grpc.close();
    }
}
