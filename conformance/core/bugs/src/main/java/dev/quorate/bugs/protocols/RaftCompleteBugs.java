package dev.quorate.bugs.protocols;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Sets;
import dev.quorate.core.Step;
import dev.quorate.raft.complete.Configuration;
import dev.quorate.raft.complete.Configuration.Membership;
import dev.quorate.raft.complete.Entry;
import dev.quorate.raft.complete.Event;
import dev.quorate.raft.complete.Log;
import dev.quorate.raft.complete.Message;
import dev.quorate.raft.complete.Message.AppendEntries;
import dev.quorate.raft.complete.Message.AppendEntriesReply;
import dev.quorate.raft.complete.Message.InstallSnapshot;
import dev.quorate.raft.complete.Message.PreVote;
import dev.quorate.raft.complete.Message.RequestVote;
import dev.quorate.raft.complete.Message.RequestVoteReply;
import dev.quorate.raft.complete.Node;
import dev.quorate.raft.complete.Node.Leading;
import dev.quorate.raft.complete.RaftComplete;
import dev.quorate.raft.complete.Role;
import dev.quorate.raft.complete.Snapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;

/** Bugs of Raft with snapshots, membership changes, reads and leadership transfer. */
@Planted(
        in = RaftComplete.class,
        spec = "raft-complete",
        simulate = {
            "3 chaos clients=20 think=5 loss=0.2 crash-every=300",
            "5 chaos clients=20 think=5 loss=0.2 crash-every=300",
            // A read is only wrong if a cut-off leader hears from a follower that has elected another one since.
            "3 reads chaos clients=20 think=5 partial=1 one-way=0 partition-every=300 partition-for=1000 stragglers=0.3"
                    + " duplication=0.3 delay=10 loss=0 skew=1 crash-every=0 lost-disks=0",
            // With few clients, a run lasts long enough for several changes of the members.
            "4 chaos clients=2 crash-every=300"
        })
public final class RaftCompleteBugs {
    private RaftCompleteBugs() {}

    @Bug(
            value = "A node grants pre-votes to candidates although it has a leader.",
            method = "grantsPreVote",
            seen = {
                "baidu/braft#492 a leader grants pre-votes to every node that comes back",
                "sofastack/sofa-jraft#15 the same"
            })
    public static boolean disloyalPreVote(Original<Boolean> grantsPreVote, Node s, PreVote m) {
        return grantsPreVote.call(s.withLeader(Optional.empty()), m);
    }

    @Bug(
            value = "A candidate deposes a leader that all others still follow.",
            method = "disregards",
            model = "raft-complete/regards",
            seen = "versity/scoutfs#328 a member that can win no election deposes the leader when it returns")
    public static boolean disruptiveCandidate(Node s, RequestVote m) {
        return false;
    }

    @Bug(
            value = "A pre-vote moves the voter to the next term.",
            method = "handlePreVote",
            seen = "canonical/raft#196 a pre-vote resets the vote")
    public static Step<Node, Message> bindingPreVote(
            Original<Step<Node, Message>> handle, NodeId n, Node s, PreVote m) {
        Node t = s.withCurrentTerm(Math.max(s.currentTerm(), m.term() + 1)).withVotedFor(Optional.empty());
        return new Step<>(t, handle.call(n, s, m).messages());
    }

    @Bug(
            value = "A node stands for election only if its latest configuration says so.",
            method = "mayStand",
            model = "raft-complete/only-voters-stand",
            seen = "cowsql/raft#150 a server whose removal is not committed yet does not stand")
    public static boolean onlyLatestConfiguration(NodeId n, Node s) {
        return s.log().configurationAt(s.log().lastIndex()).voters().contains(n);
    }

    @Bug(
            value = "A new leader sends entries to a learner before it has committed any.",
            method = "mayGetEntries",
            model = "raft-complete/learner-ahead")
    public static boolean learnerAhead(Node s, NodeId p) {
        return true;
    }

    @Bug(
            value = "A learner that hears from nobody stays loyal to its old leader, and refuses its vote.",
            method = "timeout",
            model = "raft-complete/stays-in-contact")
    public static Step<Node, Message> loyalLearner(Original<Step<Node, Message>> timeout, NodeId n, Node s) {
        Step<Node, Message> step = timeout.call(n, s);
        return step.state().role() == Role.FOLLOWER ? Step.to(s) : step;
    }

