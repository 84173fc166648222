package dev.quorate.server.admin;

import dev.quorate.server.wire.ByteFormat;
import dev.quorate.server.wire.Decoder.MalformedException;
import dev.quorate.server.wire.RecordFormats;
import java.nio.ByteBuffer;

/**
 * Encodes and decodes requests and responses. Decoding throws nothing but {@link MalformedException}, whatever the bytes
 * are.
 */
public final class Wire {
    private static final ByteFormat<Request> REQUESTS = new RecordFormats()
            .ofKinds(
                    Request.class,
                    Request.Status.class,
                    Request.Transfer.class,
                    Request.Members.class,
                    Request.ChangeMember.class,
                    Request.BeginBackup.class,
                    Request.ContinueBackup.class,
                    Request.Found.class);

    private static final ByteFormat<Response> RESPONSES = new RecordFormats()
            .ofKinds(
                    Response.class,
                    Response.ServerStatus.class,
                    Response.Begun.class,
                    Response.NotLeader.class,
                    Response.Refused.class,
                    Response.Members.class,
                    Response.BackupBegun.class,
                    Response.BackupPiece.class,
                    Response.OtherCode.class);

    private Wire() {}

    /** Encodes a request. */
    public static byte[] write(Request request) {
        return REQUESTS.toBytes(request);
    }

    /** Encodes a response. */
    public static byte[] write(Response response) {
        return RESPONSES.toBytes(response);
    }

    /** Decodes a request. */
    public static Request request(byte[] bytes) {
        return REQUESTS.from(ByteBuffer.wrap(bytes));
    }

    /** Decodes a response. */
    public static Response response(byte[] bytes) {
        return RESPONSES.from(ByteBuffer.wrap(bytes));
    }
}
