package dev.quorate.server.replica;

import java.util.OptionalLong;

/** The digests of the last states, by the index of the log entry that led to each. */
final class DigestHistory {
    /** About a quarter of a second under full load, which is longer than a healthy follower lags behind. */
    static final int SIZE = 1 << 13;

    private final long[] digests = new long[SIZE];
    private long first;
    private long last = -1;

    /** Forgets everything, and continues after a snapshot that covers the log up to an index. */
    void restart(long index, long digest) {
        first = index;
        add(index, digest);
    }

    /** Adds the digest after the next log entry. */
    void add(long index, long digest) {
        digests[(int) (index % SIZE)] = digest;
        last = index;
    }

    /** The digest after a log entry. Empty if the entry is too old, or not applied yet. */
    OptionalLong at(long index) {
        return index >= first && index <= last && index > last - SIZE
                ? OptionalLong.of(digests[(int) (index % SIZE)])
                : OptionalLong.empty();
    }
}
