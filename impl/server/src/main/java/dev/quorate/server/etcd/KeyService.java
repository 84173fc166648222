package dev.quorate.server.etcd;

import com.google.protobuf.MessageLite;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.Submission;
import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.Methods;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.CompactionResponse;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.TxnRequest;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads and writes keys. */
record KeyService(FrontEnd frontEnd, PagedReads pages) {
    /** Maximum size of a request, as in etcd. */
    static final int MAX_BYTES = 3 << 19;

    private static final int MANY_KEYS = 1000;

    void addTo(Methods methods) {
        methods.add("etcdserverpb.KV/Range", RangeRequest.getDefaultInstance(), this::range)
                .add("etcdserverpb.KV/Put", PutRequest.getDefaultInstance(), this::put)
                .add("etcdserverpb.KV/DeleteRange", DeleteRangeRequest.getDefaultInstance(), this::deleteRange)
                .add("etcdserverpb.KV/Txn", TxnRequest.getDefaultInstance(), this::txn)
                .add("etcdserverpb.KV/Compact", CompactionRequest.getDefaultInstance(), this::compact);
    }

    private void range(RangeRequest request, Call call) {
        Request.Range range = Messages.request(request);
        RequestChecks.checkValid(range);
        read(request.getSerializable(), !range.keys().isSingleKey(), call, state -> pages.range(state, range));
    }

    private void put(PutRequest request, Call call) {
        write(request, Messages.request(request), call);
    }

    private void deleteRange(DeleteRangeRequest request, Call call) {
        write(request, Messages.request(request), call);
    }

    private void txn(TxnRequest request, Call call) {
        Request.Txn txn = Messages.request(request);

        if (isRead(txn)) {
            RequestChecks.checkValid(txn);
            read(isSerializable(request), false, call, state -> execute(state, txn));
        } else {
            write(request, txn, call);
        }
    }

    private static Answer execute(State state, Request.Txn txn) {
        return StateMachine.apply(state, new Submission(0, 0, txn)).answer();
    }

    private void compact(CompactionRequest request, Call call) {
        frontEnd.submit(
                new Request.Compact(request.getRevision()),
                call,
                answer -> call.reply(CompactionResponse.newBuilder().setHeader(frontEnd.header(answer.revision()))));
    }

    /** @param readsMany whether the read takes long if there are many keys */
    private void read(boolean isSerializable, boolean readsMany, Call call, Function<State, Answer> read) {
        Consumer<State> answer = state -> {
            if (readsMany && state.store().keys().size() > MANY_KEYS) {
                frontEnd.aside(call, () -> response(read.apply(state)));
            } else {
                call.reply(response(read.apply(state)));
            }
        };
        if (isSerializable) {
            answer.accept(frontEnd.state());
        } else {
            frontEnd.read(call, answer);
        }
    }

    private void write(MessageLite message, Operation operation, Call call) {
        if (message.getSerializedSize() > MAX_BYTES) {
            // As in etcd, any other error comes first.
            RequestChecks.checkValid(operation);
            throw RequestChecks.tooLarge();
        }
        frontEnd.submit(operation, call, answer -> call.reply(response(answer)));
    }

    private MessageLite response(Answer answer) {
        return Messages.response(Errors.checked(answer), frontEnd.header(answer.revision()));
    }

    private static Stream<Operation> parts(Request.Txn txn) {
        return Stream.concat(txn.success().stream(), txn.failure().stream());
    }

    private static boolean isRead(Operation operation) {
        return operation instanceof Request.Range
                || (operation instanceof Request.Txn txn && parts(txn).allMatch(KeyService::isRead));
    }

    /** Whether all reads of a transaction may be answered from a state that lags behind. */
    private static boolean isSerializable(TxnRequest txn) {
        return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                .allMatch(part -> part.hasRequestRange()
                        ? part.getRequestRange().getSerializable()
                        : isSerializable(part.getRequestTxn()));
    }
}
