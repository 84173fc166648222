package dev.quorate.zab.zookeeper;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.zab.complete.Phase;
import dev.quorate.zab.complete.Stage;
import dev.quorate.zab.election.Message.Notification;
import dev.quorate.zab.election.Node;
import dev.quorate.zab.election.Stand;
import dev.quorate.zab.election.State;
import dev.quorate.zab.zookeeper.ServerMessage.Connectivity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The timers of a ZooKeeper server. Followers give up their leader after the same time as in Raft, and leaders check
 * their quorum as often. During synchronization, both wait longer, but at most five seconds: heartbeats are held up
 * while a large batch is sent and written. Synchronization as a whole has no limit.
 *
 * <p>If an election takes long, the servers report whom they hear, and ignore the votes from outside their {@link
 * SurvivingClique}. To the spec, these are lost messages. Each server needs its own object.
 */
public final class ZabTiming implements Timing<ServerState, ServerEvent> {
    private static final int START = 0;
    static final int NOTIFY = 1;
    private static final int FINALIZE = 2;
    /** The number of the timer with which a follower waits for its leader. */
    public static final int TIMEOUT = 3;

    static final int QUORUM = 4;
    private static final int ALIVE = 5;
    private static final int REPORT = 6;

    private static final long NOTIFY_MIN = 100_000;
    private static final long NOTIFY_MAX = 200_000;
    private static final long FINALIZE_WAIT = 50_000;
    private static final long TIMEOUT_MIN = 500_000;
    private static final long TIMEOUT_MAX = 1_000_000;
    private static final long SYNCHRONIZATION_MAX = 5_000_000;
    private static final long ALIVE_INTERVAL = 100_000;

    private static final long REPORT_INTERVAL = 200_000;

    /** For how many of these intervals a report counts. */
    private static final int REPORT_LIFE = 3;

    /**
     * After this many discoveries in a row, each gets as long as a silence in synchronization. Suppose that it did not. The
     * best clique may need a distant follower, which would be given up every time.
     */
    private static final int QUICK_DISCOVERIES = 8;

    private final Set<NodeId> servers;

    /** The reports that have arrived in each of the last intervals, the latest last. */
    private final List<Map<NodeId, Connectivity>> reports = new ArrayList<>();

    /** The servers outside this one's clique. */
    private final Set<NodeId> ignored = new HashSet<>();

    /**
     * The servers whose last notification has said that they are looking. The election still has their earlier word
     * that they lead, but to join them would only waste a timeout.
     */
    private final Set<NodeId> looking = new HashSet<>();

    /** Whether it leads or follows. It then answers the ignored servers, too: its leader may need them. */
    private boolean hasDecided;

    /** How often this server has failed as a candidate or leader since it last followed an established leader. */
    private long failures;

    private boolean hasClique;

    /** How many discoveries it has begun since it last had an established leader. Only those in a clique count. */
    private long discoveries;

    /** The timers of one of these servers. */
    public ZabTiming(Set<NodeId> servers) {
        this.servers = Set.copyOf(servers);
    }

    @Override
    public int timers() {
        return 7;
    }

    @Override
    public void started(Timers timers) {
        timers.start(START, 0, 0);
    }

    @Override
    public void stepped(ServerState before, ServerEvent event, ServerState after, Timers timers) {
        if (event instanceof ServerEvent.Stop || event instanceof ServerEvent.ReplaceServer) {
            timers.start(START, 0, 0);
        }
        if (event instanceof ServerEvent.Start || reports(before) != reports(after)) {
            restartReports(after, timers);
        }
        hasDecided = !after.looks();
        countFailures(event.node(), before, after);
        if (after.looks()) {
            looks(before, event, after, timers);
            return;
        }
        if (after.zab().phase() == Phase.BROADCAST) {
            discoveries = 0;
        }
        if (before.looks()) {
            discoveries += hasClique ? 1 : 0;
            timers.stop(NOTIFY);
            timers.stop(FINALIZE);
            timers.start(ALIVE, ALIVE_INTERVAL, ALIVE_INTERVAL);
        }
        if (after.leads(event.node())) {
            leads(before, event, after, timers);
        } else if (before.looks() || isFromLeader(event, after)) {
            boolean isPatient = after.zab().phase() == Phase.SYNCHRONIZATION || discoveries > QUICK_DISCOVERIES;
            timers.start(
                    TIMEOUT,
                    isPatient ? SYNCHRONIZATION_MAX : TIMEOUT_MIN,
                    isPatient ? SYNCHRONIZATION_MAX : TIMEOUT_MAX);
        }
    }

    /** A round counts if others have voted for this server. They may give it up before it knows that it has won. */
    private void countFailures(NodeId node, ServerState before, ServerState after) {
        Node election = before.election();
        if (election.round() != after.election().round()) {
            boolean hadVotes = !election.supporters().isEmpty()
                    && election.vote().orElseThrow().leader().equals(node);
            failures += before.leads(node) || hadVotes ? 1 : 0;
        } else if (after.zab().phase() == Phase.BROADCAST && !after.leads(node)) {
            failures = 0;
        }
    }

