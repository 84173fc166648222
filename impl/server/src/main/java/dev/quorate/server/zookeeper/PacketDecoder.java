package dev.quorate.server.zookeeper;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Splits the input of a client into packets. A packet begins with its length. The first four bytes of a connection may be
 * a word such as {@code ruok} instead, which is passed on as a string.
 */
final class PacketDecoder extends ByteToMessageDecoder {
    /** The limit that ZooKeeper's clients expect; they call it {@code jute.maxbuffer}. */
    static final int MAX_BYTES = 0xfffff;

    private static final int LENGTH_BYTES = 4;

    private boolean first = true;

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < LENGTH_BYTES) {
            return;
        }
        int length = in.getInt(in.readerIndex());
        if (first && isWord(in)) {
            out.add(in.readCharSequence(LENGTH_BYTES, StandardCharsets.US_ASCII).toString());
            in.skipBytes(in.readableBytes());
            return;
        }
        first = false;
        if (length < 0 || length > MAX_BYTES) {
            throw new CorruptedFrameException("packet of " + length + " bytes; the limit is " + MAX_BYTES);
        }
        if (in.readableBytes() >= LENGTH_BYTES + length) {
            in.skipBytes(LENGTH_BYTES);
            out.add(in.readRetainedSlice(length));
        }
    }

    /** As a length, four letters would be far above the limit. */
    private static boolean isWord(ByteBuf in) {
        return in.forEachByte(in.readerIndex(), LENGTH_BYTES, letter -> letter >= 'a' && letter <= 'z') < 0;
    }
}
