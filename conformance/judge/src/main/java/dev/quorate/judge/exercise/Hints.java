package dev.quorate.judge.exercise;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.raft.Entry;
import dev.quorate.raft.Event;
import dev.quorate.raft.Message;
import dev.quorate.raft.Node;
import dev.quorate.raft.Raft;
import dev.quorate.raft.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The steps in which a student's node departs from Figure 2 of the paper. Our own Raft takes the same step, from the student's
 * state. Wherever the paper leaves a choice, the student's choice counts as right.
 */
final class Hints {
    /** @param isDoubt whether there is a vote, a copy or a commit too many. That may need a rare schedule to do harm */
    private record Hint(boolean isDoubt, String text) {}

    /** Comparing is slow, and a difference shows long before its harm. So only the first steps are compared. */
    private int stepsLeft = 50_000;

    /** The first difference for each method and set of fields. */
    private final Map<String, Hint> found = new LinkedHashMap<>();

    private record Link(NodeId from, NodeId to) {}

    /** The links that have carried a request at their last heartbeat, or since. These may skip the next one. */
    private final Set<Link> busy = new HashSet<>();

    /** The commit index at a link's last heartbeat, if it was too low then. As long as it rises, it may do so in small steps. */
    private final Map<Link, Integer> commits = new HashMap<>();

    void compare(List<NodeId> nodes, Node before, Event event, Node after, List<StudentNode.Sent> letters) {
        if (stepsLeft == 0) {
            return;
        }
        stepsLeft--;
        Raft raft = new Raft(Set.copyOf(nodes));
        Step<Node, Message> spec;
        Node expected;
        try {
            spec = raft.step(
                    before,
                    event instanceof Event.Receive receive
                            ? new Event.Receive(receive.node(), withTermZero(receive.message()))
                            : event);
            expected = withChoices(before, event, after, spec.state())
                    .withCommitIndex(commitIndex(raft, before, event, after, spec.state()));
        } catch (RuntimeException e) {
            // The student uses the fields in a way of their own, so the spec has no step here.
            return;
        }
        List<Message> sent =
                letters.stream().map(letter -> withTermZero(letter.message())).toList();
        List<Message> lawful = new ArrayList<>(spec.messages());
        boolean maySkip =
                event instanceof Event.SendAppendEntries beat && busy.remove(new Link(beat.node(), beat.peer()));
        if (maySkip || sent.stream().anyMatch(Message.AppendEntries.class::isInstance)) {
            lawful.removeIf(Message.AppendEntries.class::isInstance);
            sent.forEach(message -> {
                if (message instanceof Message.AppendEntries m) {
                    lawful.add(fromLog(m, after));
                    busy.add(new Link(m.from(), m.to()));
                }
            });
        }
        List<String> theirs = binding(event, sent, lawful);
        List<String> ours = binding(event, lawful, sent);
        if (!expected.equals(after) || !theirs.equals(ours)) {
            boolean isDoubt = countsMore(after, expected) || votesInAnEarlierTerm(before, event, sent);
            note(before, event, isDoubt, fields(after, theirs), fields(expected, ours));
        }
    }

    /** The paper gives index 0 no term. Our Raft writes 0 for that, and many students write -1. */
    private static Message withTermZero(Message message) {
        if (message instanceof Message.RequestVote m && m.lastLogIndex() == 0 && m.lastLogTerm() < 0) {
            return new Message.RequestVote(m.from(), m.to(), m.term(), 0, 0);
        } else if (message instanceof Message.AppendEntries m && m.prevLogIndex() == 0 && m.prevLogTerm() < 0) {
            return new Message.AppendEntries(m.from(), m.to(), m.term(), 0, 0, m.entries(), m.leaderCommit());
        }
        return message;
    }

