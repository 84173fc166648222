package dev.quorate.judge.adapter;

import java.util.List;
import java.util.Set;

/**
 * What an implementation can do, and what its network promises.
 *
 * @param sizes the numbers of voters with which a cluster may begin
 */
public record Traits(Delivery delivery, Set<Feature> features, List<Integer> sizes) {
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
        RESTARTS,
        READS,
        LEASES,
        SNAPSHOTS,
        TRANSFERS,
        MEMBERSHIP,
        /** A minority that is deaf, mute, or cut off from some nodes does not disturb the others. That takes pre-votes and a quorum check. */
        SICK_MINORITY
    }

    public Traits {
        if (delivery == null || features == null || sizes == null) {
            throw new IllegalArgumentException("traits need a delivery, features and sizes");
        }
        features = Set.copyOf(features);
        sizes = sizes.stream().distinct().sorted().toList();
        if (sizes.isEmpty() || sizes.stream().anyMatch(size -> size < MIN_NODES || size > MAX_NODES)) {
            throw new IllegalArgumentException(
                    "a cluster has %d to %d nodes, not %s".formatted(MIN_NODES, MAX_NODES, sizes));
        }
    }

    /** The traits of an implementation that works with every size of cluster. */
    public static Traits of(Delivery delivery, Feature... features) {
        return new Traits(delivery, Set.of(features), List.of(3, 4, 5, 6, 7));
    }

    /** These traits with other sizes. */
    public Traits withSizes(Integer... voters) {
        return new Traits(delivery, features, List.of(voters));
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }
}
