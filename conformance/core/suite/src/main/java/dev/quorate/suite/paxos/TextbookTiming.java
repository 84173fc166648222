package dev.quorate.suite.paxos;

import static dev.quorate.paxos.multi.Role.LEADER;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.paxos.multi.Event;
import dev.quorate.paxos.multi.Message;
import dev.quorate.paxos.multi.Message.Commit;
import dev.quorate.paxos.multi.Message.Prepare;
import dev.quorate.paxos.multi.Node;
import java.util.List;

/** The only timer of {@code MultiPaxos}. A node tries to lead if it notices no progress for 150 to 300 ms. */
final class TextbookTiming implements Timing<Node, Event> {
    private static final int ELECTION = 0;
    private static final long ELECTION_MIN = 150_000;
    private static final long ELECTION_MAX = 300_000;

    @Override
    public int timers() {
        return 1;
    }

    @Override
    public void started(Timers timers) {
        timers.start(ELECTION, ELECTION_MIN, ELECTION_MAX);
    }

    @Override
    public void stepped(Node before, Event event, Node after, Timers timers) {
        if (after.role() == LEADER) {
            timers.stop(ELECTION);
        } else if (before.role() == LEADER || restartsTimer(event, after)) {
            timers.start(ELECTION, ELECTION_MIN, ELECTION_MAX);
        }
    }

    /**
     * Whether a node restarts its timer: it has just tried to lead, another node tries, or the log grows. An Accept
     * does not count. If an earlier one was lost, only a new ballot can close the gap in the log.
     */
    private static boolean restartsTimer(Event event, Node after) {
        if (event instanceof Event.Receive receive) {
            Message m = receive.message();
            return m.ballot() == after.ballot() && (m instanceof Prepare || m instanceof Commit);
        }
        return event instanceof Event.Timeout || event instanceof Event.Restart;
    }

    @Override
    public List<Event> due(NodeId node, int timer, Node state) {
        return List.of(new Event.Timeout(node));
    }
}
