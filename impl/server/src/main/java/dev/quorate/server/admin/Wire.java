package dev.quorate.server.admin;

import dev.quorate.server.wire.ByteFormat;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Decoder.MalformedException;
import dev.quorate.server.wire.Encoder;
import dev.quorate.server.wire.RecordFormats;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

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

    /** A response, and the id of the server's cluster if it has one. */
    public record Answer(Response response, OptionalLong clusterId) {}

    private Wire() {}

    /** Encodes a request. */
    public static byte[] write(Request request) {
        return REQUESTS.toBytes(request);
    }

    /** Encodes an answer. */
    public static byte[] write(Answer answer) {
        Encoder out = new Encoder();
        RESPONSES.write(out, answer.response());
        answer.clusterId().ifPresent(out::number);
        return out.toBytes();
    }

    /** Decodes a request. */
    public static Request request(byte[] bytes) {
        return REQUESTS.from(ByteBuffer.wrap(bytes));
    }

    /** Decodes an answer. */
    public static Answer answer(byte[] bytes) {
        Decoder in = new Decoder(ByteBuffer.wrap(bytes));
        Answer answer =
                new Answer(RESPONSES.read(in), in.hasMore() ? OptionalLong.of(in.number()) : OptionalLong.empty());
        in.end();
        return answer;
    }
}
