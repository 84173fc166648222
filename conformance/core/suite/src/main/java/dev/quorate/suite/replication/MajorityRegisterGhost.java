package dev.quorate.suite.replication;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.replication.majority.Node;
import dev.quorate.replication.majority.Phase;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The ghost variables of {@code MajorityRegister.tla}.
 *
 * @param settled the value of the write that ended last, known until another write begins
 * @param calls the latest operation of each node that has had one
 */
record MajorityRegisterGhost(Settled settled, Map<NodeId, Call> calls) {
    static final MajorityRegisterGhost INITIAL =
            new MajorityRegisterGhost(new Settled(true, Optional.empty()), Map.of());
    private static final Call NONE = new Call(0, false, false);

    /**
     * The value that was written last.
     *
     * @param known whether no other write has begun since
     */
    record Settled(boolean known, Optional<Command> value) {}

    /**
     * An operation.
     *
     * @param operation its number
     * @param open whether it has begun and not ended
     * @param sure whether it is a read that must return the settled value, because that was settled before the read
     *     began and still is
     */
    record Call(int operation, boolean open, boolean sure) {}

    /** Whether a node reads while a value is settled. */
    boolean isSure(NodeId n) {
        return calls.getOrDefault(n, NONE).sure;
    }

    /** The ghosts after a step that takes a node to the state {@code s}. */
    MajorityRegisterGhost after(NodeId n, Node s) {
        Call old = calls.getOrDefault(n, NONE);
        boolean begins = s.operation() != old.operation;
        boolean reads = s.request().isEmpty();
        Settled last = settled;
        if (!reads && begins) {
            last = new Settled(false, Optional.empty());
        } else if (!reads && old.open && s.phase() == Phase.DONE) {
            last = new Settled(true, s.request());
        }
        Call latest = new Call(
                s.operation(),
                s.phase() == Phase.WRITE || s.phase() == Phase.READ,
                s.phase() != Phase.IDLE && reads && (begins ? settled.known : old.sure));
        if (last.equals(settled) && latest.equals(old)) {
            return this;
        }
        Map<NodeId, Call> changed = new HashMap<>(calls);
        if (!reads && begins) {
            changed.replaceAll((node, call) -> new Call(call.operation, call.open, false));
        }
        changed.put(n, latest);
        return new MajorityRegisterGhost(last, changed);
    }
}
