package dev.quorate.server.replica;

import dev.quorate.core.NodeId;
import dev.quorate.server.storage.DiskException;
import dev.quorate.server.storage.DiskFullException;
import dev.quorate.server.storage.Storage;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Decoder.MalformedException;
import dev.quorate.server.wire.Encoder;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the durable part of a protocol's state on disk: a record for each change. From time to time, a checkpoint
 * replaces all records by fewer.
 */
final class Persistence<S, E, M> {
    private static final Logger LOG = LoggerFactory.getLogger(Persistence.class);

    private final NodeId node;
    private final ProtocolAdapter<S, E, M> adapter;
    private final Storage storage;
    private final Pace pace;
    private final BackgroundTask<Boolean> writing;
    private final Encoder encoder = new Encoder();
    private boolean wantsCheckpoint;

    /** @param pace how fast checkpoints are written */
    Persistence(
            NodeId node,
            ProtocolAdapter<S, E, M> adapter,
            Storage storage,
            Pace pace,
            BackgroundTask<Boolean> writing) {
        this.node = node;
        this.adapter = adapter;
        this.storage = storage;
        this.pace = pace;
        this.writing = writing;
    }

    /**
     * Restores the state after a restart.
     *
     * @throws DiskException if the data folder belongs to another protocol
     */
    S recover() {
        try {
            AtomicReference<S> state = new AtomicReference<>(adapter.protocol().initial(node));
            storage.replay(record -> state.set(adapter.codec().replayAll(state.get(), new Decoder(record))));
            S restarted = adapter.protocol()
                    .step(state.get(), adapter.log().restart(node))
                    .state();
            wantsCheckpoint = adapter.codec().abandonsRecords(state.get(), restarted);
            return restarted;
        } catch (MalformedException | IllegalArgumentException e) {
            throw new DiskException("cannot restore " + node + ": its records are intact, but they are not from "
                    + adapter.name() + " (" + e.getMessage() + ")");
        }
    }

    void begin(S state) {
        adapter.begin(state, storage);
    }

    long position() {
        return storage.position();
    }

    /** Records what a step has changed. After the next {@link #sync}, either all of it is on disk or nothing. */
    void stepped(S before, E event, S after) {
        adapter.codec().changes(before, event, after, encoder.clear());
        wantsCheckpoint |= adapter.codec().abandonsRecords(before, after);
        if (encoder.view().hasRemaining()) {
            storage.append(encoder.view());
        }
    }

    boolean isWritingCheckpoint() {
        return !writing.isIdle();
    }

    void requestCheckpoint() {
        wantsCheckpoint = true;
    }

    /** Whether a checkpoint would free space, even without a new snapshot. */
    boolean wantsCheckpoint() {
        return wantsCheckpoint && storage.position() > 0;
    }

    void sync() {
        storage.sync();
    }

    /** Whether the records that last found the disk full would fit now. */
    boolean reserveSpace() {
        return storage.reserveSpace();
    }

    /**
     * Starts to write a checkpoint of a state that is on disk already. Returns false if another one is being written,
     * or the disk is full.
     */
    boolean checkpoint(S state) {
        if (isWritingCheckpoint()) {
            return false;
        }
        try {
            long position = storage.roll();
            wantsCheckpoint = false;
            writing.start(() -> {
                storage.saveCheckpoint(position, records(state));
                return true;
            });
            return true;
        } catch (DiskFullException e) {
            LOG.warn("{}: could not start a checkpoint: {}", node, e.getMessage());
            return false;
        }
    }

    private Iterator<ByteBuffer> records(S state) {
        Encoder record = new Encoder();
        return adapter.codec()
                .checkpoint(state)
                .map(write -> {
                    write.accept(record.clear());
                    pace.take(record.view().remaining());
                    return record.view();
                })
                .iterator();
    }

    /** Whether a checkpoint was completed since the last call. */
    boolean hasNewCheckpoint() {
        try {
            return writing.poll().isPresent();
        } catch (DiskException | DiskFullException e) {
            // Nothing is lost: the records that the checkpoint would have replaced are still there.
            LOG.warn("{}: could not write a checkpoint: {}", node, e.getMessage());
            return false;
        }
    }

    /** The number of bytes that wait for {@link #sync}. */
    int pendingBytes() {
        return storage.pendingBytes();
    }
}
