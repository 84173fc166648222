package dev.quorate.suite.replication;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.LogView;
import dev.quorate.replication.primarybackup.Event;
import dev.quorate.replication.primarybackup.Node;
import java.util.List;
import org.pcollections.HashTreePSet;
import org.pcollections.PSet;

/**
 * The ghost variables of {@code PrimaryBackup.tla}.
 *
 * @param log every command ever acknowledged, in order
 * @param down the nodes that are down for good
 * @param mistaken whether the failure detector has ever been wrong
 */
record PrimaryBackupGhost(LogView.Ghost<Command> log, PSet<NodeId> down, boolean mistaken) {
    static final PrimaryBackupGhost INITIAL =
            new PrimaryBackupGhost(LogView.Ghost.initial(), HashTreePSet.empty(), false);

    /**
     * The spec's Step: records newly acknowledged commands, and the reports of the failure detector.
     *
     * @param line the nodes, in the order in which they take over
     */
    @SuppressWarnings("ReferenceEquality") // What a step does not change stays the same object.
    PrimaryBackupGhost after(NodeId n, Node before, Event event, Node s, List<NodeId> line) {
        LogView.Ghost<Command> acknowledged =
                PrimaryBackupBinding.LOG.<Event>next().after(log, n, before, event, s);
        PSet<NodeId> stopped = s.up() ? down : down.plus(n);
        boolean wrong = mistaken
                || (s.primary().equals(n)
                        && !(down.containsAll(line.subList(0, line.indexOf(n))) && down.containsAll(s.excluded())));
        return acknowledged == log && stopped == down && wrong == mistaken
                ? this
                : new PrimaryBackupGhost(acknowledged, stopped, wrong);
    }
}
