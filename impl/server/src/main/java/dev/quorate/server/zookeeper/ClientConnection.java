package dev.quorate.server.zookeeper;

import com.google.common.collect.Iterables;
import dev.quorate.server.peers.NettyChannels;
import dev.quorate.server.peers.SharedMemory;
import dev.quorate.server.peers.TlsContext;
import dev.quorate.zookeeper.Identity;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.WatcherEvent;

/**
 * The connection of a client. It limits how much memory a client can take: while many requests wait for their replies, or
 * the client does not read its replies, further requests wait, and only some are read. Used by the port's thread only.
 */
final class ClientConnection extends ChannelInboundHandlerAdapter {
    private static final int MAX_REQUESTS = 1_000;

    /** The reads behind a write must all be answered before the next write is shown. So only a few may be expensive. */
    private static final int MAX_LONG_REPLIES = 8;

    /** A client may always have this many bytes of requests, however much the others have. */
    private static final int FEW_BYTES = 4 << 10;

    /** While fewer short packets than this wait, further ones are still read, because they may be pings. */
    private static final int FEW_PACKETS = 256;

    /** A long packet may keep others waiting for this many half ticks, unless {@link #PROGRESS_BYTES} of it arrive. */
    private static final int MAX_HELD_UP = 5;

    private static final int PROGRESS_BYTES = 32 << 10;

    /** The pings of a slow reader may be behind thousands of requests. This much memory may be used to reach them. */
    private static final int READ_AHEAD_BYTES = 1 << 20;

    /** The encoded copy of a znode's data is outside the heap, where there is more room. */
    private static final int COPY_TO_RESERVED = 4;

    /** Linux reports progress only when a third of this has left. With its own 4 MB, a slow reader would seem dead. */
    private static final int SOCKET_BYTES = 128 << 10;

    /** Nothing counts short replies once they are encoded, so few may wait for the socket. */
    private static final WriteBufferWaterMark ENCODED = new WriteBufferWaterMark(16 << 10, 32 << 10);

    /** All of one read becomes packets, and short ones take four times their length. */
    private static final int READ_BYTES = 16 << 10;

    private static final int READS_IN_A_ROW = 64;

    /** After its requests have taken this long, a connection lets the others go first. */
    private static final long TURN_NANOS = 10_000_000;

    private static final long RETRY_MILLIS = 100;

    final ReplyQueue replies;

    private final ClientPort port;
    private final SessionClient client;
    private Deque<ByteBuf> packets = new ArrayDeque<>();
    private final Deque<Unread> unread = new ArrayDeque<>();

    @SuppressWarnings("NullAway.Init") // Set in handlerAdded.
    private Channel channel;

    @SuppressWarnings("NullAway.Init") // Set in handlerAdded.
    private SharedMemory.Account watchMemory;

    private boolean paused;
    private boolean continuing;
    private boolean ending;
    private boolean vouching;
    private boolean retrying;
    private long busyNanos;

    /** The number of packets. */
    long received;

    long sent;

    /** The memory that is reserved for all replies, and for the one that is being made. */
    private long reserved;

    private long reservedForNext;

    /** The data of the znode in that reply. */
    private String dataOfNext = "";

    /** The sum of the shares of all replies that wait. */
    private long dataBytes;

    /** The length of the long packet that is arriving, or 0; and for how many half ticks others have waited for it. */
    private int awaitedBytes;

    private int heldUp;

    /** How much of it was here when that count began. */
    private int progress;

    /** Whether a part of a packet has arrived lately. The client's pings are behind it. */
    private boolean isUploading;

    /** Whether no reply was added since nothing was unread. */
    private boolean hasOnlyEvents;

    /** The memory of the packets that wait. */
    private long packetBytes;

    /** @param share its part of the data that it has in common with earlier replies, in bytes */
    private record Unread(List<? extends Record> records, long bytes, String data, int share) {}

    ClientConnection(ClientPort port) {
        this.port = port;
        replies = new ReplyQueue(port.statistics, port::countRequests);
        client = new SessionClient(port, this);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        channel = context.channel();
        channel.config().setOption(ChannelOption.SO_SNDBUF, SOCKET_BYTES);
        channel.config().setWriteBufferWaterMark(ENCODED);
        channel.config()
                .setRecvByteBufAllocator(
                        new AdaptiveRecvByteBufAllocator(64, 2 << 10, READ_BYTES).maxMessagesPerRead(READS_IN_A_ROW));
        watchMemory = port.watchMemory.open(channel);
    }

    /** Closes the connection if nothing is received or sent for this long. A client that reads many replies is not silent. */
    void closeAfterSilence(int millis) {
        channel.pipeline()
                .replace(
                        IdleStateHandler.class,
                        "silence",
                        new IdleStateHandler(true, 0, 0, millis, TimeUnit.MILLISECONDS));
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent) {
            fail(new IOException("nothing was received or sent for too long"));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        port.frontEnd.packetArrived();
        packets.add((ByteBuf) message);
        heldUp = awaitedBytes > 0 ? 0 : heldUp;
        awaitedBytes = 0;
        progress = 0;
        packetBytes += weight(packets.getLast());
        handlePackets();
        if (!packets.isEmpty()) {
            showLife();
        }
    }

