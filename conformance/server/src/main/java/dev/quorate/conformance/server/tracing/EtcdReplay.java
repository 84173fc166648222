package dev.quorate.conformance.server.tracing;

import dev.quorate.core.Command;
import dev.quorate.etcd.State;
import dev.quorate.harness.validation.SnapshotReplay;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.replica.SnapshotReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Executes the commands of etcd's clients, as the servers have done. */
public final class EtcdReplay implements SnapshotReplay {
    private final EtcdMachine machine = new EtcdMachine();
    private final Map<Command, Snapshot> snapshots = new HashMap<>();

    private record Snapshot(long applied, State state) {}

    @Override
    public Command reference(List<Command> commands) {
        boolean isLater = !commands.isEmpty() && snapshots.containsKey(commands.get(0));
        Snapshot start = isLater ? snapshots.get(commands.get(0)) : new Snapshot(0, machine.initial());
        List<Command> rest = isLater ? commands.subList(1, commands.size()) : commands;
        State state = start.state();
        for (Command command : rest) {
            state = machine.apply(state, command).state();
        }
        Snapshot end = new Snapshot(start.applied() + rest.size(), state);
        Command reference =
                new SnapshotReference(end.applied(), machine.summary(state).digest()).command();
        snapshots.put(reference, end);
        return reference;
    }
}
