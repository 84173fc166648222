package dev.quorate.server.storage;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * CRC32C, combined with the secret of a data folder. Because of the secret, a client cannot send a value that looks
 * like a valid record, and a record from another folder is not valid here. Not thread-safe: one object is used for many
 * records, so that none is allocated for each.
 */
final class Checksum {
    private final CRC32C crc = new CRC32C();
    private final int secret;

    Checksum(long secret) {
        this.secret = Long.hashCode(secret);
    }

    /** The checksum without a secret, as an unsigned number. */
    static long plain(byte[] bytes) {
        return Integer.toUnsignedLong(new Checksum(0).of(ByteBuffer.wrap(bytes), 0, bytes.length));
    }

    /** Computes the checksum of a part of a buffer. Does not change the buffer's position and limit. */
    int of(ByteBuffer bytes, int from, int length) {
        int position = bytes.position();
        int limit = bytes.limit();
        bytes.limit(from + length).position(from);
        crc.reset();
        crc.update(bytes);
        bytes.limit(limit).position(position);
        return (int) crc.getValue() ^ secret;
    }
}
