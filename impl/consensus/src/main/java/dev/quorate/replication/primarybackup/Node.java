package dev.quorate.replication.primarybackup;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Set;

/**
 * The state of one node: the spec's {@code nodes[n]}. {@code primary}, {@code log} and {@code excluded} are durable:
 * they must be on disk before the messages of a step are sent.
 *
 * @param up false if the node is down for good
 * @param primary the last node in the line of succession that is known to be, or to have been, the primary
 * @param log the commands
 * @param excluded for a primary: the backups that it believes to be down
 * @param awaited for a primary: the backups that may be missing its last command
 * @param acked for a primary: the number of commands that it has acknowledged
 */
@RecordBuilder
public record Node(boolean up, NodeId primary, List<Command> log, Set<NodeId> excluded, Set<NodeId> awaited, int acked)
        implements NodeBuilder.With {
    public Node {
        log = PersistentList.from(log);
        excluded = Set.copyOf(excluded);
        awaited = Set.copyOf(awaited);
    }
}
