package dev.quorate.bugs.protocols;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Quorum;
import dev.quorate.core.Step;
import dev.quorate.zab.Zxid;
import dev.quorate.zab.complete.Event;
import dev.quorate.zab.complete.History;
import dev.quorate.zab.complete.Learner;
import dev.quorate.zab.complete.Message;
import dev.quorate.zab.complete.Message.AckEpoch;
import dev.quorate.zab.complete.Message.AckLeader;
import dev.quorate.zab.complete.Message.Diff;
import dev.quorate.zab.complete.Message.NewEpoch;
import dev.quorate.zab.complete.Message.NewLeader;
import dev.quorate.zab.complete.Message.PingReply;
import dev.quorate.zab.complete.Message.Snap;
import dev.quorate.zab.complete.Message.Trunc;
import dev.quorate.zab.complete.Node;
import dev.quorate.zab.complete.Phase;
import dev.quorate.zab.complete.Snapshot;
import dev.quorate.zab.complete.Stage;
import dev.quorate.zab.complete.Transaction;
import dev.quorate.zab.complete.ZabComplete;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Bugs of Zab. */
@Planted(
        in = ZabComplete.class,
        spec = "zab-complete",
        simulate = {
            // Leaders often fail before they have delivered all their transactions.
            "3 chaos clients=20 think=5 crash-every=300 break-every=100 lost-disks=0",
            "3 reads chaos clients=20 think=5 crash-every=300 break-every=100 lost-disks=0"
        })
public final class ZabCompleteBugs {
    private static final String WITH_LOST_DISKS =
            "3 chaos clients=20 think=5 crash-every=300 break-every=100 lost-disks=0.1";

    private ZabCompleteBugs() {}

    // Epochs.

    @Bug(
            value = "An observer's epoch and acknowledgement count towards the quorum of a new leader.",
            method = "isQuorum",
            model = "zab-complete/observers-count",
            seen = "apache/zookeeper#500 ZOOKEEPER-2959: observers decide on the next epoch")
    public static boolean observersCount(Original<Boolean> isQuorum, Set<NodeId> members) {
        return members.size() > 1 || isQuorum.call(members);
    }

    @Bug(value = "A leader needs a majority only of the servers that are connected to it.", method = "quorumHas")
    public static long onlyConnectedCount(NodeId n, long own, Map<NodeId, Long> known) {
        Map<NodeId, Long> all = new HashMap<>(known);
        all.put(n, own);
        return Quorum.reached(all.keySet(), all::get);
    }

    @Bug(
            value = "A restarted server forgets which epoch it has accepted.",
            method = "durable",
            model = "zab-complete/forget-accepted",
            seen = "apache/zookeeper#1145 ZOOKEEPER-2307: the accepted epoch is in memory, but not on disk")
    public static Node forgottenEpoch(Original<Node> durable, Node s) {
        return durable.call(s).withAcceptedEpoch(s.currentEpoch());
    }

    @Bug(
            value = "A server accepts the same epoch from two leaders.",
            method = "accepts",
            simulate = WITH_LOST_DISKS,
            model = "zab-complete/accept-again")
    public static boolean secondAcceptance(Node s, long epoch) {
        return epoch >= s.acceptedEpoch() && !s.replaced();
    }

    @Bug(
            value = "A server accepts an epoch that is earlier than one that it has accepted.",
            method = "handleNewEpoch",
            model = "zab-complete/accept-earlier")
    public static Step<Node, Message> earlierEpoch(Original<Step<Node, Message>> handle, NodeId n, Node s, NewEpoch m) {
        long accepted = Math.min(s.acceptedEpoch(), Math.max(m.epoch(), s.currentEpoch()));
        return handle.call(n, s.withAcceptedEpoch(accepted), m);
    }

    @Bug(
            value = "A leader counts a follower whose history is later than its own.",
            method = "isLater",
            model = "zab-complete/own-history")
    public static boolean anyHistoryLeads(long epoch, Zxid zxid, long otherEpoch, Zxid otherZxid) {
        return false;
    }

    // Synchronization.