    @Bug(value = "A restarted node forgets its vote, and votes again in the same term.", method = "durable")
    public static Node forgottenVote(Original<Node> durable, Node s) {
        return durable.call(s).withVotedFor(Optional.empty());
    }

    @Bug(
            value = "A leader counts entries as stored when it has sent them.",
            method = "sendAppendEntries",
            model = "raft-complete/send-and-believe")
    public static Step<Node, Message> sentIsStored(Original<Step<Node, Message>> send, NodeId n, Node s, NodeId p) {
        Step<Node, Message> step = send.call(n, s, p);
        if (step.messages().isEmpty()) {
            return step;
        }
        Leading leading = step.state().leading();
        Map<NodeId, Long> stored = new HashMap<>(leading.matchIndex());
        stored.put(p, leading.nextIndex().get(p) - 1);
        return new Step<>(step.state().withLeading(leading.withMatchIndex(stored)), step.messages());
    }

    @Bug(
            value = "A leader that has removed itself keeps leading.",
            method = "advanceCommitIndex",
            model = "raft-complete/never-leave",
            seen = {
                "etcd-io/etcd#11038 a removed leader keeps sending heartbeats, and takes no commands",
                "canonical/raft#235 the same, in the library below dqlite"
            })
    public static Node removedLeader(Original<Node> advance, NodeId n, Node s) {
        Node t = advance.call(n, s);
        return t.role() == s.role() ? t : s.withCommitIndex(t.commitIndex());
    }

    @Bug(
            value = "A new leader changes the membership before it has committed an entry: two majorities do not meet.",
            method = "isEstablished",
            model = "raft-complete/change-at-once",
            seen = {
                "atomix/copycat#23 the mistake of the thesis, corrected on raft-dev in 2015",
                "AxonIQ/axon-server-se#120 the same",
                "akiradeveloper/sorock#60 the same"
            })
    public static boolean earlyChange(Node s) {
        return true;
    }

    @Bug(
            value = "A leader starts a membership change while another one is not committed.",
            method = "mayChange",
            seen = "redpanda-data/redpanda#17675 a leader promotes two learners in quick succession")
    public static boolean overlappingChanges(Node s) {
        return s.role() == Role.LEADER && s.leading().transferee().isEmpty();
    }

    @Bug(
            value = "A lease outlives the membership that gave it.",
            method = "changeMembership",
            inSpec = {"  !.leading.expired = s.leading.round]), {})", "  !.leading.expired = @]), {})"})
    public static Step<Node, Message> leaseOutlivesMembership(
            Original<Step<Node, Message>> change, NodeId n, Node s, NodeId p, Membership as) {
        Step<Node, Message> step = change.call(n, s, p, as);
        Node t = step.state();
        return t.role() == Role.LEADER
                ? Step.to(t.withLeading(t.leading().withExpired(s.leading().expired())))
                : step;
    }

    @Bug(
            value = "A snapshot from an earlier term lowers the term of the follower that receives it.",
            method = "handleInstallSnapshot")
    public static Step<Node, Message> loweredTerm(
            Original<Step<Node, Message>> handle, NodeId n, Node s, InstallSnapshot m) {
        return handle.call(n, s.withCurrentTerm(Math.min(s.currentTerm(), m.term())), m);
    }

    @Bug(
            value = "A follower installs a snapshot that is older than its state.",
            method = "isLate",
            model = "raft-complete/late-snapshot",
            seen = {
                "eBay/NuRaft#407 a snapshot arrives while the follower applies the same entries",
                "databendlabs/openraft#543 the store goes back to an earlier state"
            })
    public static boolean outdatedSnapshot(Node s, Snapshot snapshot) {
        return false;
    }

    @Bug(
            value =
                    "A snapshot leaves the follower with the membership that it has replaced: two majorities do not meet.",
            method = "installed",
            in = Log.class,
            seen = {
                "databendlabs/openraft#1808 a membership that was never committed survives the snapshot",
                "async-raft/async-raft#133 the membership is read from the log, not from the snapshot"
            })
    public static Log staleMembership(Original<Log> installed, Log log, Snapshot leaders) {
        Log now = installed.call(leaders);
        return new Log(configured(leaders, log.configurationAt(log.lastIndex())), now.entries());
    }

