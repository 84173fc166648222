package dev.quorate.server.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Reads what a {@link RecordWriter} has written, block by block, and checks it. */
public final class RecordReader {
    private static final int FIRST_BYTES = 1 << 16;

    private final ReadableByteChannel in;
    private final Path file;
    private final CRC32C crc = new CRC32C();
    private ByteBuffer buffer = ByteBuffer.allocate(FIRST_BYTES).limit(0);
    private long offset;
    private long records;
    private int checksums;
    private boolean ended;

    /**
     * Continues a channel after its header.
     *
     * @param file the file's name, for error messages
     * @param offset the length of the header
     */
    public RecordReader(ReadableByteChannel in, Path file, long offset) {
        this.in = in;
        this.file = file;
        this.offset = offset;
    }

    /**
     * Reads the next record. The buffer is valid until the next call. Returns empty after the last record, when the end
     * was found to be complete.
     *
     * @throws DiskException if the file is damaged or incomplete
     */
    public Optional<ByteBuffer> next() throws IOException {
        if (!buffer.hasRemaining() && (ended || !nextBlock())) {
            return Optional.empty();
        }
        check(buffer.remaining() >= Integer.BYTES, "a record is incomplete");
        int length = buffer.getInt();
        check(length >= 0 && length <= buffer.remaining(), "a record has a wrong length");
        ByteBuffer record = buffer.slice(buffer.position(), length);
        buffer.position(buffer.position() + length);
        records++;
        return Optional.of(record);
    }

    /** The position in the file after the current block. */
    public long offset() {
        return offset;
    }

    private boolean nextBlock() throws IOException {
        fetch(RecordWriter.HEADER_BYTES);
        int length = buffer.getInt(0);
        int checksum = buffer.getInt(Integer.BYTES);
        check(length >= 0, "a block has a wrong length");
        fetch(length == 0 ? Long.BYTES : length);
        crc.reset();
        crc.update(buffer.duplicate());
        check((int) crc.getValue() == checksum, "a block does not match its checksum");
        offset += RecordWriter.HEADER_BYTES + (long) buffer.remaining();
        if (length == 0) {
            // Earlier releases wrote 0.
            int expected = buffer.getInt();
            check(buffer.getInt() == (int) records, "records are missing");
            check(expected == 0 || expected == checksums, "a block is from another file, or in the wrong place");
            check(in.read(ByteBuffer.allocate(1)) < 0, "there is something after the end");
            ended = true;
        }
        checksums = RecordWriter.chain(checksums, checksum);
        return length > 0;
    }

    /** Reads exactly this many bytes. The buffer grows with what is there, not with what a damaged length announces. */
    private void fetch(int length) throws IOException {
        buffer.clear().limit(Math.min(length, buffer.capacity()));
        while (buffer.position() < length) {
            if (!buffer.hasRemaining()) {
                // Such a block has one record. A damaged length must not draw the rest of the file into the heap.
                check(buffer.getInt(0) == length - Integer.BYTES, "a block has a wrong length");
                int larger = (int) Math.min(length, 2L * buffer.capacity());
                buffer = ByteBuffer.allocate(larger).put(buffer.flip());
            }
            check(in.read(buffer) >= 0, "it ends too early");
        }
        buffer.flip();
    }

    private void check(boolean holds, String what) {
        if (!holds) {
            throw DiskException.damaged(file, offset, what);
        }
    }
}