    @Bug(
            value = "A follower writes the new epoch to disk before the history that belongs to it.",
            method = "keep",
            model = "zab-complete/epoch-first",
            seen = "apache/zookeeper#2028 ZOOKEEPER-4643: committed transactions are truncated after a crash")
    public static Step<Node, Message> epochFirst(
            Original<Step<Node, Message>> keep, Node s, Message m, History history) {
        return keep.call(s.withCurrentEpoch(s.acceptedEpoch()), m, history);
    }

    @Bug(
            value = "A follower acknowledges the initial history before it has it on disk.",
            method = "handleNewLeader",
            model = "zab-complete/ack-early",
            seen = {
                "apache/zookeeper#1445 ZOOKEEPER-3911: transactions wait in memory until the leader is established",
                "apache/zookeeper#1993 ZOOKEEPER-4646: the same, because another thread writes them",
                "apache/zookeeper#2111 ZOOKEEPER-4785: the same, after a restart at the wrong moment"
            })
    public static Step<Node, Message> earlyAcknowledgement(NodeId n, Node s, NewLeader m) {
        return new Step<>(
                s.withCurrentEpoch(m.epoch()),
                Set.of(new AckLeader(n, m.from(), s.initialHistory().lastZxid())));
    }

    @Bug(
            value = "A follower delivers all that it has received while it synchronized, committed or not.",
            method = "deliverable",
            model = "zab-complete/deliver-uncommitted",
            seen = "apache/zookeeper#2152 ZOOKEEPER-4394: requests are applied before they are committed")
    public static long uncommittedDelivery(Node s, Zxid zxid) {
        return s.history().length();
    }

    @Bug(
            value = "A leader has its followers truncate transactions that it has not delivered itself yet.",
            method = "known",
            model = "zab-complete/mistaken-trunc",
            seen = "apache/zookeeper#1392 ZOOKEEPER-3526: a leader looks at an outdated list of its own transactions")
    public static History mistakenTruncation(Node s) {
        return s.history().upTo(s.lastCommitted());
    }

    @Bug(
            value = "A follower keeps transactions that the leader does not have.",
            method = "missing",
            model = "zab-complete/never-truncate")
    public static Message neverTruncates(Original<Message> missing, NodeId n, Node s, NodeId p, Zxid zxid) {
        return missing.call(n, s, p, zxid) instanceof Trunc trunc
                ? rest(n, s, p, trunc.zxid())
                : missing.call(n, s, p, zxid);
    }

    @Bug(
            value = "A follower misses the proposals that are made while it synchronizes.",
            method = "proposees",
            model = "zab-complete/leave-out")
    public static Set<NodeId> leftOut(Original<Set<NodeId>> proposees, Node s) {
        return proposees.call(s).stream()
                .filter(p -> s.learners().get(p).stage() == Stage.ACTIVE)
                .collect(Collectors.toSet());
    }

    @Bug(value = "A leader proposes before a follower has received all earlier transactions.", method = "synchronize")
    public static Step<Node, Message> proposalOvertakesHistory(
            Original<Step<Node, Message>> synchronize, NodeId n, Node s, Map<NodeId, Zxid> ends) {
        Step<Node, Message> step = synchronize.call(n, s, ends);
        Map<NodeId, Learner> learners = new HashMap<>(step.state().learners());
        ends.keySet().forEach(p -> learners.put(p, new Learner(Stage.SYNCHRONIZED, Zxid.NONE)));
        return new Step<>(step.state().withLearners(learners), step.messages());
    }

    @Bug(value = "The second batch of the initial history replaces the first one.", method = "handleDiff")
    public static Step<Node, Message> lostBatch(Original<Step<Node, Message>> handle, Node s, Diff m) {
        return handle.call(s.withInitialHistory(s.history()), m);
    }

    @Bug(value = "A follower counts as synchronized before it has received anything.", method = "missing")
    public static Message emptyHistory(Original<Message> missing, NodeId n, Node s, NodeId p, Zxid zxid) {
        Message next = missing.call(n, s, p, zxid);
        return next instanceof Diff ? new NewLeader(n, p, s.newEpoch()) : next;
    }

