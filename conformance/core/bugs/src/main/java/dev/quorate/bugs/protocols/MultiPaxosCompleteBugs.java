package dev.quorate.bugs.protocols;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import dev.quorate.core.Step;
import dev.quorate.paxos.Ballots;
import dev.quorate.paxos.multi.complete.Message;
import dev.quorate.paxos.multi.complete.Message.Accept;
import dev.quorate.paxos.multi.complete.Message.CatchUp;
import dev.quorate.paxos.multi.complete.Message.Commit;
import dev.quorate.paxos.multi.complete.Message.CommitReply;
import dev.quorate.paxos.multi.complete.Message.InstallSnapshot;
import dev.quorate.paxos.multi.complete.Message.Prepare;
import dev.quorate.paxos.multi.complete.Message.Promise;
import dev.quorate.paxos.multi.complete.MultiPaxosComplete;
import dev.quorate.paxos.multi.complete.MultiPaxosReplicatedLog;
import dev.quorate.paxos.multi.complete.Node;
import dev.quorate.paxos.multi.complete.Proposal;
import dev.quorate.paxos.multi.complete.Role;
import dev.quorate.paxos.multi.complete.Snapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Bugs of Multi-Paxos with snapshots, reads and replaced disks. */
@Planted(
        in = MultiPaxosComplete.class,
        spec = "multi-paxos-complete",
        simulate = {
            // Many open slots, and leaders that fail before the other nodes have received all proposals.
            "3 chaos loss=0.5 clients=20 think=5 crash-every=300 lost-disks=0",
            // Old leaders that do not hear of their successors for a long time, and very late answers.
            "3 reads partitions delay=20 stragglers=0.3 partition-every=300 partition-for=1000 clients=20 think=5"
        })
public final class MultiPaxosCompleteBugs {
    private static final String WITH_LOST_DISKS = "3 chaos clients=20 think=5 crash-every=100 lost-disks=0.5";

    private MultiPaxosCompleteBugs() {}

    @Bug(
            value = "A restarted node forgets which ballot it has promised.",
            method = "durable",
            model = "multi-paxos-complete/forget-ballot")
    public static Node forgottenPromise(Original<Node> durable, Node s) {
        return durable.call(s).withBallot(0);
    }

    @Bug(
            value = "A restarted node forgets what it has accepted.",
            method = "durable",
            model = "multi-paxos-complete/forget-accepted")
    public static Node forgottenProposals(Node s) {
        return Node.INITIAL.withBallot(s.ballot()).withSnapshot(s.snapshot(), List.of());
    }

    @Bug(
            value = "A restarted node finds its log, but not the snapshot before it.",
            method = "durable",
            model = "multi-paxos-complete/forget-snapshot")
    public static Node forgottenSnapshot(Node s) {
        return Node.INITIAL.withBallot(s.ballot()).withLog(s.log());
    }

    @Bug(value = "An acceptor takes part in a ballot below the one that it has promised.", method = "outdated")
    public static boolean brokenPromise(Node s, long ballot) {
        return false;
    }

    @Bug(
            value = "An acceptor accepts proposals of a ballot below the one that it has promised.",
            method = "handleAccept",
            model = "multi-paxos-complete/accept-late")
    public static Step<Node, Message> lateAcceptance(Original<Step<Node, Message>> handle, NodeId n, Node s, Accept m) {
        if (s.role() != Role.FOLLOWER || m.ballot() >= s.ballot()) {
            return handle.call(n, s, m);
        }
        Step<Node, Message> step = handle.call(n, s.withBallot(m.ballot()), m);
        return new Step<>(step.state().withBallot(s.ballot()), step.messages());
    }

    @Bug(value = "A new leader prefers the proposal of the lowest ballot.", method = "higher")
    public static Proposal lowestBallotWins(Proposal p, Proposal q) {
        return q.ballot() < p.ballot() ? q : p;
    }

