package dev.quorate.suite.replication;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.ClusterStep;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.LogView;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.replication.primarybackup.Event;
import dev.quorate.replication.primarybackup.Message;
import dev.quorate.replication.primarybackup.Node;
import dev.quorate.replication.primarybackup.PrimaryBackup;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** {@link PrimaryBackup} and {@code specs/replication/PrimaryBackup.tla}. */
public final class PrimaryBackupBinding extends Binding<Node, Event, Message> {
    /** The properties do not depend on terms or leaders. */
    static final LogView<Node, Command> LOG = new LogView<>(s -> 0, s -> false, Node::acked, s -> 0, Node::log);

    public PrimaryBackupBinding() {
        super(
                "primary-backup",
                Node.class,
                Event.class,
                Message.class,
                constants -> new PrimaryBackup(constants.role("NodeSet")));
    }

    @Override
    public Simulation<Node, Event, ?> simulation(Constants constants) {
        List<NodeId> line = constants.nodes();
        return simulated(() -> new PrimaryBackupTiming(line))
                .serving(new ClientService.Log<>(
                        s -> ClientService.view(List.of(), s.log(), s.acked(), Function.identity())))
                .ghost(
                        PrimaryBackupGhost.INITIAL,
                        (ghost, node, before, event, after) -> ghost.after(node, before, event, after, line))
                .step(
                        "LogAppendOnly",
                        (before, event, after) -> !after.up()
                                || !before.primary().equals(event.node())
                                || LOG.agreement(before, after) == before.log().size())
                .step(
                        "PrimaryMonotonic",
                        (before, event, after) ->
                                !after.up() || line.indexOf(after.primary()) >= line.indexOf(before.primary()))
                // There are no guarantees once the failure detector was wrong.
                .invariant(
                        "Agreement",
                        m -> m.ghost().mistaken()
                                || LOG.stateMachineSafety(m, m.ghost().log()))
                .invariant(
                        "AcknowledgedSurvives",
                        m -> m.ghost().mistaken()
                                || isHeld(m, i -> m.nodes().get(i).primary().equals(line.get(i))))
                .invariant("OnEveryReplica", m -> m.ghost().mistaken() || isHeld(m, i -> true))
                .counting("take-overs", (before, event, after) -> before.up() && event instanceof Event.TakeOver)
                .counting("backups excluded", (before, event, after) -> event instanceof Event.Exclude)
                .counting("commands overwritten", LOG::isTruncated);
    }

    /** Whether the running nodes that pass a test have all acknowledged commands. */
    private static boolean isHeld(ClusterStep<Node, Event, PrimaryBackupGhost> m, IntPredicate test) {
        return IntStream.range(0, m.nodes().size())
                .filter(i -> m.nodes().get(i).up() && test.test(i))
                .allMatch(
                        i -> LOG.holdsAll(m, i, m.ghostBefore().log(), m.ghost().log(), by -> true));
    }
}
