package dev.quorate.replication.gossip;

import static java.util.Objects.requireNonNull;

import dev.quorate.core.NodeId;
import java.util.Map;

/** Decides which of two versions is older. All stamps in a cluster are of the same kind. */
public sealed interface Stamp {
    /** Whether a version with this stamp is older than one with the other stamp, which must be of the same kind. */
    boolean isOlderThan(Stamp other);

    /**
     * A Lamport clock (Lamport 1978). Any two timestamps are ordered.
     *
     * @param counter higher than all counters that the writer had seen
     * @param node the writer; between equal counters, the order of the names decides
     */
    record Timestamp(int counter, NodeId node) implements Stamp {
        @Override
        public boolean isOlderThan(Stamp other) {
            Timestamp t = (Timestamp) other;
            return counter < t.counter || (counter == t.counter && node.compareTo(t.node) < 0);
        }
    }

    /**
     * A version vector (Parker et al. 1983). Two versions are not ordered if neither has seen the other.
     *
     * @param counts for each node, the number of its writes that this version has seen, including its own write
     */
    record Vector(Map<NodeId, Integer> counts) implements Stamp {
        public Vector {
            counts = Map.copyOf(counts);
        }

        @Override
        public boolean isOlderThan(Stamp other) {
            Map<NodeId, Integer> others = ((Vector) other).counts;
            boolean isLess = false;
            for (Map.Entry<NodeId, Integer> entry : counts.entrySet()) {
                int count = entry.getValue();
                int otherCount = requireNonNull(others.get(entry.getKey()));
                if (count > otherCount) {
                    return false;
                }
                isLess |= count < otherCount;
            }
            return isLess;
        }
    }
}
