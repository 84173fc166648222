package dev.quorate.torture.simulation;

import dev.quorate.conformance.value.Differences;
import dev.quorate.conformance.value.Failure;
import dev.quorate.conformance.value.Value;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.etcd.State;
import dev.quorate.server.replica.AppliedState;
import dev.quorate.server.replica.Input;
import dev.quorate.server.replica.Reply;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Checks that all replicas are in the same state after the same number of commands, even if some have received a
 * snapshot. It also checks that a read sees every change that any replica had applied when the read arrived.
 */
final class Agreement {
    private final Map<Long, State> states = new HashMap<>();
    private Optional<Failure> broken = Optional.empty();
    private Optional<Failure> staleRead = Optional.empty();
    private long commands;

    /** The latest revision of the store at any replica. */
    private long revision;

    /**
     * A listener that checks the states of one replica.
     *
     * @param index the index of the log entry that has led to the state
     */
    AppliedState.Listener<State, Object> of(NodeId node, LongSupplier index) {
        return new AppliedState.Listener<>() {
            @Override
            public void applied(Command command, Object answer, State state) {
                compare(node, index.getAsLong(), state, "after " + command);
            }

            @Override
            public void restored(State state) {
                compare(node, index.getAsLong(), state, "after a snapshot");
            }
        };
    }

    private void compare(NodeId node, long index, State state, String how) {
        revision = Math.max(revision, state.store().revision());
        State known = states.putIfAbsent(index, state);
        if (known == null) {
            commands++;
        } else if (broken.isEmpty() && !known.summary().equals(state.summary())) {
            broken = Optional.of(Failure.of(
                            "StateMachineSafety: two replicas differ after log entry %,d".formatted(index))
                    .event(node + ", " + how)
                    .differs(Differences.between("state", value(known), value(state), "another replica", node.name())));
        }
    }

    /** An input that arrives at a replica now. If it is a read, its answer will be checked. */
    Input watch(NodeId node, Input input) {
        if (!(input instanceof Input.Read read)) {
            return input;
        }
        long floor = revision;
        return new Input.Read(reply -> {
            long seen = reply instanceof Reply.Current current
                    ? ((State) current.state()).store().revision()
                    : floor;
            if (seen < floor && staleRead.isEmpty()) {
                staleRead = Optional.of(Failure.of("ReadsLinearizable: a read misses a committed change")
                        .event("%s answers a read at revision %,d; revision %,d was applied before the read arrived"
                                .formatted(node, seen, floor)));
            }
            read.reply().accept(reply);
        });
    }

    /** The first read that was too old. A history shows such a read only if it asks for a key that has changed. */
    Optional<Failure> staleRead() {
        return staleRead;
    }

    private static Value value(State state) {
        return Value.record(Map.of(
                "keys",
                function(state.store().keys()),
                "connections",
                function(state.connections().numbers())));
    }

    private static Value function(Map<?, ?> map) {
        Map<Value, Value> mappings = new HashMap<>();
        map.forEach((key, value) -> mappings.put(Value.of(key.toString()), Value.model(value.toString())));
        return Value.function(mappings);
    }

    /** How two replicas differ, if they do. */
    Optional<Failure> broken() {
        return broken;
    }

    /** The number of commands that were applied. A command counts once, however many replicas have applied it. */
    long commands() {
        return commands;
    }
}
