package dev.quorate.server.replica;

import dev.quorate.core.NodeId;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The quota by which a server refuses writes and forgets history: its own, or less if no majority has as much.
 *
 * <p>Suppose that it kept to its own. One server with a large heap would fill the heaps of all others. Suppose that it took the
 * smallest. One server with a wrong option would stop all writes.
 */
public final class ClusterQuota {

    private final long own;
    private final Supplier<Set<NodeId>> voters;

    private final Map<NodeId, Long> known = new TreeMap<>();
    private volatile long bytes;
    private volatile long forWrites;

    private long ofMajority;
    private long rounds;

    /** @param own this server's limit for the state, in bytes */
    public ClusterQuota(NodeId self, long own, Supplier<Set<NodeId>> voters) {
        this.voters = voters;

        this.own = own;
        bytes = own;
        forWrites = own;
        ofMajority = own;
        known.put(self, own);
    }

    long own() {
        return own;
    }

    /** The quota for new data. It heeds a smaller server at once, because seconds are enough to fill its heap. Any thread may ask. */
    public long forWrites() {
        return forWrites;
    }

    /** The quota by which history is forgotten, which cannot be undone. Any thread may ask. */
    public long bytes() {
        return bytes;
    }

    void heard(NodeId from, long quota) {
        known.put(from, quota);
        update();
    }

    /** In each round, every server tells its quota once. */
    void beginRound() {
        rounds++;
        update();
    }

    /** A voter that was not heard in two rounds may be down, so the majority must do without it. */
    private void update() {
        Set<NodeId> all = voters.get();
        long ofKnown = all.stream()
                .filter(known::containsKey)
                .map(known::get)
                .sorted(Comparator.reverseOrder())
                .limit(all.size() / 2 + 1)
                .reduce(Math::min)
                .orElse(own);
        forWrites = Math.min(own, ofKnown);

        if (rounds > 2 || known.keySet().containsAll(all)) {
            ofMajority = ofKnown;
            bytes = forWrites;
        }
    }

    /** Tolerates a difference of a quarter, because even similar machines differ a little in their memory. */
    Optional<String> alarm() {
        return Math.abs(own - ofMajority) > own / 4
                ? Optional.of(
                        "its quota is " + (own >> 20) + " MB, but that of the cluster is " + (ofMajority >> 20) + " MB")
                : Optional.empty();
    }
}
