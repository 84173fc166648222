package dev.quorate.replication.gossip;

import dev.quorate.core.NodeId;
import dev.quorate.replication.gossip.Stamp.Timestamp;
import dev.quorate.replication.gossip.Stamp.Vector;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The way in which versions are ordered: the constant {@code Versioning} in {@code specs/replication/Versions.tla}. */
public enum Versioning {
    /** By timestamp: of two writes that have not seen each other, only the later one stays (Cassandra). */
    LAST_WRITER_WINS {
        @Override
        Stamp nextStamp(NodeId n, Set<Version> copy, Set<NodeId> nodes) {
            int seen = 0;
            for (Version v : copy) {
                seen = Math.max(seen, ((Timestamp) v.stamp()).counter());
            }
            return new Timestamp(seen + 1, n);
        }
    },

    /** By version vector: two writes that have not seen each other both stay (Dynamo). */
    VERSION_VECTOR {
        @Override
        Stamp nextStamp(NodeId n, Set<Version> copy, Set<NodeId> nodes) {
            Map<NodeId, Integer> seen = new HashMap<>();
            nodes.forEach(node -> seen.put(node, 0));
            for (Version v : copy) {
                ((Vector) v.stamp()).counts().forEach((node, count) -> seen.merge(node, count, Math::max));
            }
            seen.merge(n, 1, Integer::sum);
            return new Vector(seen);
        }
    };

    /**
     * The stamp for a write of node {@code n} that replaces {@code copy}. It is newer than all stamps in that copy.
     *
     * @param nodes all nodes of the cluster
     */
    abstract Stamp nextStamp(NodeId n, Set<Version> copy, Set<NodeId> nodes);
}
