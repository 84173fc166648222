package dev.quorate.bugs.protocols;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import dev.quorate.core.Step;
import dev.quorate.raft.Entry;
import dev.quorate.raft.Message;
import dev.quorate.raft.Message.AppendEntries;
import dev.quorate.raft.Message.AppendEntriesReply;
import dev.quorate.raft.Message.RequestVote;
import dev.quorate.raft.Message.RequestVoteReply;
import dev.quorate.raft.Node;
import dev.quorate.raft.Raft;
import dev.quorate.raft.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Bugs of Raft. */
@Planted(
        in = Raft.class,
        spec = "raft",
        // With the second one, elections overlap, and crashed nodes return before an election is over.
        simulate = {"3 chaos", "3 chaos delay=30 crash-every=100"})
public final class RaftBugs {
    private RaftBugs() {}

    // Elections.

    @Bug(
            value = "A restarted node forgets its vote, and votes again in the same term.",
            method = "durable",
            model = "raft/forget-vote",
            seen = {
                "bakwc/PySyncObj#84 the vote is not written to disk",
                "Mininglamp-OSS/octo-im#42 a restart loses the vote, and so does a change of role"
            })
    public static Node forgottenVote(Original<Node> durable, Node s) {
        return durable.call(s).withVotedFor(Optional.empty());
    }

    @Bug(
            value = "A restarted node forgets the term, and begins again at an earlier one.",
            method = "durable",
            model = "raft/forget-term",
            seen = "wenweihu86/raft-java#57 a candidate raises its term in memory only")
    public static Node forgottenTerm(Original<Node> durable, Node s) {
        return durable.call(s).withCurrentTerm(0).withVotedFor(Optional.empty());
    }

    @Bug(
            value = "A candidate that follows the leader of its own term forgets its vote in that term.",
            method = "handleAppendEntries",
            seen = {
                "microsoft/CCF#8094 two leaders in one term, after a pre-vote",
                "microsoft/CCF#5891 the same, found by reading the code",
                "etcd-io/etcd#2461 the vote is reset although the term stays the same",
                "ktoso/akka-raft#56 the same, with a trace"
            })
    public static Step<Node, Message> voteLostOnStepDown(
            Original<Step<Node, Message>> handle, NodeId n, Node s, AppendEntries m) {
        Step<Node, Message> step = handle.call(n, s, m);
        return new Step<>(step.state().withVotedFor(Optional.empty()), step.messages());
    }

    @Bug(
            value = "A node votes for every candidate that asks, also twice in a term.",
            method = "handleRequestVote",
            seen = "vesoft-inc/nebula#2405 a late heartbeat resets the term in which a node has voted")
    public static Step<Node, Message> secondVote(
            Original<Step<Node, Message>> handle, NodeId n, Node s, RequestVote m) {
        return handle.call(n, s.withVotedFor(Optional.empty()), m);
    }

    @Bug(
            value = "A node also votes for candidates whose log lacks entries.",
            method = "upToDate",
            model = "raft/any-log-wins",
            seen = {
                "ktoso/akka-raft#51 voters do not look at the candidate's log",
                "markwylde/liferaft#8 in the same term, a shorter log can win"
            })
    public static boolean anyLogWins(List<Entry> log, int lastLogIndex, int lastLogTerm) {
        return true;
    }

    @Bug(
            value = "The longer log wins an election, even if its last entry is of an earlier term.",
            method = "upToDate",
            seen = "sile/noraft#22 voters compare the length of the logs, but not the terms")
    public static boolean longestLogWins(List<Entry> log, int lastLogIndex, int lastLogTerm) {
        return lastLogIndex >= log.size();
    }

    @Bug(
            value = "A candidate counts votes that it was given in an earlier term.",
            method = "handleRequestVoteReply",
            seen = "andreev-io/little-raft#44 two leaders in one term")
    public static Step<Node, Message> staleVoteCounts(
            Original<Step<Node, Message>> handle, NodeId n, Node s, RequestVoteReply m) {
        int term = Math.max(s.currentTerm(), m.term());
        return handle.call(n, s, new RequestVoteReply(m.from(), m.to(), term, m.granted()));
    }

    @Bug(
            value = "A leader starts an election when it has not heard from anybody.",
            method = "timeout",
            seen = "Factual/skuld#81 a leader gives up its role every ten seconds to be elected again")
    public static Step<Node, Message> leaderStands(Original<Step<Node, Message>> timeout, NodeId n, Node s) {
        return timeout.call(n, s.withRole(Role.FOLLOWER));
    }

    @Bug(
            value = "A heartbeat raises the term of a leader, which goes on to lead in that term.",
            method = "handleAppendEntries",
            model = "raft/lead-on",
            seen = {
                "hashicorp/raft#695 heartbeats are handled on a thread of their own",
                "eliben/raft#13 a leader checks its role, and reads the term a moment later"
            })
    public static Step<Node, Message> leadsInLaterTerm(
            Original<Step<Node, Message>> handle, NodeId n, Node s, AppendEntries m) {
        return s.role() == Role.LEADER && m.term() > s.currentTerm()
                ? Step.to(s.withCurrentTerm(m.term()))
                : handle.call(n, s, m);
    }

    // Replication.

