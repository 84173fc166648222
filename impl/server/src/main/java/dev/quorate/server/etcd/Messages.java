package dev.quorate.server.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnknownFieldSet;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Bounds;
import dev.quorate.etcd.Compare;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.RequestValidation;
import dev.quorate.etcd.Sorting;
import dev.quorate.summary.Hash;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Status.Code;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Translates between etcd's messages and the state machine. */
final class Messages {
    private static final int MAX_OPERATIONS = 128;

    /** The field {@code lease} of a condition. */
    private static final int COMPARE_LEASE = 8;

    /** The value of {@code target} for a condition on the lease. */
    static final int TARGET_LEASE = 4;

    private static final List<Sorting.Target> TARGETS = List.of(Sorting.Target.values());
    private static final List<Sorting.Order> ORDERS = List.of(Sorting.Order.values());
    private static final List<Compare.Result> RESULTS = List.of(Compare.Result.values());

    private Messages() {}

    static String text(ByteString bytes) {
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }

    static ByteString bytes(String text) {
        return ByteString.copyFrom(text, StandardCharsets.ISO_8859_1);
    }

    /** The value of a numeric field that jetcd's classes lack; 0 if it is missing. */
    static long number(UnknownFieldSet fields, int field) {
        List<Long> values = fields.getField(field).getVarintList();
        return values.isEmpty() ? 0 : values.getLast();
    }

