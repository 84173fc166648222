package dev.quorate.server.etcd;

import dev.quorate.etcd.Compare;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.Store;
import io.grpc.Status.Code;
import java.util.List;

/**
 * Bounds what a request costs each replica, now and at every restart. Its length does not: etcd allows 128 operations in a
 * list, but nested lists can have 100,000 in all.
 */
final class RequestCost {
    /** The quota sees a write only when it is applied. The open writes of one server may add this many bytes meanwhile. */
    static final long MAX_GROWTH = Runtime.getRuntime().maxMemory() / 16;

    /** This limit also holds if the ranges fill up while the request is on its way. */
    private static final int MAX_RANGE_CONDITIONS = 128;

    /** Conditions may look at each key twice, and at this many keys more. */
    private static final long FREE_COMPARISONS = 1_000_000;

    /** Comparing this many bytes takes about as long as the step to the next key. */
    private static final int BYTES_PER_COMPARISON = 256;

    private RequestCost() {}

    /** Fails the call if the conditions of a transaction would take too long. */
    static void checkConditions(Request.Txn txn, Store store) {
        List<Compare> ranges =
                txn.allConditions().filter(one -> !one.keys().isSingleKey()).toList();
        if (ranges.size() > MAX_RANGE_CONDITIONS) {
            throw Errors.tooManyOperations();
        }
        long comparisons = 0;
        for (Compare condition : ranges) {
            long length =
                    condition instanceof Compare.Value value ? value.value().length() : 0;
            comparisons += store.keys(condition.keys()).size() * (1 + length / BYTES_PER_COMPARISON);
        }
        if (comparisons > FREE_COMPARISONS + 2L * store.keys().size()) {
            throw Errors.of(Code.INVALID_ARGUMENT, "the conditions of the txn request cover too many keys");
        }
    }

    /** By how many bytes a request can let this store grow. A value that is kept counts again, as it does in a snapshot. */
    static long growth(Request request, Store store) {
        if (request instanceof Request.Put put) {
            return Store.growth(
                    put.key(), put.keepsValue() ? store.get(put.key()).value() : put.value());
        } else if (request instanceof Request.Txn txn) {
            return Math.max(growth(txn.success(), store), growth(txn.failure(), store));
        }
        return 0;
    }

    private static long growth(List<Request.Operation> operations, Store store) {
        return operations.stream().mapToLong(one -> growth(one, store)).sum();
    }
}
