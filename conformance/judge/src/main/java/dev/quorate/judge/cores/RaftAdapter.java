package dev.quorate.judge.cores;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog;
import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Host;
import dev.quorate.judge.adapter.RaftFacts;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.raft.Event;
import dev.quorate.raft.Message;
import dev.quorate.raft.Node;
import dev.quorate.raft.Raft;
import dev.quorate.raft.Role;
import dev.quorate.suite.raft.RaftTiming;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The textbook {@link Raft}, with the timers of the paper. Its only feature is restarts. */
final class RaftAdapter extends CoreAdapter<Node, Event, Message> {
    private static final long TICK = 50_000;

    RaftAdapter(Host host) {
        super(
                host,
                new Raft(names(host.voters())),
                new TextbookLog(),
                new RaftTiming(List.copyOf(names(host.voters()))),
                TICK);
    }

    @Override
    void store(Node before, Node after) {
        if (before.currentTerm() != after.currentTerm() || !before.votedFor().equals(after.votedFor())) {
            host.stored(new RaftFacts.StoreTerm(
                    after.currentTerm(),
                    after.votedFor().map(CoreAdapter::number).orElse(0)));
        }
        if (!before.log().equals(after.log())) {
            int same = 0;
            while (same < Math.min(before.log().size(), after.log().size())
                    && before.log().get(same).equals(after.log().get(same))) {
                same++;
            }
            host.stored(new RaftFacts.StoreLog(
                    same + 1, entries(after.log().subList(same, after.log().size()))));
        }
    }

    @Override
    Summary summary(Message message) {
        return switch (message) {
            case Message.AppendEntries m ->
                new RaftFacts.AppendEntries(
                        m.term(), m.prevLogIndex(), m.prevLogTerm(), entries(m.entries()), m.leaderCommit());
            case Message.AppendEntriesReply m ->
                m.success()
                        ? new RaftFacts.Ack(m.term(), m.matchIndex())
                        : new Summary.Other("RefuseEntries term " + m.term());
            case Message.RequestVote m -> new RaftFacts.RequestVote(m.term(), m.lastLogIndex(), m.lastLogTerm());
            case Message.RequestVoteReply m ->
                m.granted()
                        ? new RaftFacts.Vote(message.term())
                        : new Summary.Other("RefuseVote term " + message.term());
        };
    }

    private static List<Entry> entries(List<dev.quorate.raft.Entry> entries) {
        return entries.stream()
                .map(entry -> Entry.of(entry.term(), entry.command().name()))
                .toList();
    }

    /** The part of a replicated log that the textbook has. */
    private record TextbookLog() implements ReplicatedLog<Node, Event, Message> {
        @Override
        public Event submit(NodeId node, Command command) {
            return new Event.ClientRequest(node, command);
        }

        @Override
        public Event receive(NodeId node, Message message) {
            return new Event.Receive(node, message);
        }

        @Override
        public Event restart(NodeId node) {
            return new Event.Restart(node);
        }

        @Override
        public Event read(NodeId node) {
            throw new UnsupportedOperationException("the textbook has no reads");
        }

        @Override
        public Event compact(NodeId node, long index) {
            throw new UnsupportedOperationException("the textbook has no snapshots");
        }

        @Override
        public Status status(NodeId node, Node s) {
            Optional<NodeId> leader = s.role() == Role.LEADER ? Optional.of(node) : Optional.empty();
            return new Status(
                    s.currentTerm(), leader, 0, s.commitIndex(), s.log().size(), false);
        }

        @Override
        public Optional<Command> command(Node s, long index) {
            return Optional.of(s.log().get((int) index - 1).command());
        }

        @Override
        public List<Command> snapshot(Node s) {
            return List.of();
        }

        @Override
        public Rounds rounds(Node s) {
            return Rounds.NONE;
        }

        @Override
        public Set<NodeId> receivers(Message message) {
            return Set.of(message.to());
        }
    }
}