    /** A field that jetcd's classes lack, with the value {@code true}. */
    static UnknownFieldSet flag(int field) {
        return UnknownFieldSet.newBuilder()
                .addField(field, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                .build();
    }

    /** etcd numbers its clusters and members. */
    static long id(String name) {
        return new Hash(1).add(name).end();
    }

    static KeyRange keys(ByteString key, ByteString end) {
        return new KeyRange(text(key), text(end));
    }

    // Requests.

    static Request.Range request(RangeRequest range) {
        int target = range.getSortTargetValue();
        int order = range.getSortOrderValue();
        if (target < 0 || target >= TARGETS.size() || order < 0 || order >= ORDERS.size()) {
            throw Errors.of(Code.INVALID_ARGUMENT, "invalid sort option");
        }
        return new Request.Range(
                keys(range.getKey(), range.getRangeEnd()),
                range.getRevision(),
                range.getLimit(),
                new Sorting(TARGETS.get(target), ORDERS.get(order)),
                range.getKeysOnly(),
                range.getCountOnly(),
                new Bounds(range.getMinModRevision(), range.getMaxModRevision()),
                new Bounds(range.getMinCreateRevision(), range.getMaxCreateRevision()));
    }

    static Request.Put request(PutRequest put) {
        return new Request.Put(
                text(put.getKey()),
                text(put.getValue()),
                put.getLease(),
                put.getPrevKv(),
                put.getIgnoreValue(),
                put.getIgnoreLease());
    }

    static Request.DeleteRange request(DeleteRangeRequest delete) {
        return new Request.DeleteRange(keys(delete.getKey(), delete.getRangeEnd()), delete.getPrevKv());
    }

    static Request.Txn request(TxnRequest txn) {
        return request(txn, MAX_OPERATIONS);
    }

    /** @param limit how many operations a list may have, here and in inner transactions */
    private static Request.Txn request(TxnRequest txn, int limit) {
        int largest = Math.max(txn.getCompareCount(), Math.max(txn.getSuccessCount(), txn.getFailureCount()));
        if (largest > limit) {
            throw Errors.tooManyOperations();
        }
        int rest = limit - largest;
        List<Compare> conditions =
                txn.getCompareList().stream().map(Messages::condition).toList();
        valid(new Request.Txn(conditions, List.of(), List.of()));
        return new Request.Txn(
                conditions,
                txn.getSuccessList().stream().map(one -> operation(one, rest)).toList(),
                txn.getFailureList().stream().map(one -> operation(one, rest)).toList());
    }

    private static Operation operation(RequestOp operation, int limit) {
        return switch (operation.getRequestCase()) {
            case REQUEST_RANGE -> valid(request(operation.getRequestRange()));
            case REQUEST_PUT -> valid(request(operation.getRequestPut()));
            case REQUEST_DELETE_RANGE -> valid(request(operation.getRequestDeleteRange()));
            case REQUEST_TXN -> request(operation.getRequestTxn(), limit);
            case REQUEST_NOT_SET -> throw Errors.of(Code.INVALID_ARGUMENT, "key not found");
        };
    }

    /** If a transaction has several faults, etcd names the first one. So each part is checked when it is read. */
    private static Operation valid(Operation part) {
        RequestValidation.error(part).ifPresent(error -> {
            throw Errors.of(error);
        });
        return part;
    }

    private static Compare condition(io.etcd.jetcd.api.Compare condition) {
        KeyRange keys = keys(condition.getKey(), condition.getRangeEnd());
        int result = condition.getResultValue();
        if (result < 0 || result >= RESULTS.size()) {
            throw Errors.of(Code.INVALID_ARGUMENT, "invalid comparison");
        }
        Compare.Result expected = RESULTS.get(result);
        if (condition.getTargetValue() == TARGET_LEASE) {
            long lease = number(condition.getUnknownFields(), COMPARE_LEASE);
            return new Compare.Metadata(keys, expected, Compare.Field.LEASE, lease);
        } else if (condition.getUnknownFields().hasField(COMPARE_LEASE)) {
            // In etcd's schema, only the last operand counts. Encoders write the lease last.
            return condition(condition.toBuilder()
                    .clearTargetUnion()
                    .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                    .build());
        }
        return switch (condition.getTarget()) {
            case VERSION -> new Compare.Metadata(keys, expected, Compare.Field.VERSION, condition.getVersion());
            case CREATE ->
                new Compare.Metadata(keys, expected, Compare.Field.CREATE_REVISION, condition.getCreateRevision());
            case MOD -> new Compare.Metadata(keys, expected, Compare.Field.MOD_REVISION, condition.getModRevision());
            case VALUE -> new Compare.Value(keys, expected, text(condition.getValue()));
            case UNRECOGNIZED -> throw Errors.of(Code.INVALID_ARGUMENT, "invalid comparison");
        };
    }

    // Answers.

    static io.etcd.jetcd.api.KeyValue message(KeyValue kv) {
        return io.etcd.jetcd.api.KeyValue.newBuilder()
                .setKey(bytes(kv.key()))
                .setValue(bytes(kv.value()))
                .setCreateRevision(kv.createRevision())
                .setModRevision(kv.modRevision())
                .setVersion(kv.version())
                .setLease(kv.lease())
                .build();
    }

    /** The answer to an operation. */
    static MessageLite response(Answer answer, ResponseHeader header) {
        if (answer instanceof Answer.Found found) {
            RangeResponse.Builder range =
                    RangeResponse.newBuilder().setCount(found.count()).setMore(found.more());
            found.keys().forEach(kv -> range.addKvs(message(kv)));
            return range.setHeader(header).build();
        } else if (answer instanceof Answer.Written written) {
            PutResponse.Builder put = PutResponse.newBuilder();
            written.previous().ifPresent(kv -> put.setPrevKv(message(kv)));
            return put.setHeader(header).build();
        } else if (answer instanceof Answer.Deleted deleted) {
            DeleteRangeResponse.Builder delete =
                    DeleteRangeResponse.newBuilder().setDeleted(deleted.count());
            deleted.previous().forEach(kv -> delete.addPrevKvs(message(kv)));
            return delete.setHeader(header).build();
        }
        Answer.Executed executed = (Answer.Executed) answer;
        TxnResponse.Builder txn = TxnResponse.newBuilder().setSucceeded(executed.succeeded());
        executed.answers().forEach(one -> txn.addResponses(part(one)));
        return txn.setHeader(header).build();
    }

    /** The answer to an operation of a transaction. Its header has only the revision; as in etcd, that of an inner transaction is empty. */
    private static ResponseOp.Builder part(Answer answer) {
        long revision = answer instanceof Answer.Executed ? 0 : answer.revision();
        MessageLite response = response(
                answer, ResponseHeader.newBuilder().setRevision(revision).build());
        ResponseOp.Builder part = ResponseOp.newBuilder();
        return switch (response) {
            case RangeResponse range -> part.setResponseRange(range);
            case PutResponse put -> part.setResponsePut(put);
            case DeleteRangeResponse delete -> part.setResponseDeleteRange(delete);
            default -> part.setResponseTxn((TxnResponse) response);
        };
    }
}
