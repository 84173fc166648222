package dev.quorate.suite.paxos;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.paxos.fast.Event;
import dev.quorate.paxos.fast.Node;
import java.util.List;

/**
 * The timers of a coordinator. It begins a fast ballot at a random time after the start, so that clients find one. When
 * a client has asked, it begins classic ballots after random times until it has learned a value. The random times
 * prevent duelling coordinators ("Fast Paxos", sections 2.3 and 3.3).
 */
final class FastPaxosTiming implements Timing<Node, Event> {
    private static final int FAST = 0;
    private static final int CLASSIC = 1;
    private static final long FAST_MAX = 100_000;
    private static final long RETRY_MIN = 50_000;
    private static final long RETRY_MAX = 300_000;

    @Override
    public int timers() {
        return 2;
    }

    @Override
    public void started(Timers timers) {
        timers.start(FAST, 0, FAST_MAX);
    }

    @Override
    public void stepped(Node before, Event event, Node after, Timers timers) {
        boolean waits = after.request().isPresent() && after.learner().learned().isEmpty();
        if (event instanceof Event.Restart) {
            timers.start(FAST, 0, FAST_MAX);
        }
        if (!waits) {
            timers.stop(CLASSIC);
        } else if (event instanceof Event.ClientRequest || event instanceof Event.StartClassic) {
            timers.start(CLASSIC, RETRY_MIN, RETRY_MAX);
        }
    }

    @Override
    public List<Event> due(NodeId node, int timer, Node state) {
        if (timer == CLASSIC) {
            return List.of(new Event.StartClassic(node));
        }
        // Another coordinator has begun a ballot already.
        return state.acceptor().promised() == 0 ? List.of(new Event.StartFast(node)) : List.of();
    }
}
