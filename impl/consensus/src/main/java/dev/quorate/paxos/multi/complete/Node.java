package dev.quorate.paxos.multi.complete;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.AbstractList;
import java.util.List;
import java.util.Set;

/**
 * The state of one node: the spec's {@code nodes[n]}. {@code ballot}, {@code recovering}, {@code snapshot} and
 * {@code log} are durable: they must be on disk before the messages of a step are sent.
 *
 * @param ballot the highest ballot promised; 0 before the first
 * @param recovering whether the node's disk was replaced, and it still lacks what may have been chosen before
 * @param snapshot the state after the slots up to its {@code lastIndex}
 * @param log the proposals last accepted in the slots after the snapshot; a persistent list, so copies are cheap
 * @param role the node's role in its ballot
 * @param promises for a candidate: the nodes that have promised its ballot; for a pre-candidate: those that
 *     have said yes
 * @param adopted for a candidate: the latest proposals that it knows of, from slot {@code commitIndex + 1} on
 * @param acks for a leader: the nodes that have accepted its proposals, from slot {@code commitIndex + 1} on
 * @param commitIndex all slots up to this one are known to be chosen
 * @param floor for a leader: the last slot that it took over from earlier leaders
 * @param reading for a leader: its rounds of reads
 */
@RecordBuilder
public record Node(
        long ballot,
        boolean recovering,
        Snapshot snapshot,
        List<Proposal> log,
        Role role,
        Set<NodeId> promises,
        List<Proposal> adopted,
        List<Set<NodeId>> acks,
        long commitIndex,
        long floor,
        Reading reading)
        implements NodeBuilder.With {
    /** The state of a node that has never run. */
    public static final Node INITIAL = new Node(
            0, false, Snapshot.NONE, List.of(), Role.FOLLOWER, Set.of(), List.of(), List.of(), 0, 0, Reading.NONE);

    public Node {
        log = PersistentList.from(log);
        promises = Set.copyOf(promises);
        adopted = List.copyOf(adopted);
        acks = acks instanceof PersistentList
                ? acks
                : PersistentList.from(acks.stream().map(Set::copyOf).toList());
        if (ballot < 0 || commitIndex < snapshot.lastIndex() || commitIndex > snapshot.lastIndex() + log.size()) {
            throw new IllegalArgumentException("ballot " + ballot + ", commit index " + commitIndex + ", "
                    + snapshot.lastIndex() + " slots compacted, " + log.size() + " after them");
        }
    }

    /** The last slot that is compacted or has a proposal. */
    public long lastSlot() {
        return snapshot.lastIndex() + log.size();
    }

    /** The proposal in a slot; a hole if the slot is compacted or after the last one. */
    public Proposal proposalAt(long slot) {
        return slot > snapshot.lastIndex() && slot <= lastSlot()
                ? log.get((int) (slot - snapshot.lastIndex() - 1))
                : Proposal.HOLE;
    }

    /**
     * The commands that lead to the state after slot {@code index}: those of the snapshot, followed by those in the
     * log. The result is a view. There must be no hole up to {@code index}.
     */
    public List<Command> commands(long index) {
        int compacted = snapshot.state().size();
        int length = Math.toIntExact(compacted + index - snapshot.lastIndex());
        return new AbstractList<>() {
            @Override
            public Command get(int i) {
                return i < compacted
                        ? snapshot.state().get(i)
                        : log.get(i - compacted).command().orElseThrow();
            }

            @Override
            public int size() {
                return length;
            }
        };
    }

    /** The nodes that have accepted the leader's proposal for a slot that is not chosen yet. */
    public Set<NodeId> acksOf(long slot) {
        return acks.get(Math.toIntExact(slot - commitIndex - 1));
    }

    /** The state with this snapshot, and these proposals after it. */
    public Node withSnapshot(Snapshot value, List<Proposal> after) {
        long known = Math.max(commitIndex, value.lastIndex());
        return new Node(ballot, recovering, value, after, role, promises, adopted, acks, known, floor, reading);
    }
}
