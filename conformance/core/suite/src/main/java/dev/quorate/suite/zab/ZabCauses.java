package dev.quorate.suite.zab;

import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.ClusterStep;
import dev.quorate.harness.binding.Simulation.Property;
import dev.quorate.suite.ReadRounds;
import dev.quorate.zab.complete.Event;
import dev.quorate.zab.complete.Learner;
import dev.quorate.zab.complete.Message;
import dev.quorate.zab.complete.Node;
import dev.quorate.zab.complete.Phase;
import dev.quorate.zab.complete.Stage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The properties of {@code ZabCompleteProperties.tla} that fail at the cause of a fault, before any harm. */
final class ZabCauses {
    private ZabCauses() {}

    static <G> List<Property<Node, Event, G>> properties(Set<NodeId> voters) {
        return List.of(
                Property.step(
                        "InPlace",
                        (before, event, after) ->
                                !(event instanceof Event.Receive receive) || inPlace(before, receive.message())),
                Property.invariant(
                        "RoundsHaveBegun",
                        m -> m.after().acked().values().stream()
                                .allMatch(round -> round <= m.after().round())),
                Property.invariant("ReadsAskAQuorum", m -> readsAskAQuorum(m, voters)),
                Property.step("CallersCanJoin", ZabCauses::callersCanJoin),
                Property.invariant("TypeOK", m -> nodeOk(m.node(), m.after())),
                Property.invariant(
                        "AcknowledgedIsHeld", m -> m.nodes().stream().allMatch(s -> acknowledgedIsHeld(s, m))));
    }

    /** The part of NodeOK that Java's types do not ensure. */
    private static boolean nodeOk(NodeId n, Node s) {
        return s.currentEpoch() <= s.acceptedEpoch()
                && s.leader().isEmpty() == (s.phase() == Phase.ELECTION)
                && (s.leader().equals(Optional.of(n))
                        || (s.newEpoch() == 0 && s.learners().isEmpty() && s.round() == 0))
                && !s.learners().containsKey(n)
                && s.learners().keySet().containsAll(s.acked().keySet())
                && s.confirmed() <= s.round();
    }

    private static boolean callersCanJoin(Node before, Event event, Node after) {
        return !(event instanceof Event.Receive receive && receive.message() instanceof Message.CEpoch call)
                || !before.leader().equals(Optional.of(call.to()))
                || before.phase() != Phase.BROADCAST
                || after.acceptedEpoch() >= call.acceptedEpoch();
    }

    private static boolean inPlace(Node s, Message m) {
        boolean follows = s.leader().equals(Optional.of(m.from()));
        return switch (m.getClass().getSimpleName()) {
            case "CEpoch" -> true;
            case "NewEpoch" -> follows;
            case "Diff", "Trunc", "Snap", "NewLeader", "CommitLeader" -> follows && s.phase() == Phase.SYNCHRONIZATION;
            case "Propose" -> follows && (s.phase() == Phase.SYNCHRONIZATION || s.phase() == Phase.BROADCAST);
            case "Commit", "Ping" -> follows && s.phase() == Phase.BROADCAST;
            case "AckEpoch" -> isFrom(Stage.CONNECTED, s, m);
            case "Continue" -> isFrom(Stage.SYNCHRONIZING, s, m) || isFrom(Stage.SYNCHRONIZED, s, m);
            case "AckLeader" -> isFrom(Stage.SYNCHRONIZED, s, m);
            case "Ack", "PingReply" -> isFrom(Stage.ACTIVE, s, m);
            default -> false;
        };
    }

    private static boolean isFrom(Stage stage, Node s, Message m) {
        Learner sender = s.learners().get(m.from());
        return s.leader().equals(Optional.of(m.to())) && sender != null && sender.stage() == stage;
    }

    private static boolean acknowledgedIsHeld(Node leader, ClusterStep<Node, Event, ?> m) {
        return leader.learners().entrySet().stream().allMatch(each -> {
            Node p = m.state(each.getKey());
            return each.getValue().stage() != Stage.ACTIVE
                    || p.replaced()
                    || p.currentEpoch() > leader.newEpoch()
                    || (p.currentEpoch() == leader.newEpoch()
                            && !p.history().lastZxid().precedes(each.getValue().zxid()));
        });
    }

    private static boolean readsAskAQuorum(ClusterStep<Node, Event, ?> m, Set<NodeId> voters) {
        Map<NodeId, Long> answer =
                m.event() instanceof Event.Receive receive && receive.message() instanceof Message.PingReply reply
                        ? Map.of(reply.from(), reply.round())
                        : Map.of();
        return rounds(m.before()).askAQuorum(m.node(), answer, rounds(m.after()), voters);
    }

    private static ReadRounds rounds(Node s) {
        return new ReadRounds(s.acked(), s.confirmed());
    }
}