    @Bug(
            value = "A leader commits an entry of an earlier term as soon as a majority has it.",
            method = "mayCommit",
            model = "raft/commit-by-counting",
            seen = {
                "async-raft/async-raft#108 the term of an entry is not compared",
                "canonical/raft#220 the same, in the library below dqlite",
                "goraft/raft#27 the same, in the library of early etcd versions",
                "bakwc/PySyncObj#110 the same",
                "nats-io/nats-server#7955 the same, fixed in 2026"
            })
    public static boolean commitByCounting(Node s, int i) {
        return true;
    }

    @Bug(
            value = "A late message truncates entries that the follower has received since.",
            method = "merge",
            model = "raft/stale-truncation",
            seen = "hashicorp/raft#113 entries are removed and written again, and a crash may come between")
    public static List<Entry> staleTruncation(List<Entry> log, int prevLogIndex, List<Entry> entries) {
        return PersistentList.from(log).first(prevLogIndex).plusAll(entries);
    }

    @Bug(
            value = "A follower keeps its own entries where they conflict with the leader's.",
            method = "merge",
            model = "raft/never-truncate",
            seen = "mofa-org/mofa#1151 what follows a conflicting entry stays in the log")
    public static List<Entry> neverTruncates(List<Entry> log, int prevLogIndex, List<Entry> entries) {
        int known = Math.min(log.size() - prevLogIndex, entries.size());
        return PersistentList.from(log).plusAll(entries.subList(known, entries.size()));
    }

    @Bug(
            value = "A follower does not compare the term of the entry before the new ones.",
            method = "agrees",
            model = "raft/any-entry-agrees",
            seen = {
                "ktoso/akka-raft#32 followers do not check whether new entries fit",
                "jasonrogena/lightraft#11 the same"
            })
    public static boolean anyEntryAgrees(List<Entry> log, int prevLogIndex, int prevLogTerm) {
        return prevLogIndex <= log.size();
    }

    @Bug(value = "A follower acknowledges entries that it has refused.", method = "handleAppendEntries")
    public static Step<Node, Message> falseAcknowledgement(
            Original<Step<Node, Message>> handle, NodeId n, Node s, AppendEntries m) {
        Node t = handle.call(n, s, m).state();
        int last = m.prevLogIndex() + m.entries().size();
        return m.term() < t.currentTerm()
                ? handle.call(n, s, m)
                : new Step<>(t, Set.of(new AppendEntriesReply(n, m.from(), m.term(), true, last)));
    }

    @Bug(
            value = "A follower obeys a leader that was deposed.",
            method = "handleAppendEntries",
            seen = "vesoft-inc/nebula#685 elections and replication compare different terms")
    public static Step<Node, Message> deposedLeader(
            Original<Step<Node, Message>> handle, NodeId n, Node s, AppendEntries m) {
        return handle.call(n, s.withCurrentTerm(Math.min(s.currentTerm(), m.term())), m);
    }

    @Bug(
            value = "A leader counts an acknowledgement that a follower sent in an earlier term.",
            method = "handleAppendEntriesReply")
    public static Step<Node, Message> staleAcknowledgement(
            Original<Step<Node, Message>> handle, NodeId n, Node s, AppendEntriesReply m) {
        int term = Math.max(s.currentTerm(), m.term());
        return handle.call(n, s, new AppendEntriesReply(m.from(), m.to(), term, m.success(), m.matchIndex()));
    }

    @Bug(
            value = "A leader takes a refusal for an acknowledgement of earlier entries.",
            method = "handleAppendEntriesReply",
            seen = "microsoft/CCF#5325 one variable holds what a follower has, and where to try next")
    public static Step<Node, Message> refusalCounts(
            Original<Step<Node, Message>> handle, NodeId n, Node s, AppendEntriesReply m) {
        return handle.call(n, s, new AppendEntriesReply(m.from(), m.to(), m.term(), true, m.matchIndex()));
    }

    @Bug(
            value = "A new leader assumes that all followers have its whole log.",
            method = "tally",
            seen = "KanishJebaMathewM/Truxify#11119 entries are committed before anybody has acknowledged them")
    public static Node trustingLeader(Original<Node> tally, NodeId n, Node s) {
        Node t = tally.call(n, s);
        Map<NodeId, Integer> match = new HashMap<>(t.matchIndex());
        match.replaceAll((p, index) -> t.log().size());
        return t.withMatchIndex(match);
    }

    @Bug(
            value = "A leader ignores that an answer is of a later term, and goes on to lead.",
            method = "handleAppendEntriesReply",
            seen = {
                "matrixarkai/TemporalStore#116 a node that was cut off can never join again",
                "uwplse/verdi-raft#29 two terms are compared the wrong way round"
            })
    public static Step<Node, Message> ignoredTerm(
            Original<Step<Node, Message>> handle, NodeId n, Node s, AppendEntriesReply m) {
        return m.term() > s.currentTerm() ? Step.to(s) : handle.call(n, s, m);
    }

    @Bug(value = "A leader ignores all acknowledgements, so nothing is committed.", method = "handleAppendEntriesReply")
    public static Step<Node, Message> deafLeader(NodeId n, Node s, AppendEntriesReply m) {
        return Step.to(s);
    }
}
