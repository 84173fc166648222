package dev.quorate.server.grpc;

import dev.quorate.server.limits.PortMemory;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;

/** Reads a long body of HTTP 1 only when the port has memory for it. */
final class RequestBodies extends ChannelDuplexHandler {
    private final GrpcServer server;
    private final PortMemory.Account memory;
    private boolean isArriving;

    RequestBodies(GrpcServer server, PortMemory.Account memory) {
        this.server = server;
        this.memory = memory;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object part) {
        if (part instanceof HttpRequest request && request.decoderResult().isSuccess()) {
            long most = 2L * server.maxBytes;
            long length = HttpUtil.isTransferEncodingChunked(request) ? most : HttpUtil.getContentLength(request, 0L);
            if (length > PortMemory.FEW_BYTES && length <= most) {
                isArriving = true;
                context.channel().config().setAutoRead(false);
                server.requests.whenRoom(() -> admit(context, length));
            }
        }
        if (part instanceof LastHttpContent && isArriving) {
            isArriving = false;
            memory.keep(memory.bytes());
        }
        context.fireChannelRead(part);
    }

    private void admit(ChannelHandlerContext context, long length) {
        if (isArriving && context.channel().isActive()) {
            memory.transfer(length);
        }
        context.channel().config().setAutoRead(true);
    }

    /** The aggregator behind this handler would ask for the rest of the body anyway. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (context.channel().config().isAutoRead()) {
            context.read();
        }
    }
}
