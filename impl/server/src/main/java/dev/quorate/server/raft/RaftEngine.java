package dev.quorate.server.raft;

import dev.quorate.core.Command;
import dev.quorate.core.HeadStart;
import dev.quorate.core.LinearizableReads;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Timing;
import dev.quorate.raft.complete.Configuration.Membership;
import dev.quorate.raft.complete.Entry;
import dev.quorate.raft.complete.Event;
import dev.quorate.raft.complete.Log;
import dev.quorate.raft.complete.Message;
import dev.quorate.raft.complete.Message.AppendEntriesReply;
import dev.quorate.raft.complete.Node;
import dev.quorate.raft.complete.RaftComplete;
import dev.quorate.raft.complete.RaftHeadStart;
import dev.quorate.raft.complete.RaftReads;
import dev.quorate.raft.complete.RaftTiming;
import dev.quorate.raft.complete.Role;
import dev.quorate.server.replica.Configuration;
import dev.quorate.server.replica.Engine;
import dev.quorate.server.replica.ProtocolCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Runs Raft in a replica. */
public final class RaftEngine implements Engine<Node, Event, Message> {
    /** Maximum number of entries that a leader sends ahead of the first reply. */
    static final int WINDOW = 4096;

    private final int maxBatch;
    private final int window;
    private final RaftComplete raft;
    private final RaftTiming timing;
    private final RaftCodec codec;

    /**
     * Creates an engine with default limits.
     *
     * @param initialVoters the nodes that the cluster starts with
     * @param condense replaces a list of commands by a shorter one that leads to the same state
     */
    public RaftEngine(Set<NodeId> initialVoters, UnaryOperator<List<Command>> condense) {
        this(initialVoters, MAX_BATCH, WINDOW, condense);
    }

    /**
     * Creates an engine with other limits.
     *
     * @param maxBatch maximum number of entries in a message
     * @param window maximum number of entries that a leader sends ahead of the first reply
     */
    public RaftEngine(Set<NodeId> initialVoters, int maxBatch, int window, UnaryOperator<List<Command>> condense) {
        this.maxBatch = maxBatch;
        this.window = window;
        raft = new RaftComplete(initialVoters, maxBatch, window, condense);
        timing = new RaftTiming(window);
        codec = new RaftCodec();
    }

    @Override
    public String name() {
        return "raft";
    }

    @Override
    public String spec() {
        return "raft-complete";
    }

    @Override
    public Map<String, Integer> constants() {
        return Map.of("MaxBatch", maxBatch, "Window", window);
    }

    @Override
    public Protocol<Node, Event, Message> protocol() {
        return raft;
    }

    @Override
    public Timing<Node, Event> timing() {
        return timing;
    }

    @Override
    public LinearizableReads<Node, Event> reads() {
        return RaftReads.INSTANCE;
    }

    @Override
    public HeadStart<Node, Event> headStart() {
        return RaftHeadStart.INSTANCE;
    }

    @Override
    public ProtocolCodec<Node, Event, Message> codec() {
        return codec;
    }

    @Override
    public Event request(NodeId node, Command command) {
        return new Event.ClientRequest(node, command);
    }

    @Override
    public Event receive(NodeId node, Message message) {
        return new Event.Receive(node, message);
    }

    @Override
    public Event compact(NodeId node, long index) {
        return new Event.Compact(node, index);
    }

    @Override
    public Event restart(NodeId node) {
        return new Event.Restart(node);
    }

    @Override
    public Optional<Event> transfer(NodeId node, NodeId peer) {
        return Optional.of(new Event.TransferLeadership(node, peer));
    }

    @Override
    public Optional<Configuration> configuration(Node state) {
        Log log = state.log();
        var now = log.configurationAt(log.lastIndex());
        return Optional.of(new Configuration(
                now.voters(), now.learners(), log.lastChange(log.lastIndex()) <= state.commitIndex()));
    }

    @Override
    public Optional<Event> configure(NodeId node, NodeId member, Configuration.Role role) {
        return Optional.of(new Event.ChangeMembership(node, member, Membership.valueOf(role.name())));
    }

    @Override
    public Event replace(NodeId node, long term) {
        return new Event.Replace(node, term);
    }

    @Override
    public Optional<String> warning(Node before, Event event, Node after) {
        if (!(event instanceof Event.Receive receive && receive.message() instanceof AppendEntriesReply reply)) {
            return Optional.empty();
        }
        Long acknowledged = before.leading().matchIndex().get(reply.from());
        Long left = after.leading().matchIndex().get(reply.from());
        return acknowledged == null || left == null || left >= acknowledged
                ? Optional.empty()
                : Optional.of("server " + reply.from() + " has lost the end of its log: it had acknowledged index "
                        + acknowledged + ", and now ends at " + left + "; sending the rest again");
    }

    @Override
    public Set<NodeId> to(Message message) {
        return Set.of(message.to());
    }

    @Override
    public Optional<NodeId> leader(NodeId node, Node state) {
        return state.role() == Role.LEADER ? Optional.of(node) : state.leader();
    }

    @Override
    public long term(Node state) {
        return state.currentTerm();
    }

    @Override
    public long lastIndex(Node state) {
        return state.log().lastIndex();
    }

    @Override
    public long commitIndex(Node state) {
        return state.commitIndex();
    }

    @Override
    public long snapshotIndex(Node state) {
        return state.log().snapshot().lastIndex();
    }

    @Override
    public List<Command> snapshot(Node state) {
        return state.log().snapshot().state();
    }

    @Override
    public Optional<Command> command(Node state, long index) {
        return state.log().entryAt(index) instanceof Entry.Client client
                ? Optional.of(client.command())
                : Optional.empty();
    }
}
