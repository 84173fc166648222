package dev.quorate.server.peers;

import dev.quorate.server.net.Port;
import java.time.Duration;

/**
 * The limits of the network.
 *
 * @param peerFrameBytes maximum payload between peers
 * @param peerQueueBytes maximum number of bytes queued for a peer; further payloads are dropped
 * @param handshakes maximum number of connections that have not introduced a member, also while they are being refused
 * @param handshake how long a handshake may take, including TLS
 * @param heartbeat how often each side sends a sign of life
 * @param silence a connection is closed if nothing has arrived for this long
 */
public record TransportLimits(
        int peerFrameBytes,
        long peerQueueBytes,
        int handshakes,
        Duration handshake,
        Duration heartbeat,
        Duration silence) {
    /** The limits for a cluster in one data centre. */
    public static final TransportLimits DEFAULT = new TransportLimits(
            64 << 20,
            64 << 20,
            Math.min(1_000, Port.MAX_CLIENTS / 2),
            Duration.ofSeconds(5),
            Duration.ofSeconds(1),
            Duration.ofSeconds(5));

    /** A copy with another frame size. */
    public TransportLimits withFrames(int peerBytes) {
        return new TransportLimits(peerBytes, peerQueueBytes, handshakes, handshake, heartbeat, silence);
    }

    /** A copy with another length of the queues. */
    public TransportLimits withQueues(long bytes) {
        return new TransportLimits(peerFrameBytes, bytes, handshakes, handshake, heartbeat, silence);
    }
}
