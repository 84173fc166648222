package dev.quorate.suite.raft;

import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.LogView;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.harness.binding.WalkRules;
import dev.quorate.raft.Entry;
import dev.quorate.raft.Event;
import dev.quorate.raft.Message;
import dev.quorate.raft.Node;
import dev.quorate.raft.Raft;
import dev.quorate.raft.Role;
import java.util.List;
import java.util.Optional;

/** {@link Raft} and {@code specs/raft/Raft.tla}. */
public final class RaftBinding extends Binding<Node, Event, Message> {
    private static final LogView<Node, Entry> LOG =
            new LogView<>(Node::currentTerm, s -> s.role() == Role.LEADER, Node::commitIndex, s -> 0, Node::log);

    public RaftBinding() {
        super("raft", Node.class, Event.class, Message.class, constants -> new Raft(constants.nodes("Node")));
    }

    @Override
    public Optional<WalkRules<Node, Event, Message>> walkRules() {
        return Optional.of(new WalkRules<Node, Event, Message>()
                .always(2, WalkRules.alone(Event.Timeout::new))
                .always(25, WalkRules.withPeer(Event.SendAppendEntries::new))
                .sometimes(1, WalkRules.alone(Event.Restart::new)));
    }

    @Override
    public Simulation<Node, Event, ?> simulation(Constants constants) {
        return simulated(() -> new RaftTiming(constants.nodes()))
                .serving(new ClientService.Log<>(
                        s -> ClientService.view(List.of(), s.log(), s.commitIndex(), Entry::command)))
                .ghost(LogView.Ghost.initial(), LOG.next())
                .checking(LOG.raftProperties(Entry::term))
                .counting("elections won", LOG::wins)
                .counting("leaders deposed", LOG::isDeposed)
                .counting("logs truncated", LOG::isTruncated);
    }
}