    @Bug(
            value = "A new leader ignores what others have accepted.",
            method = "handlePromise",
            model = "multi-paxos-complete/own-command")
    public static Step<Node, Message> ownCommand(Original<Step<Node, Message>> handle, NodeId n, Node s, Promise m) {
        return handle.call(n, s, new Promise(m.from(), m.to(), m.ballot(), m.firstOpenSlot(), List.of()));
    }

    @Bug(
            value = "A promise reports only the first open slot, so the others seem to be free.",
            method = "told",
            model = "multi-paxos-complete/uncovered-slot")
    public static List<Proposal> oneSlotPromise(Original<List<Proposal>> told, Node s, long firstOpenSlot) {
        return told.call(s, firstOpenSlot).stream().limit(1).toList();
    }

    @Bug(
            value = "A promise reports compacted slots as free.",
            method = "handlePrepare",
            model = "multi-paxos-complete/compacted-as-empty")
    public static Step<Node, Message> compactedAsFree(
            Original<Step<Node, Message>> handle, NodeId n, Node s, Prepare m) {
        Step<Node, Message> step = handle.call(n, s, m);
        long compacted = s.snapshot().lastIndex() - m.firstOpenSlot() + 1;
        if (compacted <= 0 || step.messages().stream().noneMatch(InstallSnapshot.class::isInstance)) {
            return step;
        }
        List<Proposal> told = new ArrayList<>(Collections.nCopies(Math.toIntExact(compacted), Proposal.HOLE));
        told.addAll(s.log());
        return new Step<>(step.state(), Set.of(new Promise(n, m.from(), m.ballot(), m.firstOpenSlot(), told)));
    }

    @Bug(
            value = "A new leader leaves gaps in the log.",
            method = "proposed",
            model = "multi-paxos-complete/hole",
            seen = "elastic/elasticsearch#24945 a new primary has gaps in its history")
    public static Proposal unfilledGap(Original<Proposal> proposed, long ballot, Proposal p) {
        return p.command().isEmpty() ? Proposal.HOLE : proposed.call(ballot, p);
    }

    @Bug(
            value = "A new leader fills gaps with a command that nobody has sent.",
            method = "proposed",
            model = "multi-paxos-complete/invented-command")
    public static Proposal inventedCommand(long ballot, Proposal p) {
        return new Proposal(ballot, p.command().orElse(new Command("invented")));
    }

    @Bug(
            value = "Two candidates use the same ballot.",
            method = "next",
            in = Ballots.class,
            model = "multi-paxos-complete/shared-ballots")
    public static long sharedBallot(NodeId proposer, long ballot) {
        return ballot + 1;
    }

    @Bug(value = "A candidate leads although one promise is missing.", method = "lead")
    public static Node halfQuorum(Original<Node> lead, NodeId n, Node s) {
        Set<NodeId> more = new HashSet<>(s.promises());
        more.add(new NodeId("nobody"));
        Node leader = lead.call(n, s.withPromises(more));
        return leader.role() == Role.LEADER ? leader : s;
    }

    @Bug(
            value = "A follower takes its own proposal for the chosen one, whatever its ballot.",
            method = "learned",
            model = "multi-paxos-complete/any-proposal")
    public static long anyProposalIsChosen(Node s, long ballot, long commitIndex) {
        long k = s.commitIndex();
        while (k < commitIndex && !s.proposalAt(k + 1).equals(Proposal.HOLE)) {
            k++;
        }
        return k;
    }

    @Bug(
            value = "A late heartbeat sets the commit index back.",
            method = "learned",
            model = "multi-paxos-complete/last-word")
    public static long lastWord(Original<Long> learned, Node s, long ballot, long commitIndex) {
        return Math.max(s.snapshot().lastIndex(), Math.min(commitIndex, learned.call(s, ballot, commitIndex)));
    }

