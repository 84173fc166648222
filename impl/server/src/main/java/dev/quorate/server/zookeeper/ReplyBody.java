package dev.quorate.server.zookeeper;

import dev.quorate.zookeeper.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.ReplyHeader;

/**
 * The content of the reply to a request.
 *
 * @param failed whether the request has failed. In a transaction that was not executed, all requests have failed, but only
 *     one has an error
 * @param records usually empty if the request has failed
 * @param seen the zxid for the header, if it must not be the present one
 * @param bytes about how long the records are, if they may be long
 */
record ReplyBody(boolean failed, ErrorCode error, List<? extends Record> records, OptionalLong seen, long bytes) {
    static ReplyBody of(List<? extends Record> records) {
        return new ReplyBody(false, ErrorCode.OK, records, OptionalLong.empty(), 0);
    }

    static ReplyBody of(Record... records) {
        return of(List.of(records));
    }

    static ReplyBody failed(ErrorCode error, Record... records) {
        return new ReplyBody(true, error, List.of(records), OptionalLong.empty(), 0);
    }

    /**
     * A copy with this zxid in its header. For a reply that may come before a client has renewed all its watches: with
     * the present zxid, the client would renew the rest from there, and miss earlier events.
     */
    ReplyBody withZxid(long zxid) {
        return new ReplyBody(failed, error, records, OptionalLong.of(zxid), bytes);
    }

    ReplyBody withBytes(long length) {
        return new ReplyBody(failed, error, records, seen, length);
    }

    /**
     * The records of the whole packet.
     *
     * @param request the number that the client has given to its request
     * @param zxid the state that the reply shows
     */
    List<Record> packet(int request, long zxid) {
        List<Record> packet = new ArrayList<>();
        packet.add(new ReplyHeader(request, zxid, error.number()));
        packet.addAll(records);
        return packet;
    }
}
