package dev.quorate.conformance.server.etcd;

import com.google.protobuf.ByteString;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Answer.Deleted;
import dev.quorate.etcd.Answer.Executed;
import dev.quorate.etcd.Answer.Found;
import dev.quorate.etcd.Answer.Written;
import dev.quorate.etcd.Compare;
import dev.quorate.etcd.Event;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.Request.DeleteRange;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.Request.Range;
import dev.quorate.etcd.Request.Txn;
import io.etcd.jetcd.api.Compare.CompareResult;
import io.etcd.jetcd.api.Compare.CompareTarget;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Translates the requests and replies of an {@link ObservingClient}. */
final class Conversion {
    private Conversion() {}

    static ByteString bytes(String text) {
        return ByteString.copyFrom(text, StandardCharsets.ISO_8859_1);
    }

    static String text(ByteString bytes) {
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }

    static RangeRequest range(Range range, boolean serializable) {
        return RangeRequest.newBuilder()
                .setKey(bytes(range.keys().key()))
                .setRangeEnd(bytes(range.keys().end()))
                .setRevision(range.revision())
                .setLimit(range.limit())
                .setSerializable(serializable)
                .build();
    }

    static TxnRequest transaction(Txn txn) {
        return TxnRequest.newBuilder()
                .addAllCompare(
                        txn.conditions().stream().map(Conversion::condition).toList())
                .addAllSuccess(txn.success().stream().map(Conversion::operation).toList())
                .addAllFailure(txn.failure().stream().map(Conversion::operation).toList())
                .build();
    }

    private static io.etcd.jetcd.api.Compare condition(Compare condition) {
        return io.etcd.jetcd.api.Compare.newBuilder()
                .setTarget(CompareTarget.MOD)
                .setResult(CompareResult.EQUAL)
                .setKey(bytes(condition.keys().key()))
                .setModRevision(((Compare.Metadata) condition).number())
                .build();
    }

    private static RequestOp operation(Operation operation) {
        RequestOp.Builder builder = RequestOp.newBuilder();
        if (operation instanceof Put put) {
            builder.setRequestPut(
                    PutRequest.newBuilder().setKey(bytes(put.key())).setValue(bytes(put.value())));
        } else if (operation instanceof DeleteRange delete) {
            builder.setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                    .setKey(bytes(delete.keys().key()))
                    .setRangeEnd(bytes(delete.keys().end())));
        } else {
            builder.setRequestRange(range((Range) operation, false));
        }
        return builder.build();
    }

    static Answer answer(RangeResponse reply) {
        return new Found(
                reply.getHeader().getRevision(),
                reply.getKvsList().stream().map(Conversion::keyValue).toList(),
                reply.getCount(),
                reply.getMore());
    }

    static Answer answer(TxnResponse reply) {
        return new Executed(
                reply.getHeader().getRevision(),
                reply.getSucceeded(),
                reply.getResponsesList().stream().map(Conversion::part).toList());
    }

    private static Answer part(ResponseOp part) {
        if (part.hasResponsePut()) {
            PutResponse put = part.getResponsePut();
            return new Written(put.getHeader().getRevision(), Optional.empty());
        } else if (part.hasResponseDeleteRange()) {
            DeleteRangeResponse delete = part.getResponseDeleteRange();
            return new Deleted(delete.getHeader().getRevision(), delete.getDeleted(), List.of());
        }
        return answer(part.getResponseRange());
    }

    static Event event(io.etcd.jetcd.api.Event event) {
        KeyValue now = keyValue(event.getKv());
        return new Event(now, event.hasPrevKv() ? keyValue(event.getPrevKv()) : KeyValue.absent(now.key()));
    }

    private static KeyValue keyValue(io.etcd.jetcd.api.KeyValue kv) {
        return new KeyValue(
                text(kv.getKey()),
                text(kv.getValue()),
                kv.getCreateRevision(),
                kv.getModRevision(),
                kv.getVersion(),
                kv.getLease());
    }
}
