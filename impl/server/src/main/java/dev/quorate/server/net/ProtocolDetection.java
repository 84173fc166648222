package dev.quorate.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/**
 * Tells by the first bytes of a connection whether the client speaks HTTP/2, and so gRPC. If not, the handlers behind this
 * one receive all bytes.
 */
public final class ProtocolDetection extends ByteToMessageDecoder {
    /** Neither a request of HTTP 1 nor the frame of a peer starts like this. */
    private static final String HTTP2 = "PRI ";

    /** Until the server has answered, flow control lets a client send only 64 kB of messages. */
    private static final int MAX_WAITING_BYTES = 4 << 20;

    private final Consumer<Channel> grpc;
    private boolean isGrpc;

    /** @param grpc takes a connection. It adds its handlers, and then removes this one, which holds the bytes so far */
    public ProtocolDetection(Consumer<Channel> grpc) {
        this.grpc = grpc;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (isGrpc) {
            if (in.readableBytes() > MAX_WAITING_BYTES) {
                NettyChannels.close(context);
            }
            return;
        }
        ChannelPipeline pipeline = context.pipeline();
        int length = Math.min(in.readableBytes(), HTTP2.length());
        if (!HTTP2.startsWith(in.toString(in.readerIndex(), length, StandardCharsets.US_ASCII))) {
            pipeline.remove(this);
        } else if (length == HTTP2.length()) {
            isGrpc = true;
            while (pipeline.last() != this) {
                pipeline.removeLast();
            }
            grpc.accept(context.channel());
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (isGrpc) {
            // No handler is behind this one yet.
            NettyChannels.close(context);
        } else {
            context.fireExceptionCaught(cause);
        }
    }
}
