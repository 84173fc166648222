package dev.quorate.server.peers;

import dev.quorate.server.net.NettyChannels;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The queue of one connection, with a limited size. Any thread adds payloads. The channel's thread takes them out as
 * one stream of bytes, and writes it in pieces while the socket accepts more. So many small frames need only one system
 * call, and a long frame is never in memory twice.
 */
final class Outbox {
    /** The fate of a payload. */
    enum Offer {
        TAKEN,
        /** There is no connection. */
        AWAY,
        /** The queue is full. */
        FULL,
        /** The payload is longer than the other side accepts. */
        TOO_LARGE
    }

    /**
     * How much a payload counts in addition to its bytes: the header on the wire, and roughly the memory for the array
     * and its place in the queue.
     */
    static final int OVERHEAD_BYTES = 32;

    private static final int PIECE_BYTES = 128 * 1024;

    private final long limit;
    private final Deque<byte[]> waiting = new ArrayDeque<>();
    private long bytes;
    private boolean open;
    private int frameBytes;

    // Only for the channel's thread: the payload being written, what it counts, and how much of it is written.
    private byte[] head = Frame.EMPTY;
    private long headCost;
    private int gone;
    private boolean draining;

    Outbox(long limitBytes) {
        this.limit = limitBytes;
    }

    /** Opens the queue for a new connection. The other side accepts payloads up to this length. */
    synchronized void open(int takesBytes) {
        open = true;
        frameBytes = takesBytes;
    }

    /**
     * Closes the queue, because the connection has ended. Returns the number of dropped payloads. Called on the
     * channel's thread.
     */
    synchronized int close() {
        int dropped = waiting.size() + (gone < head.length ? 1 : 0);
        open = false;
        waiting.clear();
        bytes = 0;
        head = Frame.EMPTY;
        headCost = 0;
        gone = 0;
        return dropped;
    }

    /** Adds a payload to the queue. An empty queue accepts any payload, however small its limit is. */
    synchronized Offer offer(byte[] payload) {
        if (!open) {
            return Offer.AWAY;
        } else if (payload.length > frameBytes) {
            return Offer.TOO_LARGE;
        }
        if (bytes > 0 && bytes + cost(payload) > limit) {
            return Offer.FULL;
        }
        waiting.add(payload);
        bytes += cost(payload);
        return Offer.TAKEN;
    }

    /** The number of queued bytes. */
    synchronized long bytes() {
        return bytes;
    }

    synchronized boolean isOpen() {
        return open;
    }

    /**
     * Writes and flushes as much as the socket accepts. Called on the channel's thread, and again when the channel has
     * become writable.
     */
    void drain(Channel channel) {
        if (draining) {
            return;
        }
        draining = true;
        try {
            boolean more = true;
            while (more && channel.isActive() && channel.isWritable()) {
                more = write(channel);
                channel.flush();
            }
        } finally {
            draining = false;
        }
    }

    /** Writes pieces. Returns whether there may be more to write. */
    private boolean write(Channel channel) {
        boolean more = true;
        while (more && channel.isWritable()) {
            // A piece must not be larger than the bytes that are counted here.
            int size = (int) Math.min(PIECE_BYTES, bytes());
            if (size == 0) {
                return false;
            }
            ByteBuf piece = channel.alloc().directBuffer(size, size);
            more = fill(piece);
            NettyChannels.write(channel, piece);
        }
        return more;
    }

    /** Fills a piece. Returns whether it is full, so that there may be more. */
    private boolean fill(ByteBuf piece) {
        while (true) {
            int part = Math.min(head.length - gone, piece.writableBytes());
            piece.writeBytes(head, gone, part);
            gone += part;
            if (gone < head.length || piece.writableBytes() < Frame.HEADER_BYTES) {
                return true;
            }
            if (!next()) {
                return false;
            }
            Frame.writeHeader(piece, FrameType.DATA, head.length);
        }
    }

    private synchronized boolean next() {
        bytes -= headCost;
        headCost = 0;
        byte[] payload = waiting.poll();
        if (payload == null) {
            return false;
        }
        head = payload;
        headCost = cost(payload);
        gone = 0;
        return true;
    }

    private static long cost(byte[] payload) {
        return (long) payload.length + OVERHEAD_BYTES;
    }
}
