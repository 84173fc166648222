package dev.quorate.server.zookeeper;

import dev.quorate.server.peers.NettyChannels;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Splits the input of a client into packets. A packet begins with its length. The first four bytes of a connection may be
 * a word such as {@code ruok} instead, which is passed on as a string.
 */
final class PacketDecoder extends ByteToMessageDecoder {
    /** The limit that ZooKeeper's clients expect; they call it {@code jute.maxbuffer}. */
    static final int MAX_BYTES = 0xfffff;

    /** The first packet must be this short. Whoever has no session must not take the memory for long ones. */
    private static final int MAX_FIRST_BYTES = 4 << 10;

    private static final int LENGTH_BYTES = 4;

    /** With this much of a packet here, the connection has got room for all of it. No single read is as long. */
    private static final int ADMITTED_BYTES = 40 << 10;

    private final BiConsumer<Integer, Integer> incomplete;
    private boolean first = true;
    private boolean isDone;

    /** The long packet that is arriving, or null. The library's buffer would be twice as long, and stay for the next one. */
    private @Nullable ByteBuf gathered;

    /** @param incomplete hears the length of a packet of which only a part is here, and that of the part */
    PacketDecoder(BiConsumer<Integer, Integer> incomplete) {
        this.incomplete = incomplete;
        setCumulator(NettyChannels::cumulate);
    }

    /** The library would read the rest of a packet even while the connection has stopped its input. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        discardSomeReadBytes();
        context.fireChannelReadComplete();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (gathered != null) {
            gather(gathered, in, out);
            return;
        } else if (isDone) {
            // Closing waits for a client that does not read. Its input, or the answers, would pile up.
            in.skipBytes(in.readableBytes());
        }
        if (in.readableBytes() < LENGTH_BYTES) {
            return;
        }
        int length = in.getInt(in.readerIndex());
        if (first && isWord(in)) {
            out.add(in.readCharSequence(LENGTH_BYTES, StandardCharsets.US_ASCII).toString());
            isDone = true;
            return;
        }
        int limit = first ? MAX_FIRST_BYTES : MAX_BYTES;
        if (length < 0 || length > limit) {
            isDone = true;
            throw new CorruptedFrameException("packet of " + length + " bytes; the limit is " + limit);
        }
        if (in.readableBytes() >= LENGTH_BYTES + length) {
            first = false;
            in.skipBytes(LENGTH_BYTES);
            // A short packet that waits must not keep a long buffer in memory.
            out.add(length < in.capacity() / 2 ? in.readBytes(length) : in.readRetainedSlice(length));
        } else if (in.readableBytes() > ADMITTED_BYTES) {
            gathered = Unpooled.directBuffer(length);
            gather(gathered, in.skipBytes(LENGTH_BYTES), out);
        } else {
            incomplete.accept(length, in.readableBytes());
        }
    }

    private void gather(ByteBuf packet, ByteBuf in, List<Object> out) {
        packet.writeBytes(in, Math.min(in.readableBytes(), packet.writableBytes()));
        if (packet.isWritable()) {
            incomplete.accept(packet.capacity(), packet.readableBytes());
        } else {
            out.add(packet);
            gathered = null;
        }
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        ReferenceCountUtil.release(gathered);
        gathered = null;
    }

    /** As a length, four letters would be far above the limit. */
    private static boolean isWord(ByteBuf in) {
        return in.forEachByte(in.readerIndex(), LENGTH_BYTES, letter -> letter >= 'a' && letter <= 'z') < 0;
    }
}
