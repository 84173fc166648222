package dev.quorate.etcd;

import dev.quorate.etcd.Request.DeleteRange;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.Request.Txn;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * How a server gets a lock or a leadership for a client, with keys and transactions. Each client has a key
 * {@code NAME/LEASE}, and the oldest key owns the name. Clients that do this themselves, such as {@code etcdctl lock}, use
 * the same keys, but need leases of their own. Read it beside {@code specs/etcd/EtcdLocks.tla}.
 *
 * <p>Below, {@code written} is the revision of a call's own {@link #put}. A state may be old, but not older than that.
 *
 * @param lease the client's lease. All calls with the same lease share one key
 */
public record LockRecipe(String name, long lease) {
    private static final Comparator<KeyValue> BY_AGE = Comparator.comparingLong(KeyValue::createRevision);

    /** The oldest key of a name. */
    public static Optional<KeyValue> owner(State s, String name) {
        return s.store().keys(queue(name)).values().stream().min(BY_AGE);
    }

    /** The keys of all clients that own the name, or wait for it. */
    public static KeyRange queue(String name) {
        // The character after the slash.
        return new KeyRange(name + "/", name + "0");
    }

    public String key() {
        return name + "/" + Long.toHexString(lease);
    }

    /** The first request of a call. It also writes a key that exists, so that the deletions of earlier calls fail. */
    public Put put(String value) {
        return new Put(key(), value, lease, false, false, false);
    }

    /**
     * Whether the key has lasted since the call wrote it. Suppose that it was deleted, and a late call has created it
     * again. That call may withdraw it, so nobody else may get the lock with it ({@code etcd-locks/any-key}).
     */
    public boolean isQueued(State s, long written) {
        KeyValue own = s.store().get(key());
        return own.exists() && own.createRevision() <= written;
    }

    /** The key for which this one waits. A call that {@link #isQueued} and has no predecessor has the lock. */
    public Optional<KeyValue> predecessor(State s) {
        long created = s.store().get(key()).createRevision();
        return s.store().keys(queue(name)).values().stream()
                .filter(other -> other.createRevision() < created)
                .max(BY_AGE);
    }

    /**
     * A transaction that executes a deletion only if the key is still as the server has seen it. Suppose that the call fails,
     * and its client gets the lock again elsewhere. The deletion may reach the log after that
     * ({@code etcd-locks/late-deletion}).
     */
    public static Txn release(KeyValue seen, Operation deletion) {
        Compare isUnchanged = new Compare.Metadata(
                KeyRange.of(seen.key()), Compare.Result.EQUAL, Compare.Field.MOD_REVISION, seen.modRevision());
        return new Txn(List.of(isUnchanged), List.of(deletion), List.of());
    }

    /**
     * The request that cleans up after a call that has ended without the lock; empty if the key is gone, or another call
     * has written it since. It may be submitted at any time, and more than once.
     *
     * <p>Suppose that the call's put came late, after its client had got the lock elsewhere. The put is the key's last
     * write, and still the key must stay ({@code etcd-locks/late-put}). So a call that has not created the key deletes it
     * only while it waits.
     */
    public Optional<Txn> withdrawal(State s, long written) {
        KeyValue own = s.store().get(key());
        if (own.modRevision() != written) {
            return Optional.empty();
        }
        Operation delete = new DeleteRange(KeyRange.of(key()), false);
        Compare isFirst = new Compare.Metadata(
                queue(name), Compare.Result.GREATER, Compare.Field.CREATE_REVISION, own.createRevision() - 1);
        Operation deleteIfWaiting = new Txn(List.of(isFirst), List.of(), List.of(delete));
        return Optional.of(release(own, own.createRevision() == written ? delete : deleteIfWaiting));
    }
}
