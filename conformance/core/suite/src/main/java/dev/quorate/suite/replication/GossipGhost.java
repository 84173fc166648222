package dev.quorate.suite.replication;

import dev.quorate.harness.binding.ClusterStep;
import dev.quorate.replication.gossip.Event;
import dev.quorate.replication.gossip.Node;
import dev.quorate.replication.gossip.Version;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/**
 * The facts that {@code Gossip.tla} derives from its ghost variable. They are kept for each version here, because the
 * properties need it in every step. The sets are persistent, so they share what they have in common.
 *
 * @param pasts for each version ever written, the spec's Past: the writes that it has seen, without itself
 */
record GossipGhost(PMap<Version, PSet<Version>> pasts) {
    static final GossipGhost INITIAL = new GossipGhost(HashTreePMap.empty());

    /** The spec's Record: a new version in a copy has replaced the previous copy. */
    @SuppressWarnings("ReferenceEquality")
    GossipGhost after(Set<Version> before, Set<Version> after) {
        PMap<Version, PSet<Version>> grown = pasts;
        for (Version v : after) {
            if (!grown.containsKey(v)) {
                grown = grown.plus(v, seenBy(before));
            }
        }
        return grown == pasts ? this : new GossipGhost(grown);
    }

    /** The versions of a copy, and all that they have seen. */
    @SuppressWarnings("ReferenceEquality")
    private PSet<Version> seenBy(Set<Version> copy) {
        PSet<Version> longest = copy.stream()
                .map(pasts::get)
                .max(Comparator.comparingInt(Set::size))
                .orElse(HashTreePSet.empty());
        PSet<Version> seen = longest.plusAll(copy);
        for (Version v : copy) {
            if (pasts.get(v) != longest) {
                seen = seen.plusAll(pasts.get(v));
            }
        }
        return seen;
    }

    /** The writes that a version has seen, without itself. */
    Set<Version> past(Version w) {
        return pasts.get(w);
    }

    /** Whether a copy has a version, or one that has seen it. */
    boolean covers(Set<Version> copy, Version v) {
        return copy.stream().anyMatch(w -> w.equals(v) || past(w).contains(v));
    }

    /** Whether a new version has seen all older versions, and no version is newer. */
    boolean hasSeenAllOlder(Version w) {
        return pasts.keySet().stream().noneMatch(v -> w.isOlderThan(v) || (v.isOlderThan(w) && !past(w).contains(v)));
    }

    /** Whether another version was written without either having seen the other. */
    boolean hasConcurrent(Version v) {
        return pasts.keySet().stream().anyMatch(w -> !w.equals(v) && !past(v).contains(w) && !past(w).contains(v));
    }

    /** The versions that a step writes. */
    static Stream<Version> written(ClusterStep<Node, Event, GossipGhost> m) {
        return m.after().versions().stream().filter(w -> !m.ghostBefore().pasts.containsKey(w));
    }

    /**
     * The versions that were in the node's copy, and that no copy has seen after the step. The step can lose other
     * writes, too, but only together with one of these.
     */
    static Stream<Version> lost(ClusterStep<Node, Event, GossipGhost> m) {
        return m.before().versions().stream()
                .filter(v -> m.nodes().stream().noneMatch(s -> m.ghost().covers(s.versions(), v)));
    }
}