    @Bug(
            value = "A follower installs a snapshot that is older than its state.",
            method = "handleInstallSnapshot",
            model = "multi-paxos-complete/late-snapshot")
    public static Step<Node, Message> outdatedSnapshot(
            Original<Step<Node, Message>> handle, NodeId n, Node s, InstallSnapshot m) {
        return s.role() == Role.LEADER || m.ballot() < s.ballot()
                ? handle.call(n, s, m)
                : Step.to(Node.INITIAL.withBallot(m.ballot()).withSnapshot(m.snapshot(), List.of()));
    }

    @Bug(
            value = "A snapshot also replaces the slots after it.",
            method = "installed",
            model = "multi-paxos-complete/whole-log",
            simulate = "3 chaos loss=0.3 clients=20 think=5 crash-every=300 lost-disks=0",
            seen = "etcd-io/etcd#1837 a snapshot removes entries that match the leader's")
    public static Node droppedTail(Original<Node> installed, Node s, Snapshot snapshot) {
        return installed.call(s, snapshot).withLog(List.of());
    }

    @Bug(
            value = "A snapshot is ignored if the follower has accepted, but not learned, the same slots.",
            method = "isNews")
    public static boolean acceptedIsLearned(Node s, Snapshot snapshot) {
        return snapshot.lastIndex() > s.lastSlot();
    }

    @Bug(
            value = "A follower compacts slots that are not chosen yet.",
            method = "compact",
            model = "multi-paxos-complete/compact-unchosen")
    public static Step<Node, Message> compactedOpenSlots(Original<Step<Node, Message>> compact, Node s, long index) {
        boolean whole = s.role() == Role.FOLLOWER && !s.log().contains(Proposal.HOLE);
        return whole ? compact.call(s.withCommitIndex(s.lastSlot()), s.lastSlot()) : compact.call(s, index);
    }

    @Bug(value = "A late proposal for a compacted slot lands in the next one.", method = "put")
    public static Node shiftedLog(Original<Node> put, Node s, long slot, Proposal proposal) {
        return put.call(
                s, s.log().isEmpty() ? slot : Math.max(slot, s.snapshot().lastIndex() + 1), proposal);
    }

    @Bug(
            value = "A leader does not send its snapshot to a follower that needs it.",
            method = "handleCatchUp",
            model = "multi-paxos-complete/no-snapshot",
            simulate = "3 chaos clients=20 think=5 crash-every=100 lost-disks=0",
            seen = "neo4j/neo4j#4091 a member asks forever for values that all others have dropped")
    public static Step<Node, Message> withheldSnapshot(
            Original<Step<Node, Message>> handle, NodeId n, Node s, CatchUp m) {
        Step<Node, Message> step = handle.call(n, s, m);
        return new Step<>(
                step.state(),
                step.messages().stream()
                        .filter(sent -> !(sent instanceof InstallSnapshot))
                        .collect(Collectors.toSet()));
    }

    @Bug(
            value = "A leader ignores followers that lag behind.",
            method = "handleCatchUp",
            model = "multi-paxos-complete/no-catch-up")
    public static Step<Node, Message> ignoredFollower(NodeId n, Node s, CatchUp m) {
        return Step.to(s);
    }

    @Bug(
            value = "A leader sends a follower that lags behind the whole log at once.",
            method = "handleCatchUp",
            seen = "cowsql/raft#73 one message contains all entries that a follower lacks")
    public static Step<Node, Message> endlessBatch(Original<Step<Node, Message>> handle, NodeId n, Node s, CatchUp m) {
        Set<Message> all = new LinkedHashSet<>(handle.call(n, s, m).messages());
        for (long slot = m.firstOpenSlot(); slot <= s.commitIndex() && !all.isEmpty(); slot++) {
            all.addAll(handle.call(n, s, new CatchUp(m.from(), m.to(), m.ballot(), slot))
                    .messages());
        }
        return new Step<>(s, all);
    }

