package dev.quorate.suite.zab;

import static dev.quorate.zab.Phase.BROADCAST;
import static dev.quorate.zab.Phase.ELECTION;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.zab.Event;
import dev.quorate.zab.Message;
import dev.quorate.zab.Node;
import java.util.List;
import java.util.Optional;

/**
 * The timers of a server. The election is random: a server that looks for a leader has a timer for each server, and the first
 * one that ends names the leader. A server gives up if it makes no progress for 300 to 600 ms, unless it leads and has
 * delivered everything.
 */
final class TextbookTiming implements Timing<Node, Event> {
    private static final int TIMEOUT = 0;
    private static final int ELECTIONS = 1;

    private static final long TIMEOUT_MIN = 300_000;
    private static final long TIMEOUT_MAX = 600_000;
    private static final long ELECTION_MAX = 50_000;

    private final List<NodeId> nodes;

    TextbookTiming(List<NodeId> nodes) {
        this.nodes = nodes;
    }

    @Override
    public int timers() {
        return ELECTIONS + nodes.size();
    }

    @Override
    public void started(Timers timers) {
        elect(timers);
    }

    /** Earlier servers have much shorter timers, so that most servers choose the same leader. */
    private void elect(Timers timers) {
        timers.stop(TIMEOUT);
        for (int i = 0; i < nodes.size(); i++) {
            timers.start(ELECTIONS + i, 0, ELECTION_MAX << Math.min(2 * i, 32));
        }
    }

    @Override
    public void stepped(Node before, Event event, Node after, Timers timers) {
        if (after.phase() == ELECTION) {
            if (before.phase() != ELECTION || event instanceof Event.Restart) {
                elect(timers);
            }
            return;
        }
        if (before.phase() == ELECTION) {
            for (int i = 0; i < nodes.size(); i++) {
                timers.stop(ELECTIONS + i);
            }
        }
        if (isProgress(before, event, after)) {
            timers.start(TIMEOUT, TIMEOUT_MIN, TIMEOUT_MAX);
        }
    }

    private static boolean isProgress(Node before, Event event, Node after) {
        if (before.phase() != after.phase() || before.acceptedEpoch() != after.acceptedEpoch()) {
            return true;
        } else if (after.leader().equals(Optional.of(event.node()))) {
            return after.lastCommitted() > before.lastCommitted() || hasDelivered(before);
        }
        return event instanceof Event.Receive receive
                && after.leader().equals(Optional.of(receive.message().from()))
                && !(receive.message() instanceof Message.CEpoch);
    }

    private static boolean hasDelivered(Node s) {
        return s.phase() == BROADCAST && s.lastCommitted() == s.history().size();
    }

    @Override
    public List<Event> due(NodeId node, int timer, Node state) {
        if (timer != TIMEOUT) {
            return List.of(new Event.Elect(node, nodes.get(timer - ELECTIONS)));
        }
        boolean idle = state.leader().equals(Optional.of(node)) && hasDelivered(state);
        return idle ? List.of() : List.of(new Event.Timeout(node));
    }
}
