package dev.quorate.server.peers;

import java.time.Duration;

/**
 * The limits of the network.
 *
 * @param peerFrameBytes maximum payload between peers
 * @param peerQueueBytes maximum number of bytes queued for a peer; further payloads are dropped
 * @param handshakes maximum number of connections that are in their handshake or are being refused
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
            64 << 20, 64 << 20, 1_000, Duration.ofSeconds(5), Duration.ofSeconds(1), Duration.ofSeconds(5));

    /** The highest limit for a frame. */
    private static final int FRAME_BYTES = 1 << 30;

    public TransportLimits {
        check(peerFrameBytes >= 1 && peerFrameBytes <= FRAME_BYTES, "peerFrameBytes must be 1 byte to 1 GiB");
        check(peerQueueBytes >= 1, "a queue must hold at least 1 byte");
        check(handshakes >= 1, "there must be at least 1 handshake");
        check(handshake.toMillis() >= 1 && heartbeat.toMillis() >= 1, "handshake and heartbeat must be at least 1 ms");
        check(silence.compareTo(heartbeat) > 0, "silence must be longer than heartbeat");
    }

    /** A copy with another frame size. */
    public TransportLimits withFrames(int peerBytes) {
        return new TransportLimits(peerBytes, peerQueueBytes, handshakes, handshake, heartbeat, silence);
    }

    private static void check(boolean holds, String expected) {
        if (!holds) {
            throw new IllegalArgumentException(expected);
        }
    }
}
