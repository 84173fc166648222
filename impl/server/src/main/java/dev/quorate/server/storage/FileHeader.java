package dev.quorate.server.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Path;

/**
 * The header of a segment, a checkpoint, the members file, the bookmark or a snapshot. It consists of a magic number (8 bytes), the
 * version of the format (4), a checksum of these two (4), some numbers of 8 bytes each, and a checksum of everything
 * before it (4). The first of the numbers is the folder's secret; it is 0 in a snapshot, which can be copied to other
 * folders. The first 16 bytes are the same in all versions, so that a newer file can be told from a damaged one.
 */
public enum FileHeader {
    SEGMENT("Q.segmt\n", 2),
    CHECKPOINT("Q.check\n", 2),
    MEMBERS("Q.membr\n", 3),
    BOOKMARK("Q.aplyd\n", 4),
    SNAPSHOT("Q.snaps\n", 5);

    /** From the second version of a cluster on, a snapshot has that version instead. */
    public static final int VERSION = 3;

    private static final int PREAMBLE = 16;

    private final long magic;
    private final int numbers;

    FileHeader(String magic, int numbers) {
        this.magic = ByteBuffer.wrap(magic.getBytes(US_ASCII)).getLong();
        this.numbers = numbers;
    }

    /** The length of the header. */
    public int bytes() {
        return PREAMBLE + Long.BYTES * numbers + Integer.BYTES;
    }

    /** A header with these numbers. */
    public ByteBuffer of(long... values) {
        return inVersion(VERSION, values);
    }

    /** The same in another version. */
    public ByteBuffer inVersion(int version, long... values) {
        if (values.length != numbers) {
            throw new IllegalArgumentException("expected " + numbers + " numbers, found " + values.length);
        }
        ByteBuffer header = ByteBuffer.allocate(bytes());
        header.putLong(magic).putInt(version);
        header.putInt(checksum(header, header.position()));
        for (long value : values) {
            header.putLong(value);
        }
        header.putInt(checksum(header, header.position()));
        return header.flip();
    }

    /**
     * Reads the numbers in the header of a file. Its version follows them.
     *
     * @throws DiskException if the header is damaged, or belongs to another release or folder
     */
    public long[] read(ReadableByteChannel in, Path path, long secret) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(bytes());
        while (header.hasRemaining() && in.read(header) >= 0) {
            // read() advances the position
        }
        if (header.position() < PREAMBLE
                || header.getLong(0) != magic
                || header.getInt(12) != checksum(header, PREAMBLE - Integer.BYTES)) {
            throw DiskException.corrupt(path, 0, "its header is damaged");
        }
        int version = header.getInt(8);
        boolean isOfCluster = this == SNAPSHOT && version > ClusterIdentity.FIRST_VERSION;
        if (isOfCluster ? version > ClusterIdentity.NEWEST_VERSION : version != VERSION) {
            throw DiskException.unknownFormat(path, version, isOfCluster ? ClusterIdentity.NEWEST_VERSION : VERSION);
        }
        int end = bytes() - Integer.BYTES;
        if (header.hasRemaining() || header.getInt(end) != checksum(header, end)) {
            throw DiskException.corrupt(path, PREAMBLE, "its header is damaged");
        }
        long[] values = new long[numbers + 1];
        values[numbers] = version;
        header.position(PREAMBLE).limit(end);
        header.asLongBuffer().get(values, 0, numbers);
        if (values[0] != secret) {
            throw new DiskException(
                    path + " was copied here from another data folder; replace it with the original file");
        }
        return values;
    }

    /** Computed without the folder's secret, so that a file from another folder can be recognized. */
    private static int checksum(ByteBuffer header, int length) {
        return new Checksum(0).of(header, 0, length);
    }
}
