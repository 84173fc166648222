package dev.quorate.server.zookeeper;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.ConnectRequest;

/** Reads and writes ZooKeeper's records. */
final class Packets {
    private static final int LENGTH_BYTES = 4;

    private Packets() {}

    /**
     * Reads the next record of a packet.
     *
     * @throws IOException if the packet does not contain such a record
     */
    static <R extends Record> R read(ByteBuf packet, R record) throws IOException {
        record.deserialize(archive(packet), "");
        return record;
    }

    static BinaryInputArchive archive(ByteBuf packet) {
        return BinaryInputArchive.getArchive(new ByteBufInputStream(packet));
    }

    /**
     * Reads the first packet of a client.
     *
     * @throws IOException if the packet contains something else
     */
    static ConnectRequest connectRequest(ByteBuf packet) throws IOException {
        // Some clients leave out the last field, which says whether a server without a quorum may serve them.
        ByteBuf complete = Unpooled.wrappedBuffer(
                packet.retainedDuplicate(), Unpooled.buffer(1).writeZero(1));
        try {
            return read(complete, new ConnectRequest());
        } finally {
            complete.release();
        }
    }

    /** A path in a record, which a client may leave out. */
    static String path(String path) throws IOException {
        if (path == null) {
            throw new IOException("a path is missing");
        }
        return path;
    }

    /** A packet with these records, beginning with its length. */
    static ByteBuf write(ByteBufAllocator allocator, List<? extends Record> records) {
        ByteBuf packet = allocator.buffer();
        packet.writeInt(0);
        BinaryOutputArchive archive = BinaryOutputArchive.getArchive(new ByteBufOutputStream(packet) {
            /** Netty would copy the whole packet for each further 4 MB. */
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (!packet.isWritable(length + LENGTH_BYTES)) {
                    packet.ensureWritable(length + packet.capacity() / 2);
                }
                super.write(bytes, offset, length);
            }
        });
        try {
            for (Record record : records) {
                record.serialize(archive, "");
            }
        } catch (IOException e) {
            packet.release();
            throw new UncheckedIOException(e);
        }
        return packet.setInt(0, packet.readableBytes() - LENGTH_BYTES);
    }
}