    @Bug(value = "A leader accepts commands without a limit.", method = "clientRequest")
    public static Step<Node, Message> noFlowControl(
            Original<Step<Node, Message>> request, NodeId n, Node s, Command c) {
        Step<Node, Message> step = request.call(n, s, c);
        return s.role() != Role.LEADER || !step.state().equals(s)
                ? step
                : Step.to(s.withLog(PersistentList.from(s.log()).plus(new Proposal(s.ballot(), c)))
                        .withAcks(PersistentList.from(s.acks()).plus(Set.of(n))));
    }

    @Bug(value = "A candidate that lags far behind gets a promise, and cannot use it.", method = "mayPromise")
    public static boolean promiseToLaggard(Node s, long firstOpenSlot) {
        return !s.recovering();
    }

    @Bug(
            value = "A node with a new disk votes at once, although it has forgotten its promises.",
            method = "replace",
            simulate = WITH_LOST_DISKS,
            model = "multi-paxos-complete/emptied-disk",
            seen = {
                "restatedev/restate#2415 a member whose disk is empty votes against its earlier vote",
                "palantir/atlasdb#1508 an acceptor that has lost its log breaks its promise"
            })
    public static Step<Node, Message> emptiedDisk(long ballot) {
        return Step.to(Node.INITIAL.withBallot(ballot));
    }

    @Bug(
            value = "A node with a new disk votes as soon as it hears from a leader.",
            method = "handleCommit",
            simulate = WITH_LOST_DISKS,
            model = "multi-paxos-complete/replaced-votes-early")
    public static Step<Node, Message> earlyRecovery(Original<Step<Node, Message>> handle, NodeId n, Node s, Commit m) {
        Step<Node, Message> step = handle.call(n, s, m);
        return new Step<>(step.state().withRecovering(false), step.messages());
    }

    @Bug(
            value = "A leader answers reads without asking a quorum whether it still leads.",
            method = "confirm",
            model = "multi-paxos-complete/unasked-read")
    public static Node unconfirmedRead(NodeId n, Node s) {
        return s.withReading(s.reading().withConfirmed(s.reading().round()));
    }

    @Bug(
            value = "An answer to an earlier heartbeat confirms a read that came after it.",
            method = "handleCommitReply",
            model = "multi-paxos-complete/late-answer")
    public static Step<Node, Message> lateAnswerConfirmsRead(
            Original<Step<Node, Message>> handle, NodeId n, Node s, CommitReply m) {
        long round = Math.max(m.round(), s.reading().round());
        return handle.call(n, s, new CommitReply(m.from(), m.to(), m.ballot(), round));
    }

    @Bug(
            value = "A new leader answers reads before it knows what its predecessor has committed.",
            method = "takenOver",
            model = "multi-paxos-complete/early-read")
    public static long earlyRead(Node s) {
        return s.commitIndex();
    }

    @Bug(value = "A leader ignores the answers to its reads.", method = "handleCommitReply")
    public static Step<Node, Message> unansweredRead(NodeId n, Node s, CommitReply m) {
        return Step.to(s);
    }

    // Wrong designs: the spec makes the same mistake, and a free walk must find it.

    @Bug(
            value = "A candidate counts promises of its earlier ballots.",
            method = "handlePromise",
            seen = "luohaha/MyPaxos#18 a late promise counts, and two values are chosen",
            inSpec = {
                "m.ballot = s.ballot /\\ s.role = \"Candidate\"",
                "m.ballot <= s.ballot /\\ s.role = \"Candidate\""
            })
    public static Step<Node, Message> latePromiseCounts(
            Original<Step<Node, Message>> handle, NodeId n, Node s, Promise m) {
        long ballot = Math.max(m.ballot(), s.ballot());
        return handle.call(n, s, new Promise(m.from(), m.to(), ballot, m.firstOpenSlot(), m.accepted()));
    }

