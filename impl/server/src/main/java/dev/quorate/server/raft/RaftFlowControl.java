package dev.quorate.server.raft;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.raft.complete.Entry;
import dev.quorate.raft.complete.Event;
import dev.quorate.raft.complete.Node;
import dev.quorate.raft.complete.RaftTiming;
import java.util.List;
import java.util.Set;

/**
 * Raft's timers, for a leader that must not fill the memory of its followers. It sends new entries only to those that
 * can use them and have acknowledged most of the earlier ones. Heartbeats are not affected.
 */
final class RaftFlowControl implements Timing<Node, Event> {
    /** Maximum length of the unacknowledged entries before another batch is sent. */
    private static final int IN_FLIGHT_CHARACTERS = 8 << 20;

    private final RaftTiming timing;

    /** The members that are fetching the leader's snapshot. They cannot use the entries after it yet. */
    private Set<NodeId> fetching = Set.of();

    RaftFlowControl(RaftTiming timing) {
        this.timing = timing;
    }

    @Override
    public int timers() {
        return timing.timers();
    }

    @Override
    public void started(Timers timers) {
        timing.started(timers);
    }

    @Override
    public void stepped(Node before, Event event, Node after, Timers timers) {
        timing.stepped(before, event, after, timers);
        if (event instanceof Event.SendAppendEntries send && timing.isToBeSent(after, send.peer())) {
            timers.start(RaftTiming.SEND, 0, 0);
        }
    }

    @Override
    public void ended(int timer, Timers timers) {
        timing.ended(timer, timers);
    }

    @Override
    public void fetching(NodeId node, Node state, Set<NodeId> others, Timers timers) {
        fetching = others;
    }

    @Override
    public List<Event> due(NodeId node, int timer, Node state) {
        List<Event> events = timing.due(node, timer, state);
        return timer == RaftTiming.SEND
                ? events.stream()
                        .filter(event -> event instanceof Event.SendAppendEntries send && mayTake(send.peer(), state))
                        .toList()
                : events;
    }

    private boolean mayTake(NodeId p, Node leader) {
        if (fetching.contains(p)) {
            return false;
        }
        int characters = 0;
        long index = Math.max(
                leader.leading().matchIndex().get(p), leader.log().snapshot().lastIndex());
        while (++index < leader.leading().nextIndex().get(p) && characters < IN_FLIGHT_CHARACTERS) {
            characters += leader.log().entryAt(index) instanceof Entry.Client client
                    ? client.command().name().length()
                    : 0;
        }
        return characters < IN_FLIGHT_CHARACTERS;
    }
}
