package dev.quorate.paxos.multi.complete;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** {@link MultiPaxosComplete} as a runtime sees it. */
public record MultiPaxosReplicatedLog(MultiPaxosComplete paxos) implements ReplicatedLog<Node, Event, Message> {
    @Override
    public Event submit(NodeId node, Command command) {
        return new Event.ClientRequest(node, command);
    }

    @Override
    public Event read(NodeId node) {
        return new Event.ReadIndex(node);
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
    public Status status(NodeId node, Node s) {
        return new Status(
                s.ballot(), leader(node, s), s.snapshot().lastIndex(), s.commitIndex(), s.lastSlot(), s.recovering());
    }

    /** The owner of the promised ballot leads, or is trying to. */
    private Optional<NodeId> leader(NodeId node, Node s) {
        if (s.ballot() == 0 || s.role() == Role.PRE_CANDIDATE || s.role() == Role.CANDIDATE) {
            return Optional.empty();
        }
        NodeId owner = paxos.ballots.owner(s.ballot());
        return owner.equals(node) && s.role() != Role.LEADER ? Optional.empty() : Optional.of(owner);
    }

    /** Includes the command that changes nothing, because a snapshot counts it, too. */
    @Override
    public Optional<Command> command(Node s, long index) {
        return s.proposalAt(index).command();
    }

    @Override
    public List<Command> snapshot(Node s) {
        return s.snapshot().state();
    }

    @Override
    public boolean hasRoom(Node leader, Command command) {
        return paxos.fits(leader.commitIndex(), leader.lastSlot() + 1, command);
    }

    @Override
    public Rounds rounds(Node s) {
        return s.role() == Role.LEADER
                ? new Rounds(s.ballot(), s.reading().round(), s.reading().confirmed())
                : Rounds.NONE;
    }

    @Override
    public Set<NodeId> receivers(Message message) {
        return Set.of(message.to());
    }
}
