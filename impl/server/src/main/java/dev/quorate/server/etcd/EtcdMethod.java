package dev.quorate.server.etcd;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.quorate.server.grpc.GrpcClient;
import io.etcd.jetcd.api.CompactionResponse;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchResponse;
import java.util.Map;

/**
 * A method of etcd's API.
 *
 * @param name the service and the method
 * @param reads whether the method changes nothing, so that it may be called again
 * @param answer parses an answer
 */
public record EtcdMethod<R>(String name, boolean reads, Parser<R> answer) {
    public static final EtcdMethod<RangeResponse> RANGE = new EtcdMethod<>("KV/Range", true, RangeResponse.parser());
    public static final EtcdMethod<PutResponse> PUT = new EtcdMethod<>("KV/Put", false, PutResponse.parser());
    public static final EtcdMethod<DeleteRangeResponse> DELETE =
            new EtcdMethod<>("KV/DeleteRange", false, DeleteRangeResponse.parser());
    public static final EtcdMethod<TxnResponse> TXN = new EtcdMethod<>("KV/Txn", false, TxnResponse.parser());
    public static final EtcdMethod<CompactionResponse> COMPACT =
            new EtcdMethod<>("KV/Compact", false, CompactionResponse.parser());

    public static final EtcdMethod<WatchResponse> WATCH = new EtcdMethod<>("Watch/Watch", true, WatchResponse.parser());

    GrpcClient.Request<R> with(Map<String, String> headers, MessageLite request) {
        return new GrpcClient.Request<>("etcdserverpb." + name, headers, request, answer);
    }
}
