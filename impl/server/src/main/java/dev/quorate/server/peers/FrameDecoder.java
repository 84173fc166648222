package dev.quorate.server.peers;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Decodes {@link Frame}s. Its memory grows with the bytes that have arrived, not with the length that a frame
 * announces. After the first malformed frame it reports a {@link RefusedException} and ignores the rest.
 */
final class FrameDecoder extends ByteToMessageDecoder {
    private static final int TLS_ALERT = 0x15;
    private static final int TLS_HANDSHAKE = 0x16;

    private int limit;
    private boolean stopped;

    FrameDecoder(int limit) {
        this.limit = limit;
    }

    /** Sets the maximum payload, from the next frame on. */
    void limit(int bytes) {
        limit = bytes;
    }

    /** Stops decoding. Everything that arrives later is discarded. */
    void stop() {
        stopped = true;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (stopped) {
            in.skipBytes(in.readableBytes());
        } else if (in.readableBytes() >= Frame.HEADER_BYTES) {
            try {
                read(in).ifPresent(out::add);
            } catch (RefusedException e) {
                stop();
                context.fireExceptionCaught(e);
            }
        }
    }

    /** Reads a frame. Empty if it has not arrived completely. */
    private Optional<Frame> read(ByteBuf in) throws RefusedException {
        int start = in.readerIndex();
        int length = in.getInt(start);
        if (length < 1 || length - 1 > limit) {
            throw new RefusedException(Refusal.Reason.TOO_LARGE, lengthIsWrong(in, length));
        }
        byte code = in.getByte(start + Integer.BYTES);
        FrameType type = FrameType.of(code)
                .orElseThrow(
                        () -> new RefusedException(Refusal.Reason.MALFORMED, "unknown frame type " + (code & 0xff)));
        if (in.readableBytes() < Integer.BYTES + length) {
            return Optional.empty();
        }
        byte[] payload = new byte[length - 1];
        in.skipBytes(Frame.HEADER_BYTES).readBytes(payload);
        return Optional.of(new Frame(type, payload));
    }

    private String lengthIsWrong(ByteBuf in, int announced) {
        int first = in.getByte(in.readerIndex());
        boolean tls = (first == TLS_HANDSHAKE || first == TLS_ALERT) && in.getByte(in.readerIndex() + 1) == 3;
        return String.format(
                Locale.ROOT,
                "invalid frame length %d: expected 1 to %d bytes%s",
                announced & 0xffff_ffffL,
                limit + 1L,
                tls ? "; it looks like TLS, which is not configured on this side" : "");
    }
}
