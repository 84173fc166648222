package dev.quorate.zab.zookeeper;

import dev.quorate.zab.complete.Message;
import java.util.Optional;

/**
 * One end of a connection between two servers. The network may lose messages but keeps their order, so the messages in
 * each direction are numbered from 1. A server that misses one closes the connection. For Zab, a connection therefore
 * delivers all messages in order until it ends.
 *
 * @param sent the number of messages sent
 * @param received the number of messages received
 * @param heard whether anything has arrived since the last {@link ServerEvent.CheckQuorum}
 * @param waiting the first message, until the server can handle it; it may arrive before the server knows that it leads
 */
record PeerConnection(ConnectionId connection, long sent, long received, boolean heard, Optional<Message> waiting) {
    /** A connection that this server opens. */
    static PeerConnection calling(ConnectionId connection) {
        return new PeerConnection(connection, 0, 0, false, Optional.empty());
    }

    /** A connection that another server has opened with its first message. */
    static PeerConnection called(ConnectionId connection, Optional<Message> waiting) {
        return new PeerConnection(connection, 0, 1, true, waiting);
    }

    PeerConnection withSent() {
        return new PeerConnection(connection, sent + 1, received, heard, waiting);
    }

    PeerConnection withReceived() {
        return new PeerConnection(connection, sent, received + 1, true, waiting);
    }

    PeerConnection withHeard(boolean value) {
        return new PeerConnection(connection, sent, received, value, waiting);
    }

    PeerConnection withoutWaiting() {
        return new PeerConnection(connection, sent, received, heard, Optional.empty());
    }
}