    @Bug(value = "A snapshot contains the configuration of the one before it.", method = "compacted", in = Log.class)
    public static Log outdatedConfiguration(
            Original<Log> compacted, Log log, long index, UnaryOperator<List<Command>> condense) {
        Log now = compacted.call(index, condense);
        return new Log(configured(now.snapshot(), log.snapshot().configuration()), now.entries());
    }

    private static Snapshot configured(Snapshot snapshot, Configuration configuration) {
        return new Snapshot(snapshot.lastIndex(), snapshot.lastTerm(), snapshot.state(), configuration);
    }

    @Bug(value = "A snapshot lacks the commands since the one before it.", method = "stateAt", in = Log.class)
    public static List<Command> emptySnapshot(Log log, long index) {
        return log.snapshot().state();
    }

    @Bug(
            value = "Entries replace all that come before them since the snapshot.",
            method = "merge",
            in = Log.class,
            model = "raft-complete/drop-the-rest")
    public static Log droppedPrefix(Original<Log> merge, Log log, long prevLogIndex, List<Entry> following) {
        Log merged = merge.call(prevLogIndex, following);
        return merged.equals(log) ? log : new Log(log.snapshot(), following);
    }

    @Bug(value = "Compaction drops the entries that are not committed yet.", method = "compact")
    public static Step<Node, Message> compactedTail(Original<Step<Node, Message>> compact, Node s, long index) {
        Step<Node, Message> step = compact.call(s, index);
        Log log = step.state().log();
        return log.equals(s.log())
                ? step
                : Step.to(
                        step.state().withLog(new Log(log.snapshot(), log.entriesBetween(index + 1, s.commitIndex()))));
    }

    @Bug(
            value = "A leader sends entries without waiting for room.",
            method = "batch",
            model = "raft-complete/no-flow-control",
            seen = {
                "etcd-io/etcd#14633 a leader keeps sending entries to a follower that is stuck",
                "canonical/dqlite#276 a slow follower runs out of memory"
            })
    public static long noFlowControl(RaftComplete raft, Node s, NodeId p) {
        return s.log().lastIndex() + 1 - s.leading().nextIndex().get(p);
    }

    @Bug(
            value = "A new leader answers reads before it knows what its predecessor has committed.",
            method = "mayRead",
            model = "raft-complete/read-early",
            seen = {
                "etcd-io/etcd#7331 ReadIndex returns an index below what was committed",
                "RedisLabs/redisraft#22 no entry is committed after an election",
                "adjoint-io/raft#54 the same",
                "tikv/tikv#9239 the check looks at another commit index than the answer"
            })
    public static boolean earlyRead(Node s) {
        return true;
    }

    @Bug(
            value = "A leader answers reads without asking a quorum whether it still leads.",
            method = "confirm",
            model = "raft-complete/nobody-is-asked",
            seen = {
                "deventlab/d-engine#381 a read is answered before the heartbeat is sent",
                "hashicorp/consul#54 a leader that was cut off answers reads, as documented since"
            })
    public static Node unconfirmedRead(NodeId n, Node s) {
        return s.withLeading(s.leading().withConfirmed(s.leading().round()));
    }

    @Bug(
            value = "An answer to an earlier heartbeat confirms a read that came after it.",
            method = "handleAppendEntriesReply",
            model = "raft-complete/late-answer",
            seen = {
                "etcd-io/etcd#20418 late answers to a read confirm its second attempt",
                "antflydb/antfly#599 the same"
            })
    public static Step<Node, Message> lateAnswerConfirmsRead(
            Original<Step<Node, Message>> handle, NodeId n, Node s, AppendEntriesReply m) {
        long round = Math.max(m.round(), s.leading().round());
        return handle.call(
                n,
                s,
                new AppendEntriesReply(m.from(), m.to(), m.term(), m.success(), m.matchIndex(), m.matchTerm(), round));
    }

    @Bug(
            value = "A refusal carries the round of an earlier term into the next, where it confirms reads.",
            method = "outdated",
            model = "raft-complete/old-round",
            inSpec = {"Refusal(s, m, LastIndex(s.log), 0)", "Refusal(s, m, LastIndex(s.log), m.round)"})
    public static AppendEntriesReply oldRound(Original<AppendEntriesReply> outdated, Node s, Message m) {
        AppendEntriesReply reply = outdated.call(s, m);
        long round = m instanceof AppendEntries entries ? entries.round() : ((InstallSnapshot) m).round();
        return new AppendEntriesReply(
                reply.from(), reply.to(), reply.term(), false, reply.matchIndex(), reply.matchTerm(), round);
    }

