package dev.quorate.suite.replication;

import dev.quorate.core.NodeId;
import dev.quorate.replication.abd.Node;
import dev.quorate.replication.abd.Phase;
import dev.quorate.replication.abd.Timestamp;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The ghost variables of {@code Abd.tla}.
 *
 * @param ended the latest timestamp of the operations that have ended
 * @param began for each node that has an operation, when it began
 */
record AbdGhost(Timestamp ended, PMap<NodeId, Began> began) {
    static final AbdGhost INITIAL = new AbdGhost(Timestamp.NONE, HashTreePMap.empty());
    private static final Began NOTHING = new Began(0, Timestamp.NONE);

    /**
     * When a node's latest operation began.
     *
     * @param operation its number
     * @param after the latest timestamp of the operations that had ended
     */
    record Began(int operation, Timestamp after) {}

    /** The latest timestamp of the operations that had ended when a node's operation began. */
    Timestamp endedBefore(NodeId n) {
        return began.getOrDefault(n, NOTHING).after;
    }

    /** The ghosts after a step that takes a node to the state {@code s}. */
    @SuppressWarnings("ReferenceEquality") // What a step does not change stays the same object.
    AbdGhost after(NodeId n, Node s) {
        Timestamp written = s.latest().timestamp();
        Timestamp last = s.phase() == Phase.DONE && ended.precedes(written) ? written : ended;
        Began old = began.getOrDefault(n, NOTHING);
        Began latest = s.phase() == Phase.IDLE
                ? NOTHING
                : s.operation() == old.operation ? old : new Began(s.operation(), ended);
        return last == ended && latest == old ? this : new AbdGhost(last, began.plus(n, latest));
    }
}
