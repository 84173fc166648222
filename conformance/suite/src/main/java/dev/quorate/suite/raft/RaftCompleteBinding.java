package dev.quorate.suite.raft;

import dev.quorate.conformance.binding.Binding;
import dev.quorate.conformance.binding.ClientService;
import dev.quorate.conformance.binding.Constants;
import dev.quorate.conformance.binding.LogView;
import dev.quorate.conformance.binding.Simulation;
import dev.quorate.core.NodeId;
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
        return new RaftComplete(constants.role("InitialVoters"), constants.number("MaxBatch", 8), window(constants));
    }

    private static int window(Constants constants) {
        return constants.number("Window", 32);
    }

    @Override
    public Simulation<Node, Event, ?> simulation(Constants constants) {
        Configuration initial = new Configuration(constants.role("InitialVoters"), Set.of());
        return simulated(() -> new RaftCompleteTiming(code(constants), constants.nodes(), window(constants)))
                .serving(new ClientService.Log<>(
                        s -> s.log().stateAt(s.commitIndex()), Optional.of(RAFT), Optional.empty()))
                .ghost(LogView.Ghost.initial(constants.headStart()), LOG.next(RAFT))
                .replacing(Event.Replace.class, (node, others, ghost) -> replacement(node, others, ghost, initial))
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
                .counting("elections won", LOG::wins)
                .counting("leaders deposed", LOG::isDeposed)
                .counting(
                        "snapshots installed",
                        (before, event, after) -> event instanceof Event.Receive
                                && after.log().snapshot().lastIndex()
                                        > before.log().snapshot().lastIndex())
                .counting("logs truncated", LOG::isTruncated);
    }

    /** A node can be replaced once the cluster has removed it, and no leader adds it again. The spec's IsRemoved. */
    private static Optional<Event> replacement(
            NodeId node, List<Node> others, LogView.Ghost<Entry> ghost, Configuration initial) {
        Configuration now = initial;
        int removal = 0;
        for (int index = 1; index <= ghost.committed().size(); index++) {
            if (ghost.committed().get(index - 1).entry() instanceof Entry.Change change) {
                removal = now.members().contains(node) ? index : removal;
                now = change.configuration();
            }
        }
        long since = removal == 0 ? 0 : ghost.committed().get(removal - 1).by();
        boolean isAddedAgain = others.stream()
                .anyMatch(other -> other.role() == Role.LEADER
                        && other.currentTerm() >= since
                        && other.log()
                                .configurationAt(other.log().lastIndex())
                                .members()
                                .contains(node));
        return now.members().contains(node) || isAddedAgain || couldElectStale(node, others, ghost, removal)
                ? Optional.empty()
                : Optional.of(RAFT.replace(
                        node, others.stream().mapToLong(Node::currentTerm).max().getAsLong()));
    }

    /** The spec's CouldElectStale. The states have no names, so any stale node counts as a voter of the candidate. */
    private static boolean couldElectStale(NodeId node, List<Node> others, LogView.Ghost<Entry> ghost, int removal) {
        long term =
                removal == 0 ? 0 : ghost.committed().get(removal - 1).entry().term();
        List<Set<NodeId>> stale = others.stream()
                .map(Node::log)
                .filter(log -> !log.agrees(removal, term))
                .map(log -> log.configurationAt(log.lastIndex()).voters())
                .toList();
        return stale.stream().anyMatch(voters -> 2 * (stale.size() + (voters.contains(node) ? 1 : 0)) > voters.size());
    }
}
