package dev.quorate.server.limits;

import dev.quorate.server.net.NettyChannels;
import dev.quorate.server.net.RateLimitedLog;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A part of the {@link Budget} that the connections of a port share. A task that needs memory waits until some is free, and
 * then takes what it needs. So the limit is exceeded by one request or answer at most. Only for the port's thread.
 *
 * <p>While none is free, a client that keeps memory because it hardly reads or sends is disconnected.
 */
public final class PortMemory {
    /** A request or an answer of this length needs no account, and never waits for long ones. */
    public static final int FEW_BYTES = 8 << 10;

    private static final int LOOK_SECONDS = 3;

    /** A client must be fast enough to finish a transfer within this many looks. */
    private static final int LOOKS = 20;

    private final long limit;
    private final RateLimitedLog log;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private final Set<Account> transfers = new LinkedHashSet<>();
    private long used;
    private boolean isGrantDue;
    private boolean isGranting;
    private boolean isLookDue;

    public PortMemory(long limit, RateLimitedLog log) {
        this.limit = limit;
        this.log = log;
    }

    /** Whether memory is free, and no other task comes first. */
    public boolean hasRoom() {
        return used < limit && (waiting.isEmpty() || isGranting);
    }

    /** Runs a task when there is room, usually at once. */
    public void whenRoom(Runnable task) {
        if (hasRoom()) {
            task.run();
        } else {
            waiting.add(task);
        }
    }

    /** The number of tasks that wait. */
    public int waiting() {
        return waiting.size();
    }

    private void grant() {
        isGrantDue = false;
        isGranting = true;
        try {
            while (used < limit && !waiting.isEmpty()) {
                waiting.remove().run();
            }
        } finally {
            isGranting = false;
        }
    }

    private void look(EventLoop thread) {
        isLookDue = used >= limit || !waiting.isEmpty();
        if (isLookDue) {
            List.copyOf(transfers).forEach(Account::checkProgress);
            var _ = thread.schedule(() -> look(thread), LOOK_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Opens an empty account. Its owner must release it. */
    public Account open(Channel connection) {
        return new Account(connection);
    }

    /** The memory of one request, or of the unread answers of one call or connection. */
    public final class Account {
        private final Channel connection;
        private long bytes;

        /** The traffic of the connection at the last look; negative if this transfer has begun since. */
        private long trafficAtLook = -1;

        private Account(Channel connection) {
            this.connection = connection;
        }

        public long bytes() {
            return bytes;
        }

        /** Sets the memory that stays taken until the client has sent or read as much. */
        public void transfer(long total) {
            transfers.add(this);
            set(total);
        }

        /** Sets the memory that stays taken while the server works. */
        public void keep(long total) {
            if (bytes > 0) {
                transfers.remove(this);
            }
            trafficAtLook = -1;
            set(total);
        }

        public void release() {
            keep(0);
        }

        private void set(long total) {
            used += total - bytes;
            bytes = total;
            EventLoop thread = connection.eventLoop();
            if (used >= limit && !isLookDue) {
                isLookDue = true;
                thread.execute(() -> look(thread));
            } else if (used < limit && !waiting.isEmpty() && !isGrantDue && !isGranting) {
                isGrantDue = true;
                thread.execute(PortMemory.this::grant);
            }
        }

        private void checkProgress() {
            if (!connection.isActive()) {
                return;
            }
            long traffic = Traffic.of(connection);
            if (trafficAtLook >= 0 && traffic - trafficAtLook <= bytes / LOOKS) {
                log.warn(
                        "slow",
                        "closed the connection of " + connection.remoteAddress()
                                + ": it hardly reads or sends, and others wait for its memory");
                NettyChannels.abort(connection);
            }
            trafficAtLook = traffic;
        }
    }

    /** Counts the bytes of a connection in both directions, from the first time that somebody asks. */
    private static final class Traffic extends ChannelDuplexHandler {
        private long bytes;

        static long of(Channel connection) {
            if (connection.pipeline().get(Traffic.class) == null) {
                connection.pipeline().addFirst(new Traffic());
            }
            return connection.pipeline().get(Traffic.class).bytes;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            bytes += ((ByteBuf) message).readableBytes();
            context.fireChannelRead(message);
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            bytes += ((ByteBuf) message).readableBytes();
            var _ = context.write(message, promise);
        }
    }
}