    @Bug(
            value = "A candidate counts a promise for other slots, which it asked for before it lost its disk.",
            method = "answers",
            model = "multi-paxos-complete/any-promise",
            inSpec = {"m.firstOpenSlot = s.commitIndex + 1", "TRUE"})
    public static boolean anyPromise(Node s, Promise m) {
        return true;
    }

    @Bug(
            value = "A follower accepts a proposal of a higher ballot without promising that ballot.",
            method = "handleAccept",
            seen = "scylladb/scylladb#6139 a node accepts an earlier ballot after a later one",
            inSpec = {
                "Step(n, Put(s, m.slot,",
                "Step(n, Put(IF nodes[n].role = \"Follower\" THEN nodes[n] ELSE s, m.slot,"
            })
    public static Step<Node, Message> acceptanceIsNoPromise(
            Original<Step<Node, Message>> handle, NodeId n, Node s, Accept m) {
        Step<Node, Message> step = handle.call(n, s, m);
        return s.role() == Role.FOLLOWER && step.messages().stream().anyMatch(Message.Accepted.class::isInstance)
                ? new Step<>(step.state().withBallot(s.ballot()), step.messages())
                : step;
    }

    @Bug(
            value = "A candidate aligns logs of different lengths at their ends, and so compares different slots.",
            method = "merge",
            seen = "Cjen1/OCons#21 logs of different lengths are merged with an offset",
            inSpec = {
                "Higher(ElementAt(adopted, i), ElementAt(accepted, i))",
                "LET Padded(ps) == [j \\in 1..(Max(Len(adopted), Len(accepted)) - Len(ps)) |-> Hole] "
                        + "\\o ps IN Higher(Padded(adopted)[i], Padded(accepted)[i])"
            })
    public static List<Proposal> mergedFromTheEnd(
            Original<List<Proposal>> merge, List<Proposal> adopted, List<Proposal> accepted) {
        int length = Math.max(adopted.size(), accepted.size());
        return merge.call(padded(adopted, length), padded(accepted, length));
    }

    private static List<Proposal> padded(List<Proposal> proposals, int length) {
        List<Proposal> padded = new ArrayList<>(Collections.nCopies(length - proposals.size(), Proposal.HOLE));
        padded.addAll(proposals);
        return padded;
    }

    @Bug(
            value = "A former leader takes the proposals of its own ballots for chosen when it hears of a commit.",
            method = "receive",
            seen = "haraldng/omnipaxos#101 found in review: a former leader keeps what it has appended alone",
            inSpec = {
                "Learned(s, m.ballot, m.commitIndex)",
                "Last({k \\in s.commitIndex..Max(s.commitIndex, m.commitIndex) : \\A i \\in "
                        + "s.commitIndex + 1..k : LET b == ProposalAt(s, i).ballot IN b = m.ballot \\/ (b > 0 /\\"
                        + " BallotOwner(Order, b) = n)})"
            })
    public static Step<Node, Message> ownBallotsAreChosen(
            Original<Step<Node, Message>> receive, MultiPaxosComplete paxos, NodeId n, Node s, Message m) {
        long k = s.commitIndex();
        if (m instanceof Commit commit && m.ballot() >= s.ballot()) {
            while (k < commit.commitIndex()
                    && (s.proposalAt(k + 1).ballot() == m.ballot()
                            || owns(paxos, n, s.proposalAt(k + 1).ballot()))) {
                k++;
            }
        }
        return receive.call(n, s.withCommitIndex(k), m);
    }

    /** A follower takes the owner of its ballot for the leader, unless that is the follower itself. */
    private static boolean owns(MultiPaxosComplete paxos, NodeId n, long ballot) {
        return ballot > 0
                && new MultiPaxosReplicatedLog(paxos)
                        .status(n, Node.INITIAL.withBallot(ballot))
                        .leader()
                        .isEmpty();
    }
}