    @Bug(
            value = "A late refusal makes a follower leave its leader, whose lease relies on it.",
            method = "informed",
            model = "raft-complete/late-refusal")
    public static Node lateRefusal(Original<Node> informed, Node s, long term) {
        return informed.call(term > s.currentTerm() ? s.withLeader(Optional.empty()) : s, term);
    }

    @Bug(
            value = "A leader goes back by one entry for each refusal, so a long conflict stops writes for minutes.",
            method = "agreesAtMost",
            in = Log.class,
            model = "raft-complete/slow-backtracking")
    public static long slowBacktracking(Log log, long index, long term) {
        return Math.min(index, log.lastIndex());
    }

    @Bug(
            value = "A leader keeps its lease while it hands over to another node.",
            method = "transferLeadership",
            model = "raft-complete/lease-through-transfer",
            seen = {
                "databendlabs/openraft#1749 the old leader answers reads after another one has taken over",
                "tikv/tikv#1595 the same"
            })
    public static Step<Node, Message> leaseOutlivesTransfer(
            Original<Step<Node, Message>> transfer, NodeId n, Node s, NodeId p) {
        Step<Node, Message> step = transfer.call(n, s, p);
        return new Step<>(
                step.state()
                        .withLeading(step.state()
                                .leading()
                                .withTransferred(s.leading().transferred())),
                step.messages());
    }

    @Bug(
            value = "A leader accepts commands while it hands over, so its successor never catches up.",
            method = "clientRequest",
            seen = "hashicorp/raft#487 the old leader has newer entries, and does not vote for its successor")
    public static Step<Node, Message> commandsDuringTransfer(
            Original<Step<Node, Message>> request, NodeId n, Node s, Command c) {
        Optional<NodeId> transferee = s.leading().transferee();
        Node t = request.call(n, s.withLeading(s.leading().withTransferee(Optional.empty())), c)
                .state();
        return Step.to(t.role() == Role.LEADER ? t.withLeading(t.leading().withTransferee(transferee)) : t);
    }

    @Bug(
            value = "Learners count when the leader decides what a quorum has.",
            method = "quorumHas",
            model = "raft-complete/learners-count",
            seen = "rabbitmq/ra#427 non-voters count towards the quorum")
    public static long learnersCount(
            Original<Long> quorumHas, NodeId n, Configuration configuration, Map<NodeId, Long> known, long own) {
        return quorumHas.call(n, new Configuration(configuration.members(), Set.of()), known, own);
    }

    @Bug(value = "A leader ignores all acknowledgements, so nothing is committed.", method = "handleAppendEntriesReply")
    public static Step<Node, Message> deafLeader(NodeId n, Node s, AppendEntriesReply m) {
        return Step.to(s);
    }

    @Bug(
            value = "A follower commits entries that it has not compared with the leader's.",
            method = "handleAppendEntries",
            seen = {
                "scylladb/scylladb#9965 old entries are committed, because the leader has committed as many",
                "atomix/copycat#265 the same, with an empty message"
            })
    public static Step<Node, Message> uncomparedCommit(
            Original<Step<Node, Message>> handle, NodeId n, Node s, AppendEntries m) {
        Step<Node, Message> step = handle.call(n, s, m);
        Node t = step.state();
        boolean agreed = step.messages().stream().anyMatch(reply -> ((AppendEntriesReply) reply).success());
        long commitIndex =
                Math.max(t.commitIndex(), Math.min(m.leaderCommit(), t.log().lastIndex()));
        return agreed ? new Step<>(t.withCommitIndex(commitIndex), step.messages()) : step;
    }

    @Bug(
            value = "A node uses a new membership only once it is committed, so two majorities need not meet.",
            method = "configuration",
            seen = {
                "eBay/NuRaft#67 a new leader ignores a change that is not committed",
                "andy-yx-chen/jraft#1 a restarted leader forgets a change that is not committed"
            })
    public static Configuration committedConfiguration(Node s) {
        return s.log().configurationAt(s.commitIndex());
    }

