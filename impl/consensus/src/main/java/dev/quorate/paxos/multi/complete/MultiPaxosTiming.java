package dev.quorate.paxos.multi.complete;

import static dev.quorate.paxos.multi.complete.Role.CANDIDATE;
import static dev.quorate.paxos.multi.complete.Role.FOLLOWER;
import static dev.quorate.paxos.multi.complete.Role.LEADER;

import dev.quorate.core.NodeId;
import dev.quorate.core.Quorum;
import dev.quorate.core.Sets;
import dev.quorate.core.Timing;
import dev.quorate.paxos.multi.complete.Message.Accept;
import dev.quorate.paxos.multi.complete.Message.CatchUp;
import dev.quorate.paxos.multi.complete.Message.Commit;
import dev.quorate.paxos.multi.complete.Message.InstallSnapshot;
import dev.quorate.paxos.multi.complete.Message.Prepare;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The timers of Multi-Paxos, and when a leader sends. A leader proposes new commands after it has received all
 * that arrived together. Before that, it says how far the log is chosen, because a follower accepts only a limited
 * number of slots after that. With each heartbeat, it repeats the proposals that are older than the last heartbeat and
 * not chosen yet, unless they are so long that they may still be on their way. It remembers how far it has proposed, so
 * each node needs its own object.
 */
public final class MultiPaxosTiming implements Timing<Node, Event> {
    /** The number of the timer with which a follower waits for its leader. */
    public static final int ELECTION = 0;

    /** Expires when a node begins a ballot for which it needs no pre-votes. */
    private static final int STAND = 1;

    private static final int CHECK_QUORUM = 2;
    private static final int PROPOSAL = 3;
    private static final int HEARTBEAT = 4;

    /** A proposal is repeated only after its time on a link this slow, in bytes per microsecond, which is MB/s. */
    private static final int SLOWEST_LINK = 1;

    /** If elections fail again and again, the next one gets up to this many election timeouts. */
    private static final int MAX_BACKOFF = 8;

    private final Set<NodeId> nodes;
    private final MultiPaxosFlowControl flow;
    private final long electionTimeout;
    private final long heartbeatInterval;

    /** The last slot that the leader has proposed to all nodes. */
    private long proposed;

    /** The value of {@code proposed} at the last heartbeat. */
    private long proposedBefore;

    /** The round of reads that the next check of the quorum is about; 0 before the first one. */
    private long roundToCheck;

    /** The peers that have accepted a proposal since that round began. Its question may wait behind long commands. */
    private final Set<NodeId> accepting = new HashSet<>();

    /** For how many microseconds nothing up to the first open slot was accepted or repeated, counted in heartbeats. */
    private long silence;

    /** How many elections this node has joined since it has last known a leader. Rival ballots count as one. */
    private int elections;

    /** The timers of a server, with the same times as Raft's. */
    public MultiPaxosTiming(MultiPaxosComplete paxos) {
        this(paxos, 500_000);
    }

    /**
     * Timers with other times.
     *
     * @param electionTimeout the shortest election timeout, in microseconds; the longest is twice as long
     */
    public MultiPaxosTiming(MultiPaxosComplete paxos, long electionTimeout) {
        nodes = paxos.nodes;
        this.electionTimeout = electionTimeout;
        heartbeatInterval = electionTimeout / 5;
        flow = new MultiPaxosFlowControl(paxos, electionTimeout);
    }

    @Override
    public int timers() {
        return 5;
    }

    @Override
    public void started(Timers timers) {
        // A single node need not wait for a leader.
        long timeout = nodes.size() == 1 ? 0 : electionTimeout;
        timers.start(ELECTION, timeout, 2 * timeout);
    }

    @Override
    public void stepped(Node before, Event event, Node after, Timers timers) {
        if (after.role() == LEADER || (event instanceof Event.Receive receive && receive.message() instanceof Commit)) {
            elections = 0;
        } else if (after.ballot() > before.ballot() && (elections == 0 || before.role() == Role.PRE_CANDIDATE)) {
            elections++;
        }
        if (after.role() == LEADER) {
            leads(before, event, after, timers);
        } else {
            follows(before, event, after, timers);
        }
    }

    private void leads(Node before, Event event, Node after, Timers timers) {
        if (before.role() != LEADER) {
            proposed = after.commitIndex();
            proposedBefore = proposed;
            roundToCheck = 0;
            flow.elected();
            timers.stop(ELECTION);
            timers.start(CHECK_QUORUM, electionTimeout, electionTimeout);
            timers.start(PROPOSAL, 0, 0);
            timers.start(HEARTBEAT, 0, 0);
        } else if (event instanceof Event.Receive receive && receive.message() instanceof CatchUp lagging) {
            flow.answered(lagging, after);
            // The node asks for more when it learns the commit index. So it is told at once.
            timers.start(PROPOSAL, 0, 0);
        } else if (after.lastSlot() > proposed || event instanceof Event.ReadIndex) {
            timers.start(PROPOSAL, 0, 0);
        }
        if (event instanceof Event.Receive receive
                && receive.message() instanceof Message.Accepted accepted
                && accepted.ballot() == after.ballot()) {
            accepting.add(accepted.from());
            if (accepted.slot() > before.commitIndex()) {
                flow.keepsUp(accepted.from());
            }
            // An answer for a later slot suggests that the first open one was lost.
            silence = accepted.slot() <= before.commitIndex() + 1 ? 0 : silence;
        } else if (event instanceof Event.Receive receive
                && receive.message() instanceof Message.CommitReply reply
                && reply.ballot() == after.ballot()) {
            flow.heard(reply);
        }
    }

