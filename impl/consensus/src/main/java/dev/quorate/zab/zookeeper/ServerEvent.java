package dev.quorate.zab.zookeeper;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import java.util.Set;

/**
 * The events at a ZooKeeper server: the actions of {@code specs/zab/ZooKeeper.tla} under the same names, and events
 * that only concern connections, which {@code ZooKeeperServer.tla} adds.
 */
public sealed interface ServerEvent {
    /** The server at which the event happens. */
    NodeId node();

    /** The server has started, and looks for a leader. */
    record Start(NodeId node) implements ServerEvent {}

    /**
     * The server restarts with what it has on disk.
     *
     * @param boot a number for the new run, which no earlier run of the server has had
     */
    record Stop(NodeId node, long boot) implements ServerEvent {}

    /**
     * The server has lost its disk, and starts again with an empty one.
     *
     * @param epoch an epoch at least as high as the highest that any other server has accepted since the loss
     * @param boot a number for the new run, which no earlier run of the server has had
     */
    record ReplaceServer(NodeId node, long epoch, long boot) implements ServerEvent {}

    /** For too long, the server has not heard from its leader or, if it leads, from a quorum of followers. */
    record GiveUp(NodeId node) implements ServerEvent {}

    /** A client sends a command to the server. */
    record SubmitCommand(NodeId node, Command command) implements ServerEvent {}

    /** The leader starts a round of linearizable reads. */
    record BeginRead(NodeId node) implements ServerEvent {}

    /** The server replaces its first {@code index} transactions by a snapshot. */
    record CompactHistory(NodeId node, long index) implements ServerEvent {}

    /** The server has not received enough notifications of the election for a while. */
    record SendNotifications(NodeId node) implements ServerEvent {}

    /** The server has waited long enough for a better vote. */
    record Decide(NodeId node) implements ServerEvent {}

    /** The server has heard from a leader, and has waited long enough to hear from its followers. */
    record Join(NodeId node, NodeId leader) implements ServerEvent {}

    /** The server receives a message of Zab, of the election (ReceiveNotification in the spec) or of a connection. */
    record ReceiveMessage(NodeId node, ServerMessage message) implements ServerEvent {
        public ReceiveMessage {
            if (!message.to().contains(node)) {
                throw new IllegalArgumentException(node + " receives a message to " + message.to());
            }
        }
    }

    /** The server sends a heartbeat on each connection. */
    record KeepAlive(NodeId node) implements ServerEvent {}

    /** The time in which a leader must hear from a quorum is over. */
    record CheckQuorum(NodeId node) implements ServerEvent {}

    /** The server sends a {@link ServerMessage.Connectivity} to all others. */
    record ReportConnectivity(NodeId node, Set<NodeId> heard, long failures) implements ServerEvent {}
}
