package dev.quorate.zab.zookeeper;

import dev.quorate.core.NodeId;
import dev.quorate.zab.complete.Message;
import java.util.Optional;
import java.util.Set;

/** The messages between ZooKeeper servers. The network may lose any of them. */
public sealed interface ServerMessage {
    NodeId from();

    Set<NodeId> to();

    /** The connection on which the message travels. Empty for a {@link HangUp}, which may overtake others. */
    default Optional<ConnectionId> travelsOn() {
        if (this instanceof ZabMessage m) {
            return Optional.of(m.connection());
        }
        return this instanceof Heartbeat m ? Optional.of(m.connection()) : Optional.empty();
    }

    /** A message of the election, which tolerates lost messages. */
    record ElectionMessage(dev.quorate.zab.election.Message message) implements ServerMessage {
        @Override
        public NodeId from() {
            return message.from();
        }

        @Override
        public Set<NodeId> to() {
            return message.to();
        }
    }

    /**
     * A message of Zab on a connection.
     *
     * @param number the number of this message among those that its sender has sent on the connection, from 1
     */
    record ZabMessage(ConnectionId connection, long number, Message message) implements ServerMessage {
        @Override
        public NodeId from() {
            return message.from();
        }

        @Override
        public Set<NodeId> to() {
            return Set.of(message.to());
        }
    }

    /**
     * The connection is still open at the sender's end.
     *
     * @param sent the number of messages that the sender has sent on it, so that the receiver notices a lost one
     */
    record Heartbeat(NodeId from, NodeId peer, ConnectionId connection, long sent) implements ServerMessage {
        @Override
        public Set<NodeId> to() {
            return Set.of(peer);
        }
    }

    /** The connection has ended at the sender's end, or never existed there. */
    record HangUp(NodeId from, NodeId peer, ConnectionId connection) implements ServerMessage {
        @Override
        public Set<NodeId> to() {
            return Set.of(peer);
        }
    }

    /**
     * A report during a long election. Only {@link ZabTiming} uses it.
     *
     * @param heard the servers whose reports have reached the sender lately
     * @param failures how often the sender has failed as a candidate or leader since it last followed an established leader
     */
    record Connectivity(NodeId from, Set<NodeId> to, Set<NodeId> heard, long failures) implements ServerMessage {}
}
