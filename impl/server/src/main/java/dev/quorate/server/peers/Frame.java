package dev.quorate.server.peers;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundInvoker;
import java.nio.ByteBuffer;

/** One frame. On the wire it consists of the length of the rest (4 bytes), the type (1) and the payload. */
@SuppressWarnings("ArrayRecordComponent") // Nobody compares frames, and a copy would cost time.
record Frame(FrameType type, byte[] payload) {
    /** The size of the length and the type. */
    static final int HEADER_BYTES = 5;

    static final byte[] EMPTY = {};

    /** Maximum payload during the handshake. */
    static final int HANDSHAKE_BYTES = 1280;

    /** A frame with the bytes that were put into a buffer. */
    static Frame of(FrameType type, ByteBuffer written) {
        return new Frame(type, ByteBufUtil.getBytes(Unpooled.wrappedBuffer(written.flip())));
    }

    void expect(FrameType expected) throws RefusedException {
        if (type != expected) {
            throw new RefusedException(Refusal.Reason.MALFORMED, "expected a " + expected + " frame, found " + type);
        }
    }

    static void writeHeader(ByteBuf to, FrameType type, int payloadBytes) {
        to.writeInt(payloadBytes + 1);
        to.writeByte(type.code());
    }

    /** Encodes a small frame. The payloads in an {@link Outbox} are encoded there. */
    ByteBuf encode() {
        ByteBuf bytes = Unpooled.buffer(HEADER_BYTES + payload.length);
        writeHeader(bytes, type, payload.length);
        return bytes.writeBytes(payload);
    }

    void send(ChannelOutboundInvoker channel) {
        var _ = channel.writeAndFlush(encode());
    }
}
