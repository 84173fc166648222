package dev.quorate.zab.election;

import static dev.quorate.core.Sets.minus;
import static dev.quorate.core.Sets.plus;

import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Quorum;
import dev.quorate.core.Step;
import dev.quorate.zab.Zxid;
import dev.quorate.zab.election.Message.Notification;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Fast Leader Election: ZooKeeper's servers exchange votes until a quorum agrees on a leader, whose history is then at
 * least as late as that of every server in this quorum. Two servers may win at the same time; Zab lets only one of them
 * lead an epoch.
 *
 * <p>Read it beside {@code specs/zab/FastLeaderElection.tla}: actions and helpers have the same names as in the spec,
 * in the same order. In each method, {@code n} is the server and {@code s} is its state.
 *
 * <p>Sources: A. Medeiros, "ZooKeeper's atomic broadcast protocol: theory and practice" (2012), cited as [M]; and
 * ZooKeeper, cited as [ZK]. The spec's header lists the differences from them.
 */
public final class FastLeaderElection implements Protocol<Node, Event, Message> {
    private final Set<NodeId> servers;

    /** An ensemble of these servers. Their ids have the order of their names. */
    public FastLeaderElection(Set<NodeId> servers) {
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("there is no server");
        }
        this.servers = Set.copyOf(servers);
    }

    @Override
    public Node initial(NodeId node) {
        return Node.INITIAL;
    }

    @Override
    public Step<Node, Message> step(Node s, Event event) {
        NodeId n = event.node();
        return switch (event) {
            case Event.LookForLeader look -> lookForLeader(n, s, look.epoch(), look.zxid());
            case Event.SendNotification _ -> sendNotification(n, s);
            case Event.Decide _ -> decide(n, s);
            case Event.Join join -> join(n, s, join.leader());
            case Event.Restart _ -> restart();
            case Event.Receive receive -> receive(n, s, (Notification) receive.message());
        };
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Helpers.

    private boolean isQuorum(Set<NodeId> members) {
        return Quorum.isMajority(members, servers);
    }

    /** The better of two votes, one that has arrived and the server's own. */
    private static Vote betterOf(Vote arrived, Vote own) {
        return arrived.compareTo(own) > 0 ? arrived : own;
    }

    /** Whether a notification is from a later round than the server's. */
    private static boolean isAhead(Node s, Notification m) {
        return m.round() > s.round();
    }

    /** Whether a notification is from an earlier round than the server's. */
    private static boolean isStale(Node s, Notification m) {
        return m.round() < s.round();
    }

    /**
     * The other servers with the same vote as this one, after a notification from p.
     *
     * @param agrees whether p has the same vote
     */
    private static Set<NodeId> support(Set<NodeId> supporters, NodeId p, boolean agrees) {
        return agrees ? plus(supporters, p) : minus(supporters, p);
    }

    /** Adds the round and vote of a server, in place of its earlier ones. */
    private static Set<Stand> latest(Set<Stand> stands, Stand heard) {
        Set<Stand> after = stands.stream()
                .filter(stand -> !stand.server().equals(heard.server()))
                .collect(Collectors.toCollection(HashSet::new));
        after.add(heard);
        return after;
    }

    /**
     * The servers that have the same leader as the sender of a message. In which round they elected it does not matter.
     */
    private static Set<NodeId> withLeaderOf(Notification m, Set<Stand> stands) {
        return stands.stream()
                .filter(stand -> stand.vote().leader().equals(m.vote().leader()))
                .map(Stand::server)
                .collect(Collectors.toSet());
    }

    /** In which round and with which vote a server leads, if it has said so. */
    private static Optional<Stand> ownWord(Node s, NodeId leader) {
        return s.outOfElection().stream()
                .filter(stand ->
                        stand.server().equals(leader) && stand.vote().leader().equals(leader))
                .findFirst();
    }

    /** What the leader that a message names has said itself ([ZK], checkLeader). */
    private static Optional<Stand> leaderSays(Node s, Notification m) {
        return ownWord(s, m.vote().leader());
    }

    /** The notification that a server sends to all others. */
    private Notification announcement(NodeId n, Node s) {
        return new Notification(
                n, minus(servers, n), s.state(), s.round(), s.vote().orElseThrow());
    }

    /** The notification with which a server answers another one. */
    private static Notification answer(NodeId n, Node s, Notification m) {
        return new Notification(
                n, Set.of(m.from()), s.state(), s.round(), s.vote().orElseThrow());
    }

    /** Server n has finished the election, and leads or follows. */
    private static Node elected(NodeId n, Node s, long round, Vote vote) {
        State state = vote.leader().equals(n) ? State.LEADING : State.FOLLOWING;
        return new Node(state, s.epoch(), s.zxid(), round, Optional.of(vote), Set.of(), Set.of());
    }

    // ---------------------------------------------------------------------------------------------------------------
    // The actions: one method for each event at a server.

    /** Server n starts an election with what it has on disk ([M], algorithm 4, lines 4 and 5). */
    private Step<Node, Message> lookForLeader(NodeId n, Node s, long epoch, Zxid zxid) {
        if (s.isLooking()) {
            return Step.to(s);
        }
        Node looking = new Node(
                State.LOOKING, epoch, zxid, s.round() + 1, Optional.of(new Vote(n, epoch, zxid)), Set.of(), Set.of());
        return Step.sending(looking, announcement(n, looking));
    }

    /** Server n has not received enough notifications for a while, and repeats its own. */
    private Step<Node, Message> sendNotification(NodeId n, Node s) {
        return s.isLooking() ? Step.sending(s, announcement(n, s)) : Step.to(s);
    }

    /** A quorum has the same vote as server n, which has waited long enough for a better one ([ZK], finalizeWait). */
    private Step<Node, Message> decide(NodeId n, Node s) {
        if (!s.isLooking() || !isQuorum(support(s.supporters(), n, true))) {
            return Step.to(s);
        }
        return Step.to(elected(n, s, s.round(), s.vote().orElseThrow()));
    }

    /**
     * Server n follows a leader on that leader's own word.
     *
     * <p>Suppose that it always had to hear from a quorum. n2 and n3 elect n3 while n1 is away, and n1 cannot reach n2. Then
     * n1 stays out for ever. If n2 needs a minute to fetch a snapshot, no write succeeds for that minute. See {@code quorate
     * bugs server/never-joins}.
     */
    private static Step<Node, Message> join(NodeId n, Node s, NodeId leader) {
        return Step.to(ownWord(s, leader)
                .map(led -> elected(n, s, led.round(), led.vote()))
                .orElse(s));
    }

    /** The server restarts and has forgotten the election. */
    private static Step<Node, Message> restart() {
        return Step.to(Node.INITIAL);
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Message handlers.

    /** A server that leads or follows answers those that are still looking for a leader. */
    private static Step<Node, Message> handleWhenElected(NodeId n, Node s, Notification m) {
        return m.state() == State.LOOKING ? Step.sending(s, answer(n, s, m)) : Step.to(s);
    }

    /**
     * Both servers are looking for a leader. In the same round, they adopt the better vote; the one that is behind
     * joins the later round.
     */
    private Step<Node, Message> handleLooking(NodeId n, Node s, Notification m) {
        if (isStale(s, m)) {
            return Step.sending(s, answer(n, s, m));
        }
        boolean ahead = isAhead(s, m);
        Vote before = s.vote().orElseThrow();
        Vote vote = betterOf(m.vote(), ahead ? new Vote(n, s.epoch(), s.zxid()) : before);
        boolean changed = ahead || !vote.equals(before);
        Node next = s.withStand(
                ahead ? m.round() : s.round(),
                vote,
                support(changed ? Set.of() : s.supporters(), m.from(), m.vote().equals(vote)));
        return changed ? Step.sending(next, announcement(n, next)) : Step.to(next);
    }

    /**
     * Server n is looking for a leader, and hears from a server that leads or follows. Once a quorum has the same leader,
     * and the leader agrees, n joins them in the leader's round.
     */
    private Step<Node, Message> handleElected(NodeId n, Node s, Notification m) {
        boolean agrees = m.vote().equals(s.vote().orElseThrow());
        Node next = s.withHeard(
                m.round() == s.round() ? support(s.supporters(), m.from(), agrees) : s.supporters(),
                latest(s.outOfElection(), new Stand(m.from(), m.round(), m.vote())));
        return leaderSays(next, m)
                .filter(led -> isQuorum(withLeaderOf(m, next.outOfElection())))
                .map(led -> Step.<Node, Message>to(elected(n, next, led.round(), led.vote())))
                .orElse(Step.to(next));
    }

    private Step<Node, Message> receive(NodeId n, Node s, Notification m) {
        if (s.vote().isEmpty()) {
            return Step.to(s);
        } else if (s.state() != State.LOOKING) {
            return handleWhenElected(n, s, m);
        } else if (m.state() == State.LOOKING) {
            return handleLooking(n, s, m);
        } else {
            return handleElected(n, s, m);
        }
    }
}