    private void note(Node before, Event event, boolean isDoubt, Map<String, String> theirs, Map<String, String> ours) {
        List<String> names = theirs.keySet().stream()
                .filter(name -> !theirs.get(name).equals(ours.get(name)))
                .toList();
        String call = call(event);
        found.computeIfAbsent(isDoubt + call.substring(0, call.indexOf('(')) + names, key -> {
            String lines = names.stream()
                    .map(name -> "\n%s: yours %s, the paper's %s".formatted(name, theirs.get(name), ours.get(name)))
                    .collect(Collectors.joining());
            // A commit is due at the next heartbeat, but any earlier method may make it.
            String when = event instanceof Event.SendAppendEntries && names.equals(List.of("commitIndex"))
                    ? "with matchIndex " + theirs.get("matchIndex") + ", by the time of"
                    : "in";
            return new Hint(
                    isDoubt,
                    "%s, in term %s, %s %s%s".formatted(event.node(), before.currentTerm(), when, call, lines));
        });
    }

    /** The call of the student's method. */
    private static String call(Event event) {
        return switch (event) {
            case Event.Receive receive ->
                "handle" + receive.message().toString().replaceFirst("\\[(.*)]", "($1)");
            case Event.ClientRequest request ->
                "clientRequest(" + request.command().name() + ")";
            case Event.SendAppendEntries send -> "sendAppendEntries(" + send.peer() + ")";
            case Event.Timeout _ -> "timeout()";
            case Event.Restart _ -> "restart()";
        };
    }

