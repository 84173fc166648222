package dev.quorate.server.grpc;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * Holds the input of all connections back after each batch of new calls, until the library has sent what it can. It frees a
 * call only then. Otherwise the thread would first read all sockets, and a herd's calls would fill the heap.
 */
@ChannelHandler.Sharable
final class Intake extends ChannelDuplexHandler {
    private static final int BATCH = 1_000;

    private final Queue<Runnable> held = new ArrayDeque<>();
    private int begun;

    /** A call has begun. The library has queued the sending for all earlier ones on this thread. */
    void count(Executor thread) {
        if (++begun == BATCH) {
            thread.execute(this::nextBatch);
        }
    }

    private void nextBatch() {
        begun = 0;
        while (begun < BATCH && !held.isEmpty()) {
            held.remove().run();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        if (begun < BATCH) {
            context.fireChannelRead(bytes);
            return;
        }
        context.channel().config().setAutoRead(false);
        held.add(() -> {
            context.channel().config().setAutoRead(true);
            context.fireChannelRead(bytes).fireChannelReadComplete();
        });
    }

    /** The library would ask for more input anyway. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (context.channel().config().isAutoRead()) {
            context.read();
        }
    }
}
