package dev.quorate.harness.simulation;

import dev.quorate.core.Command;
import dev.quorate.kv.Answer.Done;
import dev.quorate.kv.Entry.Restore;
import dev.quorate.kv.Operation;
import dev.quorate.kv.State;
import java.util.ArrayList;
import java.util.List;

/**
 * One node's copy of the replicated store.
 *
 * @param version the number of commands that have led to it
 */
record StoreCopy(State state, int version) {
    static final StoreCopy EMPTY = new StoreCopy(ReplicatedMachine.INITIAL, 0);

    /** The copy from the snapshot of a node that has applied these further commands. */
    StoreCopy restored(List<Command> missed, ReplicatedMachine machine) {
        List<Command> all = new ArrayList<>(missed);
        all.add(0, new Restore(state).command());
        return new StoreCopy(machine.fold(machine.condense().apply(all)), version + missed.size());
    }

    /** The result that an operation would have now. */
    Done peek(Operation operation) {
        return new Done(version, state.store().execute(operation).outcome());
    }
}
