package dev.quorate.suite.raft;

import dev.quorate.core.NodeId;
import dev.quorate.core.Sets;
import dev.quorate.harness.binding.ClusterStep;
import dev.quorate.harness.binding.LogView.Ghost;
import dev.quorate.harness.binding.Simulation.Property;
import dev.quorate.raft.complete.ByteLimits;
import dev.quorate.raft.complete.Configuration;
import dev.quorate.raft.complete.Entry;
import dev.quorate.raft.complete.Event;
import dev.quorate.raft.complete.Log;
import dev.quorate.raft.complete.Message;
import dev.quorate.raft.complete.Node;
import dev.quorate.raft.complete.RaftComplete;
import dev.quorate.raft.complete.Role;
import dev.quorate.suite.ReadRounds;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The properties of {@code RaftComplete.tla} and {@code RaftCauses.tla} that fail at the cause of a fault, before any harm. */
final class RaftCauses {
    private RaftCauses() {}

    static List<Property<Node, Event, Ghost<Entry>>> properties(RaftComplete code, int window, ByteLimits bytes) {
        return List.of(
                Property.invariant("ReadsAskAQuorum", RaftCauses::readsAskAQuorum),
                Property.invariant("TypeOK", m -> nodeOk(m.node(), m.after())),
                Property.step("RoundsStayInTerm", (before, event, after) -> roundsStayInTerm(code, before, event)),
                Property.step("LeadersAreElected", RaftCauses::leadersAreElected),
                Property.step(
                        "TransfersStayInTerm",
                        (before, event, after) -> transfersStayInTerm(code, before, event, after)),
                Property.inEveryStep("VotesAreRemembered", RaftCauses::votesAreRemembered),
                Property.invariant("MatchedAgrees", m -> m.nodes().stream().allMatch(s -> matchedAgrees(s, m))),
                Property.invariant("LogsHaveOneHistory", RaftCauses::logsHaveOneHistory),
                Property.invariant("OneChangeAtATime", RaftCauses::oneChangeAtATime),
                Property.invariant("VotersHaveCaughtUp", m -> votersHaveCaughtUp(m, window, bytes)),
                Property.step("OnlySentIsMatched", (before, event, after) -> onlySentIsMatched(code, before, event)),
                Property.step("CommitsAskAQuorum", RaftCauses::commitsAskAQuorum),
                Property.step("OnlyConflictsTruncate", RaftCauses::onlyConflictsTruncate),
                Property.invariant("SomebodyCanWin", m -> somebodyCanWin(code, m)));
    }

    private static boolean somebodyCanWin(RaftComplete code, ClusterStep<Node, Event, ?> m) {
        if (m.before().commitIndex() == m.after().commitIndex()
                && m.before().log().equals(m.after().log())) {
            return true;
        }
        Set<Configuration> all = m.nodes().stream()
                .map(Node::log)
                .flatMap(log -> LongStream.rangeClosed(log.snapshot().lastIndex(), log.lastIndex())
                        .mapToObj(log::configurationAt))
                .collect(Collectors.toSet());
        List<NodeId> voters =
                all.stream().flatMap(one -> one.voters().stream()).distinct().toList();
        Comparator<NodeId> byLog = Comparator.comparing(
                n -> m.state(n).log(),
                Comparator.comparingLong((Log log) -> log.termAt(log.lastIndex()))
                        .thenComparingLong(Log::lastIndex));
        List<NodeId> standing = voters.stream()
                .filter(n -> code.step(m.state(n), new Event.Timeout(n)).state().role() != Role.FOLLOWER)
                .sorted(byLog.reversed())
                .toList();
        return IntStream.range(0, 1 << voters.size())
                .mapToObj(bits -> those(voters, n -> (bits >> voters.indexOf(n) & 1) == 1))
                .filter(up -> all.stream().allMatch(one -> one.isQuorum(up)))
                .allMatch(up -> standing.stream()
                        .filter(up::contains)
                        .anyMatch(n -> configuration(m.state(n)).isQuorum(those(up, p -> byLog.compare(p, n) <= 0))));
    }

