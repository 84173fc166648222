package dev.quorate.server.etcd;

import dev.quorate.etcd.Compare;
import dev.quorate.etcd.Cost;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.Store;
import dev.quorate.server.limits.Budget;
import io.grpc.Status.Code;

/**
 * Bounds what a request costs each replica, now and at every restart. Its length does not: etcd allows 128 operations in a
 * list, but nested lists can have 100,000 in all.
 *
 * @param bytes the memory that it takes while it waits, or adds to the state
 * @param comparisons how many keys its conditions look at
 */
record RequestCost(long bytes, long comparisons) {
    static final RequestCost NONE = new RequestCost(0, 0);

    /** The memory of an operation or a condition, besides its characters. */
    private static final int PART_BYTES = 256;

    private static final int MAX_RANGE_CONDITIONS = 128;

    /** The conditions of a request may look at this many keys. All later writes wait for them, for about 50 ms. */
    private static final long MAX_COMPARISONS = 250_000;

    /** A range counts as if it had this many keys more, so that it rarely exceeds its limit if others write to it. */
    private static final long UNSEEN_KEYS = 500;

    /** For the same reason, the values that a request keeps count as this much longer. */
    private static final long UNSEEN_BYTES = 32 << 10;

    /**
     * The cost of a write. Fails the call if its conditions would take too long.
     *
     * @param misses how often it has cost more than expected. Each time doubles the allowance for unseen writes
     */
    static RequestCost inLog(Request request, Store store, int misses) {
        if (!(request instanceof Request.Operation operation)) {
            return new RequestCost(memory(request), 0);
        }
        Cost cost = checkConditions(operation, store);
        long unseen = Cost.keepsValue(operation) ? UNSEEN_BYTES << misses : 0;
        return new RequestCost(
                Math.max(memory(request), cost.growth() + unseen),
                cost.comparisons() + Cost.rangeConditions(operation).size() * (UNSEEN_KEYS << misses));
    }

    /** The request as it goes into the log. This server may be far behind, so the replicas must hold it to this cost. */
    Request bound(Request request) {
        return request instanceof Request.Operation operation && Cost.dependsOnStore(operation)
                ? new Request.Bounded(operation, new Cost(comparisons, bytes))
                : request;
    }

    /** Whether another write may join the open ones that have this cost. */
    boolean leavesRoom(Budget budget) {
        return bytes < budget.writes() && comparisons < MAX_COMPARISONS;
    }

    RequestCost plus(RequestCost more) {
        return new RequestCost(bytes + more.bytes, comparisons + more.comparisons);
    }

    RequestCost minus(RequestCost ended) {
        return new RequestCost(bytes - ended.bytes, comparisons - ended.comparisons);
    }

    /** The memory of a request while it waits. */
    static long memory(Request request) {
        return switch (request) {
            case Request.Put put ->
                (long) PART_BYTES + put.key().length() + put.value().length();
            case Request.Range range -> memory(range.keys());
            case Request.DeleteRange delete -> memory(delete.keys());
            case Request.Txn txn ->
                txn.allOperations()
                                .mapToLong(one -> one instanceof Request.Txn ? PART_BYTES : memory(one))
                                .sum()
                        + txn.allConditions()
                                .mapToLong(one -> memory(one.keys()) + valueLength(one))
                                .sum();
            case Request.Grant _ -> PART_BYTES;
            default -> 0;
        };
    }

    private static long memory(KeyRange keys) {
        return (long) PART_BYTES + keys.key().length() + keys.end().length();
    }

    private static long valueLength(Compare condition) {
        return condition instanceof Compare.Value value ? value.value().length() : 0;
    }

    /** Fails the call if the conditions of an operation would take too long. Returns its cost. */
    static Cost checkConditions(Request.Operation operation, Store store) {
        if (Cost.rangeConditions(operation).size() > MAX_RANGE_CONDITIONS) {
            throw Errors.tooManyOperations();
        }
        Cost cost = Cost.of(operation, store);
        if (cost.comparisons() > MAX_COMPARISONS) {
            throw Errors.of(Code.INVALID_ARGUMENT, "the conditions of the txn request cover too many keys");
        }
        return cost;
    }
}
