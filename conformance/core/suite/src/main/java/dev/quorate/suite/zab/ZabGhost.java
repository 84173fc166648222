package dev.quorate.suite.zab;

import dev.quorate.core.NodeId;
import dev.quorate.zab.Node;
import dev.quorate.zab.Phase;
import dev.quorate.zab.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.pcollections.HashTreePSet;
import org.pcollections.PSet;
import org.pcollections.TreePVector;

/**
 * The ghost variables of {@code Zab.tla}.
 *
 * @param committed every transaction ever delivered, in order
 * @param broadcast every transaction ever broadcast
 */
record ZabGhost(List<Transaction> committed, Set<Broadcast> broadcast) {
    /**
     * A transaction that was broadcast.
     *
     * @param delivered the number of transactions that its primary had delivered before
     */
    record Broadcast(Transaction transaction, int delivered) {}

    ZabGhost {
        committed = committed instanceof TreePVector ? committed : TreePVector.from(committed);
        broadcast = broadcast instanceof PSet ? broadcast : HashTreePSet.from(broadcast);
    }

    /** The ghosts after a step, as in the spec's {@code Step}. */
    ZabGhost after(NodeId n, Node before, Node after) {
        TreePVector<Transaction> delivered = TreePVector.from(committed);
        for (int i = committed.size();
                i < Math.min(after.lastCommitted(), after.history().size());
                i++) {
            delivered = delivered.plus(after.history().get(i));
        }
        boolean broadcasts = before.phase() == Phase.BROADCAST
                && after.leader().equals(Optional.of(n))
                && after.history().size() > before.history().size();
        if (!broadcasts) {
            return delivered.size() == committed.size() ? this : new ZabGhost(delivered, broadcast);
        }
        Transaction last = after.history().getLast();
        return new ZabGhost(delivered, ((PSet<Broadcast>) broadcast).plus(new Broadcast(last, before.lastCommitted())));
    }
}
