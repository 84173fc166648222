package dev.quorate.suite.replication;

import dev.quorate.core.Command;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.ClusterStep;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.replication.abd.Abd;
import dev.quorate.replication.abd.Event;
import dev.quorate.replication.abd.Message;
import dev.quorate.replication.abd.Node;
import dev.quorate.replication.abd.Phase;
import dev.quorate.replication.abd.Timestamp;
import dev.quorate.suite.RetryTiming;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** {@link Abd} and {@code specs/replication/Abd.tla}. */
public final class AbdBinding extends Binding<Node, Event, Message> {
    private static final Set<Phase> IDLE = Set.of(Phase.IDLE, Phase.DONE);

    public AbdBinding() {
        super("abd", Node.class, Event.class, Message.class, constants -> new Abd(constants.role("NodeSet")));
    }

    @Override
    public Simulation<Node, Event, ?> simulation(Constants constants) {
        return simulated(() -> new RetryTiming<>(Node::phase, IDLE, Event.Retry::new))
                .serving(new ClientService.Register<>(Event.ClientRead::new, AbdBinding::answer, true))
                .ghost(AbdGhost.INITIAL, (ghost, node, before, event, after) -> ghost.after(node, after))
                .step(
                        "TimestampMonotonic",
                        (before, event, after) -> !after.stored()
                                .timestamp()
                                .precedes(before.stored().timestamp()))
                .invariant("OneValuePerTimestamp", AbdBinding::hasOneValuePerTimestamp)
                .invariant("Ordered", AbdBinding::isOrdered)
                .invariant(
                        "StoredByQuorum",
                        m -> m.isAtMajority(
                                s -> !s.stored().timestamp().precedes(m.ghost().ended())))
                .counting(
                        "operations lost",
                        (before, event, after) -> event instanceof Event.Restart && !IDLE.contains(before.phase()))
                .counting(
                        "operations overtaken",
                        (before, event, after) -> before.phase() == Phase.QUERY
                                && after.phase() == Phase.PROPAGATION
                                && !after.stored().equals(after.latest()))
                .counting(
                        "writes",
                        (before, event, after) ->
                                ends(before, after) && after.request().isPresent())
                .counting("reads", (before, event, after) -> ends(before, after));
    }

    private static boolean ends(Node before, Node after) {
        return before.phase() != Phase.DONE && after.phase() == Phase.DONE;
    }

    private static Optional<ClientService.Answer> answer(Node before, Event event, Node after) {
        return ends(before, after)
                ? Optional.of(new ClientService.Answer(after.latest().value()))
                : Optional.empty();
    }

    /** Only looks at nodes, because a value in a message is also at its sender. */
    private static boolean hasOneValuePerTimestamp(ClusterStep<Node, Event, AbdGhost> m) {
        Map<Timestamp, Optional<Command>> values = new HashMap<>();
        return m.nodes().stream()
                .flatMap(s -> Stream.of(s.stored(), s.latest()))
                .allMatch(version -> values.computeIfAbsent(version.timestamp(), timestamp -> version.value())
                        .equals(version.value()));
    }

    /** Looks only at the node that took the step: an operation keeps its timestamp from the second phase on. */
    private static boolean isOrdered(ClusterStep<Node, Event, AbdGhost> m) {
        Node s = m.after();
        Timestamp ended = m.ghost().endedBefore(m.node());
        if (s.phase() != Phase.PROPAGATION && s.phase() != Phase.DONE) {
            return true;
        }
        return s.request().isPresent()
                ? ended.precedes(s.latest().timestamp())
                : !s.latest().timestamp().precedes(ended);
    }
}
