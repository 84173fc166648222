package dev.quorate.suite.raft;

import static dev.quorate.raft.complete.Role.LEADER;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.ClusterStep;
import dev.quorate.harness.binding.LogView.Committed;
import dev.quorate.harness.binding.LogView.Ghost;
import dev.quorate.raft.complete.Configuration;
import dev.quorate.raft.complete.Entry;
import dev.quorate.raft.complete.Event;
import dev.quorate.raft.complete.Message.AppendEntriesReply;
import dev.quorate.raft.complete.Message.PreVote;
import dev.quorate.raft.complete.Message.RequestVote;
import dev.quorate.raft.complete.Message.TimeoutNow;
import dev.quorate.raft.complete.Node;
import dev.quorate.raft.complete.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The safety properties that {@code RaftComplete.tla} adds to those of Raft. */
final class RaftCompleteProperties {
    private RaftCompleteProperties() {}

    /** A new snapshot has the state after the entries that were committed. */
    static boolean snapshotsAreCommitted(ClusterStep<Node, Event, Ghost<Entry>> m, Configuration initial) {
        Snapshot snapshot = m.after().log().snapshot();
        if (snapshot.equals(m.before().log().snapshot())) {
            return true;
        }
        List<Command> commands = new ArrayList<>();
        Configuration configuration = initial;
        long lastTerm = snapshot.lastIndex() == 0 ? 0 : m.ghost().origin();
        for (Committed<Entry> each : m.ghost().committed().first(m.ghost().count(snapshot.lastIndex()))) {
            lastTerm = each.entry().term();
            if (each.entry() instanceof Entry.Client client) {
                commands.add(client.command());
            } else if (each.entry() instanceof Entry.Change change) {
                configuration = change.configuration();
            }
        }
        return snapshot.equals(new Snapshot(snapshot.lastIndex(), lastTerm, commands, configuration));
    }

    /** A follower has all entries that its leader counts as stored there. */
    static boolean matchedIsHeld(ClusterStep<Node, Event, ?> m) {
        for (Node s : m.nodes()) {
            for (int p = 0; p < m.nodes().size() && s.role() == LEADER; p++) {
                Node other = m.nodes().get(p);
                Long match = s.leading().matchIndex().get(m.names().get(p));
                if (match != null
                        && other.currentTerm() == s.currentTerm()
                        && other.log().lastIndex() < match) {
                    return false;
                }
            }
        }
        return true;
    }

    /** A leader does not forget what a follower holds, unless the follower refuses what comes next. */
    @SuppressWarnings("ReferenceEquality")
    static boolean matchIndexMonotonic(Node before, Event event, Node after) {
        Map<NodeId, Long> now = after.leading().matchIndex();
        boolean isRefusal = event instanceof Event.Receive receive
                && receive.message() instanceof AppendEntriesReply reply
                && !reply.success();
        return isRefusal
                || before.role() != LEADER
                || after.currentTerm() != before.currentTerm()
                || before.leading().matchIndex() == now
                || before.leading().matchIndex().entrySet().stream()
                        .allMatch(each -> now.getOrDefault(each.getKey(), Long.MAX_VALUE) >= each.getValue());
    }

    /** No member has answered a round that has not begun. */
    static boolean answersFollowRounds(Node s) {
        return s.leading().acked().values().stream()
                .allMatch(round -> round <= s.leading().round());
    }

    /** A follower only leaves its leader for a later term if a leader wants this. */
    static boolean contactIsKept(Node before, Event event, Node after) {
        return !(event instanceof Event.Receive receive)
                || before.role() == LEADER
                || before.leader().isEmpty()
                || after.leader().isPresent()
                || receive.message() instanceof TimeoutNow
                || (receive.message() instanceof RequestVote request && request.transfer());
    }

    /** A removed node ceases to lead when its removal is committed. */
    static boolean leadersAreVoters(Node s, NodeId n) {
        long last = s.log().lastIndex();
        return s.role() != LEADER
                || s.log().configurationAt(last).voters().contains(n)
                || s.log().lastChange(last) > s.commitIndex();
    }

    /** A node that answers a pre-vote does not change. */
    static boolean grantsBindNobody(Node before, Event event, Node after) {
        return !(event instanceof Event.Receive receive && receive.message() instanceof PreVote)
                || after.equals(before);
    }

    /** A candidate deposes a leader only if that leader has asked it to stand. */
    static boolean candidatesDeposeNobody(Node before, Event event, Node after) {
        return !(event instanceof Event.Receive receive
                        && receive.message() instanceof RequestVote request
                        && !request.transfer()
                        && before.role() == LEADER)
                || after.role() == LEADER;
    }

    /** At most {@code window} entries are on their way to a follower that has answered. */
    static boolean flowControl(Node s, int window) {
        return s.leading().matchIndex().entrySet().stream()
                .filter(each -> each.getValue() > s.log().snapshot().lastIndex())
                .allMatch(each ->
                        // A leader with a bug may lack the value.
                        s.leading().nextIndex().getOrDefault(each.getKey(), Long.MAX_VALUE) - each.getValue() - 1
                                <= window);
    }
}
