package dev.quorate.suite.paxos;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.paxos.basic.Event;
import dev.quorate.paxos.basic.Node;
import java.util.List;

/**
 * The timer of a proposer. It begins a ballot when a client asks, and then tries again after random times until it has
 * learned a value. The random times prevent duelling proposers ("Paxos Made Simple", section 2.4).
 */
final class BasicPaxosTiming implements Timing<Node, Event> {
    private static final int TRY = 0;
    private static final long RETRY_MIN = 50_000;
    private static final long RETRY_MAX = 300_000;

    @Override
    public int timers() {
        return 1;
    }

    @Override
    public void started(Timers timers) {
        // No client has asked yet.
    }

    @Override
    public void stepped(Node before, Event event, Node after, Timers timers) {
        boolean waits = after.proposer().request().isPresent()
                && after.learner().learned().isEmpty();
        if (!waits) {
            timers.stop(TRY);
        } else if (event instanceof Event.ClientRequest) {
            timers.start(TRY, 0, 0);
        } else if (event instanceof Event.StartBallot) {
            timers.start(TRY, RETRY_MIN, RETRY_MAX);
        }
    }

    @Override
    public List<Event> due(NodeId node, int timer, Node state) {
        return List.of(new Event.StartBallot(node));
    }
}