    private void follows(Node before, Event event, Node after, Timers timers) {
        if (before.role() == LEADER) {
            timers.stop(CHECK_QUORUM);
            timers.stop(HEARTBEAT);
            timers.stop(PROPOSAL);
        }
        if (before.role() == CANDIDATE && event instanceof Event.Receive receive && isAhead(receive.message(), after)) {
            timers.start(STAND, 0, 0);
        } else if (before.role() == LEADER
                || (before.role() != CANDIDATE && after.role() == CANDIDATE)
                || restartsTimer(event, after)) {
            // On a slow link, a promise can take longer than one timeout. Every candidate would give up before it
            // arrives.
            long timeout = electionTimeout
                    * (after.ballot() > before.ballot() ? Math.max(1, Math.min(2 * elections - 1, MAX_BACKOFF)) : 1);
            timers.start(ELECTION, timeout, timeout + electionTimeout);
        }
    }

    /** How many microseconds the slowest link needs for the open slots. */
    private static long timeToSend(Node s) {
        long bytes = 0;
        for (long slot = s.commitIndex() + 1; slot <= s.lastSlot(); slot++) {
            bytes += s.proposalAt(slot)
                    .command()
                    .map(command -> command.name().length())
                    .orElse(0);
        }
        return bytes / SLOWEST_LINK;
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
    private static boolean restartsTimer(Event event, Node after) {
        if (event instanceof Event.Receive receive) {
            Message m = receive.message();
            return m.ballot() == after.ballot()
                    && (m instanceof Accept
                            || m instanceof Commit
                            || m instanceof Prepare
                            || m instanceof InstallSnapshot);
        }
        return event instanceof Event.Timeout
                || event instanceof Event.Suspect
                || event instanceof Event.Restart
                || event instanceof Event.Replace;
    }

    @Override
    public void fetching(NodeId node, Set<NodeId> others) {
        flow.fetching(others);
    }

    @Override
    public boolean takes(Event receipt, long now) {
        return !(receipt instanceof Event.Receive receive && receive.message() instanceof CatchUp lagging)
                || flow.takes(lagging, now);
    }

    @Override
    public void ended(int timer, Timers timers) {
        if (timer == HEARTBEAT) {
            timers.start(HEARTBEAT, heartbeatInterval, heartbeatInterval);
        } else if (timer == CHECK_QUORUM) {
            timers.start(CHECK_QUORUM, 2 * electionTimeout, 2 * electionTimeout);
        }
    }

    @Override
    public List<Event> due(NodeId node, int timer, Node state) {
        List<Event> events = new ArrayList<>();
        switch (timer) {
            case ELECTION -> events.add(nodes.size() == 1 ? new Event.Timeout(node) : new Event.Suspect(node));
            case STAND -> events.add(new Event.Timeout(node));
            case CHECK_QUORUM -> checkQuorum(node, state, events);
            case PROPOSAL -> {
                flow.sendAhead(node, state, proposed, events);
                events.addAll(announce(node, state, any -> true));
                propose(node, state, Math.max(proposed, state.commitIndex()) + 1, state.lastSlot(), events);
                proposed = state.lastSlot();
            }
            case HEARTBEAT -> {
                flow.sendAhead(node, state, proposed, events);
                events.addAll(announce(node, state, any -> true));
                silence += heartbeatInterval;
                // Long commands may still be on their way. Their copies would only keep the next ones waiting.
                if (silence >= Math.min(2 * electionTimeout, timeToSend(state))) {
                    propose(node, state, state.commitIndex() + 1, proposedBefore, events);
                    silence = 0;
                }
                proposedBefore = proposed;
            }
            default -> throw new IllegalArgumentException("unknown timer " + timer);
        }
        return events;
    }

    /** Checks the answers to the round that began with the last check. If there were enough, begins another one. */
    private void checkQuorum(NodeId node, Node state, List<Event> events) {
        if (roundToCheck > 0 && !Quorum.isMajority(Sets.plus(accepting, node), nodes)) {
            events.add(new Event.CheckQuorum(node, roundToCheck));
        }
        accepting.clear();
        events.add(new Event.ReadIndex(node));
        roundToCheck = state.reading().round() + 1;
    }

    @Override
    public List<Event> announce(NodeId leader, Node state, Predicate<NodeId> peers) {
        return nodes.stream()
                .filter(p -> !p.equals(leader) && peers.test(p))
                .<Event>map(p -> new Event.SendCommit(leader, p))
                .toList();
    }

    /** Proposes these slots to the peers that have not accepted them. */
    private void propose(NodeId node, Node state, long from, long to, List<Event> events) {
        for (long slot = from; slot <= Math.min(to, state.lastSlot()); slot++) {
            for (NodeId p : nodes) {
                if (!state.acksOf(slot).contains(p) && flow.canUse(p, slot <= proposed)) {
                    events.add(new Event.SendAccept(node, p, slot));
                }
            }
        }
    }
}
