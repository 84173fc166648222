package dev.quorate.server.grpc;

import dev.quorate.server.peers.NettyChannels;
import dev.quorate.server.peers.RateLimitedLog;
import io.grpc.Status.Code;
import io.netty.channel.Channel;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Bounds the memory of the answers that wait for their clients. Only for the port's thread. */
final class UnreadAnswers {
    /** A call may always have this many unread bytes. */
    static final int FEW_BYTES = 1 << 10;

    /** When memory is short, a client that has not finished reading an answer after this long is disconnected. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final long maxBytes;
    private final LongSupplier nanos;
    private final RateLimitedLog log;

    /** By their owners, the oldest first. */
    private final Map<Object, Unread> all = new LinkedHashMap<>();

    private long total;

    /** The answers for clients that were just disconnected. The library frees them only after the thread's round. */
    private long dropped;

    /** For how long no stream could send, although some have asked again and again. */
    private long streamsWaited;

    private long askedAt;

    private record Unread(Channel connection, long since, long bytes) {}

    UnreadAnswers(long maxBytes, LongSupplier nanos, RateLimitedLog log) {
        this.maxBytes = maxBytes;
        this.nanos = nanos;
        this.log = log;
    }

    /** Counts more bytes for an owner, until it is {@linkplain #release released}. */
    void add(Object owner, Channel connection, long bytes) {
        total += bytes;
        all.merge(
                owner,
                new Unread(connection, nanos.getAsLong(), bytes),
                (old, more) -> new Unread(connection, old.since(), old.bytes() + bytes));
    }

    /** Whether streams must keep their queues short. */
    boolean isTight() {
        return total >= maxBytes / 4;
    }

    /** Whether streams must wait. The rest of the memory is for the answers that cannot. */
    boolean stopsStreams() {
        boolean stops = total >= maxBytes / 4 * 3;
        streamsWaited = stops ? streamsWaited : 0;
        return stops;
    }

    /** Disconnects the clients that keep streams waiting for too long: with old answers, or with ever new ones. */
    void makeRoomForStreams() {
        long now = nanos.getAsLong();
        streamsWaited = Math.abs(now - askedAt) < PATIENCE_NANOS / 3 ? streamsWaited + now - askedAt : 0;
        askedAt = now;
        if (!freeUntilBelow(maxBytes / 4 * 3) && streamsWaited >= PATIENCE_NANOS) {
            streamsWaited = 0;
            Map<Channel, Long> byConnection =
                    all.values().stream().collect(Collectors.toMap(Unread::connection, Unread::bytes, Long::sum));
            NettyChannels.abort(Collections.max(byConnection.entrySet(), Map.Entry.comparingByValue())
                    .getKey());
        }
    }

    void release(Object owner) {
        Unread gone = all.isEmpty() ? null : all.remove(owner);
        total -= gone == null ? 0 : gone.bytes();
    }

    /**
     * Whether a call may send this many bytes. If not, it is failed as if its connection had broken: a write may have taken
     * effect, and a watch can be continued.
     *
     * @param keepsUp whether little waits for this call's client
     */
    boolean admits(Call call, long bytes, boolean keepsUp) {
        if (total >= maxBytes && !(bytes <= FEW_BYTES && keepsUp) && !freeUntilBelow(maxBytes)) {
            call.fail(tooMany());
        }
        return !call.hasEnded();
    }

    static StatusException tooMany() {
        return new StatusException(Code.UNAVAILABLE, "etcdserver: too many answers are unread");
    }

    private boolean freeUntilBelow(long limit) {
        boolean mayDrop = dropped < maxBytes / 8;
        while (total >= limit) {
            log.warn("unread", "clients have not read " + (total >> 20) + " MB of answers, so calls wait or fail");
            Map.Entry<Object, Unread> oldest = all.entrySet().iterator().next();
            Unread unread = oldest.getValue();
            if (!mayDrop || nanos.getAsLong() - unread.since() < PATIENCE_NANOS) {
                return false;
            }
            release(oldest.getKey());
            NettyChannels.abort(unread.connection());
            dropped += unread.bytes();
            unread.connection().eventLoop().execute(() -> dropped -= unread.bytes());
        }
        return true;
    }
}
