package dev.quorate.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.ErrorCode;
import dev.quorate.server.grpc.GrpcClient;
import dev.quorate.server.service.CheckedService;
import dev.quorate.server.service.OneServer;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.LeaderKey;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.ProclaimRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResignRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.lock.LockRequest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;

/** Calls every method of etcd's protocol with any value in any field, and follows each request from the wire to apply. */
@Tag("long")
class EtcdPortProperties {
    private static final ByteString KEY = ByteString.copyFromUtf8("a");
    private static final RangeRequest RANGE =
            RangeRequest.newBuilder().setKey(KEY).build();
    private static final RangeRequest COUNT =
            RANGE.toBuilder().setCountOnly(true).build();
    private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).build();
    private static final DeleteRangeRequest DELETE =
            DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("b")).build();
    private static final LeaderKey LEADER =
            LeaderKey.newBuilder().setKey(KEY).setRev(2).build();

    /** A transaction that writes, so that all its parts go through the log. */
    private static final TxnRequest TXN = TxnRequest.newBuilder()
            .addCompare(Compare.newBuilder()
                    .setKey(KEY)
                    .setResult(Compare.CompareResult.NOT_EQUAL)
                    .setVersion(-1))
            .addSuccess(RequestOp.newBuilder().setRequestPut(PUT))
            .addSuccess(RequestOp.newBuilder().setRequestRange(RANGE))
            .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(DELETE))
            .build();

    /** Requests that succeed. With up to three fields changed, they get further than random ones. */
    private static final List<Message> VALID = List.of(
            PUT,
            DELETE,
            CompactionRequest.newBuilder().setRevision(2).build(),
            LeaseGrantRequest.newBuilder().setID(1).build(),
            WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                    .build(),
            LockRequest.newBuilder().setName(KEY).setLease(1).build(),
            CampaignRequest.newBuilder().setName(KEY).setLease(1).build(),
            ProclaimRequest.newBuilder().setLeader(LEADER).build(),
            ResignRequest.newBuilder().setLeader(LEADER).build());

    private static final List<MethodDescriptor> METHODS = Stream.of(
                    RangeRequest.getDescriptor(), LockRequest.getDescriptor(), CampaignRequest.getDescriptor())
            .flatMap(request -> request.getFile().getServices().stream())
            .flatMap(service -> service.getMethods().stream())
            .toList();

    private static final Set<ErrorCode> INVALID = Set.of(
            ErrorCode.EMPTY_KEY,
            ErrorCode.VALUE_PROVIDED,
            ErrorCode.LEASE_PROVIDED,
            ErrorCode.DUPLICATE_KEY,
            ErrorCode.LEASE_TTL_TOO_LARGE);

    /** A message, printed on one short line. */
    record Request(Message message) {
        @Override
        public String toString() {
            return message.getDescriptorForType().getName() + " "
                    + TextFormat.printer()
                            .emittingSingleLine(true)
                            .printToString(message)
                            .replaceAll("z{100,}", "z...");
        }
    }

    @Property(tries = 4, edgeCases = EdgeCasesMode.NONE)
    void applyNeverThrowsAndNoCallFailsInternally(@ForAll("requests") List<Request> requests) throws Exception {
        var service = new CheckedService<>(
                new EtcdMachine(),
                EtcdMachine.COMMANDS,
                executed -> executed.answer() instanceof Answer.Failed failed && INVALID.contains(failed.error()));
        var config = new EtcdPort.Config(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty());

        List<String> bugs = new CopyOnWriteArrayList<>();
        try (EtcdPort port =
                        EtcdPort.open(config, service, new OneServer(), (method, succeeded, nanos) -> {}, () -> "");
                GrpcClient client = new GrpcClient(Optional.empty())) {
            call(client, port, COUNT, bugs).get(1, TimeUnit.MINUTES);
            for (Request request : requests) {
                // Some calls never end, such as a watch. So wait for a later read instead.
                var _ = call(client, port, request.message(), bugs);
                call(client, port, COUNT, bugs).get(1, TimeUnit.MINUTES);
            }
            // HTTP/2 lets short messages overtake long ones. This one is refused, after all others have arrived.
            call(
                            client,
                            port,
                            PUT.toBuilder()
                                    .setValue(ByteString.copyFrom(new byte[1_700_000]))
                                    .build(),
                            bugs)
                    .get(1, TimeUnit.MINUTES);
            call(client, port, COUNT, bugs).get(1, TimeUnit.MINUTES);

            service.check();
            assertEquals(List.of(), List.copyOf(bugs));
        }
    }

    /** The command of a proclamation has the key twice. */
    @Example
    void aRequestThatGrowsOnItsWayToTheLogIsRefused() throws Exception {
        LeaderKey leader = LEADER.toBuilder()
                .setKey(ByteString.copyFrom(new byte[1_500_000]))
                .build();
        applyNeverThrowsAndNoCallFailsInternally(List.of(
                new Request(ProclaimRequest.newBuilder().setLeader(leader).build())));
    }

    private static CompletableFuture<?> call(GrpcClient client, EtcdPort port, Message request, List<String> bugs) {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        for (MethodDescriptor method : METHODS) {
            if (method.getInputType().equals(request.getDescriptorForType())) {
                String path = method.getService().getFullName() + "/" + method.getName();
                var sent = new GrpcClient.Request<>(path, Map.of(), request, Empty.parser());
                CompletableFuture<?> call = method.isClientStreaming()
                        ? client.stream(port.address(), sent, reply -> {})
                        : client.call(port.address(), sent, Duration.ofHours(1));
                var _ = call.whenComplete((reply, why) -> {
                    if (why != null && why.getMessage().contains("internal error")) {
                        bugs.add(path + ": " + why.getMessage());
                    }
                    ended.complete(why == null);
                });
            }
        }
        return ended;
    }

    @Provide
    Arbitrary<List<Request>> requests() {
        Arbitrary<Message> start = Arbitraries.frequencyOf(
                Tuple.of(3, Arbitraries.<Message>just(TXN)),
                Tuple.of(1, Arbitraries.<Message>just(RANGE)),
                Tuple.of(3, Arbitraries.of(VALID)),
                Tuple.of(1, Arbitraries.of(METHODS).map(EtcdPortProperties::empty)));
        return start.flatMap(ExtremeFields::change)
                .flatMap(EtcdPortProperties::changeSometimes)
                .flatMap(EtcdPortProperties::changeSometimes)
                .map(Request::new)
                .list()
                .ofMaxSize(200)
                .withSizeDistribution(RandomDistribution.uniform());
    }

    private static Arbitrary<Message> changeSometimes(Message request) {
        return Arbitraries.oneOf(Arbitraries.just(request), ExtremeFields.change(request));
    }

    private static Message empty(MethodDescriptor method) {
        String type = method.getFile().getOptions().getJavaPackage() + "."
                + method.getInputType().getName();
        try {
            return (Message) Class.forName(type).getMethod("getDefaultInstance").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("no message " + type, e);
        }
    }
}
