package dev.quorate.etcd;

import dev.quorate.etcd.Request.DeleteRange;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.Request.Range;
import dev.quorate.etcd.Request.Txn;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds requests that make no sense, whatever the state is. */
public final class RequestValidation {
    /** The longest time to live of a lease, in seconds. */
    static final long MAX_TTL = 9_000_000_000L;

    private RequestValidation() {}

    /** The first error in a request. */
    public static Optional<ErrorCode> error(Request request) {
        if (!(request instanceof Operation operation)) {
            return request instanceof Request.Grant grant && grant.ttl() > MAX_TTL
                    ? Optional.of(ErrorCode.LEASE_TTL_TOO_LARGE)
                    : Optional.empty();
        }
        return malformed(operation)
                .or(() -> changesOnce(List.of(operation), new HashSet<>(), new ArrayList<>())
                        ? Optional.empty()
                        : Optional.of(ErrorCode.DUPLICATE_KEY));
    }

    private static Optional<ErrorCode> malformed(Operation operation) {
        if (operation instanceof Put put) {
            return emptyKey(put.key()).or(() -> malformed(put));
        } else if (operation instanceof Range range) {
            return emptyKey(range.keys().key());
        } else if (operation instanceof DeleteRange delete) {
            return emptyKey(delete.keys().key());
        }
        Txn txn = (Txn) operation;
        return Stream.concat(
                        txn.conditions().stream()
                                .map(condition -> emptyKey(condition.keys().key())),
                        Stream.concat(txn.success().stream(), txn.failure().stream())
                                .map(RequestValidation::malformed))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<ErrorCode> malformed(Put put) {
        if (put.keepsValue() && !put.value().isEmpty()) {
            return Optional.of(ErrorCode.VALUE_PROVIDED);
        } else if (put.keepsLease() && put.lease() != 0) {
            return Optional.of(ErrorCode.LEASE_PROVIDED);
        }
        return Optional.empty();
    }

    private static Optional<ErrorCode> emptyKey(String key) {
        return key.isEmpty() ? Optional.of(ErrorCode.EMPTY_KEY) : Optional.empty();
    }

    /**
     * Whether these operations write no key twice, and write no key that they delete. They are executed in order, but clients
     * may not rely on that.
     *
     * @param written receives the keys that they write
     * @param deleted receives the ranges that they delete
     */
    private static boolean changesOnce(List<Operation> operations, Set<String> written, List<KeyRange> deleted) {
        List<String> keys = new ArrayList<>();
        for (Operation operation : operations) {
            if (operation instanceof DeleteRange delete) {
                deleted.add(delete.keys());
            } else if (operation instanceof Put put) {
                keys.add(put.key());
            }
        }
        for (Operation operation : operations) {
            if (operation instanceof Txn txn) {
                // Only one of the two lists is executed. So both may write the same key.
                Set<String> success = new HashSet<>();
                Set<String> failure = new HashSet<>();
                List<KeyRange> successRanges = new ArrayList<>();
                List<KeyRange> failureRanges = new ArrayList<>();
                if (!changesOnce(txn.success(), success, successRanges)
                        || !changesOnce(txn.failure(), failure, failureRanges)) {
                    return false;
                }
                success.addAll(failure);
                if (!add(success, written, deleted)) {
                    return false;
                }
                deleted.addAll(successRanges);
                deleted.addAll(failureRanges);
            }
        }
        return add(keys, written, deleted);
    }

    private static boolean add(Collection<String> keys, Set<String> written, List<KeyRange> deleted) {
        // A request may have 100,000 operations, too many to compare each key with each range.
        NavigableSet<String> sorted = deleted.isEmpty() ? new TreeSet<>() : new TreeSet<>(keys);
        return keys.stream().allMatch(written::add)
                && deleted.stream()
                        .noneMatch(range -> Optional.ofNullable(sorted.ceiling(range.key()))
                                .filter(range::contains)
                                .isPresent());
    }
}
