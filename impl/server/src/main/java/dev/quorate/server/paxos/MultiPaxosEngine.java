package dev.quorate.server.paxos;

import dev.quorate.core.Command;
import dev.quorate.core.HeadStart;
import dev.quorate.core.LinearizableReads;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Timing;
import dev.quorate.paxos.Ballots;
import dev.quorate.paxos.complete.Event;
import dev.quorate.paxos.complete.Message;
import dev.quorate.paxos.complete.MultiPaxosComplete;
import dev.quorate.paxos.complete.MultiPaxosHeadStart;
import dev.quorate.paxos.complete.MultiPaxosReads;
import dev.quorate.paxos.complete.MultiPaxosTiming;
import dev.quorate.paxos.complete.Node;
import dev.quorate.paxos.complete.Role;
import dev.quorate.server.replica.Engine;
import dev.quorate.server.replica.ProtocolCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Runs Multi-Paxos in a replica. Each replica needs its own engine, because the engine remembers what the node has
 * proposed.
 */
public final class MultiPaxosEngine implements Engine<Node, Event, Message> {
    private final int window;
    private final MultiPaxosComplete paxos;
    private final Ballots ballots;
    private final MultiPaxosHeadStart headStart;
    private final MultiPaxosTiming timing;
    private final MultiPaxosCodec codec;

    /**
     * Creates an engine for a cluster of these nodes.
     *
     * @param condense replaces a list of commands by a shorter one that leads to the same state
     */
    public MultiPaxosEngine(Set<NodeId> nodes, UnaryOperator<List<Command>> condense) {
        this(nodes, MAX_BATCH, condense);
    }

    /**
     * Creates an engine with another limit.
     *
     * @param window maximum number of slots that a node does not know to be chosen
     */
    public MultiPaxosEngine(Set<NodeId> nodes, int window, UnaryOperator<List<Command>> condense) {
        this.window = window;
        paxos = new MultiPaxosComplete(nodes, window, condense);
        ballots = new Ballots(nodes);
        headStart = new MultiPaxosHeadStart(Set.copyOf(nodes));
        timing = new MultiPaxosTiming(nodes);
        codec = new MultiPaxosCodec();
    }

    @Override
    public String name() {
        return "multi-paxos";
    }

    @Override
    public String spec() {
        return "multi-paxos-complete";
    }

    @Override
    public Map<String, Integer> constants() {
        return Map.of("Window", window);
    }

    @Override
    public Protocol<Node, Event, Message> protocol() {
        return paxos;
    }

    @Override
    public Timing<Node, Event> timing() {
        return timing;
    }

    @Override
    public LinearizableReads<Node, Event> reads() {
        return MultiPaxosReads.INSTANCE;
    }

    @Override
    public HeadStart<Node, Event> headStart() {
        return headStart;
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
    public Event replace(NodeId node, long term) {
        return new Event.Replace(node, term + 1);
    }

    @Override
    public boolean isRecovering(Node state) {
        return state.recovering();
    }

    @Override
    public boolean hasRoom(Node leader) {
        return leader.lastSlot() < leader.commitIndex() + window;
    }

    @Override
    public Set<NodeId> to(Message message) {
        return Set.of(message.to());
    }

    /** The owner of the promised ballot leads, or is trying to. */
    @Override
    public Optional<NodeId> leader(NodeId node, Node state) {
        if (state.ballot() == 0 || state.role() == Role.CANDIDATE) {
            return Optional.empty();
        }
        NodeId owner = ballots.owner(state.ballot());
        return owner.equals(node) && state.role() != Role.LEADER ? Optional.empty() : Optional.of(owner);
    }

    @Override
    public long term(Node state) {
        return state.ballot();
    }

    @Override
    public long lastIndex(Node state) {
        return state.lastSlot();
    }

    @Override
    public long commitIndex(Node state) {
        return state.commitIndex();
    }

    @Override
    public long snapshotIndex(Node state) {
        return state.snapshot().lastIndex();
    }

    @Override
    public List<Command> snapshot(Node state) {
        return state.snapshot().state();
    }

    /** Includes the command that changes nothing, because a snapshot counts it, too. */
    @Override
    public Optional<Command> command(Node state, long index) {
        return state.proposalAt(index).command();
    }
}
