package dev.quorate.server.etcd;

import com.google.protobuf.MessageLite;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.Reads;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Store;
import dev.quorate.etcd.Transaction;
import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.Methods;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.CompactionResponse;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.TxnRequest;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Reads and writes keys. */
record KeyService(FrontEnd frontEnd, PagedReads pages) {
    /** Maximum size of a request, as in etcd. */
    static final int MAX_BYTES = 3 << 19;

    /** A page with at most this many keys is cheap, however many follow. Longer ones may have many megabytes. */
    private static final int SHORT_PAGE = 128;

    private static final int BYTES_AS_KEY = 2 << 10;

    void addTo(Methods methods) {
        methods.add("etcdserverpb.KV/Range", RangeRequest.getDefaultInstance(), this::range)
                .add("etcdserverpb.KV/Put", PutRequest.getDefaultInstance(), this::put)
                .add("etcdserverpb.KV/DeleteRange", DeleteRangeRequest.getDefaultInstance(), this::deleteRange)
                .add("etcdserverpb.KV/Txn", TxnRequest.getDefaultInstance(), this::txn)
                .add("etcdserverpb.KV/Compact", CompactionRequest.getDefaultInstance(), this::compact);
    }

    private void range(RangeRequest request, Call call) {
        read(request.getSerializable(), Messages.request(request), call);
    }

    private void put(PutRequest request, Call call) {
        write(request, Messages.request(request), call);
    }

    private void deleteRange(DeleteRangeRequest request, Call call) {
        write(request, Messages.request(request), call);
    }

    private void txn(TxnRequest request, Call call) {
        call.hold(parts(request) * RequestCost.PART_BYTES);
        Request.Txn txn = Messages.request(request);

        if (txn.allOperations().allMatch(one -> one instanceof Request.Range || one instanceof Request.Txn)) {
            read(isSerializable(request), txn, call);
        } else {
            write(request, txn, call);
        }
    }

    private static long parts(TxnRequest txn) {
        return txn.getCompareCount()
                + Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                        .mapToLong(one -> 1 + (one.hasRequestTxn() ? parts(one.getRequestTxn()) : 0))
                        .sum();
    }

    private void compact(CompactionRequest request, Call call) {
        frontEnd.submit(
                new Request.Compact(request.getRevision()),
                call,
                answer -> call.reply(CompactionResponse.newBuilder().setHeader(frontEnd.header(answer.revision()))));
    }

    private void read(boolean isSerializable, Operation operation, Call call) {
        RequestChecks.checkValid(operation);
        Consumer<State> read = state -> {
            if (call.hasEnded()) {
                return;
            } else if (operation instanceof Request.Txn txn) {
                RequestCost.checkConditions(txn, state.store());
            }
            AnswerBudget budget = new AnswerBudget(call.maxAnswerBytes(), false);
            frontEnd.answer(
                    call,
                    work(operation, state.store(), FrontEnd.LITTLE_WORK),
                    () -> execute(state, operation, budget));
        };
        if (isSerializable) {
            read.accept(frontEnd.state());
        } else {
            frontEnd.read(call, RequestCost.inMemory(operation), read);
        }
    }

    private void write(MessageLite message, Operation operation, Call call) {
        if (message.getSerializedSize() > MAX_BYTES) {
            // As in etcd, any other error comes first.
            RequestChecks.checkValid(operation);
            throw RequestChecks.tooLarge();
        }
        frontEnd.submit(operation, call, answer -> {
            AnswerBudget budget = new AnswerBudget(call.maxAnswerBytes(), true);
            if (answer instanceof Answer.Unread unread) {
                // Thousands may come at once. So none counts as tiny, and the estimate must be timed, or quick.
                IntConsumer reply = measured -> frontEnd.answer(
                        call,
                        Math.max(
                                FrontEnd.TINY_WORK + 1,
                                work(operation, unread.before().store(), measured)),
                        () -> execute(unread.before(), operation, budget));
                if (frontEnd.isBusy()) {
                    reply.accept(FrontEnd.TINY_WORK);
                } else {
                    frontEnd.whenFree(() -> reply.accept(FrontEnd.LITTLE_WORK));
                }
            } else {
                frontEnd.answer(
                        call, AnswerBudget.bytes(answer) / BYTES_AS_KEY, () -> response(budget.checked(answer)));
            }
        });
    }

    /** Executes an operation only for its answer. */
    private MessageLite execute(State state, Operation operation, AnswerBudget budget) {
        return response(budget.checked(
                operation instanceof Request.Range range
                        ? pages.range(state, range)
                        : new Transaction(state, budget.reader(frontEnd::nanos))
                                .execute(operation)
                                .answer()));
    }

    /**
     * About how many keys and events an operation looks at. A range with more than {@code measured} keys is not
     * measured, and counts as more than {@link FrontEnd#LITTLE_WORK}.
     */
    private static long work(Operation operation, Store store, int measured) {
        if (operation instanceof Request.Txn txn) {
            // With many parts, the estimate itself would take long.
            Iterator<LongSupplier> parts = Stream.<LongSupplier>concat(
                            txn.allConditions().map(one -> () -> count(one.keys(), store)),
                            txn.allOperations()
                                    .map(one -> () -> one instanceof Request.Txn ? 1 : work(one, store, measured)))
                    .iterator();
            long sum = 0;
            while (sum <= FrontEnd.LITTLE_WORK && parts.hasNext()) {
                sum += parts.next().getAsLong();
            }
            return sum;
        } else if (operation instanceof Request.Range range) {
            long page = Reads.mostKeysRead(range);
            long most = page <= SHORT_PAGE ? page : Long.MAX_VALUE;
            return (range.countOnly()
                            ? Math.min(count(range.keys(), store), most)
                            : copied(range.keys(), most, store, measured))
                    + (range.revision() > 0
                            ? store.eventsSince(range.revision()).size()
                            : 0);
        }
        return operation instanceof Request.DeleteRange delete
                ? copied(delete.keys(), Long.MAX_VALUE, store, measured)
                : 1;
    }

    /** The work of copying at most {@code most} keys: one unit for each key, and one for each 2 kB. */
    private static long copied(KeyRange keys, long most, Store store, int measured) {
        if (keys.isSingleKey()) {
            return 1 + length(store.get(keys.key())) / BYTES_AS_KEY;
        }
        long count = Math.min(count(keys, store), most);
        return count > measured
                ? FrontEnd.LITTLE_WORK + 1
                : count
                        + store.keys(keys).values().stream()
                                        .limit(count)
                                        .mapToLong(KeyService::length)
                                        .sum()
                                / BYTES_AS_KEY;
    }

    private static long length(KeyValue one) {
        return (long) one.key().length() + one.value().length();
    }

    private static long count(KeyRange keys, Store store) {
        return keys.isSingleKey() ? 1 : Math.max(1, store.keys(keys).size());
    }

    private MessageLite response(Answer answer) {
        return Messages.response(Errors.checked(answer), frontEnd.header(answer.revision()));
    }

    /**
     * Whether the client has asked for a state that may lag behind: the transaction has reads, and all of them say so. In
     * etcd, one with nothing but conditions may be stale, too, although its client cannot ask for anything else.
     */
    private static boolean isSerializable(TxnRequest txn) {
        return txn.getSuccessCount() + txn.getFailureCount() > 0
                && Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                        .allMatch(part -> part.getRequestRange().getSerializable());
    }
}