    @Bug(
            value = "A node that believes to be a learner refuses its vote, although it was made a voter.",
            method = "handleRequestVote",
            model = "raft-complete/learner-refuses",
            seen = {
                "tikv/raft-rs#57 a majority of voters is up, and no leader can be elected",
                "camunda/camunda#57386 the same, after a change that was interrupted"
            })
    public static Step<Node, Message> refusingLearner(
            Original<Step<Node, Message>> handle, NodeId n, Node s, RequestVote m) {
        return s.log().configurationAt(s.log().lastIndex()).voters().contains(n) ? handle.call(n, s, m) : Step.to(s);
    }

    @Bug(
            value = "A learner or a removed node stands for election.",
            method = "mayStand",
            seen = {
                "redpanda-data/redpanda#8495 learners keep others from being elected",
                "logcabin/logcabin#205 a leader that has removed itself starts elections"
            })
    public static boolean standingLearner(NodeId n, Node s) {
        return true;
    }

    @Bug(
            value =
                    "A node leaves and comes back with an empty disk, and the leader believes that it still has its log.",
            method = "changeMembership",
            seen = {
                "tikv/raft-rs#571 late answers of the removed node count; the same in 9 of 17 libraries",
                "formancehq/ledger#1478 the leader remembers what the node had before",
                "nexi-lab/nexus#3939 the same"
            })
    public static Step<Node, Message> rememberedProgress(
            Original<Step<Node, Message>> change, NodeId n, Node s, NodeId p, Membership as) {
        Node t = change.call(n, s, p, as).state();
        if (t.role() != Role.LEADER || !s.leading().matchIndex().containsKey(p)) {
            return Step.to(t);
        }
        Map<NodeId, Long> match = new HashMap<>(t.leading().matchIndex());
        match.put(p, s.leading().matchIndex().get(p));
        return Step.to(t.withLeading(t.leading().withMatchIndex(match)));
    }

    // Wrong designs: the spec makes the same mistake, and no model was made for it.

    @Bug(
            value = "A candidate or pre-candidate forgets its vote when it refuses entries of the same term.",
            method = "handleAppendEntries",
            seen = "microsoft/CCF#8094 a node steps down from a pre-vote, and votes again in the same term",
            inSpec = {
                "Step(n, follower, {Refusal(",
                "Step(n, [follower EXCEPT !.votedFor = IF s.role = \"Follower\" THEN @ ELSE None], " + "{Refusal("
            })
    public static Step<Node, Message> stepDownClearsVote(
            Original<Step<Node, Message>> handle, NodeId n, Node s, AppendEntries m) {
        boolean forgets = m.term() == s.currentTerm()
                && s.role() != Role.FOLLOWER
                && !s.log().agrees(m.prevLogIndex(), m.prevLogTerm());
        return handle.call(n, forgets ? s.withVotedFor(Optional.empty()) : s, m);
    }

    @Bug(
            value = "A candidate counts votes of earlier terms.",
            method = "handleRequestVoteReply",
            seen = "andreev-io/little-raft#44 a late vote elects a second leader",
            inSpec = {"m.term = s.currentTerm /\\ s.role = \"Candidate\"", "s.role = \"Candidate\""})
    public static Step<Node, Message> lateVoteCounts(
            Original<Step<Node, Message>> handle, NodeId n, Node s, RequestVoteReply m) {
        long term = Math.max(m.term(), s.currentTerm());
        return handle.call(n, s, new RequestVoteReply(m.from(), m.to(), term, m.granted()));
    }

    @Bug(
            value = "A voter whose entries are all compacted takes its last term for 0.",
            method = "upToDate",
            seen = "eBay/NuRaft#668 after a full compaction, a node votes for a candidate that lacks entries",
            inSpec = {
                "own == TermAt(log, LastIndex(log))",
                "own == IF log.entries = <<>> THEN 0 ELSE TermAt(log, LastIndex(log))"
            })
    public static boolean compactedLogHasNoTerm(Log log, long lastLogIndex, long lastLogTerm) {
        long own = log.entries().isEmpty() ? 0 : log.termAt(log.lastIndex());
        return lastLogTerm > own || (lastLogTerm == own && lastLogIndex >= log.lastIndex());
    }

