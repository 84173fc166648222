package dev.quorate.suite.paxos;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.LogView;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.harness.binding.WalkRules;
import dev.quorate.paxos.multi.complete.Event;
import dev.quorate.paxos.multi.complete.Message;
import dev.quorate.paxos.multi.complete.Message.Accept;
import dev.quorate.paxos.multi.complete.MultiPaxosComplete;
import dev.quorate.paxos.multi.complete.MultiPaxosHeadStart;
import dev.quorate.paxos.multi.complete.MultiPaxosReplicatedLog;
import dev.quorate.paxos.multi.complete.Node;
import dev.quorate.paxos.multi.complete.Role;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/** {@link MultiPaxosComplete} and {@code specs/paxos/MultiPaxosComplete.tla}. */
public final class MultiPaxosCompleteBinding extends Binding<Node, Event, Message> {
    public MultiPaxosCompleteBinding() {
        super(
                "multi-paxos-complete",
                Node.class,
                Event.class,
                Message.class,
                constants ->
                        new MultiPaxosHeadStart(constants.nodes("Node")).of(code(constants), constants.headStart()));
    }

    private static MultiPaxosComplete code(Constants constants) {
        return new MultiPaxosComplete(
                constants.nodes("Node"),
                constants.number("Window", MultiPaxosComplete.WINDOW),
                windowOf(constants),
                UnaryOperator.identity());
    }

    private static ToIntFunction<Command> windowOf(Constants constants) {
        List<Command> large = constants.has("Large") ? constants.elements("Large", Command.class) : List.of();
        int window = constants.number("Window", MultiPaxosComplete.WINDOW);
        return command -> large.contains(command) ? (window + 2) / 3 : window;
    }

    /** A hole becomes the command "None". So a hole below the commit index violates a property, and does not throw. */
    private static LogView<Node, Command> log(long origin) {
        // A node with a new disk begins at slot 0 again.
        ToLongFunction<Node> skipped = s -> Math.min(origin, s.snapshot().lastIndex());
        return new LogView<>(
                Node::ballot,
                s -> s.role() == Role.LEADER,
                Node::commitIndex,
                skipped,
                s -> ClientService.view(
                        s.snapshot().state(),
                        s.log(),
                        Math.toIntExact(s.lastSlot() - skipped.applyAsLong(s)),
                        proposal -> proposal.command().orElse(new Command("None"))));
    }

    @Override
    public Optional<WalkRules<Node, Event, Message>> walkRules() {
        return Optional.of(MultiPaxosCompleteWalks.rules());
    }

    @Override
    public Simulation<Node, Event, ?> simulation(Constants constants) {
        LogView<Node, Command> log = log(constants.headStart());
        MultiPaxosReplicatedLog paxos = new MultiPaxosReplicatedLog(code(constants));
        return simulated(() -> new ClusterTiming(constants.nodes(), paxos.paxos()))
                .serving(
                        new ClientService.Log<>(s -> s.commands(s.commitIndex()), Optional.of(paxos), Optional.empty()))
                .ghost(LogView.Ghost.initial(constants.headStart()), log.next(paxos))
                .replacing(Event.Replace.class, (node, others, ghost) -> replacement(paxos, node, others))
                .step("Nontriviality", MultiPaxosCompleteProperties::nontriviality)
                .step("BallotMonotonic", (before, event, after) -> after.ballot() >= before.ballot())
                .step("AcceptedMonotonic", MultiPaxosCompleteProperties::acceptedMonotonic)
                .step("CommitIndexMonotonic", log::keepsCommitIndex)
                .invariant("OneProposalPerBallot", MultiPaxosCompleteProperties::oneProposalPerBallot)
                .invariant("ChosenStays", MultiPaxosCompleteProperties::chosenStays)
                .invariant("CompactedStays", MultiPaxosCompleteProperties::compactedStays)
                .invariant("Consistency", MultiPaxosCompleteProperties::consistency)
                .invariant("ReadsLinearizable", m -> log.readsLinearizable(paxos, m.ghostBefore(), m))
                .checking(
                        constants.isTrue(Constants.ALL_PROPERTIES)
                                ? MultiPaxosCauses.properties(windowOf(constants))
                                : List.of())
                .counting(
                        "elections won with gaps to fill",
                        (before, event, after) -> log.wins(before, event, after) && fillsAGap(before, after))
                .counting("elections won", log::wins)
                .counting("leaders deposed", log::isDeposed)
                .counting(
                        "proposals overwritten",
                        (before, event, after) -> event instanceof Event.Receive receive
                                && receive.message() instanceof Accept accept
                                && overwrites(before, accept))
                .counting(
                        "snapshots taken by candidates",
                        (before, event, after) ->
                                before.role() == Role.CANDIDATE && takesSnapshot(before, event, after))
                .counting("snapshots taken", MultiPaxosCompleteBinding::takesSnapshot)
                .counting(
                        "rounds of reads confirmed",
                        (before, event, after) ->
                                after.reading().confirmed() > before.reading().confirmed())
                .counting("compactions", (before, event, after) -> event instanceof Event.Compact)
                // The spec's AllCatchUp.
                .until(states ->
                        states.stream().mapToLong(Node::commitIndex).distinct().count() == 1);
    }

    /** A node loses its disk only if two or more others exist, and none is recovering. The spec's KnowsBallots. */
    private static Optional<Event> replacement(MultiPaxosReplicatedLog paxos, NodeId node, List<Node> others) {
        return others.size() < 2 || others.stream().anyMatch(Node::recovering)
                ? Optional.empty()
                : Optional.of(paxos.replace(
                        node, others.stream().mapToLong(Node::ballot).max().getAsLong()));
    }

    private static boolean takesSnapshot(Node before, Event event, Node after) {
        return event instanceof Event.Receive && !after.snapshot().equals(before.snapshot());
    }

    private static boolean fillsAGap(Node before, Node after) {
        Optional<Command> gap = Optional.of(MultiPaxosComplete.NO_OP);
        return LongStream.rangeClosed(before.commitIndex() + 1, after.lastSlot())
                .anyMatch(slot -> after.proposalAt(slot).command().equals(gap)
                        && !before.proposalAt(slot).command().equals(gap));
    }

    /** Whether a node had accepted another command for the slot. */
    private static boolean overwrites(Node before, Accept accept) {
        Optional<Command> command = before.proposalAt(accept.slot()).command();
        return accept.ballot() >= before.ballot()
                && command.isPresent()
                && !command.get().equals(accept.command());
    }
}
