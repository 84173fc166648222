package dev.quorate.paxos.complete;

import static dev.quorate.paxos.complete.Role.CANDIDATE;
import static dev.quorate.paxos.complete.Role.FOLLOWER;
import static dev.quorate.paxos.complete.Role.LEADER;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.paxos.complete.Message.Accept;
import dev.quorate.paxos.complete.Message.CatchUp;
import dev.quorate.paxos.complete.Message.Commit;
import dev.quorate.paxos.complete.Message.InstallSnapshot;
import dev.quorate.paxos.complete.Message.Prepare;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The timers and the flow control of Multi-Paxos. A leader proposes new commands after it has received all
 * that arrived together. Before that, it says how far the log is chosen, because a follower accepts only a limited
 * number of slots after that. With each heartbeat, it repeats the proposals that are older than the last heartbeat and
 * not chosen yet. It remembers how far it has proposed, so each node needs its own object.
 */
public final class MultiPaxosTiming implements Timing<Node, Event> {
    private static final int ELECTION = 0;
    private static final int PROPOSAL = 1;
    private static final int HEARTBEAT = 2;

    private final Set<NodeId> nodes;
    private final long electionTimeout;
    private final long heartbeatInterval;

    /** The last slot that the leader has proposed to all nodes. */
    private long proposed;

    /** The value of {@code proposed} at the last heartbeat. */
    private long proposedBefore;

    /** The nodes that are fetching this node's snapshot. */
    private Set<NodeId> fetching = Set.of();

    /** The last request for missing slots that was taken from each node. */
    private final Map<NodeId, CaughtUp> caughtUp = new HashMap<>();

    private record CaughtUp(long from, long micros) {}

    /** The timers of a server, with the same times as Raft's. */
    public MultiPaxosTiming(Set<NodeId> nodes) {
        this(nodes, 500_000);
    }

    /**
     * Timers with other times.
     *
     * @param electionTimeout the shortest election timeout, in microseconds; the longest is twice as long
     */
    public MultiPaxosTiming(Set<NodeId> nodes, long electionTimeout) {
        this.nodes = new TreeSet<>(nodes);
        this.electionTimeout = electionTimeout;
        heartbeatInterval = electionTimeout / 5;
    }

    @Override
    public int timers() {
        return 3;
    }

    @Override
    public void started(Timers timers) {
        // A single node need not wait for a leader.
        long timeout = nodes.size() == 1 ? 0 : electionTimeout;
        timers.start(ELECTION, timeout, 2 * timeout);
    }

    @Override
    public void stepped(Node before, Event event, Node after, Timers timers) {
        if (after.role() == LEADER) {
            if (before.role() != LEADER) {
                proposed = after.commitIndex();
                proposedBefore = proposed;
                timers.stop(ELECTION);
                timers.start(PROPOSAL, 0, 0);
                timers.start(HEARTBEAT, 0, 0);
            } else if (after.lastSlot() > proposed || event instanceof Event.ReadIndex || isCatchUp(event)) {
                timers.start(PROPOSAL, 0, 0);
            }
        } else {
            follows(before, event, after, timers);
        }
    }

    /**
     * A node that has received some missing slots asks for more when it learns the commit index. So it is told at once.
     */
    private static boolean isCatchUp(Event event) {
        return event instanceof Event.Receive receive && receive.message() instanceof CatchUp;
    }

    private void follows(Node before, Event event, Node after, Timers timers) {
        if (before.role() == LEADER) {
            timers.stop(HEARTBEAT);
            timers.stop(PROPOSAL);
        }
        if (before.role() == CANDIDATE && event instanceof Event.Receive receive && isAhead(receive.message(), after)) {
            timers.start(ELECTION, 0, 0);
        } else if (before.role() == LEADER || hasHope(event, after)) {
            timers.start(ELECTION, electionTimeout, 2 * electionTimeout);
        }
    }

    /**
     * Whether a candidate has received a snapshot from a node that is ahead. That node may promise it the next ballot,
     * so it can retry at once.
     */
    private static boolean isAhead(Message m, Node after) {
        return m instanceof InstallSnapshot && m.ballot() == after.ballot() && after.role() == FOLLOWER;
    }

    /**
     * Whether a node starts a full election timeout again: it has just tried to lead, heard from a leader, or promised
     * a ballot to a node that may lead.
     */
    private static boolean hasHope(Event event, Node after) {
        if (event instanceof Event.Receive receive) {
            Message m = receive.message();
            return m.ballot() == after.ballot()
                    && (m instanceof Accept
                            || m instanceof Commit
                            || m instanceof Prepare
                            || m instanceof InstallSnapshot);
        }
        return event instanceof Event.Timeout || event instanceof Event.Restart || event instanceof Event.Replace;
    }

    @Override
    public void fetching(NodeId node, Set<NodeId> others) {
        fetching = others;
    }

    /**
     * Ignores repeated requests for missing slots for a while. A node that lags behind sends one at each heartbeat and
     * each round of reads, but the answer is long and takes time. A node that is fetching the snapshot cannot use the
     * slots after it yet.
     */
    @Override
    public boolean takes(Event receipt, long now) {
        if (!(receipt instanceof Event.Receive receive && receive.message() instanceof CatchUp lagging)) {
            return true;
        }
        CaughtUp last = caughtUp.get(lagging.from());
        boolean repeats =
                last != null && lagging.firstOpenSlot() == last.from() && now - last.micros() < 2 * heartbeatInterval;
        if (repeats || fetching.contains(lagging.from())) {
            return false;
        }
        caughtUp.put(lagging.from(), new CaughtUp(lagging.firstOpenSlot(), now));
        return true;
    }

    @Override
    public void ended(int timer, Timers timers) {
        if (timer == HEARTBEAT) {
            timers.start(HEARTBEAT, heartbeatInterval, heartbeatInterval);
        }
    }

    @Override
    public List<Event> due(NodeId node, int timer, Node state) {
        List<Event> events = new ArrayList<>();
        switch (timer) {
            case ELECTION -> events.add(new Event.Timeout(node));
            case PROPOSAL -> {
                sendCommits(node, events);
                propose(node, state, Math.max(proposed, state.commitIndex()) + 1, state.lastSlot(), events);
                proposed = state.lastSlot();
            }
            case HEARTBEAT -> {
                sendCommits(node, events);
                propose(node, state, state.commitIndex() + 1, proposedBefore, events);
                proposedBefore = proposed;
            }
            default -> throw new IllegalArgumentException("unknown timer " + timer);
        }
        return events;
    }

    private void sendCommits(NodeId node, List<Event> events) {
        for (NodeId p : nodes) {
            if (!p.equals(node)) {
                events.add(new Event.SendCommit(node, p));
            }
        }
    }

    /** Proposes these slots to the peers that have not accepted them. */
    private void propose(NodeId node, Node state, long from, long to, List<Event> events) {
        for (long slot = from; slot <= Math.min(to, state.lastSlot()); slot++) {
            for (NodeId p : nodes) {
                if (!state.acksOf(slot).contains(p)) {
                    events.add(new Event.SendAccept(node, p, slot));
                }
            }
        }
    }
}