    @Bug(value = "A leader sends the whole initial history in one message.", method = "missing")
    public static Message endlessBatch(Original<Message> missing, NodeId n, Node s, NodeId p, Zxid zxid) {
        Message next = missing.call(n, s, p, zxid);
        return next instanceof Diff ? rest(n, s, p, zxid) : next;
    }

    /** All transactions after a zxid, whatever the follower has. */
    private static Message rest(NodeId n, Node s, NodeId p, Zxid zxid) {
        List<Transaction> rest = s.history().after(s.history().countUpTo(zxid));
        return rest.isEmpty() ? new NewLeader(n, p, s.newEpoch()) : new Diff(n, p, rest);
    }

    // Broadcast.

    @Bug(
            value = "A leader accepts requests before its initial history is established.",
            method = "clientRequest",
            model = "zab-complete/request-early")
    public static Step<Node, Message> earlyBroadcast(
            Original<Step<Node, Message>> request, NodeId n, Node s, Command c) {
        if (s.phase() != Phase.SYNCHRONIZATION) {
            return request.call(n, s, c);
        }
        Step<Node, Message> step = request.call(n, s.withPhase(Phase.BROADCAST), c);
        return new Step<>(step.state().withPhase(Phase.SYNCHRONIZATION), step.messages());
    }

    @Bug(
            value = "A new leader broadcasts before it has delivered the initial history.",
            method = "establish",
            model = "zab-complete/deliver-later")
    public static Node lateDelivery(Original<Node> establish, NodeId n, Node s) {
        return establish.call(n, s).withLastCommitted(s.lastCommitted());
    }

    @Bug(
            value = "A follower that synchronizes delivers its history again from the start.",
            method = "handleNewLeader",
            model = "zab-complete/deliver-again")
    public static Step<Node, Message> secondDelivery(
            Original<Step<Node, Message>> handle, NodeId n, Node s, NewLeader m) {
        Step<Node, Message> step = handle.call(n, s, m);
        Node t = step.state();
        return new Step<>(t.withLastCommitted(t.history().snapshot().lastIndex()), step.messages());
    }

    // Snapshots.

    @Bug(
            value = "A server forgets its whole history when it restarts, and votes as before.",
            method = "durable",
            model = "zab-complete/wiped",
            seen = "sboesebeck/morphium#298 a server restarts empty, wins the election and empties the others")
    public static Node forgottenHistory(Original<Node> durable, Node s) {
        return durable.call(s).withHistory(History.EMPTY).withLastCommitted(0);
    }

    @Bug(
            value = "A restarted server reads its log, but not the snapshot before it.",
            method = "durable",
            model = "zab-complete/forget-snapshot",
            seen = {
                "apache/zookeeper#117 ZOOKEEPER-2325: a server without a snapshot starts from its log alone",
                "apache/druid#13715 ZOOKEEPER-3642: the snapshot from the leader was never written"
            })
    public static Node forgottenSnapshot(Original<Node> durable, Node s) {
        return durable.call(s)
                .withHistory(new History(Snapshot.NONE, s.history().transactions()))
                .withLastCommitted(0);
    }

    @Bug(value = "A restarted server delivers the transactions of its snapshot again.", method = "durable")
    public static Node snapshotDeliveredAgain(Original<Node> durable, Node s) {
        return durable.call(s).withLastCommitted(0);
    }

    @Bug(value = "A follower does not deliver the transactions of a snapshot that it receives.", method = "holding")
    public static Node undeliveredSnapshot(Node s, History history) {
        return s.withHistory(history);
    }

    @Bug(
            value = "A snapshot contains transactions that are not committed.",
            method = "compact",
            model = "zab-complete/snapshot-uncommitted")
    public static Step<Node, Message> uncommittedSnapshot(Original<Step<Node, Message>> compact, Node s, long index) {
        long all = s.history().length();
        Node t = compact.call(s.withLastCommitted(all), all).state();
        return Step.to(t.withLastCommitted(s.lastCommitted()));
    }

