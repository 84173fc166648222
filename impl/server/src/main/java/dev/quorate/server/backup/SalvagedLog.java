package dev.quorate.server.backup;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog.Status;
import dev.quorate.server.replica.ProtocolAdapter;
import dev.quorate.server.snapshots.SnapshotReference;
import dev.quorate.server.wire.Decoder;
import java.nio.ByteBuffer;
import java.util.List;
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
    private Optional<RuntimeException> replayFailure = Optional.empty();

    SalvagedLog(ProtocolAdapter<N, E, ?> adapter, NodeId id) {
        this.adapter = adapter;
        this.id = id;
        beforeDamage = adapter.protocol().initial(id);
    }

    void replay(ByteBuffer record) {
        try {
            if (replayFailure.isEmpty()) {
                beforeDamage = adapter.codec().replayAll(beforeDamage, new Decoder(record.duplicate()));
                lastToStay = adapter.codec().lastToStay(lastToStay, new Decoder(record));
            }
        } catch (Decoder.MalformedException | IllegalArgumentException e) {
            replayFailure = Optional.of(e);
        }
    }

    /**
     * Why a record with a valid checksum could not be replayed; all later ones are left out, too. It may be in a stale
     * block of an older file, which is detected only at the end of the checkpoint.
     */
    Optional<RuntimeException> replayFailure() {
        return replayFailure;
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
        // Of the entries in a later snapshot, only the number of commands is known. A no-op may have overwritten one.
        long commandsLeft = commandsInSnapshot(later) - commandsInSnapshot(node);
        for (long index = own.snapshotIndex() + 1; index <= own.lastIndex(); index++) {
            if (adapter.features().isHole(node, index) || (isDamaged && index > lastToStay)) {
                return index - 1;
            }
            Optional<Command> command = adapter.log().command(node, index);
            commandsLeft -= command.isPresent() ? 1 : 0;
            boolean stays = index <= last.snapshotIndex()
                    ? commandsLeft >= 0
                    : index <= last.lastIndex() && command.equals(adapter.log().command(later, index));
            if (!stays) {
                return index - 1;
            }
        }
        return own.lastIndex();
    }

    private long commandsInSnapshot(N state) {
        List<Command> reference = adapter.log().snapshot(state);
        return reference.isEmpty() ? 0 : SnapshotReference.parse(reference).applied();
    }

    private N restarted(N state) {
        return adapter.protocol().step(state, adapter.log().restart(id)).state();
    }
}
