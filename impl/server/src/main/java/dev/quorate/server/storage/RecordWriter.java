package dev.quorate.server.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.zip.CRC32C;

/**
 * Writes a sequence of records to a file or any other channel. The records are in blocks of about 64 KiB; a longer
 * record has a block of its own. A block consists of its length (4 bytes), the CRC32C of its contents (4), and for each
 * record its length (4) and its bytes. At the end comes a block of length 0, with a hash of all checksums (4) and the number
 * of records (4) as its contents. {@link RecordReader} reads them.
 */
public final class RecordWriter {
    static final int HEADER_BYTES = 8;
    private static final int BLOCK_BYTES = 1 << 16;

    private final WritableByteChannel out;
    private final CRC32C crc = new CRC32C();
    private ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES).position(HEADER_BYTES);
    private long records;
    private int checksums;

    /** Continues a channel, which may already contain a header. */
    public RecordWriter(WritableByteChannel out) {
        this.out = out;
    }

    /** Adds a record. Reads the buffer to its end, and does not keep it. */
    public void add(ByteBuffer record) throws IOException {
        int length = Integer.BYTES + record.remaining();
        if (block.remaining() < length) {
            write();
            if (block.remaining() < length) {
                block = ByteBuffer.allocate(HEADER_BYTES + length).position(HEADER_BYTES);
            }
        }
        block.putInt(record.remaining()).put(record);
        records++;
    }

    /** Writes the end. Without it, the sequence is not complete. */
    public void end() throws IOException {
        write();
        block.putInt(checksums).putInt((int) records);
        write(0);
    }

    /** After a lost write, a block of an older file can be in this one. Its own checksum is right. */
    static int chain(int earlier, int checksum) {
        return 31 * earlier + checksum;
    }

    private void write() throws IOException {
        if (block.position() > HEADER_BYTES) {
            write(block.position() - HEADER_BYTES);
            if (block.capacity() > BLOCK_BYTES) {
                block = ByteBuffer.allocate(BLOCK_BYTES);
            }
            block.clear().position(HEADER_BYTES);
        }
    }

    private void write(int length) throws IOException {
        block.flip();
        crc.reset();
        crc.update(block.position(HEADER_BYTES));
        checksums = chain(checksums, (int) crc.getValue());
        block.rewind().putInt(0, length).putInt(Integer.BYTES, (int) crc.getValue());
        while (block.hasRemaining()) {
            out.write(block);
        }
    }
}