    @Bug(
            value = "A new snapshot lacks what the one before it contained.",
            method = "stateAt",
            in = History.class,
            model = "zab-complete/forget-older")
    public static List<Command> forgottenOlderSnapshot(History history, long index) {
        return history.upTo(index).transactions().stream()
                .map(Transaction::command)
                .toList();
    }

    @Bug(
            value = "A leader assumes that everybody has the transactions that it has compacted.",
            method = "missing",
            model = "zab-complete/diff-across-gap",
            seen = {
                "apache/zookeeper#2266 ZOOKEEPER-4925: a leader passes on a gap in its memory",
                "apache/zookeeper#1745 ZOOKEEPER-4352: a new server receives only the last transactions",
                "apache/zookeeper#972 ZOOKEEPER-2418: a leader skips transactions between its disk and its memory"
            })
    public static Message skippedGap(Original<Message> missing, NodeId n, Node s, NodeId p, Zxid zxid) {
        Message next = missing.call(n, s, p, zxid);
        return next instanceof Snap ? rest(n, s, p, Zxid.NONE) : next;
    }

    @Bug(value = "A server whose transactions are all compacted says that it has none.", method = "handleNewEpoch")
    public static Step<Node, Message> emptyLogIsEmptyHistory(
            Original<Step<Node, Message>> handle, NodeId n, Node s, NewEpoch m) {
        Step<Node, Message> step = handle.call(n, s, m);
        return !s.history().transactions().isEmpty()
                ? step
                : new Step<>(
                        step.state(),
                        step.messages().stream()
                                .map(AckEpoch.class::cast)
                                .map(a -> new AckEpoch(a.from(), a.to(), a.accepts(), a.currentEpoch(), Zxid.NONE))
                                .collect(Collectors.toSet()));
    }

    // Lost disks.

    @Bug(
            value = "A server with a new disk votes as if it had always been empty.",
            method = "blank",
            simulate = WITH_LOST_DISKS,
            model = "zab-complete/replaced-without-epoch",
            seen = "apache/zookeeper#120 ZOOKEEPER-261: a server that has lost its data passes for a new one")
    public static Node emptiedDisk(long epoch) {
        return Node.onDisk(0, 0, History.EMPTY, false);
    }

    @Bug(
            value = "A server with a new disk counts towards a quorum.",
            method = "accepts",
            simulate = WITH_LOST_DISKS,
            model = "zab-complete/replaced-counted")
    public static boolean replacedCounts(Node s, long epoch) {
        return epoch > s.acceptedEpoch();
    }

    @Bug(
            value = "A leader with a new disk counts itself.",
            method = "accepting",
            simulate = WITH_LOST_DISKS,
            model = "zab-complete/replaced-leads")
    public static Set<NodeId> replacedLeaderCounts(Original<Set<NodeId>> accepting, NodeId n, Node s) {
        Set<NodeId> all = new TreeSet<>(accepting.call(n, s));
        all.add(n);
        return all;
    }

    @Bug(
            value = "A server with a new disk begins at the first epoch.",
            method = "blank",
            simulate = WITH_LOST_DISKS,
            model = "zab-complete/replaced-in-no-epoch")
    public static Node replacedWithoutEpoch(Original<Node> blank, long epoch) {
        return blank.call(0);
    }

    // Reads.

    @Bug(
            value = "A leader answers reads without asking a quorum whether it still leads.",
            method = "confirm",
            model = "zab-complete/read-without-round",
            seen = "apache/zookeeper#2069 ZOOKEEPER-1675: sync asks the leader, which may have been replaced")
    public static Node unconfirmedRead(NodeId n, Node s) {
        return s.withConfirmed(s.round());
    }

    @Bug(
            value = "A follower that has once confirmed the leader counts for all later reads.",
            method = "confirm",
            model = "zab-complete/read-any-round")
    public static Node lastingConfirmation(NodeId n, Node s) {
        return s.acked().isEmpty() ? s : s.withConfirmed(s.round());
    }

