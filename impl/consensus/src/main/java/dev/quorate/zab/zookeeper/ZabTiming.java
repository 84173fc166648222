package dev.quorate.zab.zookeeper;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.zab.complete.Phase;
import dev.quorate.zab.election.Message.Notification;
import dev.quorate.zab.election.State;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The timers of a ZooKeeper server. Followers give up their leader after the same time as in Raft, and leaders check
 * their quorum as often. During synchronization, both wait longer, but at most five seconds: heartbeats are held up
 * while a large batch is sent and written. Synchronization as a whole has no limit.
 *
 * <p>A server that has failed to follow an elected leader ignores votes for it for a while. Suppose that n3 has the best
 * history, hears only n1, and is heard only by n2. Both adopt its vote, neither can connect to it, and the next election
 * ends the same way. To the spec, the ignored votes are lost messages. Each server needs its own object.
 */
public final class ZabTiming implements Timing<ServerState, ServerEvent> {
    private static final int START = 0;
    private static final int NOTIFY = 1;
    private static final int FINALIZE = 2;
    private static final int TIMEOUT = 3;
    private static final int QUORUM = 4;
    private static final int ALIVE = 5;
    private static final int FORGIVE = 6;

    private static final long NOTIFY_MIN = 100_000;
    private static final long NOTIFY_MAX = 200_000;
    private static final long FINALIZE_WAIT = 50_000;
    private static final long TIMEOUT_MIN = 500_000;
    private static final long TIMEOUT_MAX = 1_000_000;
    private static final long SYNCHRONIZATION_MAX = 5_000_000;
    private static final long ALIVE_INTERVAL = 100_000;

    /** Enough for an election in which another server fails, too. */
    private static final long SHUN_TIME = 2 * TIMEOUT_MAX;

    /** The elected leaders that this server could not follow. */
    private final Set<NodeId> shunned = new HashSet<>();

    @Override
    public int timers() {
        return 7;
    }

    @Override
    public void started(Timers timers) {
        shunned.clear();
        timers.start(START, 0, 0);
    }

    @Override
    public void stepped(ServerState before, ServerEvent event, ServerState after, Timers timers) {
        if (event instanceof ServerEvent.Stop || event instanceof ServerEvent.ReplaceServer) {
            timers.start(START, 0, 0);
        }
        if (after.looks()) {
            looks(before, event, after, timers);
            return;
        }
        if (before.looks()) {
            timers.stop(NOTIFY);
            timers.stop(FINALIZE);
            timers.start(ALIVE, ALIVE_INTERVAL, ALIVE_INTERVAL);
        }
        if (after.leads(event.node())) {
            leads(before, event, after, timers);
        } else if (before.looks() || isFromLeader(event, after)) {
            boolean synchronizes = after.zab().phase() == Phase.SYNCHRONIZATION;
            timers.start(
                    TIMEOUT,
                    synchronizes ? SYNCHRONIZATION_MAX : TIMEOUT_MIN,
                    synchronizes ? SYNCHRONIZATION_MAX : TIMEOUT_MAX);
        }
    }

    private void looks(ServerState before, ServerEvent event, ServerState after, Timers timers) {
        if (!before.looks()) {
            timers.stop(TIMEOUT);
            timers.stop(QUORUM);
            timers.stop(ALIVE);
            if (before.zab().phase() != Phase.BROADCAST && !before.leads(event.node())) {
                shunned.add(before.zab().leader().orElseThrow());
                timers.start(FORGIVE, SHUN_TIME, SHUN_TIME);
            }
        }
        if (!after.election().isLooking()) {
            return;
        }
        boolean begins = !before.looks() || !before.election().isLooking();
        if (begins
                || event instanceof ServerEvent.SendNotifications
                || !after.election().equals(before.election())) {
            timers.start(NOTIFY, NOTIFY_MIN, NOTIFY_MAX);
        }
        if (begins
                || !after.election().vote().equals(before.election().vote())
                || !after.election().supporters().equals(before.election().supporters())) {
            timers.start(FINALIZE, FINALIZE_WAIT, FINALIZE_WAIT);
        }
    }

    private static void leads(ServerState before, ServerEvent event, ServerState after, Timers timers) {
        boolean establishes =
                before.zab().phase() != Phase.BROADCAST && after.zab().phase() == Phase.BROADCAST;
        if (before.looks() || establishes || event instanceof ServerEvent.CheckQuorum) {
            boolean synchronizes = after.zab().phase() == Phase.SYNCHRONIZATION;
            // A follower that has died after its last heartbeat is missed only by the second check.
            long limit = synchronizes ? SYNCHRONIZATION_MAX / 2 : TIMEOUT_MAX;
            timers.start(QUORUM, limit, limit);
        }
    }

    /** Whether a follower hears from its leader, on the connection between them. */
    private static boolean isFromLeader(ServerEvent event, ServerState follower) {
        if (!(event instanceof ServerEvent.ReceiveMessage receive)
                || !follower.zab().leader().equals(Optional.of(receive.message().from()))) {
            return false;
        }
        Optional<ConnectionId> connection =
                follower.links().to(receive.message().from()).map(PeerConnection::connection);
        return connection.isPresent() && connection.equals(receive.message().travelsOn());
    }

    /** A server that is not looking any more is always heard, so it is possible to join a leader that others follow. */
    @Override
    public boolean takes(ServerEvent receipt, long now) {
        return !(receipt instanceof ServerEvent.ReceiveMessage receive
                && receive.message() instanceof ServerMessage.ElectionMessage election
                && election.message() instanceof Notification m
                && m.state() == State.LOOKING
                && shunned.contains(m.vote().leader()));
    }

    @Override
    public void ended(int timer, Timers timers) {
        if (timer == FORGIVE) {
            shunned.clear();
        } else if (timer == ALIVE) {
            timers.start(ALIVE, ALIVE_INTERVAL, ALIVE_INTERVAL);
        }
    }

    @Override
    public List<ServerEvent> due(NodeId node, int timer, ServerState state) {
        return switch (timer) {
            case START -> List.of(new ServerEvent.Start(node));
            case NOTIFY -> List.of(new ServerEvent.SendNotifications(node));
            case FINALIZE -> List.of(new ServerEvent.Decide(node));
            case TIMEOUT -> List.of(new ServerEvent.GiveUp(node));
            case QUORUM -> List.of(new ServerEvent.CheckQuorum(node));
            case ALIVE -> alive(node, state);
            case FORGIVE -> List.of();
            default -> throw new IllegalArgumentException("no timer " + timer);
        };
    }

    /**
     * Sends heartbeats. Also repeats a round of reads that is not confirmed, because the followers asked may be gone.
     */
    private static List<ServerEvent> alive(NodeId node, ServerState state) {
        boolean asksAgain =
                state.leads(node) && state.zab().confirmed() < state.zab().round();
        ServerEvent alive = new ServerEvent.KeepAlive(node);
        return asksAgain ? List.of(alive, new ServerEvent.BeginRead(node)) : List.of(alive);
    }
}
