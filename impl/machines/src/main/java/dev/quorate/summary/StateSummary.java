package dev.quorate.summary;

/**
 * The size and the digest of a replicated state. Both are sums over its parts, so a command updates them without a look
 * at the rest of the state.
 *
 * <p>Equal states have equal summaries on every JVM and in every release: servers compare the digests, and snapshots
 * contain them. So a change of the digest makes old snapshots unreadable.
 *
 * @param bytes how much memory the state takes, approximately
 * @param digest a 64-bit hash of the contents. It detects accidents, not somebody who looks for collisions
 */
public record StateSummary(long bytes, long digest) {
    public static final StateSummary NOTHING = new StateSummary(0, 0);

    /** Adds a part. */
    public StateSummary plus(StateSummary part) {
        return new StateSummary(bytes + part.bytes, digest + part.digest);
    }

    /** Removes a part. */
    public StateSummary minus(StateSummary part) {
        return new StateSummary(bytes - part.bytes, digest - part.digest);
    }
}
