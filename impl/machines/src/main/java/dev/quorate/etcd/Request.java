package dev.quorate.etcd;

import java.util.List;
import java.util.stream.Stream;

/** A request of a client or of the leader. Everything that changes the state is in the log. */
public sealed interface Request {
    /** A request that can be a part of a transaction. */
    sealed interface Operation extends Request {}

    /**
     * Reads keys. Servers answer it from their own state, without the log: {@link Reads#range}.
     *
     * @param revision 0 or less for the present state
     * @param limit maximum number of keys to return; 0 or less for all
     * @param keysOnly leaves out the values
     * @param countOnly leaves out the keys
     */
    record Range(
            KeyRange keys,
            long revision,
            long limit,
            Sorting sorting,
            boolean keysOnly,
            boolean countOnly,
            Bounds modRevision,
            Bounds createRevision)
            implements Operation {
        /** All fields of these keys, now. */
        public static Range of(KeyRange keys) {
            return new Range(keys, 0, 0, Sorting.NONE, false, false, Bounds.NONE, Bounds.NONE);
        }
    }

    /**
     * Writes a key.
     *
     * @param lease the lease to attach the key to, or 0
     * @param returnsPrevious whether the answer contains the key as it was before
     * @param keepsValue whether to keep the present value. Then the key must exist
     * @param keepsLease whether to keep the present lease. Then the key must exist
     */
    record Put(String key, String value, long lease, boolean returnsPrevious, boolean keepsValue, boolean keepsLease)
            implements Operation {
        public static Put of(String key, String value) {
            return new Put(key, value, 0, false, false, false);
        }
    }

    record DeleteRange(KeyRange keys, boolean returnsPrevious) implements Operation {}

    /** If all conditions hold, executes {@code success}, otherwise {@code failure}. All changes get the same revision. */
    record Txn(List<Compare> conditions, List<Operation> success, List<Operation> failure) implements Operation {
        /** The operations of both lists. Each inner transaction is followed by its own. */
        public Stream<Operation> allOperations() {
            return Stream.concat(success.stream(), failure.stream())
                    .flatMap(one -> one instanceof Txn inner
                            ? Stream.concat(Stream.of(one), inner.allOperations())
                            : Stream.of(one));
        }

        /** The conditions, with those of inner transactions. */
        public Stream<Compare> allConditions() {
            return Stream.concat(Stream.of(this), allOperations())
                    .flatMap(one -> one instanceof Txn txn ? txn.conditions.stream() : Stream.empty());
        }
    }

    /**
     * An operation that fails with {@link ErrorCode#TOO_EXPENSIVE} if it costs more than its server has expected. Suppose
     * that n2 accepts a condition on an empty range, while the clients of n1 fill that range. Without a limit, all replicas
     * would compare a million keys that nobody has counted.
     */
    record Bounded(Operation operation, Cost limit) implements Request {}

    /** Forgets what nobody needs in order to read this revision and later ones. */
    record Compact(long revision) implements Request {}

    /**
     * Creates a lease.
     *
     * @param lease its number. The server that received the request has chosen one if the client did not
     * @param ttl its time to live in seconds
     */
    record Grant(long lease, long ttl) implements Request {}

    /** Ends a lease and deletes its keys. */
    record Revoke(long lease) implements Request {}

    /**
     * Names the leader that times the leases from now on. Only old logs contain it: leaders now take over with a
     * decision of the forwarding protocol.
     *
     * @param keeper a number that distinguishes this leadership from all others
     */
    record KeepLeases(long keeper) implements Request {}

    /**
     * Revokes a lease whose time has run out, if this keeper is still the last one. An earlier one does not know which
     * leases have been kept alive since.
     */
    record Expire(long lease, long keeper) implements Request {}

    /**
     * Connects a server, before it submits requests of clients. It does so again when it does not know which of its requests
     * have taken effect, and no client waits for them any more.
     */
    record Open() implements Request {}

    /** A command that concerns no client, such as a protocol's no-op. */
    record NoOp() implements Request {}
}
