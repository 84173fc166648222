package dev.quorate.replication.gossip;

import dev.quorate.core.Command;
import java.util.HashSet;
import java.util.Set;

/**
 * A value with the stamp that says how old it is: {@code Version} in {@code specs/replication/Versions.tla}. A node's
 * copy is a set of versions that contains no version older than another.
 */
public record Version(Command value, Stamp stamp) {
    /** Whether this version is older than the other: the spec's {@code Older}. */
    public boolean isOlderThan(Version other) {
        return stamp.isOlderThan(other.stamp);
    }

    /**
     * Merges two copies: keeps the versions of both, except those that are older than another one. The result does not
     * depend on the order in which copies are merged, or on how often.
     */
    public static Set<Version> merge(Set<Version> one, Set<Version> other) {
        if (one.equals(other) || other.isEmpty()) {
            return one;
        } else if (one.isEmpty()) {
            return other;
        }
        Set<Version> all = new HashSet<>(one);
        all.addAll(other);
        Set<Version> latest = new HashSet<>(all);
        latest.removeIf(v -> all.stream().anyMatch(v::isOlderThan));
        return Set.copyOf(latest);
    }
}
