package dev.quorate.server.zookeeper;

import dev.quorate.zookeeper.ErrorCode;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.ErrorResponse;
import org.apache.zookeeper.proto.MultiHeader;

/** The format of requests that contain several requests. Each part has a header. The last header has no part. */
final class Multi {
    static final Record END = new MultiHeader(OpCode.ERROR.number, true, -1);

    private Multi() {}

    /** Reads the next header. Returns {@link OpCode#ERROR} at the end. */
    static OpCode next(ByteBuf packet) throws IOException {
        MultiHeader header = Packets.read(packet, new MultiHeader());
        if (header.getDone()) {
            return OpCode.ERROR;
        }
        return OpCode.of(header.getType())
                .filter(code -> code != OpCode.ERROR)
                .orElseThrow(() -> new IOException("unknown request " + header.getType()));
    }

    /** The part of the reply that answers one of the requests. */
    static List<Record> part(OpCode code, ReplyBody body) {
        if (body.failed()) {
            return List.of(
                    new MultiHeader(OpCode.ERROR.number, false, body.error().number()),
                    new ErrorResponse(body.error().number()));
        }
        List<Record> part = new ArrayList<>();
        part.add(new MultiHeader(code.number, false, ErrorCode.OK.number()));
        part.addAll(body.records());
        return Collections.unmodifiableList(part);
    }
}
