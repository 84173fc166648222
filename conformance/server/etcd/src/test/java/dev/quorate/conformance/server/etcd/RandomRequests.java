package dev.quorate.conformance.server.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quorate.server.etcd.ExtremeFields;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.Compare.CompareResult;
import io.etcd.jetcd.api.Compare.CompareTarget;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeRequest.SortOrder;
import io.etcd.jetcd.api.RangeRequest.SortTarget;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCancelRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchCreateRequest.FilterType;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;

/** Chooses requests. The keys are few, so that requests often concern the same ones. In a quarter of them, one field has any value of its type. */
final class RandomRequests {
    static final List<String> KEYS = List.of("a", "b", "b/1", "c");
    static final List<Long> LEASES = List.of(1L, 2L);

    /** The target of a condition on the lease, which jetcd does not know. */
    private static final int LEASE_TARGET = 4;

    static final long HOUR_SECONDS = 3_600;
    private static final Arbitrary<Boolean> SOMETIMES = Arbitraries.frequency(Tuple.of(4, false), Tuple.of(1, true));
    private static final Arbitrary<ByteString> KEY = text(KEYS);
    private static final Arbitrary<ByteString> VALUE = text(List.of("", "x", "y", "long value"));

    /** The end of a range: one key, an interval, or all later keys. Some ranges contain no key. */
    private static final Arbitrary<ByteString> END =
            Arbitraries.frequencyOf(Tuple.of(3, text(List.of(""))), Tuple.of(3, text(List.of("b", "c", "d", "\0"))));

    /** Revisions relative to the newest one. 0 stands for no revision. */
    private static final Arbitrary<Long> REVISION =
            Arbitraries.frequencyOf(Tuple.of(3, Arbitraries.just(0L)), Tuple.of(2, recent()));

    private RandomRequests() {}

    private static Arbitrary<ByteString> text(List<String> values) {
        return Arbitraries.of(values).map(ByteString::copyFromUtf8);
    }

    private static Arbitrary<Long> recent() {
        return Arbitraries.longs().between(-8, 2).shrinkTowards(-1);
    }

    static Arbitrary<List<Message>> lists(int size) {
        return Arbitraries.frequencyOf(
                        Tuple.of(8, upcast(range())),
                        Tuple.of(12, upcast(put())),
                        Tuple.of(3, upcast(delete())),
                        Tuple.of(8, upcast(transaction(1))),
                        Tuple.of(1, upcast(compaction())),
                        Tuple.of(2, lease()),
                        Tuple.of(2, upcast(watch())),
                        Tuple.of(
                                1,
                                Arbitraries.longs()
                                        .between(0, 3)
                                        .map(id -> WatchCancelRequest.newBuilder()
                                                .setWatchId(id)
                                                .build())))
                .flatMap(request -> Arbitraries.frequencyOf(
                        Tuple.of(3, Arbitraries.just(request)), Tuple.of(1, ExtremeFields.change(request))))
                .filter(request -> !isKnownToDiffer(request, false))
                .list()
                .ofMinSize(1)
                .ofMaxSize(size)
                .withSizeDistribution(RandomDistribution.uniform());
    }

    /**
     * etcd 3.4.23 does not check sort options and comparisons. In a transaction, it answers a negative revision with
     * "compacted", and does not notice that a range without an end deletes a key that is also written.
     */
    private static boolean isKnownToDiffer(Message request, boolean isInside) {
        return switch (request) {
            case RangeRequest range ->
                range.getSortOrder() == SortOrder.UNRECOGNIZED
                        || range.getSortTarget() == SortTarget.UNRECOGNIZED
                        || (isInside && range.getRevision() < -Deployment.FAR);
            case Compare compare ->
                compare.getResult() == CompareResult.UNRECOGNIZED
                        || compare.getTargetValue() < 0
                        || compare.getTargetValue() > LEASE_TARGET;
            case DeleteRangeRequest delete -> isInside && delete.getRangeEnd().equals(WatchStream.ALL);
            default ->
                request.getAllFields().values().stream()
                        .flatMap(value -> value instanceof List<?> several ? several.stream() : Stream.of(value))
                        .anyMatch(value -> value instanceof Message part && isKnownToDiffer(part, true));
        };
    }

    private static Arbitrary<Message> upcast(Arbitrary<? extends Message> messages) {
        return messages.map(Function.identity());
    }

    private static Arbitrary<RangeRequest> range() {
        Arbitrary<RangeRequest.Builder> which = Combinators.combine(
                        KEY, END, REVISION, Arbitraries.longs().between(0, 3), SOMETIMES, SOMETIMES, SOMETIMES)
                .as((key, end, revision, limit, serializable, keysOnly, countOnly) -> RangeRequest.newBuilder()
                        .setKey(key)
                        .setRangeEnd(end)
                        .setRevision(revision)
                        .setLimit(limit)
                        .setSerializable(serializable)
                        .setKeysOnly(keysOnly)
                        .setCountOnly(countOnly));
        return which.flatMap(range -> SOMETIMES.flatMap(details -> details
                ? Combinators.combine(
                                Arbitraries.of(SortOrder.NONE, SortOrder.ASCEND, SortOrder.DESCEND),
                                Arbitraries.of(
                                        SortTarget.KEY,
                                        SortTarget.VERSION,
                                        SortTarget.CREATE,
                                        SortTarget.MOD,
                                        SortTarget.VALUE),
                                REVISION,
                                REVISION,
                                REVISION,
                                REVISION)
                        .as((order, target, minMod, maxMod, minCreate, maxCreate) -> range.clone()
                                .setSortOrder(order)
                                .setSortTarget(target)
                                .setMinModRevision(minMod)
                                .setMaxModRevision(maxMod)
                                .setMinCreateRevision(minCreate)
                                .setMaxCreateRevision(maxCreate)
                                .build())
                : Arbitraries.just(range.build())));
    }

