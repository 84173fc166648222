package dev.quorate.server.storage;

import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * The id and the version of a cluster. Both are decided in its log.
 *
 * @param id a random number that tells it from all others; 0 in the first version
 * @param version the formats that its servers may use, on their disks and between them. It is also the format of their folders
 */
public record ClusterIdentity(long id, int version) {
    /** A cluster has this version until all its servers know a later one. */
    public static final int FIRST_VERSION = 11;

    /** Version 12 adds the id, and a prefix of migrated commands of Multi-Paxos. */
    public static final int NEWEST_VERSION = 12;

    public static final ClusterIdentity NONE = new ClusterIdentity(0, FIRST_VERSION);

    /** A new cluster of the newest version. */
    public static ClusterIdentity random(RandomGenerator random) {
        return new ClusterIdentity(random.nextLong(1, Long.MAX_VALUE), NEWEST_VERSION);
    }

    /** The cluster after another decision. Its id never changes, and its version never falls. */
    public ClusterIdentity then(ClusterIdentity decided) {
        return new ClusterIdentity(id == 0 ? decided.id : id, Math.max(version, decided.version));
    }

    public OptionalLong knownId() {
        return id == 0 ? OptionalLong.empty() : OptionalLong.of(id);
    }
}
