package dev.quorate.conformance.server.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.protobuf.ByteString;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMethod;
import dev.quorate.server.grpc.CallException;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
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

/**
 * Sends expensive transactions to a server with a small heap. It must answer or refuse each, go on serving, and start again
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

    @Tag("long")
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
        Path folder = Files.createTempDirectory("cost");
        QuorateProgram program = QuorateProgram.of("raft", "--etcd")
                .withJvm(server -> QuorateProgram.COLLECTOR)
                .withJvm(server -> List.of("-Xmx320m", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError"));
        try (Processes servers = Processes.start(program, 1, folder);
                EtcdClient client = EtcdClient.open(servers.endpoints(), Optional.empty(), PATIENCE)) {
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
