package dev.quorate.raft.complete;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** {@link RaftComplete} as a runtime sees it. */
public record RaftReplicatedLog() implements ReplicatedLog<Node, Event, Message> {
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
    public Status status(NodeId node, Node s) {
        Optional<NodeId> leader = s.role() == Role.LEADER ? Optional.of(node) : s.leader();
        Log log = s.log();
        return new Status(s.currentTerm(), leader, log.snapshot().lastIndex(), s.commitIndex(), log.lastIndex(), false);
    }

    /** A leader that has restarted does not know which entries of earlier terms are committed. */
    @Override
    public long catchUpIndex(NodeId node, Node s) {
        long last = s.log().lastIndex();
        return s.log().termAt(last) < s.currentTerm() ? last : s.commitIndex();
    }

    @Override
    public Optional<Command> command(Node s, long index) {
        return s.log().entryAt(index) instanceof Entry.Client client ? Optional.of(client.command()) : Optional.empty();
    }

    @Override
    public List<Command> snapshot(Node s) {
        return s.log().snapshot().state();
    }

    @Override
    public Rounds rounds(Node s) {
        return s.role() == Role.LEADER
                ? new Rounds(s.currentTerm(), s.leading().round(), s.leading().confirmed())
                : Rounds.NONE;
    }

    @Override
    public boolean holdsLease(Node s) {
        return s.holdsLease();
    }

    @Override
    public Set<NodeId> receivers(Message message) {
        return Set.of(message.to());
    }
}
