package dev.quorate.bugs.protocols;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.zab.Zxid;
import dev.quorate.zab.election.Event;
import dev.quorate.zab.election.FastLeaderElection;
import dev.quorate.zab.election.Message;
import dev.quorate.zab.election.Message.Notification;
import dev.quorate.zab.election.Node;
import dev.quorate.zab.election.Stand;
import dev.quorate.zab.election.State;
import dev.quorate.zab.election.Vote;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Bugs of Fast Leader Election. */
@Planted(
        in = FastLeaderElection.class,
        spec = "fast-leader-election",
        simulate = {"5 chaos", "3 chaos"})
public final class ElectionBugs {
    private ElectionBugs() {}

    @Bug(value = "A vote of an earlier round counts.", method = "isStale", model = "fast-leader-election/stale-votes")
    public static boolean staleVote(Node s, Notification m) {
        return false;
    }

    @Bug(value = "A server does not join a later round.", method = "isAhead")
    public static boolean ignoredRound(Node s, Notification m) {
        return false;
    }

    @Bug(
            value = "A server adopts the last vote that arrives, not the best.",
            method = "betterOf",
            model = "fast-leader-election/take-any")
    public static Vote lastVoteWins(Vote arrived, Vote own) {
        return arrived;
    }

    @Bug(value = "A server votes for a history that nobody has.", method = "betterOf")
    public static Vote inventedZxid(Original<Vote> betterOf, Vote arrived, Vote own) {
        Vote better = betterOf.call(arrived, own);
        Zxid zxid = better.zxid();
        return better.equals(own)
                ? own
                : new Vote(better.leader(), better.epoch(), new Zxid(zxid.epoch(), zxid.counter() + 1));
    }

    @Bug(
            value = "Half of the servers elect a leader.",
            method = "isQuorum",
            model = "fast-leader-election/half-quorum",
            seen = {
                "upsight/dinghy#8 one of three nodes elects itself when the others are down",
                "apache/geode#7126 both halves of a cluster carry on"
            })
    public static boolean halfQuorum(Original<Boolean> isQuorum, Set<NodeId> members) {
        Set<NodeId> more = new HashSet<>(members);
        more.add(new NodeId("nobody"));
        return isQuorum.call(more);
    }

    @Bug(value = "Support for a vote that the server has changed since still counts.", method = "handleLooking")
    public static Step<Node, Message> oldSupport(
            Original<Step<Node, Message>> handle, NodeId n, Node s, Notification m) {
        Step<Node, Message> step = handle.call(n, s, m);
        Set<NodeId> supporters = new HashSet<>(s.supporters());
        supporters.addAll(step.state().supporters());
        Node t = step.state();
        return new Step<>(t.withStand(t.round(), t.vote().orElseThrow(), supporters), step.messages());
    }

    @Bug(
            value = "A server follows a leader that does not agree to lead.",
            method = "leaderSays",
            model = "fast-leader-election/no-leader-check",
            seen = "apache/zookeeper#1081 ZOOKEEPER-3537: the answer of the leader is looked up among the wrong votes")
    public static Optional<Stand> unwillingLeader(Node s, Notification m) {
        return Optional.of(new Stand(m.from(), m.round(), m.vote()));
    }

    /** ZooKeeper shipped this bug: ZOOKEEPER-1732. */
    @Bug(
            value = "A server only joins others that have elected their leader in the same round.",
            method = "withLeaderOf",
            model = "fast-leader-election/shut-out")
    public static Set<NodeId> onlySameRound(Notification m, Set<Stand> stands) {
        return stands.stream()
                .filter(stand -> stand.round() == m.round() && stand.vote().equals(m.vote()))
                .map(Stand::server)
                .collect(Collectors.toSet());
    }

    @Bug(
            value = "Every server that finishes the election leads.",
            method = "elected",
            model = "fast-leader-election/all-lead")
    public static Node everybodyLeads(NodeId n, Node s, long round, Vote vote) {
        return new Node(State.LEADING, s.epoch(), s.zxid(), round, Optional.of(vote), Set.of(), Set.of());
    }

    @Bug(
            value = "A server that joins a later round votes for a history earlier than its own.",
            method = "handleLooking")
    public static Step<Node, Message> voteBelowOwnHistory(
            Original<Step<Node, Message>> handle, NodeId n, Node s, Notification m) {
        Step<Node, Message> step = handle.call(n, s, m);
        return m.round() <= s.round()
                ? step
                : new Step<>(step.state().withStand(m.round(), m.vote(), Set.of(m.from())), step.messages());
    }

    @Bug(value = "A late vote takes a server back to an earlier round.", method = "handleLooking")
    public static Step<Node, Message> backToEarlierRound(
            Original<Step<Node, Message>> handle, NodeId n, Node s, Notification m) {
        return m.round() < s.round()
                ? Step.to(s.withStand(m.round(), s.vote().orElseThrow(), Set.of()))
                : handle.call(n, s, m);
    }

    @Bug(value = "A restarted server continues in its old round.", method = "step")
    public static Step<Node, Message> keptRound(Original<Step<Node, Message>> step, Node s, Event event) {
        return event instanceof Event.Restart
                ? Step.to(new Node(State.LOOKING, 0, Zxid.NONE, s.round(), Optional.empty(), Set.of(), Set.of()))
                : step.call(s, event);
    }

    @Bug(value = "A server forgets who supports its vote.", method = "support")
    public static Set<NodeId> forgottenSupport(
            Original<Set<NodeId>> support, Set<NodeId> supporters, NodeId p, boolean agrees) {
        return support.call(supporters, p, false);
    }
}
