package dev.quorate.server.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.LongAdder;

/** The segment of the log that is being written: records, then zeros. */
public final class Segment implements Closeable {
    private static final int PIECE_BYTES = 1 << 20;
    private static final ByteBuffer ZEROS =
            ByteBuffer.allocateDirect(PIECE_BYTES).asReadOnlyBuffer();

    private final DiskFile file;
    private final long start;
    private final Options options;
    private final LongAdder fsyncs;
    private long end;

    /** The file has its blocks up to here, and contains zeros after the last record. */
    private long filled;

    private Segment(DiskFile file, long end, Options options, LongAdder fsyncs) throws IOException {
        this.file = file;
        this.start = FileHeader.SEGMENT.bytes();
        this.options = options;
        this.fsyncs = fsyncs;
        this.end = end;
        this.filled = file.size();
    }

    /** Creates a segment that starts with this record. It is durable before any record is written to it. */
    static Segment create(Folder folder, long secret, long first, Options options) throws IOException {
        String name = FileNames.segment(first);
        folder.put(name, FileHeader.SEGMENT.of(secret, first));
        try {
            return open(folder, first, FileHeader.SEGMENT.bytes(), options);
        } catch (NoSpaceException full) {
            // After a full disk, the old segment is used further. But a restart would now ignore its new records.
            // So not even the cause may look like a full disk.
            throw new IOException(full.getMessage());
        }
    }

    /** Opens an existing segment, to continue at its end. */
    static Segment open(Folder folder, long first, long end, Options options) throws IOException {
        DiskFile file = folder.open(FileNames.segment(first));
        try {
            return new Segment(file, end, options, folder.fsyncs());
        } catch (Throwable e) {
            file.close();
            throw e;
        }
    }

    long end() {
        return end;
    }

    boolean isEmpty() {
        return end == start;
    }

    /**
     * Writes a batch after the last one. It is durable when this returns.
     *
     * @throws NoSpaceException if the disk is full; the segment is unchanged, and no record of the batch will be found
     *     in it
     */
    void write(ByteBuffer batch) throws IOException {
        int length = batch.remaining();
        if (length <= options.filledBytes()) {
            fill(end + length);
        }
        try {
            file.write(batch, end);
        } catch (NoSpaceException full) {
            // Some file systems need space even to overwrite. Cut off what was written, or it may come back as records.
            cut();
            force();
            throw full;
        }
        force();
        end += length;
        filled = Math.max(filled, end);
    }

    /** Fills the file with zeros, so that later batches are written to blocks that exist. */
    void fill(long wanted) throws IOException {
        if (wanted <= filled) {
            return;
        }
        long target = (wanted + options.chunkBytes() - 1) / options.chunkBytes() * options.chunkBytes();
        try {
            for (long at = filled; at < target; at += PIECE_BYTES) {
                ByteBuffer zeros = ZEROS.duplicate();
                file.write(zeros.limit((int) Math.min(PIECE_BYTES, target - at)), at);
            }
        } catch (NoSpaceException full) {
            file.truncate(filled);
            throw full;
        }
        filled = target;
    }

    /** Cuts off everything after the last record. This is durable once the file is forced. */
    void cut() throws IOException {
        file.truncate(end);
        filled = end;
    }

    /**
     * Repeats a cut, if the file ends with its last record. Suppose that the fsync after the cut has failed. The file looks
     * short, but the records that were cut off could return after a power failure. A file must grow before it can be cut.
     *
     * @throws NoSpaceException if the disk has no room for one more byte in this file
     */
    void cutAgain() throws IOException {
        if (filled == end) {
            file.write(ZEROS.duplicate().limit(1), end);
            cut();
        }
    }

    /**
     * Writes existing data again from a position on, and waits for the disk. After a failed fsync, a file system may
     * still show data that never reached the disk, and treat it as written. Only writing it again makes it durable.
     */
    void rewrite(long from) throws IOException {
        for (long at = from; at < end; at += PIECE_BYTES) {
            ByteBuffer piece = ByteBuffer.allocateDirect((int) Math.min(PIECE_BYTES, end - at));
            file.read(piece, at);
            file.write(piece.flip(), at);
        }
        force();
    }

    private void force() throws IOException {
        file.force();
        fsyncs.increment();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
