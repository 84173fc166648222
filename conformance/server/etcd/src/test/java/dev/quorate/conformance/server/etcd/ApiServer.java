package dev.quorate.conformance.server.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.Compare.CompareTarget;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KVGrpc.KVBlockingStub;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.grpc.Channel;

/** Sends the requests that Kubernetes' API server sends. */
final class ApiServer {
    private static final String OBJECTS = "/registry/pods/";
    private static final ByteString FIRST = ByteString.copyFromUtf8(OBJECTS);
    private static final ByteString END = ByteString.copyFromUtf8("/registry/pods0");
    private static final ByteString COMPACTIONS = ByteString.copyFromUtf8("compact_rev_key");

    private final KVBlockingStub store;

    ApiServer(Channel channel) {
        store = KVGrpc.newBlockingStub(channel);
    }

    private static ByteString key(String name) {
        return ByteString.copyFromUtf8(OBJECTS + name);
    }

    /** Creates an object. If it exists, the answer shows it. */
    TxnResponse create(String name, String value) {
        return update(name, 0, value);
    }

    /** Changes an object if its last change was at this revision. Otherwise the answer shows the object. */
    TxnResponse update(String name, long revision, String value) {
        return transaction(
                unchanged(name, revision),
                RequestOp.newBuilder()
                        .setRequestPut(
                                PutRequest.newBuilder().setKey(key(name)).setValue(ByteString.copyFromUtf8(value))),
                key(name));
    }

    /** Deletes an object if its last change was at this revision. Otherwise the answer shows the object. */
    TxnResponse delete(String name, long revision) {
        return transaction(
                unchanged(name, revision),
                RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key(name))),
                key(name));
    }

    private static Compare.Builder unchanged(String name, long revision) {
        return Compare.newBuilder()
                .setTarget(CompareTarget.MOD)
                .setKey(key(name))
                .setModRevision(revision);
    }

    private TxnResponse transaction(Compare.Builder condition, RequestOp.Builder change, ByteString shown) {
        return store.txn(TxnRequest.newBuilder()
                .addCompare(condition)
                .addSuccess(change)
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(shown)))
                .build());
    }

    /** Reads objects in the order of their names. */
    RangeResponse list(ByteString first, int limit, long revision) {
        return store.range(RangeRequest.newBuilder()
                .setKey(first)
                .setRangeEnd(END)
                .setLimit(limit)
                .setRevision(revision)
                .build());
    }

    RangeResponse list() {
        return list(FIRST, 0, 0);
    }

    /** The first key of the page after this one. */
    static ByteString next(RangeResponse page) {
        return page.getKvs(page.getKvsCount() - 1).getKey().concat(WatchStream.ALL);
    }

    /** Watches all objects. */
    static WatchCreateRequest watch(long revision) {
        return WatchCreateRequest.newBuilder()
                .setKey(FIRST)
                .setRangeEnd(END)
                .setStartRevision(revision)
                .setPrevKv(true)
                .setProgressNotify(true)
                .build();
    }

    /**
     * Asks whether this API server may compact: only one of several may do so every five minutes.
     *
     * @param version how often this has happened before
     */
    TxnResponse claimCompaction(long version, long revision) {
        return transaction(
                Compare.newBuilder()
                        .setTarget(CompareTarget.VERSION)
                        .setKey(COMPACTIONS)
                        .setVersion(version),
                RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder()
                                .setKey(COMPACTIONS)
                                .setValue(ByteString.copyFromUtf8(String.valueOf(revision)))),
                COMPACTIONS);
    }

    void compact(long revision) {
        store.compact(CompactionRequest.newBuilder().setRevision(revision).build());
    }
}
