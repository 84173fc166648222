package dev.quorate.judge.exercise;

import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.raft.Event;
import dev.quorate.raft.Message;
import dev.quorate.raft.Node;
import dev.quorate.raft.Raft;
import dev.quorate.raft.Role;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The steps in which a student's node differs from our own Raft, which takes exactly the steps of {@code Raft.tla}. Both
 * begin each step in the student's state. A difference is never a failure, because there are many correct designs.
 */
final class Hints {
    /** How likely a difference is a mistake, the most likely first. */
    private enum Weight {
        /** The node counts a vote, a copy or a commit that the spec does not. Its harm may need a rare schedule. */
        DOUBT,
        STATE,
        /** The node sends other messages, or plans to. */
        TRAFFIC
    }

    private record Hint(Weight weight, String text) {}

    /** Comparing is slow, and a difference shows long before its harm. So only the first steps are compared. */
    private int stepsLeft = 50_000;

    /** The first difference for each method and set of fields. */
    private final Map<String, Hint> found = new LinkedHashMap<>();

    void compare(List<NodeId> nodes, Node before, Event event, Node after, List<StudentNode.Sent> letters) {
        if (stepsLeft == 0) {
            return;
        }
        stepsLeft--;
        List<Message> sent = letters.stream().map(StudentNode.Sent::message).toList();
        Step<Node, Message> spec;
        try {
            spec = new Raft(Set.copyOf(nodes)).step(before, event);
        } catch (RuntimeException e) {
            // The student uses the fields in a way of their own, so the spec has no step here.
            return;
        }
        if (spec.state().equals(after) && spec.messages().equals(Set.copyOf(sent))) {
            return;
        }
        Map<String, String> theirs = fields(after, without(sent, spec.messages()));
        Map<String, String> ours = fields(spec.state(), without(spec.messages(), sent));
        List<String> names = theirs.keySet().stream()
                .filter(name -> !theirs.get(name).equals(ours.get(name)))
                .toList();
        Weight weight = countsMore(event, after, spec.state())
                ? Weight.DOUBT
                : List.of("nextIndex", "messages that differ").containsAll(names) ? Weight.TRAFFIC : Weight.STATE;
        Object cause = event instanceof Event.Receive receive ? receive.message() : event;
        found.computeIfAbsent(weight + cause.getClass().getName() + names, key -> {
            String lines = names.stream()
                    .map(name -> "\n%s: yours %s, the spec's %s".formatted(name, theirs.get(name), ours.get(name)))
                    .collect(Collectors.joining());
            return new Hint(
                    weight, "%s, in term %s, on %s%s".formatted(event.node(), before.currentTerm(), cause, lines));
        });
    }

    private static boolean countsMore(Event event, Node theirs, Node ours) {
        return switch (theirs.role()) {
            case FOLLOWER -> event instanceof Event.Receive && theirs.commitIndex() > ours.commitIndex();
            case CANDIDATE ->
                ours.role() == Role.CANDIDATE
                        && theirs.votesGranted().size()
                                > Math.max(1, ours.votesGranted().size());
            case LEADER ->
                ours.matchIndex().entrySet().stream()
                        .anyMatch(match -> theirs.matchIndex().getOrDefault(match.getKey(), 0) > match.getValue());
        };
    }

    private static Map<String, String> fields(Node s, List<String> sent) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("currentTerm", String.valueOf(s.currentTerm()));
        fields.put("votedFor", String.valueOf(s.votedFor().orElse(null)));
        fields.put("role", s.role().name());
        fields.put("log", StudentAdapter.entries(s.log()).toString());
        fields.put("commitIndex", String.valueOf(s.commitIndex()));
        fields.put("votesGranted", new TreeSet<>(s.votesGranted()).toString());
        fields.put("nextIndex", new TreeMap<>(s.nextIndex()).toString());
        fields.put("matchIndex", new TreeMap<>(s.matchIndex()).toString());
        // The messages to the other peers are much the same.
        fields.put("messages that differ", sent.isEmpty() ? "none" : sent.get(0) + (sent.size() > 1 ? ", ..." : ""));
        return fields;
    }

    private static List<String> without(Collection<Message> messages, Collection<Message> others) {
        return messages.stream()
                .filter(message -> !others.contains(message))
                .map(Message::toString)
                .sorted()
                .toList();
    }

    /** The differences that most likely explain a failure. */
    List<String> best() {
        return found.values().stream()
                .sorted(Comparator.comparing(Hint::weight))
                .limit(2)
                .map(Hint::text)
                .toList();
    }

    /** The first step in which a node has counted more than the spec does. */
    Optional<String> doubt() {
        return found.values().stream()
                .filter(hint -> hint.weight() == Weight.DOUBT)
                .map(Hint::text)
                .findFirst();
    }
}
