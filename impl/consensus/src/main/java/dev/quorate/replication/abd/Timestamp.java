package dev.quorate.replication.abd;

import dev.quorate.core.NodeId;
import java.util.Comparator;
import java.util.Optional;

/**
 * The position of a write in the order of all writes. No two writes share one.
 *
 * @param counter higher than all counters that were reported to the writer
 * @param writer the node that wrote the version; between equal counters, the order of the names decides
 */
public record Timestamp(int counter, Optional<NodeId> writer) implements Comparable<Timestamp> {
    /** The timestamp before any write, earlier than all others. */
    public static final Timestamp NONE = new Timestamp(0, Optional.empty());

    private static final Comparator<Timestamp> ORDER = Comparator.comparingInt(Timestamp::counter)
            .thenComparing(timestamp -> timestamp.writer.map(NodeId::name).orElse(""));

    /** The timestamp for a write of node {@code n}, if this is the latest one reported to it. */
    public Timestamp next(NodeId n) {
        return new Timestamp(counter + 1, Optional.of(n));
    }

    /** Whether this timestamp is earlier than the other. */
    public boolean precedes(Timestamp other) {
        return compareTo(other) < 0;
    }

    @Override
    public int compareTo(Timestamp other) {
        return ORDER.compare(this, other);
    }
}