    /**
     * A client takes whatever it receives as a sign that its session lasts. So the session must not end while its pings wait
     * behind events, or behind its own requests.
     */
    private void showLife() {
        try {
            if (!ending) {
                client.showLife();
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    /** Leaves further packets alone until {@link #resume}. */
    void pause() {
        paused = true;
    }

    void resume() {
        paused = false;
        handlePackets();
    }

    void handlePackets() {
        while (!paused && !ending && busyNanos < TURN_NANOS && !packets.isEmpty() && isKeepingUp() && hasRoom()) {
            ByteBuf packet = packets.remove();
            packetBytes -= weight(packet);
            if (packet.readableBytes() > FEW_BYTES) {
                port.inputMemory.release(this);
            }
            received++;
            port.statistics.received++;
            long start = port.frontEnd.host().nanos();
            try {
                client.packet(packet);
            } catch (IOException | RuntimeException e) {
                fail(e);
            } finally {
                packet.release();
            }
            busyNanos += port.frontEnd.host().nanos() - start;
            if (busyNanos >= TURN_NANOS) {
                // Unlike an ordinary task, this one runs only after the thread has read its sockets.
                var _ = channel.eventLoop().schedule(this::takeNextTurn, 0, TimeUnit.NANOSECONDS);
            }
        }
        limitInput();
    }

    private static int weight(ByteBuf packet) {
        return packet.readableBytes() + 64;
    }

    private void takeNextTurn() {
        busyNanos = 0;
        handlePackets();
    }

    /** Whether the client reads its replies, and few requests wait for theirs. Otherwise, further requests have to wait. */
    private boolean isKeepingUp() {
        return unread.isEmpty() && replies.size() < MAX_REQUESTS && replies.longReplies() < MAX_LONG_REPLIES;
    }

    private boolean hasRoom() {
        long next = (long) packets.getFirst().readableBytes() * client.expansion();
        return replies.bytes() + next <= FEW_BYTES || port.admitsRequestOf(this);
    }

    /**
     * Reserves memory for the next reply, until that has left. Returns false if this one reply is too large. To make room,
     * this client may be disconnected, too.
     */
    boolean reserve(long bytes) {
        if (bytes > ClientPort.MAX_REPLY_BYTES) {
            return false;
        }
        reservedForNext = bytes;
        count(bytes);
        port.limitReplies();
        return true;
    }

    /** The next reply keeps this data in memory while it waits, even if its znode is overwritten. */
    void share(String data) {
        dataOfNext = data;
    }

    private void release(Unread reply) {
        dataBytes -= reply.share();
        port.countData(reply.data(), -1);
    }

    /** Counts more memory of the client's watches, or less. ZooKeeper has no way to refuse the watches of a client that returns. */
    void holdForWatches(long bytes) {
        if (isOpen() && !watchMemory.add(bytes)) {
            port.log.warn("watches", "closed the connection of " + address() + ": its watches need a larger heap");
            close();
        }
    }

    /** The memory that it has reserved, or shares with others. */
    long reserved() {
        return reserved + dataBytes;
    }

    private void count(long bytes) {
        if (isOpen()) {
            reserved += bytes;
            port.replyBytes += bytes;
        }
    }

    /** A packet of this length has begun to arrive, and this many of its bytes are here. */
    void expect(int length, int arrived) {
        isUploading = true;
        if (arrived >= progress + PROGRESS_BYTES) {
            progress = arrived;
            heldUp = 0;
        }
        if (length > FEW_BYTES && awaitedBytes == 0) {
            awaitedBytes = length;
            limitInput();
        }
    }

    void limitInput() {
        boolean reads = packets.isEmpty()
                || (packets.size() < FEW_PACKETS
                        && packets.stream().mapToLong(ByteBuf::readableBytes).sum() < FEW_BYTES);
        if (reads) {
            port.readAhead.release(this);
        } else {
            reads = isOpen()
                    && !unread.isEmpty()
                    && awaitedBytes == 0
                    && packetBytes < READ_AHEAD_BYTES
                    && port.readAhead.admits(this, READ_AHEAD_BYTES);
        }
        reads = reads && (awaitedBytes == 0 || (isOpen() && port.inputMemory.admits(this, awaitedBytes)));
        channel.config().setAutoRead(reads);
        if ((!packets.isEmpty() || awaitedBytes > 0 || client.isMoving()) && !vouching && isOpen()) {
            vouching = true;
            var _ = channel.eventLoop().schedule(this::vouch, port.config.tickMillis() / 2, TimeUnit.MILLISECONDS);
        }
    }

    /**
     * While this server does not read a client's pings, it keeps the session alive. If the client is dead, the silence ends the
     * connection first. The client in C sends none while a request waits.
     */
    private void vouch() {
        vouching = false;
        if (!channel.config().isAutoRead() || client.isMoving() || isUploading || !packets.isEmpty()) {
            showLife();
        }
        isUploading = false;
        boolean isSlow = (awaitedBytes > 0 && channel.config().isAutoRead()) || !unread.isEmpty();
        if (isSlow && port.inputMemory.isHeldUpBy(this) && ++heldUp > MAX_HELD_UP) {
            fail(new IOException("the client is too slow, and its long request keeps others waiting"));
        }
        limitInput();
    }

    /** Sends a packet with these records. They are encoded when the client reads, so waiting replies take little memory. */
    void send(List<? extends Record> records) {
        if (!channel.isActive()) {
            return;
        }
        hasOnlyEvents = (hasOnlyEvents || unread.isEmpty()) && Iterables.getLast(records) instanceof WatcherEvent;
        int share = port.countData(dataOfNext, 1);
        dataBytes += share;
        unread.add(new Unread(records, reservedForNext, dataOfNext, share));
        dataOfNext = "";
        reservedForNext = 0;
        port.limitUnread(1);
        write();
    }

    /** How many replies and events wait for the client. */
    int unread() {
        return unread.size();
    }

    private void forgetUnread() {
        port.limitUnread(-unread.size());
        port.replyBytes -= reserved;
        reserved = 0;
        unread.forEach(this::release);
        unread.clear();
    }

    /** Closes the connection when everything has been sent. Further packets are ignored. */
    void end() {
        ending = true;
        write();
    }

    /** Whether the next packet must wait; see {@link SignsOfLife}. If so, it is tried again soon. */
    private boolean holdsBack() {
        if (ending || client.mayAnswer(!hasOnlyEvents)) {
            return false;
        } else if (!retrying) {
            retrying = true;
            var _ = channel.eventLoop().schedule(this::retry, RETRY_MILLIS, TimeUnit.MILLISECONDS);
        }
        return true;
    }

    private void retry() {
        retrying = false;
        if (isOpen()) {
            write();
        }
    }

    private void write() {
        long sentBefore = sent;
        try {
            while (channel.isWritable() && !unread.isEmpty() && !holdsBack()) {
                writeNext();
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            // The client must not get a later reply in place of this one.
            fail(e);
            return;
        }
        // With TLS, even an empty flush would wait behind a full socket.
        if (sent > sentBefore) {
            channel.flush();
        }
        port.limitReplies();
        if (ending && unread.isEmpty()) {
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
        if (!packets.isEmpty() && isKeepingUp() && !continuing) {
            // Not right here: the reply to another request may be in the making.
            continuing = true;
            channel.eventLoop().execute(() -> {
                continuing = false;
                handlePackets();
            });
        }
    }

    private void writeNext() {
        sent++;
        port.statistics.sent++;
        port.limitUnread(-1);
        Unread next = unread.remove();
        release(next);
        ByteBuf packet = Packets.write(channel.alloc(), next.records());
        boolean isLong = packet.readableBytes() > FEW_BYTES;

        long copy = next.bytes() == 0 && isLong ? packet.capacity() / COPY_TO_RESERVED : 0;
        count(copy);
        port.limitReplies();
        if (!channel.isActive()) {
            packet.release();
            return;
        }
        var _ = channel.write(packet).addListener(done -> {
            count(-next.bytes() - copy);
            if (!done.isSuccess() && isOpen()) {
                fail(done.cause());
            }
        });
        if (isLong && channel.pipeline().get(SslHandler.class) != null) {
            // An ordinary flush waits for the end of the thread's round. Until then, TLS keeps even the packets of a
            // closed connection.
            channel.pipeline().context(FlushConsolidationHandler.class).flush();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        write();
    }

    /** Closes the connection at once, and logs why. */
    void fail(Throwable why) {
        port.failed(this, why);
        close();
    }

    void close() {
        ending = true;
        forgetUnread();
        if (channel.isActive() && !channel.isWritable()) {
            // A slow reader must not go on receiving what the socket holds, and believe that its session lasts.
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
            NettyChannels.abort(channel);
        } else {
            NettyChannels.close(channel);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        ending = true;
        packets.forEach(ByteBuf::release);
        // An open request keeps this connection, and clearing would keep the array.
        packets = new ArrayDeque<>();
        port.readAhead.release(this);
        port.inputMemory.release(this);
        forgetUnread();
        // Its writes are still on their way to the log.
        if (replies.bytes() > 0) {
            var _ = port.frontEnd
                    .host()
                    .thread()
                    .schedule(replies::abandon, port.config.tickMillis(), TimeUnit.MILLISECONDS);
        }
        watchMemory.clear();
        client.closed();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(cause);
    }

    boolean isOpen() {
        return !ending && channel.isActive();
    }

    /**
     * The client's identities, as far as its connection shows them.
     *
     * @throws SSLPeerUnverifiedException if the client needs a certificate and has none
     */
    List<Identity> identities() throws SSLPeerUnverifiedException {
        Identity address = new Identity("ip", address().getAddress().getHostAddress());
        return TlsContext.certificate(channel)
                .map(certificate -> new Identity(
                        "x509", certificate.getSubjectX500Principal().getName()))
                .map(owner -> List.of(address, owner))
                .orElse(List.of(address));
    }

    InetSocketAddress address() {
        return (InetSocketAddress) channel.remoteAddress();
    }
}