    private static Arbitrary<PutRequest> put() {
        return Combinators.combine(
                        KEY,
                        VALUE,
                        Arbitraries.frequency(Tuple.of(12, 0L), Tuple.of(1, 1L), Tuple.of(1, 2L)),
                        SOMETIMES,
                        Arbitraries.frequency(Tuple.of(12, 0), Tuple.of(1, 1), Tuple.of(1, 2)))
                .as((key, value, lease, previous, ignore) -> PutRequest.newBuilder()
                        .setKey(key)
                        .setValue(value)
                        .setLease(lease)
                        .setPrevKv(previous)
                        .setIgnoreValue(ignore == 1)
                        .setIgnoreLease(ignore == 2)
                        .build());
    }

    private static Arbitrary<DeleteRangeRequest> delete() {
        return Combinators.combine(KEY, text(List.of("", "", "b", "c", "d")), SOMETIMES)
                .as((key, end, previous) -> DeleteRangeRequest.newBuilder()
                        .setKey(key)
                        .setRangeEnd(end)
                        .setPrevKv(previous)
                        .build());
    }

    private static Arbitrary<TxnRequest> transaction(int depth) {
        return Combinators.combine(
                        comparison().list().ofMaxSize(2),
                        operation(depth).list().ofMaxSize(3),
                        operation(depth).list().ofMaxSize(2))
                .as((compare, success, failure) -> TxnRequest.newBuilder()
                        .addAllCompare(compare)
                        .addAllSuccess(success)
                        .addAllFailure(failure)
                        .build());
    }

    private static Arbitrary<RequestOp> operation(int depth) {
        Arbitrary<RequestOp> range =
                range().map(one -> RequestOp.newBuilder().setRequestRange(one).build());
        Arbitrary<RequestOp> put =
                put().map(one -> RequestOp.newBuilder().setRequestPut(one).build());
        Arbitrary<RequestOp> delete = delete().map(
                        one -> RequestOp.newBuilder().setRequestDeleteRange(one).build());
        return depth == 0
                ? Arbitraries.oneOf(range, put, delete)
                : Arbitraries.frequencyOf(
                        Tuple.of(3, range),
                        Tuple.of(3, put),
                        Tuple.of(3, delete),
                        Tuple.of(
                                1,
                                transaction(depth - 1)
                                        .map(one -> RequestOp.newBuilder()
                                                .setRequestTxn(one)
                                                .build())));
    }

    private static Arbitrary<Compare> comparison() {
        return Combinators.combine(
                        KEY,
                        Arbitraries.frequencyOf(Tuple.of(4, text(List.of(""))), Tuple.of(1, END)),
                        Arbitraries.of(
                                CompareResult.EQUAL,
                                CompareResult.GREATER,
                                CompareResult.LESS,
                                CompareResult.NOT_EQUAL),
                        Arbitraries.of(
                                CompareTarget.VERSION, CompareTarget.CREATE, CompareTarget.MOD, CompareTarget.VALUE),
                        REVISION,
                        VALUE)
                .as((key, end, result, target, revision, value) -> {
                    Compare.Builder compare = Compare.newBuilder()
                            .setKey(key)
                            .setRangeEnd(end)
                            .setResult(result)
                            .setTarget(target);
                    return switch (target) {
                        case VERSION ->
                            compare.setVersion(Math.abs(revision) % 3).build();
                        case CREATE -> compare.setCreateRevision(revision).build();
                        case MOD -> compare.setModRevision(revision).build();
                        default -> compare.setValue(value).build();
                    };
                });
    }

    private static Arbitrary<CompactionRequest> compaction() {
        return Combinators.combine(recent(), SOMETIMES)
                .as((revision, physical) -> CompactionRequest.newBuilder()
                        .setRevision(revision)
                        .setPhysical(physical)
                        .build());
    }

    private static Arbitrary<Message> lease() {
        Arbitrary<Long> id = Arbitraries.of(LEASES);
        return Arbitraries.frequencyOf(
                Tuple.of(
                        3,
                        id.map(one -> LeaseGrantRequest.newBuilder()
                                .setID(one)
                                .setTTL(HOUR_SECONDS)
                                .build())),
                Tuple.of(
                        1,
                        id.map(one -> LeaseRevokeRequest.newBuilder().setID(one).build())),
                Tuple.of(
                        1,
                        id.map(one -> LeaseTimeToLiveRequest.newBuilder()
                                .setID(one)
                                .setKeys(true)
                                .build())));
    }

    /** Each watch concerns at least one key, and reports puts or deletes. */
    private static Arbitrary<WatchCreateRequest> watch() {
        return Combinators.combine(
                        KEY,
                        text(List.of("", "\0", "d")),
                        REVISION,
                        SOMETIMES,
                        Arbitraries.frequency(
                                Tuple.of(5, List.<FilterType>of()),
                                Tuple.of(1, List.of(FilterType.NOPUT)),
                                Tuple.of(1, List.of(FilterType.NODELETE))))
                .as((key, end, revision, previous, filters) -> WatchCreateRequest.newBuilder()
                        .setKey(key)
                        .setRangeEnd(end)
                        .setStartRevision(revision)
                        .setPrevKv(previous)
                        .addAllFilters(filters)
                        .build());
    }
}
