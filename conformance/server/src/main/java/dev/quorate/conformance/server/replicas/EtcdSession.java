package dev.quorate.conformance.server.replicas;

import static dev.quorate.harness.simulation.Environment.SECOND;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import dev.quorate.harness.simulation.Violation;
import dev.quorate.kv.Operation;
import dev.quorate.kv.Operation.CompareAndSet;
import dev.quorate.kv.Operation.Delete;
import dev.quorate.kv.Operation.Outcome;
import dev.quorate.kv.Operation.Put;
import dev.quorate.server.grpc.StatusException;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Status.Code;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** A client of etcd with a lease. */
final class EtcdSession implements ClientSession {
    private ClientLink link;
    private long lease;

    @Override
    public void connect(ClientLink to, Runnable ready) {
        link = to;
        if (lease != 0) {
            ready.run();
            return;
        }
        call(
                "Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setTTL(TIMEOUT / SECOND).build(),
                answer -> {
                    lease = ((LeaseGrantResponse) answer).getID();
                    ready.run();
                },
                why -> to.lose());
    }

    @Override
    public boolean supports(Operation operation) {
        return true;
    }

    @Override
    public void request(Operation operation, Consumer<Reply> answered) {
        ByteString key = ByteString.copyFromUtf8(operation.key());
        Consumer<MessageLite> done = answer -> answered.accept(done(answer));
        // In the protocol of etcd, the text identifies an error. Its own clients compare it, too.
        Consumer<StatusException> failed =
                why -> answered.accept(why.getMessage().endsWith("no leader") ? new NotDone() : new Unknown());
        switch (operation) {
            case Put put -> call("KV/Put", put(key, put.value()), done, failed);
            case CompareAndSet cas -> {
                Compare.Builder condition = Compare.newBuilder().setKey(key);
                cas.expected()
                        .ifPresentOrElse(
                                value -> condition
                                        .setTarget(Compare.CompareTarget.VALUE)
                                        .setValue(ByteString.copyFromUtf8(value)),
                                () -> condition.setVersion(0));
                call(
                        "KV/Txn",
                        TxnRequest.newBuilder()
                                .addCompare(condition)
                                .addSuccess(RequestOp.newBuilder().setRequestPut(put(key, cas.value())))
                                .build(),
                        done,
                        failed);
            }
            case Delete _ ->
                call(
                        "KV/DeleteRange",
                        DeleteRangeRequest.newBuilder().setKey(key).build(),
                        done,
                        failed);
            default -> call("KV/Range", RangeRequest.newBuilder().setKey(key).build(), done, failed);
        }
    }

    private static PutRequest put(ByteString key, String value) {
        return PutRequest.newBuilder()
                .setKey(key)
                .setValue(ByteString.copyFromUtf8(value))
                .build();
    }

    private static Done done(MessageLite answer) {
        if (answer instanceof RangeResponse range) {
            Optional<String> value = range.getKvsList().stream()
                    .map(found -> found.getValue().toStringUtf8())
                    .findFirst();
            return new Done(new Outcome(true, value), range.getHeader().getRevision());
        }
        return new Done(new Outcome(!(answer instanceof TxnResponse txn) || txn.getSucceeded(), Optional.empty()), 0);
    }

    /** A renewal holds for the time to live, counted from the moment at which the client has asked for it. */
    @Override
    public void keepAlive(LongConsumer promised) {
        ClientLink used = link;
        long sent = used.now();
        call(
                "Lease/LeaseKeepAlive",
                LeaseKeepAliveRequest.newBuilder().setID(lease).build(),
                answer -> {
                    long seconds = ((LeaseKeepAliveResponse) answer).getTTL();
                    if (seconds > 0) {
                        promised.accept(sent + seconds * SECOND);
                    } else {
                        abandon();
                        used.lose();
                    }
                },
                why -> {});
    }

    private void call(
            String method, Message request, Consumer<MessageLite> answered, Consumer<StatusException> failed) {
        ClientLink used = link;
        EtcdCall call = new EtcdCall(used, answer -> used.toClient(() -> answered.accept(answer)), why -> {
            if (why.status() != Code.UNAVAILABLE) {
                throw new Violation("NoInternalError", "a valid request is refused", method + ": " + why.getMessage());
            }
            used.toClient(() -> failed.accept(why));
        });
        call.begin("etcdserverpb." + method, request);
    }

    @Override
    public long id() {
        return lease;
    }

    @Override
    public void abandon() {
        lease = 0;
    }

    @Override
    public boolean exists(long id, Object state) {
        return ((dev.quorate.etcd.State) state).leases().get(id).isPresent();
    }
}
