package dev.quorate.server.etcd;

import com.google.protobuf.ByteString;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Request;
import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.Methods;
import dev.quorate.server.grpc.Receiver;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.LockResponse;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.etcd.jetcd.api.lock.UnlockResponse;

/** Locks for clients that do not want to implement them on keys and leases. */
record LockService(FrontEnd frontEnd, NameClaims claims) {

    void addTo(Methods methods) {
        methods.addWaiting("v3lockpb.Lock/Lock", LockRequest.getDefaultInstance(), this::lock)
                .add("v3lockpb.Lock/Unlock", UnlockRequest.getDefaultInstance(), this::unlock);
    }

    private Receiver<LockRequest> lock(Call call) {
        return NameClaims.waitFor(request -> claims.claim(
                request.getName(),
                request.getLease(),
                ByteString.EMPTY,
                call,
                (own, header) ->
                        call.reply(LockResponse.newBuilder().setHeader(header).setKey(Messages.bytes(own.key())))));
    }

    private void unlock(UnlockRequest request, Call call) {
        KeyRange key = KeyRange.of(Messages.text(request.getKey()));
        claims.release(
                key.key(),
                new Request.DeleteRange(key, false),
                call,
                answer -> call.reply(UnlockResponse.newBuilder().setHeader(frontEnd.header(answer.revision()))));
    }
}
