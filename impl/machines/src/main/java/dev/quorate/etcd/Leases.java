package dev.quorate.etcd;

import static java.util.Objects.requireNonNull;

import dev.quorate.silence.SilentSessions;
import dev.quorate.summary.Hash;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The leases that have not ended.
 *
 * @param keeper the number of the leader that times them
 * @param term the term of that leader. It is 0 in logs from before there were takeovers, where {@link Request.KeepLeases}
 *     has set the keeper
 * @param stamp the stamp of the last lease. Stamps begin with the first takeover, so old logs lead to the old states
 * @param digest the sum of their hashes
 */
public record Leases(
        PSortedMap<Long, Lease> byId, long keeper, long term, long stamp, SilentSessions silent, long digest) {
    public static final Leases NONE = new Leases(TreePMap.empty(), 0, 0, 0, SilentSessions.NONE, 0);

    /** Distinguishes the hash of a lease from others in the state. */
    private static final long LEASE = 2;

    public Optional<Lease> get(long id) {
        return Optional.ofNullable(byId.get(id));
    }

    public Leases grant(long id, long ttl) {
        return grant(id, ttl, term == 0 ? 0 : stamp + 1);
    }

    /** Adds a lease that has its stamp already. */
    public Leases grant(long id, long ttl, long given) {
        Lease lease = new Lease(ttl, given, TreePSet.empty());
        return new Leases(
                byId.plus(id, lease), keeper, term, Math.max(stamp, given), silent, digest + digest(id, lease));
    }

    /** The leases without one that exists. */
    public Leases end(long id) {
        return new Leases(
                byId.minus(id),
                keeper,
                term,
                stamp,
                silent.without(id),
                digest - digest(id, requireNonNull(byId.get(id))));
    }

    public Leases keep(long newKeeper) {
        return keep(newKeeper, 0, stamp);
    }

    public Leases keep(long newKeeper, long newTerm, long lastStamp) {
        return new Leases(byId, newKeeper, newTerm, lastStamp, silent, digest);
    }

    public Leases with(SilentSessions changed) {
        return new Leases(byId, keeper, term, stamp, changed, digest);
    }

    private static long digest(long id, Lease lease) {
        return new Hash(LEASE).add(id).add(lease.ttl()).end() + lease.stamp();
    }

    /** The leases after a key has changed. */
    public Leases move(KeyValue before, KeyValue now) {
        if (before.lease() == now.lease()) {
            return this;
        }
        return attach(before.lease(), keys -> keys.minus(before.key()))
                .attach(now.lease(), keys -> keys.plus(now.key()));
    }

    /** Changes the keys of a lease. 0 means that the key has no lease. */
    private Leases attach(long id, UnaryOperator<PSortedSet<String>> change) {
        return get(id).map(lease -> new Lease(lease.ttl(), lease.stamp(), change.apply(lease.keys())))
                .map(lease -> new Leases(byId.plus(id, lease), keeper, term, stamp, silent, digest))
                .orElse(this);
    }
}
