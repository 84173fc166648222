package dev.quorate.server.protocols;

import dev.quorate.core.NodeId;
import dev.quorate.raft.complete.Configuration.Membership;
import dev.quorate.raft.complete.Event;
import dev.quorate.raft.complete.Log;
import dev.quorate.raft.complete.Message.AppendEntriesReply;
import dev.quorate.raft.complete.Node;
import dev.quorate.server.replica.OperatorFeatures;
import dev.quorate.server.turns.Configuration;
import java.util.Optional;

/** Raft can transfer its leadership and change its members, and notices a follower that has lost entries. */
public final class RaftFeatures implements OperatorFeatures<Node, Event> {
    @Override
    public Optional<Event> transfer(NodeId node, NodeId peer) {
        return Optional.of(new Event.TransferLeadership(node, peer));
    }

    @Override
    public Optional<Event> configure(NodeId node, NodeId member, Configuration.Role role) {
        return Optional.of(new Event.ChangeMembership(node, member, Membership.valueOf(role.name())));
    }

    @Override
    public Optional<Configuration> configuration(Node state) {
        Log log = state.log();
        var now = log.configurationAt(log.lastIndex());
        return Optional.of(new Configuration(
                now.voters(), now.learners(), log.lastChange(log.lastIndex()) <= state.commitIndex()));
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
}
