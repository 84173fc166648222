package dev.quorate.zab.zookeeper;

import static dev.quorate.core.Sets.filter;
import static dev.quorate.core.Sets.minus;
import static dev.quorate.core.Sets.plus;

import dev.quorate.core.NodeId;
import dev.quorate.core.ProtocolStep;
import dev.quorate.core.Quorum;
import dev.quorate.core.Step;
import dev.quorate.zab.complete.Event;
import dev.quorate.zab.complete.Message;
import dev.quorate.zab.complete.Node;
import dev.quorate.zab.complete.Phase;
import dev.quorate.zab.complete.ZabComplete;
import dev.quorate.zab.election.FastLeaderElection;
import dev.quorate.zab.election.State;
import dev.quorate.zab.zookeeper.ServerMessage.ElectionMessage;
import dev.quorate.zab.zookeeper.ServerMessage.HangUp;
import dev.quorate.zab.zookeeper.ServerMessage.Heartbeat;
import dev.quorate.zab.zookeeper.ServerMessage.ZabMessage;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Computes one step of a ZooKeeper server, which may consist of several steps of Zab and of the election. */
@SuppressWarnings("NullAway") // Its maps are the spec's functions, read only within their domains.
public final class ServerTransition {
    private static final String ZAB = "zab-complete";
    public static final String ELECTION = "fast-leader-election";

    private final Set<NodeId> servers;
    private final ZabComplete zabCore;
    private final FastLeaderElection electionCore;
    private final NodeId n;
    private Node zab;
    private dev.quorate.zab.election.Node election;
    private PeerConnections links;
    private final Set<ServerMessage> sent = new LinkedHashSet<>();
    private final List<ProtocolStep> inner = new ArrayList<>();

    ServerTransition(
            Set<NodeId> servers, ZabComplete zabCore, FastLeaderElection electionCore, NodeId n, ServerState s) {
        this.servers = servers;
        this.zabCore = zabCore;
        this.electionCore = electionCore;
        this.n = n;
        zab = s.zab();
        election = s.election();
        links = s.links();
    }

    public ServerState server() {
        return new ServerState(zab, election, links);
    }

    Set<ServerMessage> sent() {
        return sent;
    }

    List<ProtocolStep> inner() {
        return inner;
    }