    /** A server with a replaced disk counts in no quorum, so it must not complete a clique. */
    private static boolean reports(ServerState s) {
        return s.zab().phase() != Phase.BROADCAST && !s.zab().replaced();
    }

    private void restartReports(ServerState s, Timers timers) {
        reports.clear();
        ignored.clear();
        hasClique = false;
        if (reports(s)) {
            reports.add(new HashMap<>());
            timers.start(REPORT, REPORT_INTERVAL, REPORT_INTERVAL);
        } else {
            timers.stop(REPORT);
        }
    }

    private static void looks(ServerState before, ServerEvent event, ServerState after, Timers timers) {
        if (!before.looks()) {
            timers.stop(TIMEOUT);
            timers.stop(QUORUM);
            timers.stop(ALIVE);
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

    private void leads(ServerState before, ServerEvent event, ServerState after, Timers timers) {
        boolean establishes =
                before.zab().phase() != Phase.BROADCAST && after.zab().phase() == Phase.BROADCAST;
        if (before.looks() || establishes || event instanceof ServerEvent.CheckQuorum) {
            boolean synchronizes = after.zab().phase() == Phase.SYNCHRONIZATION;
            // A follower that has died after its last heartbeat is missed only by the second check.
            long limit = synchronizes ? SYNCHRONIZATION_MAX / 2 : TIMEOUT_MAX;
            limit = discoveries > QUICK_DISCOVERIES ? SYNCHRONIZATION_MAX : limit;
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
        if (!(receipt instanceof ServerEvent.ReceiveMessage receive)) {
            return true;
        }
        if (receive.message() instanceof Connectivity report && !reports.isEmpty()) {
            reports.getLast().put(report.from(), report);
        }
        if (receive.message() instanceof ServerMessage.ElectionMessage election
                && election.message() instanceof Notification m) {
            if (m.state() == State.LOOKING) {
                looking.add(m.from());
                return hasDecided || !ignored.contains(m.from());
            }
            looking.remove(m.from());
        }
        return true;
    }

    @Override
    public void ended(int timer, Timers timers) {
        if (timer == REPORT) {
            timers.start(REPORT, REPORT_INTERVAL, REPORT_INTERVAL);
        } else if (timer == ALIVE) {
            timers.start(ALIVE, ALIVE_INTERVAL, ALIVE_INTERVAL);
        }
    }

    @Override
    public List<ServerEvent> due(NodeId node, int timer, ServerState state) {
        return switch (timer) {
            case START -> List.of(new ServerEvent.Start(node));
            case NOTIFY -> List.of(joinOrNotify(node, state));
            case FINALIZE -> List.of(new ServerEvent.Decide(node));
            case TIMEOUT -> List.of(new ServerEvent.GiveUp(node));
            case QUORUM ->
                List.of(isDeserted(state) ? new ServerEvent.GiveUp(node) : new ServerEvent.CheckQuorum(node));
            case ALIVE -> alive(node, state);
            case REPORT -> List.of(report(node));
            default -> throw new IllegalArgumentException("no timer " + timer);
        };
    }

    /**
     * Whether a leader that synchronizes has not heard from a quorum that has answered its epoch. A call is no answer.
     *
     * <p>Suppose that n3 synchronizes epoch 13, n1 has died, and n2 has accepted epoch 14. n2 calls, hangs up, and calls
     * again. If n3 counted that as hearing from a quorum, it would stay, and could never be established.
     */
    private boolean isDeserted(ServerState leader) {
        long answered = leader.zab().learners().entrySet().stream()
                .filter(learner -> learner.getValue().stage() != Stage.CONNECTED)
                .filter(learner -> leader.links()
                        .to(learner.getKey())
                        .filter(PeerConnection::heard)
                        .isPresent())
                .count();
        return leader.zab().phase() == Phase.SYNCHRONIZATION && 2 * (answered + 1) <= servers.size();
    }

    /** Of several leaders, the one with the best vote is the most likely to stay. */
    private ServerEvent joinOrNotify(NodeId node, ServerState state) {
        return state.election().outOfElection().stream()
                .filter(stand -> stand.server().equals(stand.vote().leader()) && !looking.contains(stand.server()))
                .max(Comparator.comparing(Stand::vote))
                .<ServerEvent>map(led -> new ServerEvent.Join(node, led.server()))
                .orElse(new ServerEvent.SendNotifications(node));
    }

    /** Chooses the clique, and begins the next interval. */
    private ServerEvent report(NodeId node) {
        Map<NodeId, Connectivity> latest = new HashMap<>();
        reports.forEach(latest::putAll);
        Optional<Set<NodeId>> clique = SurvivingClique.of(node, failures, latest, servers);
        hasClique = clique.isPresent();
        ignored.addAll(servers);
        ignored.removeAll(clique.orElse(servers));
        reports.add(new HashMap<>());
        if (reports.size() > REPORT_LIFE) {
            reports.remove(0);
        }
        return new ServerEvent.ReportConnectivity(node, Set.copyOf(latest.keySet()), failures);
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
