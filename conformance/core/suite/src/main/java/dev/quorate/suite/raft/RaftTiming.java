package dev.quorate.suite.raft;

import static dev.quorate.raft.Role.LEADER;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.raft.Event;
import dev.quorate.raft.Message.AppendEntries;
import dev.quorate.raft.Message.RequestVote;
import dev.quorate.raft.Node;
import java.util.List;
import java.util.Optional;

/** Raft's timers, with the times of the paper's §9.3. */
public record RaftTiming(List<NodeId> nodes) implements Timing<Node, Event> {
    private static final int ELECTION = 0;
    private static final int HEARTBEAT = 1;
    private static final long HEARTBEAT_INTERVAL = 50_000;

    @Override
    public int timers() {
        return 2;
    }

    @Override
    public void started(Timers timers) {
        timers.start(ELECTION, 150_000, 300_000);
    }

    @Override
    public void stepped(Node before, Event event, Node after, Timers timers) {
        boolean led = before.role() == LEADER;
        if (after.role() != LEADER) {
            if (led) {
                timers.stop(HEARTBEAT);
            }
            if (led || restartsTimer(event, after)) {
                started(timers);
            }
        } else if (!led) {
            timers.stop(ELECTION);
            timers.start(HEARTBEAT, 0, 0);
        } else if (event instanceof Event.SendAppendEntries) {
            timers.start(HEARTBEAT, HEARTBEAT_INTERVAL, HEARTBEAT_INTERVAL);
        } else if (event instanceof Event.ClientRequest) {
            timers.start(HEARTBEAT, 0, 0);
        }
    }

    /**
     * Whether a node restarts its election timer: after a timeout or a restart, a message from the leader, or a vote
     * for a candidate (§5.2).
     */
    private static boolean restartsTimer(Event event, Node after) {
        if (event instanceof Event.Receive receive) {
            return receive.message().term() == after.currentTerm()
                    && (receive.message() instanceof AppendEntries
                            || (receive.message() instanceof RequestVote request
                                    && after.votedFor().equals(Optional.of(request.from()))));
        }
        return event instanceof Event.Timeout || event instanceof Event.Restart;
    }

    @Override
    public List<Event> due(NodeId node, int timer, Node state) {
        return timer == ELECTION
                ? List.of(new Event.Timeout(node))
                : nodes.stream()
                        .filter(peer -> !peer.equals(node))
                        .<Event>map(peer -> new Event.SendAppendEntries(node, peer))
                        .toList();
    }
}