    void take(ServerEvent event) {
        switch (event) {
            case ServerEvent.ReceiveMessage receive -> receive(receive.message());
            case ServerEvent.SubmitCommand request -> zab(new Event.ClientRequest(n, request.command()));
            case ServerEvent.BeginRead _ -> zab(new Event.ReadIndex(n));
            case ServerEvent.CompactHistory compact -> zab(new Event.Compact(n, compact.index()));
            case ServerEvent.KeepAlive _ -> keepAlive();
            case ServerEvent.CheckQuorum _ -> checkQuorum();
            case ServerEvent.ReportConnectivity report ->
                sent.add(new ServerMessage.Connectivity(n, minus(servers, n), report.heard(), report.failures()));
            case ServerEvent.GiveUp _ -> zab(new Event.Timeout(n));
            case ServerEvent.SendNotifications _ -> election(new dev.quorate.zab.election.Event.SendNotification(n));
            case ServerEvent.Decide _ -> election(new dev.quorate.zab.election.Event.Decide(n));
            case ServerEvent.Join join -> election(new dev.quorate.zab.election.Event.Join(n, join.leader()));
            case ServerEvent.Start _ -> start();
            case ServerEvent.Stop stop -> stop(new Event.Restart(n), stop.boot());
            case ServerEvent.ReplaceServer replacement ->
                stop(new Event.Replace(n, replacement.epoch()), replacement.boot());
        }
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Zab and the election.

    private void start() {
        if (election.vote().isEmpty()) {
            look();
        }
    }

    /** Restarts Zab and the election. Other servers are not told, because a server that crashes cannot tell them. */
    private void stop(Event restart, long boot) {
        links = PeerConnections.none(boot);
        Step<Node, Message> step = zabCore.step(zab, restart);
        zab = step.state();
        inner.add(new ProtocolStep(ZAB, restart, zab, step.messages()));
        election(new dev.quorate.zab.election.Event.Restart(n));
    }

    private void zab(Event event) {
        Node before = zab;
        Step<Node, Message> step = zabCore.step(before, event);
        zab = step.state();
        if (isEnabled(before, step, event instanceof Event.Receive)) {
            inner.add(new ProtocolStep(ZAB, event, zab, step.messages()));
        }
        step.messages().forEach(this::send);
        if (before.phase() != Phase.ELECTION && zab.phase() == Phase.ELECTION) {
            hangUp();
            look();
        }
    }

    /**
     * Whether the spec enabled the event of a step. If not, the step changes nothing and sends nothing. A message
     * counts in any case, because it may be received without any effect.
     */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isEnabled(Object before, Step<?, ?> step, boolean receives) {
        return receives || step.state() != before || !step.messages().isEmpty();
    }

    /** Starts an election with what Zab has on disk: the spec's {@code LookAgain}. */
    private void look() {
        election(new dev.quorate.zab.election.Event.LookForLeader(
                n, zab.currentEpoch(), zab.history().lastZxid()));
    }

    private void election(dev.quorate.zab.election.Event event) {
        dev.quorate.zab.election.Node before = election;
        Step<dev.quorate.zab.election.Node, dev.quorate.zab.election.Message> step = electionCore.step(before, event);
        election = step.state();
        boolean always = event instanceof dev.quorate.zab.election.Event.Receive
                || event instanceof dev.quorate.zab.election.Event.Restart;
        if (isEnabled(before, step, always)) {
            inner.add(new ProtocolStep(ELECTION, event, election, step.messages()));
        }
        step.messages().forEach(m -> sent.add(new ElectionMessage(m)));
        if (before.state() == State.LOOKING && election.state() != State.LOOKING) {
            decided(election.vote().orElseThrow().leader());
        }
    }

    /**
     * Continues with Zab after the election: the spec's {@code Decided}. If this server leads, it now handles the calls
     * that had to wait; if not, it closes these connections.
     */
    private void decided(NodeId leader) {
        PeerConnections calls = links;
        if (!leader.equals(n)) {
            hangUp();
        }
        zab(new Event.Elect(n, leader));
        if (leader.equals(n)) {
            calls.open()
                    .forEach((p, link) -> link.waiting().ifPresent(first -> {
                        links = links.with(p, link.withoutWaiting());
                        zab(new Event.Receive(n, first));
                    }));
        }
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Connections.

    /** Sends a message of Zab. {@code CEpoch} opens a connection; any other message is lost if there is none. */
    private void send(Message m) {
        if (m instanceof Message.CEpoch) {
            links = links.calling(m.to());
        }
        links.to(m.to()).ifPresent(link -> {
            links = links.with(m.to(), link.withSent());
            sent.add(new ZabMessage(link.connection(), link.sent() + 1, m));
        });
    }

    private void receive(ServerMessage message) {
        if (message instanceof ZabMessage m) {
            if (m.message() instanceof Message.CEpoch) {
                receiveCall(m);
            } else {
                receive(m);
            }
        } else if (message instanceof ElectionMessage notification) {
            election(new dev.quorate.zab.election.Event.Receive(n, notification.message()));
        } else if (message instanceof Heartbeat heartbeat) {
            receive(heartbeat);
        } else if (message instanceof HangUp end && isOpen(end.from(), end.connection())) {
            ended(end.from());
        }
    }

    private boolean isOpen(NodeId p, ConnectionId connection) {
        return links.to(p).filter(link -> link.connection().equals(connection)).isPresent();
    }

    /**
     * Another server opens a connection. If this server may still become the leader, the call waits until the election
     * is over. If it follows another server, it refuses the call.
     */
    private void receiveCall(ZabMessage call) {
        Optional<ConnectionId> known = links.to(call.from()).map(PeerConnection::connection);
        if (known.equals(Optional.of(call.connection()))) {
            return;
        }
        boolean leads = zab.leader().equals(Optional.of(n));
        if (known.filter(call.connection()::precedes).isPresent()
                || (zab.leader().isPresent() && !leads)) {
            refuse(call.from(), call.connection());
            return;
        }
        links = links.with(
                call.from(),
                PeerConnection.called(call.connection(), leads ? Optional.empty() : Optional.of(call.message())));
        if (leads) {
            zab(new Event.Receive(n, call.message()));
        }
    }

    /**
     * Handles a message if it is the next one on its connection. Ignores one that has come before. If a message is
     * missing, the connection ends.
     */
    private void receive(ZabMessage m) {
        NodeId p = m.from();
        if (!isOpen(p, m.connection())) {
            refuse(p, m.connection());
            return;
        }
        PeerConnection link = links.to(p).orElseThrow();
        if (m.number() == link.received() + 1 && link.waiting().isEmpty()) {
            links = links.with(p, link.withReceived());
            zab(new Event.Receive(n, m.message()));
        } else if (m.number() > link.received()) {
            breaks(p);
        }
    }

    /**
     * Checks that all messages sent before a heartbeat have arrived. If not, they are lost: the network keeps the
     * order.
     */
    private void receive(Heartbeat heartbeat) {
        NodeId p = heartbeat.from();
        if (!isOpen(p, heartbeat.connection())) {
            refuse(p, heartbeat.connection());
            return;
        }
        PeerConnection link = links.to(p).orElseThrow();
        if (heartbeat.sent() > link.received()) {
            breaks(p);
        } else {
            links = links.with(p, link.withHeard(true));
        }
    }

    private void breaks(NodeId p) {
        refuse(p, links.to(p).orElseThrow().connection());
        ended(p);
    }

    /**
     * The connection to p has ended. A follower without its leader looks for another one. A leader does nothing here,
     * because {@code checkQuorum} notices if it has lost its quorum.
     */
    private void ended(NodeId p) {
        links = links.without(p);
        if (zab.leader().equals(Optional.of(p))) {
            zab(new Event.Timeout(n));
        }
    }

    private void refuse(NodeId p, ConnectionId connection) {
        sent.add(new HangUp(n, p, connection));
    }

    private void hangUp() {
        links.open().forEach((p, link) -> refuse(p, link.connection()));
        links = links.none();
    }

    private void keepAlive() {
        links.open().forEach((p, link) -> {
            if (link.waiting().isEmpty()) {
                sent.add(new Heartbeat(n, p, link.connection(), link.sent()));
            }
        });
    }

    /**
     * A leader steps down if no quorum has accepted its epoch by now, or if it has not heard from a quorum since the
     * last check. Synchronization takes as long as it needs.
     */
    private void checkQuorum() {
        if (!zab.leader().equals(Optional.of(n))) {
            return;
        }
        Set<NodeId> heard =
                plus(filter(links.open().keySet(), p -> links.open().get(p).heard()), n);
        if (zab.phase() != Phase.DISCOVERY && Quorum.isMajority(heard, servers)) {
            links = links.unheard();
        } else {
            zab(new Event.Timeout(n));
        }
    }
}
