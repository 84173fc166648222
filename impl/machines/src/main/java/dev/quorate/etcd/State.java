package dev.quorate.etcd;

import dev.quorate.summary.Hash;
import dev.quorate.summary.StateSummary;

/**
 * The state of a server. It depends only on the requests that were applied, so servers that have applied the same requests
 * are equal.
 *
 * @param connections the servers that submit requests
 */
public record State(Store store, Leases leases, Connections connections) {
    public static final State INITIAL = new State(Store.EMPTY, Leases.NONE, Connections.NONE);

    private static final long STATE = 4;

    /** Memory of a lease without keys, with its silence. */
    private static final long LEASE_BYTES = 224;

    /** The revision of the last change. */
    public long revision() {
        return store.revision();
    }

    /** The size and the digest of the state. */
    public StateSummary summary() {
        long rest = new Hash(STATE)
                .add(revision())
                .add(store.compacted())
                .add(leases.keeper())
                .add(connections.opened())
                .end();
        // Adds nothing to a state from before the first takeover.
        long kept = rest * leases.term() + leases.stamp() + leases.silent().digest();
        return store.summary()
                .plus(new StateSummary(
                        LEASE_BYTES * leases.byId().size(), rest + kept + leases.digest() + connections.digest()));
    }

    /** The state after a leader has taken over. */
    public State keep(long keeper, long term) {
        return with(leases.keep(keeper, term, leases.stamp()));
    }

    public State with(Leases changed) {
        return new State(store, changed, connections);
    }

    State with(Store changed) {
        return new State(changed, leases, connections);
    }

    State with(Connections changed) {
        return new State(store, leases, changed);
    }

    /** Writes or deletes a key. */
    public State with(KeyValue now) {
        return new State(store.with(now), leases.move(store.get(now.key()), now), connections);
    }
}
