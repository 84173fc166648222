package dev.quorate.server.grpc;

import static io.netty.handler.codec.http2.Http2CodecUtil.FRAME_HEADER_LENGTH;

import io.grpc.netty.NettyServerBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Bounds what the library keeps although no call counts it. It takes the frames of a {@link FrameSplitter}.
 *
 * <p>A refused call stays until the refusal has left. Flow control (RFC 9113, 5.2) stops an honest client that reads
 * nothing. But the library also honours the updates of the window that still wait for the socket, and so would gather
 * requests for ever. And a call that the client cancels makes room for another one, although it stays.
 */
final class FrameLimits extends ChannelDuplexHandler {
    static final int WINDOW_BYTES = NettyServerBuilder.DEFAULT_FLOW_CONTROL_WINDOW;

    /** Even a frame of one byte takes 150 bytes of heap. The shortest message has five, so it counts less than twice. */
    private static final int MIN_FRAME_BYTES = 9;

    /** The library's answer repeats the wrong header, in a buffer of up to 32 kB. */
    private static final int MAX_MALFORMED = 100;

    private static final int FLAGS_OFFSET = 4;
    private static final int STREAM_OFFSET = 5;

    private final Consumer<String> disconnect;

    private final Unanswered data = new Unanswered(2 * WINDOW_BYTES, "it ignores flow control");
    private final Unanswered calls;
    private int malformed;
    private int latestDataBytes;

    /**
     * @param maxCalls how many calls a client may have open
     * @param disconnect takes the reason
     */
    FrameLimits(int maxCalls, Consumer<String> disconnect) {
        this.disconnect = disconnect;
        calls = new Unanswered(maxCalls, "it cancels calls, and does not read its answers");
    }

    /** Counts what has arrived, until the socket has taken an empty write from that time. No later answer can leave before it. */
    private final class Unanswered {
        private final int limit;
        private final String reason;
        private int total;
        private int sinceWrite;

        Unanswered(int limit, String reason) {
            this.limit = limit;
            this.reason = reason;
        }

        void add(ChannelHandlerContext context, int amount) {
            int batch = limit / 16;
            total += amount;
            sinceWrite += amount;
            if (total > limit + batch) {
                disconnect.accept(reason);
            } else if (sinceWrite >= batch) {
                int covered = sinceWrite;
                sinceWrite = 0;
                var _ = context.write(Unpooled.EMPTY_BUFFER).addListener(written -> total -= covered);
            }
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf frame = (ByteBuf) message;
        byte type = frame.getByte(FrameSplitter.TYPE_OFFSET);
        int id = frame.getInt(STREAM_OFFSET) & Integer.MAX_VALUE;
        if (!context.channel().isActive()) {
            frame.release();
        } else if (type == Http2FrameTypes.DATA) {
            readData(context, frame);
        } else if (type == Http2FrameTypes.HEADERS && stream(context, id).isPresent()) {
            // The library would close the stream, and never tell its call.
            frame.release();
            disconnect.accept("a request has trailers");
        } else {
            context.fireChannelRead(frame);
            if (type == Http2FrameTypes.HEADERS) {
                calls.add(context, 1);
            }
            // The library answers malformed calls at once. All other answers go through a queue.
            if ((type == Http2FrameTypes.HEADERS || type == Http2FrameTypes.CONTINUATION)
                    && stream(context, id).filter(Http2Stream::isHeadersSent).isPresent()) {
                countMalformed();
            }
        }
    }

    /** The library would keep a thousand frames without data for each call. */
    private void readData(ChannelHandlerContext context, ByteBuf frame) {
        Http2Flags flags = new Http2Flags(frame.getUnsignedByte(FLAGS_OFFSET));
        int bytes = frame.readableBytes() - FRAME_HEADER_LENGTH;
        if (bytes == 0 && !flags.endOfStream()) {
            frame.release();
            return;
        }
        latestDataBytes = bytes;
        boolean isOnlyPadding = !flags.endOfStream()
                && flags.paddingPresent()
                && bytes == 1 + frame.getUnsignedByte(FRAME_HEADER_LENGTH);
        context.fireChannelRead(frame);
        if (isOnlyPadding) {
            countMalformed();
        } else if (bytes > 0) {
            data.add(context, Math.max(bytes, MIN_FRAME_BYTES));
        }
    }

    /** A piece of an answer would keep the whole buffer, even when its call is cancelled and counts no more. */
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        Object written = message;
        if (message instanceof ByteBuf piece
                && (piece.unwrap() != null || piece.readerIndex() > 0 || piece instanceof CompositeByteBuf)) {
            written = context.alloc().ioBuffer(piece.readableBytes()).writeBytes(piece);
            piece.release();
        }
        var _ = context.write(written, promise);
    }

    /** The length of the frame of data that the library is reading; 0 if the connection has ended. */
    static int latestDataBytes(Channel connection) {
        FrameLimits limits = connection.pipeline().get(FrameLimits.class);
        return limits == null ? 0 : limits.latestDataBytes;
    }

    private void countMalformed() {
        if (++malformed > MAX_MALFORMED) {
            disconnect.accept("its calls are not gRPC");
        }
    }

    private static Optional<Http2Stream> stream(ChannelHandlerContext context, int id) {
        return Optional.ofNullable(context.pipeline().get(Http2ConnectionHandler.class))
                .map(library -> library.connection().stream(id));
    }
}
