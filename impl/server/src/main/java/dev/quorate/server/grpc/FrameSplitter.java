package dev.quorate.server.grpc;

import dev.quorate.server.peers.NettyChannels;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Gives the frames of HTTP/2 (RFC 9113, 4.1) to the library one by one, which bounds what they cost before they are a call.
 *
 * <p>Each is a copy, because the library would keep a whole buffer of the socket for one byte of a message. And other
 * connections get their turns, because a dozen bytes can stand for thousands of compressed headers.
 */
final class FrameSplitter extends ByteToMessageDecoder {
    private static final int PREFACE_BYTES = 24;
    private static final int HEADER_BYTES = 9;

    /** The preface has a space there, which is no type. */
    static final int TYPE_OFFSET = 3;

    /** The protocol's default, which the library does not raise. */
    private static final int MAX_PAYLOAD_BYTES = 16 << 10;

    private final Crowd crowd;
    private final long turnNanos;
    private final LongSupplier nanos;
    private boolean hadPreface;
    private long busyNanos;
    private int calls;
    private boolean isPaused;
    private boolean hasWaited;

    FrameSplitter(Crowd crowd, long turnNanos, LongSupplier nanos) {
        this.crowd = crowd;
        this.turnNanos = turnNanos;
        this.nanos = nanos;
        setCumulator(NettyChannels::cumulate);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (!mayRead()) {
            context.channel().config().setAutoRead(false);
        }
        if (isPaused || in.readableBytes() < HEADER_BYTES) {
            return;
        }
        int length = hadPreface ? HEADER_BYTES + in.getUnsignedMedium(in.readerIndex()) : PREFACE_BYTES;
        if (length > HEADER_BYTES + MAX_PAYLOAD_BYTES) {
            NettyChannels.abort(context.channel());
        } else if (in.readableBytes() >= length) {

            boolean isCall = in.getByte(in.readerIndex() + TYPE_OFFSET) == Http2FrameTypes.HEADERS;
            if ((isCall || crowd.isFull()) && ++calls > crowd.maxCalls(hasWaited)) {
                pause(context);
                return;
            }
            hadPreface = true;
            long start = nanos.getAsLong();
            // In the pool, each frame that stays could keep a whole chunk. Long requests would crowd the heap.
            ByteBuf frame = length > MAX_PAYLOAD_BYTES ? Unpooled.directBuffer(length) : Unpooled.buffer(length);
            context.fireChannelRead(frame.writeBytes(in, length));
            busyNanos += nanos.getAsLong() - start;
            if (busyNanos >= turnNanos) {
                pause(context);
            }
        }
    }

    private void pause(ChannelHandlerContext context) {
        isPaused = true;
        crowd.awaitTurn(context.executor(), () -> resume(context));
        context.channel().config().setAutoRead(mayRead());
    }

    private boolean mayRead() {
        return !isPaused || actualReadableBytes() <= crowd.maxReadAhead();
    }

    private void prepareTurn(boolean afterPause) {
        busyNanos = 0;
        calls = 0;
        isPaused = false;
        hasWaited = afterPause;
    }

    private void resume(ChannelHandlerContext context) {
        if (context.channel().isActive()) {
            prepareTurn(true);
            try {
                channelRead(context, Unpooled.EMPTY_BUFFER);
            } catch (Exception e) {
                context.fireExceptionCaught(e);
            }
            context.channel().config().setAutoRead(mayRead());
            channelReadComplete(context);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        discardSomeReadBytes();
        if (isPaused) {
            // If the library heard of it, it would also read more.
            context.pipeline().flush();
        } else {
            prepareTurn(false);
            context.fireChannelReadComplete();
        }
    }
}