    private static Set<NodeId> those(Collection<NodeId> nodes, Predicate<NodeId> which) {
        return nodes.stream().filter(which).collect(Collectors.toSet());
    }

    private static Configuration configuration(Node s) {
        return s.log().configurationAt(s.log().lastIndex());
    }

    /** The part of NodeOK that Java's types do not ensure. */
    private static boolean nodeOk(NodeId n, Node s) {
        Node.Leading l = s.leading();
        if (s.role() != Role.LEADER) {
            return l.equals(Node.Leading.NOT)
                    && (s.role() == Role.FOLLOWER
                            ? s.votesGranted().isEmpty()
                            : s.leader().isEmpty());
        }
        Set<NodeId> members = Sets.minus(configuration(s).members(), n);
        return s.leader().equals(Optional.of(n))
                && s.votesGranted().isEmpty()
                && Stream.of(l.nextIndex(), l.matchIndex(), l.acked()).allMatch(each -> members.equals(each.keySet()))
                && members.stream()
                        .allMatch(p -> l.matchIndex().get(p) < l.nextIndex().get(p))
                && members.containsAll(l.active())
                && l.transferee()
                        .map(p -> members.contains(p) && l.transferred())
                        .orElse(true)
                && Math.max(l.confirmed(), l.expired()) <= l.round();
    }

    /** A property does not see the messages of a step, so this one executes the step again. */
    private static boolean roundsStayInTerm(RaftComplete code, Node before, Event event) {
        if (!(event instanceof Event.Receive receive)) {
            return true;
        }
        Optional<Long> asked = RaftLeases.round(receive.message());
        return asked.isEmpty()
                || code.step(before, event).messages().stream()
                        .allMatch(sent -> !(sent instanceof Message.AppendEntriesReply reply)
                                || reply.round() == 0
                                || (reply.round() == asked.get()
                                        && reply.term() == receive.message().term()));
    }

    private static boolean votesAreRemembered(ClusterStep<Node, Event, ?> m) {
        Optional<NodeId> itself = Optional.of(m.node());
        if (m.before().votedFor().equals(itself)
                && m.after().currentTerm() == m.before().currentTerm()
                && !m.after().votedFor().equals(itself)) {
            return false;
        }
        return !(m.event() instanceof Event.Receive receive
                        && receive.message() instanceof Message.RequestVoteReply vote)
                || !vote.granted()
                || m.state(vote.from()).currentTerm() != vote.term()
                || m.state(vote.from()).votedFor().equals(Optional.of(vote.to()));
    }

    private static boolean matchedAgrees(Node s, ClusterStep<Node, Event, ?> m) {
        return s.role() != Role.LEADER
                || s.leading().matchIndex().entrySet().stream().allMatch(match -> {
                    Node p = m.state(match.getKey());
                    long i = match.getValue();
                    return p.currentTerm() != s.currentTerm()
                            || i
                                    < Math.max(
                                            s.log().snapshot().lastIndex(),
                                            p.log().snapshot().lastIndex())
                            || i > p.log().lastIndex()
                            || (i <= s.log().lastIndex()
                                    && p.log().termAt(i) == s.log().termAt(i));
                });
    }

    /** LogMatching for the term that a snapshot keeps: equal entries have predecessors of equal terms. */
    private static boolean logsHaveOneHistory(ClusterStep<Node, Event, ?> m) {
        Log one = m.after().log();
        return m.nodes().stream().map(Node::log).allMatch(other -> {
            long i = Math.max(one.snapshot().lastIndex(), other.snapshot().lastIndex());
            return i >= Math.min(one.lastIndex(), other.lastIndex())
                    || (one.termAt(i) <= one.termAt(i + 1)
                            && (one.termAt(i + 1) != other.termAt(i + 1) || one.termAt(i) == other.termAt(i)));
        });
    }

    private static boolean oneChangeAtATime(ClusterStep<Node, Event, Ghost<Entry>> m) {
        Log log = m.after().log();
        long change = log.lastChange(log.lastIndex());
        return change == 0
                || log.equals(m.before().log())
                || (log.lastChange(change - 1) <= m.ghost().last()
                        && m.ghost().committed().stream()
                                .anyMatch(each -> each.entry().term() == log.termAt(change)));
    }