    @Bug(
            value = "A leader commits entries of earlier terms by counting their copies.",
            method = "advanceCommitIndex",
            seen = "logcabin/logcabin#44 an entry counts as committed as soon as a quorum stores it",
            inSpec = {"TermAt(s.log, i) = s.currentTerm /\\ IsQuorum(", "IsQuorum("})
    public static Node earlierTermCommits(Original<Node> advance, NodeId n, Node s) {
        Configuration configuration = s.log().configurationAt(s.log().lastIndex());
        return advance.call(n, committedUpToLast(s, i -> configuration.isQuorum(holders(n, s, i))));
    }

    private static Set<NodeId> holders(NodeId n, Node s, long index) {
        Map<NodeId, Long> match = s.leading().matchIndex();
        return Sets.plus(Sets.filter(match.keySet(), p -> match.get(p) >= index), n);
    }

    private static Node committedUpToLast(Node s, LongPredicate isAgreed) {
        long index = s.log().lastIndex();
        while (index > s.commitIndex() && !isAgreed.test(index)) {
            index--;
        }
        return s.withCommitIndex(index);
    }

    @Bug(
            value = "A leader that is no longer a voter still counts its own copy of an entry.",
            method = "advanceCommitIndex",
            seen = "RedisLabs/raft#13 a demoted leader counts itself",
            inSpec = {
                "IsQuorum(configuration, Holders(i))",
                "2 * Cardinality(Holders(i) \\cap (Configuration(s).voters \\cup {n})) > "
                        + "Cardinality(Configuration(s).voters)"
            })
    public static Node demotedLeaderCounts(Original<Node> advance, NodeId n, Node s) {
        Set<NodeId> voters = s.log().configurationAt(s.log().lastIndex()).voters();
        LongPredicate isAgreed = i -> s.log().termAt(i) == s.currentTerm()
                && 2 * Sets.intersection(holders(n, s, i), Sets.plus(voters, n)).size() > voters.size();
        return advance.call(n, committedUpToLast(s, isAgreed));
    }

    @Bug(
            value = "A follower whose entries are all compacted puts the first entries after its snapshot.",
            method = "merge",
            in = Log.class,
            seen = "RedisLabs/raft#49 a repeated message with the first entries lands after the snapshot",
            inSpec = {
                "new == SubSeq(entries,",
                "new == IF prevLogIndex = 0 /\\ log.entries = <<>> THEN entries ELSE SubSeq(entries,"
            })
    public static Log firstEntriesAgain(Original<Log> merge, Log log, long prevLogIndex, List<Entry> following) {
        return merge.call(prevLogIndex == 0 && log.entries().isEmpty() ? log.lastIndex() : prevLogIndex, following);
    }

    @Bug(
            value = "An aborted transfer restores the lease, although the request to take over may still arrive.",
            method = "abortTransfer",
            seen = "tikv/raft-rs#234 a late request to take over elects a leader during the lease",
            inSpec = {"!.leading.transferee = None]", "!.leading.transferee = None, !.leading.transferred = FALSE]"})
    public static Step<Node, Message> abortRestoresLease(Original<Step<Node, Message>> abort, Node s) {
        boolean aborts = s.leading().transferee().isPresent();
        return abort.call(aborts ? s.withLeading(s.leading().withTransferred(false)) : s);
    }

    @Bug(
            value =
                    "A removed node returns under its old name with an empty log, and believes in the first membership.",
            method = "step",
            inSpec = {
                "Step(n, Durable(nodes[n]), {})",
                "LET s == nodes[n] IN Step(n, IF n \\in Members(ConfigurationAt(s.log, s.commitIndex)) \\cup"
                        + " Members(Configuration(s)) \\/ n \\notin Members(s.log.snapshot.configuration) THEN Durable(s)"
                        + " ELSE [Durable(s) EXCEPT !.log.entries = <<>>], {})"
            })
    public static Step<Node, Message> emptiedFounder(Original<Step<Node, Message>> correct, Node s, Event e) {
        Log log = s.log();
        LongPredicate isMember = index -> log.configurationAt(index).members().contains(e.node());
        boolean isEmptied = e instanceof Event.Restart
                && isMember.test(log.snapshot().lastIndex())
                && !isMember.test(s.commitIndex())
                && !isMember.test(log.lastIndex());
        return isEmptied
                ? Step.to(Node.onDisk(s.currentTerm(), s.votedFor(), new Log(log.snapshot(), List.of())))
                : correct.call(s, e);
    }
}
