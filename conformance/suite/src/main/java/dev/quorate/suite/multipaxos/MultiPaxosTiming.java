package dev.quorate.suite.multipaxos;

import static dev.quorate.paxos.multi.Role.CANDIDATE;
import static dev.quorate.paxos.multi.Role.FOLLOWER;
import static dev.quorate.paxos.multi.Role.LEADER;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.paxos.multi.Event;
import dev.quorate.paxos.multi.Message;
import dev.quorate.paxos.multi.Message.Accept;
import dev.quorate.paxos.multi.Message.Commit;
import dev.quorate.paxos.multi.Message.InstallSnapshot;
import dev.quorate.paxos.multi.Message.Prepare;
import dev.quorate.paxos.multi.Node;
import java.util.ArrayList;
import java.util.List;

/**
 * The timers of Multi-Paxos in a simulation. A node tries to lead if it hears nothing from a leader for 150 to 300 ms.
 * A leader proposes a new command at once. Every 50 ms, it sends heartbeats, and repeats the proposals that were not
 * accepted. For a read, it asks a quorum at once. A candidate that has to install a snapshot before it can lead tries
 * again at once. Each node compacts its log when it has applied 20 more slots.
 */
final class MultiPaxosTiming implements Timing<Node, Event> {
    private static final int ELECTION = 0;
    private static final int HEARTBEAT = 1;
    private static final int PROPOSAL = 2;
    private static final int COMPACTION = 3;
    private static final int READ = 4;

    private static final long ELECTION_MIN = 150_000;
    private static final long ELECTION_MAX = 300_000;
    private static final long HEARTBEAT_INTERVAL = 50_000;

    /** A node compacts its log when it has applied this many slots since the last time. */
    private static final int COMPACT_EVERY = 20;

    /** The maximum number of slots that are proposed again at a time. */
    private static final int WINDOW = 100;

    private final List<NodeId> nodes;

    MultiPaxosTiming(List<NodeId> nodes) {
        this.nodes = nodes;
    }

    @Override
    public int timers() {
        return 5;
    }

    @Override
    public void started(Timers timers) {
        timers.start(ELECTION, ELECTION_MIN, ELECTION_MAX);
    }

    @Override
    public void stepped(Node before, Event event, Node after, Timers timers) {
        if (after.commitIndex() - after.snapshot().lastIndex() >= COMPACT_EVERY) {
            timers.start(COMPACTION, 0, 0);
        }
        if (after.role() == LEADER) {
            if (before.role() != LEADER) {
                timers.stop(ELECTION);
                timers.start(HEARTBEAT, 0, 0);
            } else if (event instanceof Event.SendCommit) {
                timers.start(HEARTBEAT, HEARTBEAT_INTERVAL, HEARTBEAT_INTERVAL);
            } else if (event instanceof Event.ClientRequest) {
                timers.start(PROPOSAL, 0, 0);
            } else if (event instanceof Event.ReadIndex) {
                timers.start(READ, 0, 0);
            }
        } else {
            if (before.role() == LEADER) {
                timers.stop(HEARTBEAT);
                timers.stop(PROPOSAL);
                timers.stop(READ);
            }
            if (before.role() == CANDIDATE
                    && event instanceof Event.Receive receive
                    && isAhead(receive.message(), after)) {
                timers.start(ELECTION, 0, 0);
            } else if (before.role() == LEADER || hasHope(event, after)) {
                timers.start(ELECTION, ELECTION_MIN, ELECTION_MAX);
            }
        }
    }

    /** Whether a candidate has received a snapshot from a node that may promise it the next ballot. */
    private static boolean isAhead(Message m, Node after) {
        return m instanceof InstallSnapshot && m.ballot() == after.ballot() && after.role() == FOLLOWER;
    }

    /**
     * Whether a node restarts its election timer: it has just tried to lead, heard from a leader, or promised a ballot
     * to a node that may lead.
     */
    private static boolean hasHope(Event event, Node after) {
        if (event instanceof Event.Receive receive) {
            Message m = receive.message();
            return m.ballot() == after.ballot() && (m instanceof Accept || m instanceof Commit || m instanceof Prepare);
        }
        return event instanceof Event.Timeout || event instanceof Event.Restart || event instanceof Event.Replace;
    }

    @Override
    public List<Event> due(NodeId node, int timer, Node state) {
        List<Event> events = new ArrayList<>();
        if (timer == ELECTION) {
            events.add(new Event.Timeout(node));
        } else if (timer == COMPACTION) {
            events.add(new Event.Compact(node, state.commitIndex()));
        } else if (timer == PROPOSAL) {
            propose(node, state, Math.max(state.commitIndex() + 1, state.lastSlot()), events);
        } else {
            if (timer == HEARTBEAT) {
                propose(node, state, state.commitIndex() + 1, events);
            }
            for (NodeId p : nodes) {
                if (!p.equals(node)) {
                    events.add(new Event.SendCommit(node, p));
                }
            }
        }
        return events;
    }

    /** Proposes the slots from this one on to the peers that have not accepted them. */
    private void propose(NodeId node, Node state, long from, List<Event> events) {
        long to = Math.min(state.lastSlot(), from + WINDOW - 1);
        for (long slot = from; slot <= to; slot++) {
            for (NodeId p : nodes) {
                if (!state.acksOf(slot).contains(p)) {
                    events.add(new Event.SendAccept(node, p, slot));
                }
            }
        }
    }
}
