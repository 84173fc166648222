package dev.quorate.harness.log;

import dev.quorate.core.NodeId;
import java.util.List;
import java.util.Map;

/**
 * The first line of a log.
 *
 * @param spec the spec that the log claims to follow
 * @param nodes the nodes with which the cluster begins
 * @param constants the values of other constants of the spec, if the cluster has its own
 */
public record LogHeader(String spec, List<NodeId> nodes, Map<String, Integer> constants) {
    static final String FORMAT = "quorate-log";
    static final int VERSION = 1;

    /** Marks the name of a node that joins later. A header is written too early to list it. */
    static final String JOINED = "@";

    public LogHeader {
        nodes = List.copyOf(nodes);
        constants = Map.copyOf(constants);
    }
}