    /** The student may back off in any way, append no-ops as a leader, and keep votes and copies in other fields. */
    private static Node withChoices(Node before, Event event, Node theirs, Node spec) {
        boolean isVote = event instanceof Event.Receive receive
                && receive.message() instanceof Message.RequestVoteReply reply
                && reply.granted()
                && reply.term() == before.currentTerm()
                && before.role() == Role.CANDIDATE;
        boolean countsElsewhere = !before.votesGranted().contains(event.node())
                || (theirs.role() == Role.LEADER && before.votesGranted().size() == 1);

        Node ours = isVote && countsElsewhere ? spec.withRole(theirs.role()) : spec;
        boolean hasOtherVotes =
                ours.role() == Role.CANDIDATE && !ours.votesGranted().containsAll(theirs.votesGranted());
        Map<NodeId, Integer> matches = theirs.matchIndex().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        match -> Math.min(
                                match.getValue(), spec.matchIndex().getOrDefault(match.getKey(), match.getValue()))));
        boolean addsNoOp = theirs.role() == Role.LEADER
                && theirs.log().size() > ours.log().size()
                && withoutNoOps(theirs.log()).equals(withoutNoOps(ours.log()));
        return ours.withVotesGranted(hasOtherVotes ? ours.votesGranted() : theirs.votesGranted())
                .withNextIndex(theirs.nextIndex())
                .withMatchIndex(matches)
                .withLog(addsNoOp ? theirs.log() : ours.log());
    }

    private static List<Entry> withoutNoOps(List<Entry> log) {
        return log.stream()
                .filter(entry -> !entry.command().name().equals(StudentNode.NO_OP))
                .toList();
    }

    /** The lawful commit index that is nearest to the student's. It may be on disk, and a leader may wait for a round of heartbeats. */
    private int commitIndex(Raft raft, Node before, Event event, Node theirs, Node spec) {
        if (event instanceof Event.Restart) {
            return theirs.commitIndex();
        } else if (spec.role() != Role.LEADER) {
            // Read literally, Figure 2 lets an old message lower the index.
            boolean isDue = event instanceof Event.Receive receive
                    && receive.message() instanceof Message.AppendEntries m
                    && !m.entries().isEmpty()
                    && m.prevLogIndex() + m.entries().size() >= spec.commitIndex();
            return isDue ? spec.commitIndex() : Math.min(theirs.commitIndex(), spec.commitIndex());
        }
        if (before.role() != Role.LEADER) {
            commits.keySet().removeIf(link -> link.from().equals(event.node()));
        }
        boolean commitsAtOnce = before.role() != Role.LEADER
                || (event instanceof Event.ClientRequest
                        && theirs.commitIndex() >= spec.log().size());
        if (!commitsAtOnce
                && theirs.matchIndex().entrySet().stream()
                        .allMatch(match -> match.getKey().equals(event.node()) || match.getValue() <= 0)) {
            // It may count the copies in a field of its own.
            return theirs.commitIndex();
        }
        // With each command, our Raft commits all that it can.
        int possible = raft.step(spec, new Event.ClientRequest(event.node(), new Command(StudentNode.NO_OP)))
                .state()
                .commitIndex();
        Collection<Integer> matches = spec.matchIndex().values();
        Integer tooLow =
                theirs.commitIndex() < possible && possible == Collections.max(matches) ? theirs.commitIndex() : null;
        boolean isDue = event instanceof Event.SendAppendEntries beat
                && Objects.equals(commits.put(new Link(beat.node(), beat.peer()), tooLow), tooLow)
                && tooLow != null;
        // An entry that every server has is committed, whatever its term (§5.4.2).
        return isDue ? possible : Math.min(theirs.commitIndex(), Math.max(possible, Collections.min(matches)));
    }

    /** A leader may send any part of its log, at any time. But the message must agree with that log. */
    private static Message fromLog(Message.AppendEntries m, Node s) {
        int previous = Math.max(0, Math.min(m.prevLogIndex(), s.log().size()));
        int last = Math.min(previous + m.entries().size(), s.log().size());
        return new Message.AppendEntries(
                m.from(),
                m.to(),
                s.currentTerm(),
                previous,
                previous == 0 ? m.prevLogTerm() : s.log().get(previous - 1).term(),
                s.log().subList(previous, last),
                Math.min(m.leaderCommit(), s.commitIndex()));
    }

    /**
     * The messages that are not among the others, and about which the paper leaves no choice. It does not prescribe
     * refusals, or repeated requests for votes.
     */
    private static List<String> binding(Event event, Collection<Message> messages, Collection<Message> others) {
        return messages.stream()
                .filter(message -> !others.contains(message) && !message.to().equals(event.node()))
                .filter(message -> (message instanceof Message.RequestVoteReply vote && vote.granted())
                        || (message instanceof Message.AppendEntriesReply reply && reply.success())
                        || event instanceof Event.Timeout
                        || message instanceof Message.AppendEntries)
                .map(Message::toString)
                .sorted()
                .toList();
    }

    private static boolean countsMore(Node theirs, Node ours) {
        return switch (theirs.role()) {
            case FOLLOWER -> theirs.commitIndex() > ours.commitIndex();
            case CANDIDATE ->
                theirs.currentTerm() == ours.currentTerm()
                        && theirs.votesGranted().size()
                                > Math.max(1, ours.votesGranted().size());
            case LEADER -> !theirs.matchIndex().equals(ours.matchIndex());
        };
    }

    private static boolean votesInAnEarlierTerm(Node before, Event event, List<Message> sent) {
        return event instanceof Event.Receive receive
                && receive.message() instanceof Message.RequestVote request
                && request.term() < before.currentTerm()
                && sent.stream().anyMatch(each -> each instanceof Message.RequestVoteReply vote && vote.granted());
    }

    private static Map<String, String> fields(Node s, List<String> sent) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("currentTerm", String.valueOf(s.currentTerm()));
        fields.put("votedFor", String.valueOf(s.votedFor().orElse(null)));
        fields.put("role", s.role().name());
        fields.put("log", StudentAdapter.entries(s.log()).toString());
        fields.put("commitIndex", String.valueOf(s.commitIndex()));
        fields.put("votesGranted", new TreeSet<>(s.votesGranted()).toString());
        fields.put("matchIndex", new TreeMap<>(s.matchIndex()).toString());
        // The messages to the other peers are much the same.
        fields.put("send", sent.isEmpty() ? "no such message" : sent.get(0) + (sent.size() > 1 ? ", ..." : ""));
        return fields;
    }

    /** The differences that most likely explain a failure. A shrunk run ends with it, so the latest come first. */
    List<String> best() {
        List<Hint> all = new ArrayList<>(found.values());
        Collections.reverse(all);
        return all.stream()
                .sorted(Comparator.comparing(hint -> !hint.isDoubt()))
                .limit(2)
                .map(Hint::text)
                .toList();
    }

    /** The first step in which a node has granted or counted more than the paper does. */
    Optional<String> doubt() {
        return found.values().stream().filter(Hint::isDoubt).map(Hint::text).findFirst();
    }
}
