package dev.quorate.suite.zab;

import static dev.quorate.zab.complete.Phase.BROADCAST;
import static dev.quorate.zab.complete.Phase.ELECTION;

import dev.quorate.core.Command;
import dev.quorate.core.LinearizableReads;
import dev.quorate.core.NodeId;
import dev.quorate.core.Sets;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ChannelRules;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.LogView;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.harness.binding.Simulation.Property;
import dev.quorate.harness.binding.WalkRules;
import dev.quorate.zab.complete.Event;
import dev.quorate.zab.complete.Message;
import dev.quorate.zab.complete.Node;
import dev.quorate.zab.complete.Transaction;
import dev.quorate.zab.complete.ZabComplete;
import dev.quorate.zab.complete.ZabHeadStart;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;

/** {@link ZabComplete} and {@code specs/zab/ZabComplete.tla}. */
public final class ZabCompleteBinding extends Binding<Node, Event, Message> {
    static final LogView<Node, Transaction> LOG = new LogView<>(
            Node::currentEpoch,
            s -> s.phase() == BROADCAST,
            Node::lastCommitted,
            s -> s.history().snapshot().lastIndex(),
            s -> s.history().transactions());

    /** A server runs Zab together with its election, so its {@code ReplicatedLog} has other events than these. */
    static final LinearizableReads<Node, Event> READS = new LinearizableReads<>() {
        @Override
        public Event read(NodeId node) {
            return new Event.ReadIndex(node);
        }

        @Override
        public Rounds rounds(Node s) {
            return s.rounds();
        }
    };

    public ZabCompleteBinding() {
        // The default of MaxBatch is small, so that simulated followers need several batches.
        super(
                "zab-complete",
                Node.class,
                Event.class,
                Message.class,
                constants -> ZabHeadStart.INSTANCE.of(
                        new ZabComplete(
                                constants.nodes("Node"),
                                observers(constants),
                                constants.number("MaxBatch", 10),
                                constants.number("Window", 1),
                                large(constants)::contains,
                                UnaryOperator.identity()),
                        constants.headStart()));
    }

    private static List<Command> large(Constants constants) {
        return constants.has("Large") ? constants.elements("Large", Command.class) : List.of();
    }

    private static Set<NodeId> observers(Constants constants) {
        return constants.has("Observer") ? constants.nodes("Observer") : Set.of();
    }

    @Override
    public Optional<ChannelRules<Node, Message>> connections() {
        return Optional.of(new ChannelRules<>(
                Message.CEpoch.class,
                Message.NewEpoch.class,
                Set.of("Restart", "Replace"),
                Optional.of(new ChannelRules.Alone<>("phase", Node::phase, ELECTION))));
    }

    @Override
    public Optional<WalkRules<Node, Event, Message>> walkRules() {
        return Optional.of(ZabCompleteWalks.rules());
    }

    @Override
    public Simulation<Node, Event, ?> simulation(Constants constants) {
        List<NodeId> candidates = constants.nodes().stream()
                .filter(node -> !observers(constants).contains(node))
                .toList();
        ZabCompleteGhost initial = ZabCompleteGhost.initial(constants.headStart());
        return simulated(() -> new OracleTiming(candidates))
                .serving(new ClientService.Log<>(
                        s -> ClientService.view(
                                s.history().snapshot().state(),
                                s.history().transactions(),
                                initial.log().count(s.lastCommitted()),
                                Transaction::command),
                        Optional.of(READS),
                        Optional.of(new ClientService.Syncs<>(
                                Node::leader,
                                (node, s) -> leads(node, s)
                                        ? OptionalLong.of(
                                                initial.log().count(s.history().length()))
                                        : OptionalLong.empty()))))
                .ghost(initial, ZabCompleteGhost::after)
                .replacing(Event.Replace.class, (node, others, ghost) -> replacement(node, others))
                .step(
                        "SnapshotsDelivered",
                        (before, event, after) -> after.history().snapshot().lastIndex() <= after.lastCommitted())
                .step(
                        "TypeOK",
                        (before, event, after) ->
                                after.lastCommitted() <= after.history().length())
                .step("SnapshotsKept", ZabCompleteProperties::snapshotsKept)
                .step(
                        "EpochsMonotonic",
                        (before, event, after) -> after.acceptedEpoch() >= before.acceptedEpoch()
                                && after.currentEpoch() >= before.currentEpoch())
                .step(
                        "LastCommittedMonotonic",
                        (before, event, after) -> after.lastCommitted() >= before.lastCommitted()
                                || event instanceof Event.Restart
                                || event instanceof Event.LoseTail)
                .invariant("SnapshotsDelivered", ZabCompleteProperties::snapshotsDelivered)
                .invariant(
                        "ReadsLinearizable",
                        m -> LOG.readsLinearizable(READS, m.ghostBefore().log(), m))
                .checking(List.of(new Property<>(ZabCompleteProperties.NAMES, false, ZabCompleteProperties::broken)))
                .checking(
                        constants.isTrue(Constants.ALL_PROPERTIES)
                                ? ZabCauses.properties(Sets.difference(constants.nodes("Node"), observers(constants)))
                                : List.of())
                .counting(
                        "leaders established",
                        (before, event, after) -> leads(event.node(), after) && before.phase() != BROADCAST)
                .counting(
                        "leaders that gave up",
                        (before, event, after) ->
                                leads(event.node(), before) && !after.leader().equals(before.leader()))
                .counting(
                        "histories cut",
                        (before, event, after) ->
                                after.history().length() < before.history().length())
                .counting("reads confirmed", (before, event, after) -> after.confirmed() > before.confirmed())
                .counting("histories compacted", (before, event, after) -> event instanceof Event.Compact)
                .counting(
                        "snapshots got",
                        (before, event, after) -> event instanceof Event.Receive receive
                                && receive.message() instanceof Message.Snap snap
                                && snap.snapshot().lastIndex()
                                        > before.history().length());
    }

    /** A server loses its disk only if two or more others exist, and none is recovering. The spec's KnowsEpochs. */
    private static Optional<Event> replacement(NodeId node, List<Node> others) {
        return others.size() < 2 || others.stream().anyMatch(Node::replaced)
                ? Optional.empty()
                : Optional.of(new Event.Replace(
                        node,
                        others.stream().mapToLong(Node::acceptedEpoch).max().getAsLong()));
    }

    /** Whether a node is an established leader. */
    private static boolean leads(NodeId node, Node s) {
        return s.phase() == BROADCAST && s.leader().equals(Optional.of(node));
    }
}
