package dev.quorate.judge.adapter;

import java.util.List;
import java.util.Set;

/**
 * What an implementation can do, and what its network promises.
 *
 * @param sizes the numbers of voters with which a cluster may begin
 * @param design how it differs from the Raft of the paper and the thesis
 */
public record Traits(Delivery delivery, Set<Feature> features, List<Integer> sizes, Set<Design> design) {
    /** The smallest cluster. */
    public static final int MIN_NODES = 3;

    /** The largest cluster. */
    public static final int MAX_NODES = 7;

    /** What the network promises. Every network may delay a message for any time. */
    public enum Delivery {
        /** Nothing: it loses, duplicates and reorders messages. */
        DATAGRAMS,
        /** A message arrives at most once, as with remote calls. It may be lost, or overtake another one. */
        CALLS,
        /** The messages from one node to another arrive in order and at most once. Any of them may be lost. */
        CONNECTIONS,
        /**
         * Messages arrive in order and exactly once, unless a partition or a restart separates the two nodes. Then
         * {@link Adapter#view} tells them so.
         */
        VIEWS
    }

    /** A group of optional methods of {@link Adapter}, or a promise beyond the paper. */
    public enum Feature {
        /** It reports what clients are told about their commands; see {@link Host#succeeded}. */
        REPLIES,
        /** It has {@link Adapter#restart}. */
        RESTARTS,
        /** It has {@link Adapter#read}. */
        READS,
        /** It has {@link Adapter#leaseRead}. */
        LEASES,
        /** It has {@link Adapter#snapshot}. */
        SNAPSHOTS,
        /** It has {@link Adapter#transfer}. */
        TRANSFERS,
        /** It has {@link Adapter#add} and {@link Adapter#remove}. */
        MEMBERSHIP,
        /** A minority that is deaf, mute, or cut off from some nodes does not disturb the others. That takes pre-votes and a quorum check. */
        SICK_MINORITY
    }

    /** A safe design for which the usual rules would raise false alarms. */
    public enum Design {
        /** A configuration takes effect when it is applied, as in etcd. From its first change on, a run is judged by harm and progress alone. */
        APPLIED_CONFIGURATIONS,
        /** Nodes store entries or a snapshot as they start. No leader has made these, and all first voters have them. They hold no command, and their term is before the first election. */
        FIRST_ENTRIES,
        /** A node has only its memory. Its writes report what is in that, and need no flush. Restarts are not judged. */
        NO_DISK,
        /** Not all quorums are majorities. All runs are judged by harm and progress alone, so the best verdict is "undecided". */
        OTHER_QUORUMS
    }

    public Traits {
        if (delivery == null || features == null || sizes == null) {
            throw new IllegalArgumentException("traits need a delivery, features and sizes");
        }
        features = Set.copyOf(features);
        design = design == null ? Set.of() : Set.copyOf(design);
        sizes = sizes.stream().distinct().sorted().toList();
        if (sizes.isEmpty() || sizes.stream().anyMatch(size -> size < MIN_NODES || size > MAX_NODES)) {
            throw new IllegalArgumentException(
                    "a cluster has %d to %d nodes, not %s".formatted(MIN_NODES, MAX_NODES, sizes));
        }
    }

    /** The traits of an implementation that works with every size of cluster. */
    public static Traits of(Delivery delivery, Feature... features) {
        return new Traits(delivery, Set.of(features), List.of(3, 4, 5, 6, 7), Set.of());
    }

    /** These traits with other sizes. */
    public Traits withSizes(Integer... voters) {
        return new Traits(delivery, features, List.of(voters), design);
    }

    /** These traits with other features. */
    public Traits withFeatures(Set<Feature> others) {
        return new Traits(delivery, others, sizes, design);
    }

    /** These traits with another design. */
    public Traits withDesign(Design... differences) {
        return new Traits(delivery, features, sizes, Set.of(differences));
    }

    /** Whether the implementation differs from the paper in this way. */
    public boolean has(Design difference) {
        return design.contains(difference);
    }

    /** Whether the implementation declares this feature. */
    public boolean has(Feature feature) {
        return features.contains(feature);
    }
}
