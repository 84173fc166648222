package dev.quorate.server.grpc;

import io.grpc.netty.NettyServerBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.function.Consumer;

/**
 * Bounds the memory of refused calls, which the library keeps until the refusal has left. It takes the frames of a {@link FrameSplitter}.
 *
 * <p>Flow control (RFC 9113, 5.2) stops an honest client that reads nothing. But the library also honours the updates of the
 * window that still wait for the socket, and so would gather requests for ever.
 */
final class EndedCallsLimit extends ChannelInboundHandlerAdapter {
    static final int WINDOW_BYTES = NettyServerBuilder.DEFAULT_FLOW_CONTROL_WINDOW;

    /** Even a frame of one byte takes 150 bytes of heap. The shortest message has five, so it counts less than twice. */
    private static final int MIN_FRAME_BYTES = 9;

    /** The library's answer repeats the wrong header, in a buffer of up to 32 kB. */
    private static final int MAX_MALFORMED_CALLS = 100;

    private static final int TYPE_OFFSET = 3;
    private static final int STREAM_OFFSET = 5;

    private final Consumer<String> disconnect;

    /** An empty write, or null. Until it has left, no later update of the window can have reached the client. */
    private ChannelFuture mark;

    private long bytesSinceMark;
    private int malformedCalls;

    /** @param disconnect takes the reason */
    EndedCallsLimit(Consumer<String> disconnect) {
        this.disconnect = disconnect;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf frame = (ByteBuf) message;
        if (!context.channel().isActive()) {
            frame.release();
            return;
        }
        // The preface has a space there, which is no type.
        byte type = frame.getByte(TYPE_OFFSET);
        int stream = frame.getInt(STREAM_OFFSET) & Integer.MAX_VALUE;
        int bytes = frame.readableBytes() - Http2CodecUtil.FRAME_HEADER_LENGTH;
        context.fireChannelRead(frame);

        if (type == Http2FrameTypes.DATA && bytes > 0) {
            countData(context, Math.max(bytes, MIN_FRAME_BYTES));
        } else if ((type == Http2FrameTypes.HEADERS || type == Http2FrameTypes.CONTINUATION)
                && isMalformed(context, stream)
                && ++malformedCalls > MAX_MALFORMED_CALLS) {
            disconnect.accept("its calls are not gRPC");
        }
    }

    private void countData(ChannelHandlerContext context, int bytes) {
        bytesSinceMark += bytes;
        if (bytesSinceMark > WINDOW_BYTES / 8 && (mark == null || mark.isDone())) {
            bytesSinceMark = 0;
            mark = context.write(Unpooled.EMPTY_BUFFER);
        } else if (bytesSinceMark > 2 * WINDOW_BYTES) {
            disconnect.accept("it ignores flow control");
        }
    }

    /** The library answers these at once. All other answers go through a queue. */
    private static boolean isMalformed(ChannelHandlerContext context, int id) {
        Http2ConnectionHandler library = context.pipeline().get(Http2ConnectionHandler.class);
        Http2Stream stream = library == null ? null : library.connection().stream(id);
        return stream != null && stream.isHeadersSent();
    }
}
