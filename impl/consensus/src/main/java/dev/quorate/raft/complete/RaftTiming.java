package dev.quorate.raft.complete;

import static dev.quorate.raft.complete.Role.LEADER;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.raft.complete.Message.AppendEntries;
import dev.quorate.raft.complete.Message.InstallSnapshot;
import dev.quorate.raft.complete.Message.RequestVote;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The timers of Raft, and when a leader sends. Servers and simulations both use them. A server's election timeouts are
 * longer than in the paper (§9.3), because shared machines may pause.
 */
public final class RaftTiming implements Timing<Node, Event> {
    /** The number of the timer with which a follower waits for its leader. */
    public static final int ELECTION = 0;

    private static final int HEARTBEAT = 1;

    /** Expires when there are new entries to send. */
    private static final int SEND = 2;

    private static final int CHECK_QUORUM = 3;
    private static final int TRANSFER = 4;

    /** Expires when a round of reads has begun. */
    private static final int READ = 5;

    private final RaftFlowControl flow;
    private final boolean isAlone;
    private final long electionMin;
    private final long electionMax;
    private final long heartbeatInterval;

    /**
     * The timers of a server.
     *
     * @param isAlone whether the cluster began with this node only. Then it need not wait for a leader when it starts
     */
    public RaftTiming(int window, boolean isAlone) {
        this(window, 500_000, isAlone);
    }

    /**
     * Timers with other times.
     *
     * @param electionTimeout the shortest election timeout, in microseconds; the longest is twice as long
     */
    public RaftTiming(int window, long electionTimeout) {
        this(window, electionTimeout, false);
    }

    private RaftTiming(int window, long electionTimeout, boolean isAlone) {
        this.isAlone = isAlone;
        flow = new RaftFlowControl(window);
        electionMin = electionTimeout;
        electionMax = 2 * electionTimeout;
        heartbeatInterval = electionTimeout / 5;
    }

    @Override
    public int timers() {
        return 6;
    }

    @Override
    public void started(Timers timers) {
        timers.start(ELECTION, isAlone ? 0 : electionMin, isAlone ? 0 : electionMax);
    }

    @Override
    public void stepped(Node before, Event event, Node after, Timers timers) {
        boolean led = before.role() == LEADER;
        if (after.role() == LEADER) {
            if (!led) {
                flow.elected(event.node());
                timers.stop(ELECTION);
                timers.start(HEARTBEAT, 0, 0);
                timers.start(CHECK_QUORUM, electionMax, electionMax);
            }
            flow.stepped(before, event, after);
            leads(before, event, after, timers);
        } else if (led) {
            for (int timer = HEARTBEAT; timer <= READ; timer++) {
                timers.stop(timer);
            }
            timers.start(ELECTION, electionMin, electionMax);
        } else if (restartsTimer(event, after)) {
            timers.start(ELECTION, electionMin, electionMax);
        }
    }

    /**
     * Starts a leader's timers. A delay of 0 lets the leader first handle all events that are waiting, so that one
     * message can carry all new entries.
     */
    private void leads(Node before, Event event, Node after, Timers timers) {
        if (event instanceof Event.ReadIndex) {
            // A new leader ignores reads until it has committed an entry, and is asked again in each turn.
            if (after.leading().round() > before.leading().round()) {
                timers.start(READ, 0, 0);
            }
        } else if (event instanceof Event.ClientRequest || event instanceof Event.ChangeMembership) {
            timers.start(SEND, 0, 0);
        } else if (event instanceof Event.Receive
                && after.leading().nextIndex().keySet().stream().anyMatch(p -> flow.hasMore(event.node(), after, p))) {
            timers.start(SEND, 0, 0);
        } else if (event instanceof Event.SendAppendEntries send && flow.hasMore(event.node(), after, send.peer())) {
            timers.start(SEND, 0, 0);
        } else if (event instanceof Event.CheckQuorum) {
            timers.start(CHECK_QUORUM, electionMax, electionMax);
        } else if (event instanceof Event.TransferLeadership
                && before.leading().transferee().isEmpty()) {
            // A request that is ignored must not prolong the transfer, because clients wait until it ends.
            timers.start(TRANSFER, electionMax, electionMax);
        }
    }

    /**
     * Whether a node restarts its election timer: after a timeout or a restart, a message from the current leader, or a
     * vote for a candidate (§5.2).
     */
    private static boolean restartsTimer(Event event, Node after) {
        if (event instanceof Event.Receive receive) {
            boolean current = receive.message().term() == after.currentTerm();
            return current
                    && (receive.message() instanceof AppendEntries
                            || receive.message() instanceof InstallSnapshot
                            || (receive.message() instanceof RequestVote request
                                    && after.votedFor().equals(Optional.of(request.from()))));
        }
        return event instanceof Event.Timeout || event instanceof Event.Restart;
    }

    @Override
    public void ended(int timer, Timers timers) {
        if (timer == HEARTBEAT) {
            timers.start(HEARTBEAT, heartbeatInterval, heartbeatInterval);
        }
    }

    @Override
    public List<Event> due(NodeId node, int timer, Node state) {
        return switch (timer) {
            case ELECTION -> List.of(new Event.Timeout(node));
            case HEARTBEAT -> send(node, state, p -> true);
            case SEND -> send(node, state, p -> flow.maySend(node, state, p));
            case READ -> send(node, state, p -> !flow.refuses(node, p));
            case CHECK_QUORUM -> List.of(new Event.CheckQuorum(node));
            case TRANSFER -> List.of(new Event.AbortTransfer(node));
            default -> throw new IllegalArgumentException("no timer " + timer);
        };
    }

    @Override
    public List<Event> announce(NodeId leader, Node state, Predicate<NodeId> peers) {
        return send(leader, state, peers.and(p -> !flow.refuses(leader, p)));
    }

    private static List<Event> send(NodeId node, Node state, Predicate<NodeId> which) {
        return state.leading().nextIndex().keySet().stream()
                .sorted()
                .filter(which)
                .<Event>map(p -> new Event.SendAppendEntries(node, p))
                .toList();
    }

    @Override
    public boolean skips(Node before, Event event, Node after) {
        return event instanceof Event.SendAppendEntries send && flow.wouldDelaySnapshot(before, send, after);
    }

    @Override
    public void fetching(NodeId node, Set<NodeId> others) {
        flow.fetching(node, others);
    }
}
