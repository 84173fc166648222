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
import org.apache.jute.OutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;

/** Reads and writes ZooKeeper's records. */
final class Packets {
    private static final int LENGTH_BYTES = 4;

    /** The fields of a client's first packet before the bytes of its password. */
    private static final int BYTES_BEFORE_PASSWORD = 28;

    private static final int FIRST_BYTES = 256;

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

    /** Whether the unread packet of this request has that last field. */
    static boolean hasReadOnly(ByteBuf packet, ConnectRequest request) {
        return packet.readableBytes()
                > BYTES_BEFORE_PASSWORD + (request.getPasswd() == null ? 0 : request.getPasswd().length);
    }

    /** A client that leaves the last field out may refuse an answer that has it, as ClickHouse did. */
    static Record connectResponse(int timeout, long session, byte[] password, boolean hasReadOnly) {
        return new ConnectResponse(0, timeout, session, password, false) {
            @Override
            public void serialize(OutputArchive out, String tag) throws IOException {
                out.writeInt(getProtocolVersion(), tag);
                out.writeInt(timeout, tag);
                out.writeLong(session, tag);
                out.writeBuffer(password, tag);
                if (hasReadOnly) {
                    out.writeBool(getReadOnly(), tag);
                }
            }
        };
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
        ByteBuf packet = allocator.buffer(FIRST_BYTES);
        packet.writeInt(0);
        BinaryOutputArchive archive = BinaryOutputArchive.getArchive(new ByteBufOutputStream(packet) {
            /* Netty would copy the whole packet for each further 4 MB. */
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
        packet.setInt(0, packet.readableBytes() - LENGTH_BYTES);
        return packet;
    }
}