    @Bug(
            value = "An answer to an earlier ping confirms a read that came after it.",
            method = "handlePingReply",
            model = "zab-complete/read-late-answer")
    public static Step<Node, Message> lateAnswerConfirmsRead(
            Original<Step<Node, Message>> handle, NodeId n, Node s, PingReply m) {
        return handle.call(n, s, new PingReply(m.from(), m.to(), Math.max(m.round(), s.round())));
    }

    // Wrong designs: the spec makes the same mistake, and no model was made for it.

    @Bug(
            value = "After an interrupted synchronization, a follower reports transactions that it has not on disk.",
            method = "step",
            seen = "apache/zookeeper#2459 ZOOKEEPER-5094: the leader continues after them, and the log has a gap",
            inSpec = {
                "Step(n, Looking(nodes[n]),",
                "Step(n, [Looking(nodes[n]) EXCEPT !.initialHistory = IF "
                        + "Precedes(LastZxid(nodes[n].history), LastZxid(nodes[n].initialHistory)) THEN "
                        + "nodes[n].initialHistory ELSE @],",
                "Accepts(s, m.epoch), s.currentEpoch, LastZxid(s.history)",
                "Accepts(s, m.epoch), s.currentEpoch, LastZxid(IF Precedes(LastZxid(s.history), "
                        + "LastZxid(s.initialHistory)) THEN s.initialHistory ELSE s.history)"
            })
    public static Step<Node, Message> interruptedSyncCounts(Original<Step<Node, Message>> correct, Node s, Event e) {
        Step<Node, Message> step = correct.call(s, e);
        Zxid inMemory = s.initialHistory().lastZxid();
        if (!s.history().lastZxid().precedes(inMemory)) {
            return step;
        }
        return e instanceof Event.Timeout
                ? new Step<>(step.state().withInitialHistory(s.initialHistory()), step.messages())
                : reporting(step, inMemory);
    }

    /** The same step, with another zxid in its answer to a new epoch. */
    private static Step<Node, Message> reporting(Step<Node, Message> step, Zxid zxid) {
        for (Message m : step.messages()) {
            if (m instanceof AckEpoch a) {
                return Step.sending(step.state(), new AckEpoch(a.from(), a.to(), a.accepts(), a.currentEpoch(), zxid));
            }
        }
        return step;
    }

    @Bug(
            value = "A follower synchronizes from what it has delivered, and overlooks the rest of its log.",
            method = "handleNewEpoch",
            inSpec = {
                "!.initialHistory = s.history]",
                "!.initialHistory = UpTo(s.history, s.lastCommitted)]",
                "Accepts(s, m.epoch), s.currentEpoch, LastZxid(s.history)",
                "Accepts(s, m.epoch), s.currentEpoch, ZxidAt(s.history, s.lastCommitted)"
            })
    public static Step<Node, Message> undeliveredIsOverlooked(
            Original<Step<Node, Message>> handle, NodeId n, Node s, NewEpoch m) {
        Step<Node, Message> step = handle.call(n, s.withHistory(s.history().upTo(s.lastCommitted())), m);
        return new Step<>(step.state().withHistory(s.history()), step.messages());
    }

    @Bug(
            value = "A leader gives up for a caller that is ahead, but keeps its epoch. Each election gains only one.",
            method = "handleCEpoch",
            inSpec = {"[Looking(s) EXCEPT !.acceptedEpoch = m.acceptedEpoch]", "Looking(s)"})
    public static Step<Node, Message> epochByEpoch(
            Original<Step<Node, Message>> handle, NodeId n, Node s, Message.CEpoch m) {
        Step<Node, Message> step = handle.call(n, s, m);
        return step.state().leader().isEmpty() ? Step.to(step.state().withAcceptedEpoch(s.acceptedEpoch())) : step;
    }

    @Bug(
            value = "A follower delivers the initial history when it acknowledges it, before a quorum has it.",
            method = "adopt",
            inSpec = {"!.currentEpoch = epoch,", "!.currentEpoch = epoch, !.lastCommitted = Length(s.initialHistory),"})
    public static Node deliveryBeforeQuorum(Original<Node> adopt, Node s, long epoch) {
        return adopt.call(s, epoch).withLastCommitted(s.initialHistory().length());
    }
}
