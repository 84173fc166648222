package dev.quorate.conformance.server.bugs;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.paxos.multi.complete.Event;
import dev.quorate.paxos.multi.complete.MultiPaxosComplete;
import dev.quorate.paxos.multi.complete.MultiPaxosTiming;
import dev.quorate.paxos.multi.complete.Node;
import dev.quorate.server.members.Membership;
import dev.quorate.server.replica.Compaction;
import dev.quorate.server.replica.DiskHealth;
import dev.quorate.server.replica.Replica;
import dev.quorate.server.replica.Snapshotting;
import dev.quorate.server.replica.StalledLeaderCheck;
import dev.quorate.server.snapshots.SnapshotReference;
import dev.quorate.server.snapshots.SnapshotScrubber;
import dev.quorate.server.snapshots.SnapshotStore;
import dev.quorate.zab.Zxid;
import dev.quorate.zab.complete.Message;
import dev.quorate.zab.complete.Transaction;
import dev.quorate.zab.complete.ZabComplete;
import dev.quorate.zab.zookeeper.ServerEvent;
import dev.quorate.zab.zookeeper.ServerState;
import dev.quorate.zab.zookeeper.ZabTiming;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Bugs that lose nothing, but stall a cluster, most of them beside a sick server. Our servers once had all of them. */
@Planted(in = MultiPaxosTiming.class, spec = "server", simulate = "multi-paxos sick")
public final class ProgressBugs {
    private ProgressBugs() {}

    @Bug(
            value = "A leader of Multi-Paxos never checks its quorum. If it is deaf, it holds back all elections.",
            method = "due")
    public static List<Event> deafLeaderStays(Original<List<Event>> due, NodeId node, int timer, Node state) {
        return due.call(node, timer, state).stream()
                .filter(event -> !(event instanceof Event.CheckQuorum))
                .toList();
    }

    @Bug(value = "Multi-Paxos has no pre-vote. A deaf follower deposes one leader after the other.", method = "due")
    public static List<Event> deafFollowerStands(Original<List<Event>> due, NodeId node, int timer, Node state) {
        return due.call(node, timer, state).stream()
                .map(event -> event instanceof Event.Suspect ? new Event.Timeout(node) : event)
                .toList();
    }

    @Bug(
            value = "A follower of Multi-Paxos catches up by 32 slots in each round trip.",
            in = MultiPaxosComplete.class,
            method = "step")
    public static Step<Node, ?> windowByWindow(Original<Step<Node, ?>> original, Node s, Event event) {
        if (event instanceof Event.SendChosen) {
            return Step.to(s);
        }
        Step<Node, ?> step = original.call(s, event);
        return new Step<>(
                step.state(),
                new LinkedHashSet<>(step.messages().stream().limit(32).toList()));
    }

    @Bug(
            value = "A follower of Zab catches up by one batch in each round trip.",
            in = ZabComplete.class,
            method = "bytes",
            simulate = "zab sick")
    public static long batchByBatch(List<Transaction> transactions) {
        return Integer.MAX_VALUE;
    }

    @Bug(
            value = "A follower of Zab joins only after a round trip in which no client has written.",
            in = ZabComplete.class,
            method = "burst",
            simulate = "zab sick")
    public static List<Message> starvedFollower(
            Original<List<Message>> burst, NodeId n, dev.quorate.zab.complete.Node s, NodeId p, Zxid zxid) {
        List<Message> all = burst.call(n, s, p, zxid);
        return all.size() == 1
                ? all
                : all.stream().filter(m -> !(m instanceof Message.NewLeader)).toList();
    }

    @Bug(
            value =
                    "A half-connected server with the best history wins every election of Zab, and nobody can follow it.",
            in = ZabTiming.class,
            method = "takes",
            simulate = "zab 5 sick")
    public static boolean unreachableWinner(ServerEvent receipt, long now) {
        return true;
    }

    @Bug(
            value = "A server with a full disk goes on at once. It wins every election of Zab, and cannot write.",
            in = DiskHealth.class,
            method = "fallSilent",
            simulate = "zab sick")
    public static void fullDiskStands(String how, String detail, long now) {}

    @Bug(
            value = "A server does not notice that its log hangs, and keeps its clients waiting.",
            in = DiskHealth.class,
            method = "watchLog",
            simulate = "raft sick")
    public static void hangingLog(long now) {}

    @Bug(
            value = "A leader whose snapshot hangs takes no commands. Its heartbeats prevent an election.",
            in = Snapshotting.class,
            method = "needsDisk",
            simulate = "raft sick")
    public static boolean hangingSnapshot() {
        return false;
    }

    @Bug(
            value = "A leader whose snapshot only crawls takes almost no commands, and stays in office.",
            in = Replica.class,
            method = "writesWaitForSnapshot",
            simulate = "raft slow slow-disks=2")
    public static boolean slowSnapshot() {
        return false;
    }

    @Bug(
            value = "A leader keeps its log for a follower that never catches up, until its own disk is full.",
            in = Compaction.class,
            method = "hasSpace",
            simulate = "raft sick")
    public static boolean logFillsDisk(long bytes) {
        return true;
    }

    @Bug(
            value = "A half-connected leader stays although its only quorum needs a server that fetches a snapshot.",
            in = StalledLeaderCheck.class,
            method = "mustResign",
            simulate = "raft 5 slow")
    public static boolean stalledLeaderStays() {
        return false;
    }

    @Bug(
            value =
                    "A server of Zab never joins a leader whose followers it cannot hear. All wait for a slow follower.",
            in = ZabTiming.class,
            method = "joinOrNotify",
            simulate = "zab slow")
    public static ServerEvent neverJoins(NodeId node, ServerState state) {
        return new ServerEvent.SendNotifications(node);
    }

    @Bug(
            value = "The answer to a follower's read waits in the leader's buffer until the next turn.",
            in = Replica.class,
            method = "flush",
            simulate = "raft latency=1")
    public static void unflushedAnswer() {}

    @Bug(
            value = "A leader sends a damaged snapshot again and again.",
            in = SnapshotStore.class,
            method = "suspect",
            simulate = "raft bit-rot=1")
    public static void rottenSnapshot(SnapshotReference snapshot) {}

    @Bug(
            value = "A leader whose disk spoils each snapshot stays, and a healthy follower never catches up.",
            in = SnapshotScrubber.class,
            method = "mustResign",
            simulate = "raft bit-rot=2")
    public static boolean rottenLeaderStays() {
        return false;
    }

    @Bug(
            value = "A server is added again while a deposed leader still saves its removal. All shut out a voter.",
            in = Membership.class,
            method = "confirm",
            simulate = "raft resize=2")
    public static boolean lateRemoval(Set<NodeId> voters) {
        return true;
    }
}
