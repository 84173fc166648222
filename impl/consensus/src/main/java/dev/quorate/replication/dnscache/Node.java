package dev.quorate.replication.dnscache;

import dev.quorate.core.Command;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * The state of one node: the spec's {@code nodes[n]}. {@code value} is durable: it must be on disk before the messages
 * of a step are sent. The clock keeps running while the node is down.
 *
 * @param clock the node's clock
 * @param value for the authority: the value written last
 * @param cache for a resolver: the cached value
 * @param reading for a resolver: whether a client is waiting for an answer
 */
@RecordBuilder
public record Node(int clock, Optional<Command> value, Optional<Entry> cache, boolean reading)
        implements NodeBuilder.With {
    /**
     * A cached value.
     *
     * @param value the value; empty if nothing was written yet
     * @param since the start of its time to live
     */
    public record Entry(Optional<Command> value, int since) {}
}
