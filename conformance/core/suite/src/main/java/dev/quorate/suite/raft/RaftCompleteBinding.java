package dev.quorate.suite.raft;

import dev.quorate.core.Command;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.LogView;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.harness.binding.WalkRules;
import dev.quorate.raft.complete.ByteLimits;
import dev.quorate.raft.complete.Configuration;
import dev.quorate.raft.complete.Entry;
import dev.quorate.raft.complete.Event;
import dev.quorate.raft.complete.Message;
import dev.quorate.raft.complete.Node;
import dev.quorate.raft.complete.RaftComplete;
import dev.quorate.raft.complete.RaftHeadStart;
import dev.quorate.raft.complete.RaftReplicatedLog;
import dev.quorate.raft.complete.Role;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** {@link RaftComplete} and {@code specs/raft/RaftComplete.tla}. */
public final class RaftCompleteBinding extends Binding<Node, Event, Message> {
    private static final RaftReplicatedLog RAFT = new RaftReplicatedLog();
    private static final LogView<Node, Entry> LOG = new LogView<>(
            Node::currentTerm,
            s -> s.role() == Role.LEADER,
            Node::commitIndex,
            s -> s.log().snapshot().lastIndex(),
            s -> s.log().entries());

    public RaftCompleteBinding() {
        super(
                "raft-complete",
                Node.class,
                Event.class,
                Message.class,
                constants -> RaftHeadStart.INSTANCE.of(code(constants), constants.headStart()));
    }

    /** Where a model says nothing else, the limits are those of {@code TraceRaftComplete.cfg}. */
    private static RaftComplete code(Constants constants) {
        return new RaftComplete(
                constants.role("InitialVoters"),
                constants.number("MaxBatch", 8),
                window(constants),
                bytes(constants),
                UnaryOperator.identity());
    }

    private static ByteLimits bytes(Constants constants) {
        List<Command> large = constants.has("Large") ? constants.elements("Large", Command.class) : List.of();
        return new ByteLimits(command -> large.contains(command) ? 1 : 0, 1, 2);
    }

    private static int window(Constants constants) {
        return constants.number("Window", 32);
    }

    @Override
    public Optional<WalkRules<Node, Event, Message>> walkRules() {
        return Optional.of(RaftCompleteWalks.rules());
    }

    @Override
    public Simulation<Node, Event, ?> simulation(Constants constants) {
        Configuration initial = new Configuration(constants.role("InitialVoters"), Set.of());
        return simulated(() -> new RaftCompleteTiming(code(constants), constants.nodes(), window(constants)))
                .serving(new ClientService.Log<>(
                        s -> s.log().stateAt(s.commitIndex()), Optional.of(RAFT), Optional.empty()))
                .ghost(
                        LogView.Ghost.initial(constants.headStart()),
                        constants.isTrue("Leases") ? RaftLeases.hearing(LOG.next(RAFT)) : LOG.next(RAFT))
                .checking(constants.isTrue("Leases") ? RaftLeases.properties() : List.of())
                .step("GrantsBindNobody", RaftCompleteProperties::grantsBindNobody)
                .step("CandidatesDeposeNobody", RaftCompleteProperties::candidatesDeposeNobody)
                .step("MatchIndexMonotonic", RaftCompleteProperties::matchIndexMonotonic)
                .step("ContactIsKept", RaftCompleteProperties::contactIsKept)
                .checking(LOG.raftProperties(Entry::term))
                .invariant("StateMachineSafety", m -> RaftCompleteProperties.snapshotsAreCommitted(m, initial))
                .invariant("MatchedIsHeld", RaftCompleteProperties::matchedIsHeld)
                .invariant("FlowControl", m -> RaftCompleteProperties.flowControl(m.after(), window(constants)))
                .invariant("LeadersAreVoters", m -> RaftCompleteProperties.leadersAreVoters(m.after(), m.node()))
                .invariant("AnswersFollowRounds", m -> RaftCompleteProperties.answersFollowRounds(m.after()))
                .invariant("ReadsLinearizable", m -> LOG.readsLinearizable(RAFT, m.ghostBefore(), m))
                .checking(
                        constants.isTrue(Constants.ALL_PROPERTIES)
                                ? RaftCauses.properties(code(constants), window(constants), bytes(constants))
                                : List.of())
                .counting("elections won", LOG::wins)
                .counting("leaders deposed", LOG::isDeposed)
                .counting(
                        "snapshots installed",
                        (before, event, after) -> event instanceof Event.Receive
                                && after.log().snapshot().lastIndex()
                                        > before.log().snapshot().lastIndex())
                .counting("logs truncated", LOG::isTruncated);
    }
}