    private static boolean votersHaveCaughtUp(ClusterStep<Node, Event, ?> m, int window, ByteLimits bytes) {
        Node s = m.before();
        return s.role() != Role.LEADER
                || m.after().role() != Role.LEADER
                || Sets.difference(
                                configuration(m.after()).voters(),
                                configuration(s).voters())
                        .stream()
                        .map(m::state)
                        .allMatch(p -> p.currentTerm() > s.currentTerm()
                                || (s.log().lastIndex() <= p.log().lastIndex() + window
                                        && s.log().snapshot().lastIndex()
                                                <= p.log().lastIndex()
                                        && committedAfter(s, p.log().lastIndex(), bytes) < bytes.windowBytes()));
    }

    private static long committedAfter(Node s, long index, ByteLimits bytes) {
        return LongStream.rangeClosed(index + 1, s.commitIndex())
                .map(i -> s.log().entryAt(i) instanceof Entry.Client client
                        ? bytes.size().applyAsInt(client.command())
                        : 0)
                .sum();
    }

    private static boolean readsAskAQuorum(ClusterStep<Node, Event, ?> m) {
        Map<NodeId, Long> answer = m.event() instanceof Event.Receive receive
                        && receive.message() instanceof Message.AppendEntriesReply reply
                        && reply.term() == m.after().currentTerm()
                ? Map.of(reply.from(), reply.round())
                : Map.of();
        return rounds(m.before())
                .askAQuorum(
                        m.node(),
                        answer,
                        rounds(m.after()),
                        configuration(m.after()).voters());
    }

    private static ReadRounds rounds(Node s) {
        return new ReadRounds(s.leading().acked(), s.leading().confirmed());
    }

    private static boolean leadersAreElected(Node before, Event event, Node after) {
        if (before.role() == Role.LEADER || after.role() != Role.LEADER) {
            return true;
        }
        Set<NodeId> votes = Sets.plus(before.votesGranted(), event.node());
        if (event instanceof Event.Receive receive
                && receive.message() instanceof Message.RequestVoteReply vote
                && vote.granted()
                && vote.term() == after.currentTerm()) {
            votes = Sets.plus(votes, vote.from());
        }
        return configuration(before).isQuorum(votes);
    }

    private static boolean transfersStayInTerm(RaftComplete code, Node before, Event event, Node after) {
        boolean isAsked = event instanceof Event.Receive receive
                && receive.message() instanceof Message.TimeoutNow asked
                && asked.term() == after.currentTerm() - 1;
        return isAsked
                || after.currentTerm() == before.currentTerm()
                || code.step(before, event).messages().stream()
                        .noneMatch(sent -> sent instanceof Message.RequestVote request && request.transfer());
    }

    private static boolean commitsAskAQuorum(Node before, Event event, Node after) {
        Map<NodeId, Long> matched = after.leading().matchIndex();
        return after.role() != Role.LEADER
                || after.commitIndex() <= before.commitIndex()
                || configuration(after)
                        .isQuorum(Sets.plus(
                                Sets.filter(matched.keySet(), p -> matched.get(p) >= after.commitIndex()),
                                event.node()));
    }

    private static boolean onlySentIsMatched(RaftComplete code, Node before, Event event) {
        return !(event instanceof Event.Receive receive)
                || code.step(before, event).messages().stream()
                        .noneMatch(sent -> sent instanceof Message.AppendEntriesReply reply
                                && reply.success()
                                && reply.matchIndex() > lastIndex(receive.message()));
    }

    private static long lastIndex(Message message) {
        if (message instanceof Message.AppendEntries m) {
            return m.prevLogIndex() + m.entries().size();
        }
        return message instanceof Message.InstallSnapshot m ? m.snapshot().lastIndex() : -1;
    }

    private static boolean onlyConflictsTruncate(Node before, Event event, Node after) {
        long last = after.log().lastIndex();
        return last >= before.log().lastIndex()
                || (event instanceof Event.LoseTail && before.role() == Role.LEADER && last >= before.commitIndex())
                || last < before.log().snapshot().lastIndex()
                || after.log().termAt(last) != before.log().termAt(last);
    }
}
