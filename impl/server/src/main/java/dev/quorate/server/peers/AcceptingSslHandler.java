package dev.quorate.server.peers;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** A server's side of TLS, which limits what the other side can make it compute and store. */
final class AcceptingSslHandler extends SslHandler {
    private static final int MAX_WAITING = 256;

    /** Netty goes on reading while a handshake waits. Before an answer, a client of gRPC sends half of this at most. */
    private static final int MAX_WAITING_BYTES = 128 << 10;

    /** Key updates and warnings take time that no other limit sees, and TLS answers the former even if the client does not read. */
    private static final int MAX_BYTES_WITHOUT_DATA = 12 << 10;

    /** A handshake has a few. But anybody may send warnings without end, and each takes time. */
    private static final int MAX_HANDSHAKE_RECORDS = 100;

    /** One record can hold hundreds of hellos. */
    private static final int MAX_HANDSHAKE_BYTES = 48 << 10;

    /** Netty reads a connection 16 times in a row. With one byte in each record, that takes as long as an election timeout. */
    private static final int MANY_RECORDS_IN_A_READ = 256;

    private static final Executor THREAD = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            new DefaultThreadFactory("quorate-handshakes", true),
            (task, pool) -> {
                throw new RejectedExecutionException("too many handshakes are waiting");
            });

    private int handshakeRecords;
    private int handshakeBytes;
    private int bytesWithoutData;
    private int recordsInRead;
    private boolean hadData;

    AcceptingSslHandler(SSLEngine engine, Executor handshakes) {
        super(engine, handshakes);
    }

    /**
     * Computes a handshake on another thread. Each takes milliseconds, and beginning one needs no certificate. On the replica's
     * thread, a few hundred of them would depose a leader.
     */
    static Executor background(Channel channel) {
        return task -> THREAD.execute(() -> {
            // A task holds the engine's lock, which closing needs, too.
            if (channel.isActive()) {
                task.run();
            }
        });
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) throws Exception {
        context.pipeline().addAfter(context.name(), null, new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext behind, Object data) {
                hadData = true;
                behind.fireChannelRead(data);
            }
        });
        super.handlerAdded(context);
    }

    /** Called for each record. */
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws SSLException {
        boolean isEstablished = handshakeFuture().isSuccess();
        int unread = in.readableBytes();
        // After a close_notify, TLS would let all further bytes pile up.
        if (hasWastedTooMuch() || (isEstablished && engine().isInboundDone())) {
            in.skipBytes(unread);
            NettyChannels.abort(context.channel());
            return;
        }
        recordsInRead++;
        hadData = false;
        super.decode(context, in, out);
        int wasted = hadData ? 0 : unread - in.readableBytes();
        if (isEstablished) {
            bytesWithoutData += wasted;
        } else if (wasted > 0) {
            handshakeRecords++;
            handshakeBytes += wasted;
        }
    }

    private boolean hasWastedTooMuch() {
        return handshakeRecords > MAX_HANDSHAKE_RECORDS
                || handshakeBytes > MAX_HANDSHAKE_BYTES
                || bytesWithoutData > MAX_BYTES_WITHOUT_DATA;
    }

    /** A task may fail after its connection has ended. Netty would log that with a stack trace. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) throws Exception {
        if (!context.isRemoved()) {
            super.exceptionCaught(context, cause);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
        recordsInRead = 0;
        super.channelRead(context, bytes);
        if (recordsInRead > MANY_RECORDS_IN_A_READ) {
            context.channel()
                    .config()
                    .<MaxMessagesRecvByteBufAllocator>getRecvByteBufAllocator()
                    .maxMessagesPerRead(1);
        }
        if (!handshakeFuture().isDone() && actualReadableBytes() > MAX_WAITING_BYTES) {
            NettyChannels.close(context);
        }
    }
}
