package dev.quorate.server.backup;

import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog.Status;
import dev.quorate.server.replica.ProtocolAdapter;
import dev.quorate.server.wire.Decoder;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The log of a node up to the first damaged record.
 *
 * <p>Later records cannot add to it: the damaged one may have replaced some entries, and two histories would be mixed. But they
 * can show that an entry was overwritten, and so was not committed.
 */
final class SalvagedLog<N, E> {
    private final ProtocolAdapter<N, E, ?> adapter;
    private final NodeId id;
    private N beforeDamage;
    private long lastToStay = Long.MAX_VALUE;
    private Optional<N> withLaterRecords = Optional.empty();

    SalvagedLog(ProtocolAdapter<N, E, ?> adapter, NodeId id) {
        this.adapter = adapter;
        this.id = id;
        beforeDamage = adapter.protocol().initial(id);
    }

    void replay(ByteBuffer record) {
        beforeDamage = adapter.codec().replayAll(beforeDamage, new Decoder(record.duplicate()));
        lastToStay = adapter.codec().lastToStay(lastToStay, new Decoder(record));
    }

    void replayBehindDamage(ByteBuffer record) {
        N before = withLaterRecords.orElseGet(() -> adapter.codec().afterLostRecords(node()));
        try {
            withLaterRecords = Optional.of(adapter.codec().replayAll(before, new Decoder(record)));
        } catch (Decoder.MalformedException | IllegalArgumentException ignored) {
            // It builds on a lost record.
        }
    }

    N node() {
        return restarted(beforeDamage);
    }

    /** The index before the first entry that is missing or was overwritten. */
    long lastUsable(boolean isDamaged) {
        N node = node();
        N later = withLaterRecords.map(this::restarted).orElse(node);
        Status own = adapter.log().status(id, node);
        Status last = adapter.log().status(id, later);
        for (long index = own.snapshotIndex() + 1; index <= own.lastIndex(); index++) {
            if (adapter.features().isHole(node, index)
                    || (isDamaged && index > lastToStay)
                    || (index > last.snapshotIndex()
                            && index <= last.lastIndex()
                            && !adapter.log()
                                    .command(node, index)
                                    .equals(adapter.log().command(later, index)))) {
                return index - 1;
            }
        }
        return own.lastIndex();
    }

    private N restarted(N state) {
        return adapter.protocol().step(state, adapter.log().restart(id)).state();
    }
}
