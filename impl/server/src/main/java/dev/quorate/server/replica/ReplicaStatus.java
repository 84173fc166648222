package dev.quorate.server.replica;

import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog.Status;
import dev.quorate.server.turns.NodeNames;
import dev.quorate.server.wire.Utf8;
import java.util.List;
import java.util.Optional;

/**
 * The status of a replica. It names servers, and not their {@linkplain NodeNames nodes}.
 *
 * @param leader the leader, as far as the replica knows
 * @param term its current term, ballot or epoch
 * @param applied the index of the last log entry that it has applied
 * @param stateBytes the size of its state, as {@link dev.quorate.summary.StateSummary#bytes} counts it
 * @param alarms what an operator must know about now, a sentence each
 */
public record ReplicaStatus(
        NodeId node,
        @Utf8 String protocol,
        Optional<NodeId> leader,
        long term,
        long lastIndex,
        long commitIndex,
        long applied,
        long snapshotIndex,
        long stateBytes,
        List<@Utf8 String> alarms) {
    /** @param isDeaf whether the replica receives no messages, so that it would not hear of another leader */
    static ReplicaStatus of(
            NodeId node, String protocol, Status log, boolean isDeaf, AppliedState<?, ?> machine, List<String> alarms) {
        return new ReplicaStatus(
                NodeNames.server(node),
                protocol,
                isDeaf ? Optional.empty() : log.leader().map(NodeNames::server),
                log.term(),
                log.lastIndex(),
                log.commitIndex(),
                machine.applied(),
                log.snapshotIndex(),
                machine.summary().bytes(),
                alarms);
    }

    /** Whether this replica leads. */
    public boolean leads() {
        return leader.equals(Optional.of(node));
    }
}
