package dev.quorate.etcd;

import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.Request.Txn;
import java.util.List;

/**
 * What an operation costs in some store, at most. It decides whether a {@link Request.Bounded} is executed, so a change of
 * these formulas changes the meaning of old logs.
 *
 * @param comparisons how many keys its conditions on ranges look at. A long value counts as several keys
 * @param growth by how many bytes it lets the store grow. A value that is kept counts again, as it does in a snapshot
 */
public record Cost(long comparisons, long growth) {
    /** Comparing this many bytes takes about as long as the step to the next key. */
    private static final int BYTES_PER_COMPARISON = 256;

    /** Computes a cost without looking at each key of a range. */
    public static Cost of(Operation operation, Store store) {
        long comparisons = rangeConditions(operation).stream()
                .mapToLong(condition -> store.keys(condition.keys()).size() * perKey(condition))
                .sum();
        return new Cost(comparisons, growth(operation, store));
    }

    /** The conditions of an operation that are not about a single key, with those of inner transactions. */
    public static List<Compare> rangeConditions(Operation operation) {
        return operation instanceof Txn txn
                ? txn.allConditions().filter(one -> !one.keys().isSingleKey()).toList()
                : List.of();
    }

    /** Whether an operation can cost more in one store than in another. */
    public static boolean dependsOnStore(Operation operation) {
        return keepsValue(operation) || !rangeConditions(operation).isEmpty();
    }

    /** Whether an operation contains a put that keeps the old value. Only then does its growth depend on the store. */
    public static boolean keepsValue(Operation operation) {
        return operation instanceof Txn txn
                ? txn.success().stream().anyMatch(Cost::keepsValue)
                        || txn.failure().stream().anyMatch(Cost::keepsValue)
                : operation instanceof Put put && put.keepsValue();
    }

    boolean exceeds(Cost limit) {
        return comparisons > limit.comparisons || growth > limit.growth;
    }

    private static long perKey(Compare condition) {
        return condition instanceof Compare.Value value ? 1 + value.value().length() / BYTES_PER_COMPARISON : 1;
    }

    private static long growth(Operation operation, Store store) {
        if (operation instanceof Put put) {
            return Store.growth(
                    put.key(), put.keepsValue() ? store.get(put.key()).value() : put.value());
        }
        return operation instanceof Txn txn ? Math.max(growth(txn.success(), store), growth(txn.failure(), store)) : 0;
    }

    private static long growth(List<Operation> operations, Store store) {
        return operations.stream().mapToLong(one -> growth(one, store)).sum();
    }
}
