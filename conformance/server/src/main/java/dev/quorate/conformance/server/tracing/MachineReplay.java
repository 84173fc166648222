package dev.quorate.conformance.server.tracing;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.core.Command;
import dev.quorate.harness.validation.SnapshotReplay;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.service.ClientMachine;
import dev.quorate.server.snapshots.SnapshotReference;
import dev.quorate.server.zookeeper.TreeMachine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Executes the commands of etcd's or ZooKeeper's clients, as the servers have done. */
public final class MachineReplay implements SnapshotReplay {
    private final List<Replay<?>> replays = List.of(new Replay<>(new EtcdMachine()), new Replay<>(new TreeMachine()));

    /** The number by which the header of a log names a machine. */
    static int number(String machine) {
        return new MachineReplay()
                        .replays.stream()
                                .map(replay -> replay.machine.name())
                                .toList()
                                .indexOf(machine)
                + 1;
    }

    @Override
    public Command reference(int machine, List<Command> commands) {
        BadInputException.checkRange("Snapshots in the header of the log", machine, 1, replays.size());
        return replays.get(machine - 1).reference(commands);
    }

    private record Snapshot<S>(long applied, S state) {}

    private static final class Replay<S> {
        private final ClientMachine<?, ?, S> machine;
        private final Map<Command, Snapshot<S>> snapshots = new HashMap<>();

        Replay(ClientMachine<?, ?, S> machine) {
            this.machine = machine;
        }

        Command reference(List<Command> commands) {
            boolean isLater = !commands.isEmpty() && snapshots.containsKey(commands.get(0));
            Snapshot<S> start = isLater ? snapshots.get(commands.get(0)) : new Snapshot<>(0, machine.initial());
            List<Command> rest = isLater ? commands.subList(1, commands.size()) : commands;
            S state = start.state();
            for (Command command : rest) {
                state = machine.apply(state, command).state();
            }
            Snapshot<S> end = new Snapshot<>(start.applied() + rest.size(), state);
            Command reference =
                    new SnapshotReference(end.applied(), machine.summary(state).digest()).command();
            snapshots.put(reference, end);
            return reference;
        }
    }
}
