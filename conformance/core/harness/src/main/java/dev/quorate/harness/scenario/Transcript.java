package dev.quorate.harness.scenario;

import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.AddressedMessage;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.scenario.Notation.Field;
import dev.quorate.harness.scenario.PlayedCluster.Taken;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Describes the effect of one line of a scenario. Nodes that have done the same share a line, and so do equal messages
 * to several nodes.
 */
final class Transcript<S, M> {
    private static final String MARK = "> ";
    private static final String VIOLATED = " violated ";

    private final Binding<S, ?, M> binding;
    private final List<Entry> entries = new ArrayList<>();

    /**
     * A step that one or more nodes have taken.
     *
     * @param sent the messages that each of them has sent, with the receivers
     * @param lost those receivers that cannot get them
     */
    private record Entry(
            Set<NodeId> nodes, List<String> deeds, Map<String, Set<NodeId>> sent, Map<String, Set<NodeId>> lost) {
        /** Adds the next entry to this one, if one line can tell both. Returns whether it can. */
        boolean absorb(Entry next) {
            if (deeds.equals(next.deeds) && sent.equals(next.sent) && lost.equals(next.lost)) {
                nodes.addAll(next.nodes);
                return true;
            } else if (deeds.isEmpty() && next.deeds.isEmpty() && nodes.equals(next.nodes)) {
                next.sent.forEach((text, to) -> sent.merge(text, to, Entry::union));
                next.lost.forEach((text, to) -> lost.merge(text, to, Entry::union));
                return true;
            }
            return false;
        }

        private static Set<NodeId> union(Set<NodeId> one, Set<NodeId> other) {
            Set<NodeId> both = new TreeSet<>(one);
            both.addAll(other);
            return both;
        }
    }

    Transcript(Binding<S, ?, M> binding) {
        this.binding = binding;
    }

    /** Adds a step of a node. */
    void add(Taken<S, ?, M> step) {
        Entry entry =
                new Entry(new TreeSet<>(Set.of(step.node())), deeds(step), new LinkedHashMap<>(), new HashMap<>());
        step.reaction()
                .sent()
                .forEach(message -> entry.sent
                        .computeIfAbsent(described(message), text -> new TreeSet<>())
                        .addAll(binding.to(message)));
        step.lost()
                .forEach(letter -> entry.lost
                        .computeIfAbsent(described(letter.message()), text -> new TreeSet<>())
                        .add(letter.to()));
        if (entries.isEmpty() || !entries.getLast().absorb(entry)) {
            entries.add(entry);
        }
    }

    private List<String> deeds(Taken<S, ?, M> step) {
        if (step.refused()) {
            return List.of(" refused");
        }
        List<String> deeds = new ArrayList<>();
        String changes = changes(step.reaction().before(), step.reaction().after());
        String received = step.reaction()
                .choice()
                .message()
                .map(message -> " received " + type(message) + " from " + binding.from(message))
                .orElse("");
        List<String> notable = notable(step);
        if (!changes.isEmpty() || !received.isEmpty() || (step.reaction().sent().isEmpty() && notable.isEmpty())) {
            deeds.add(received + ": " + (changes.isEmpty() ? "no change" : changes));
        }
        deeds.addAll(notable);
        return Collections.unmodifiableList(deeds);
    }

    /** The parts of a step that a reader needs even if the step itself is not shown. */
    private static List<String> notable(Taken<?, ?, ?> step) {
        List<String> notable = new ArrayList<>();
        step.reaction()
                .answer()
                .ifPresent(answer -> notable.add(" answered a client"
                        + answer.value().map(value -> ": " + value).orElse("")));
        step.violated().ifPresent(property -> notable.add(VIOLATED + property));
        return notable;
    }

    /** The line that tells of a violation. */
    static String violation(NodeId node, String property) {
        return MARK + node + VIOLATED + property;
    }

    /** The line for any other sentence. */
    static String remark(String sentence) {
        return MARK + sentence;
    }

    private static String changes(Object before, Object after) {
        List<Field> old = Notation.fields(before);
        return Notation.fields(after).stream()
                .filter(field -> !old.contains(field))
                .map(Field::toString)
                .collect(Collectors.joining(", "));
    }

    /** Adds many steps, but shows only their result. */
    void add(List<Taken<S, ?, M>> steps) {
        entries.add(new Entry(
                Set.of(),
                List.of(steps.size() + (steps.size() == 1 ? " message" : " messages") + " arrived"),
                Map.of(),
                Map.of()));
        Map<NodeId, S> before = new HashMap<>();
        Map<NodeId, S> after = new HashMap<>();
        steps.forEach(step -> {
            before.putIfAbsent(step.node(), step.reaction().before());
            after.put(step.node(), step.reaction().after());
        });
        Map<String, Set<NodeId>> changes = new LinkedHashMap<>();
        new TreeSet<>(after.keySet())
                .forEach(node -> changes.computeIfAbsent(
                                changes(before.get(node), after.get(node)), text -> new TreeSet<>())
                        .add(node));
        changes.remove("");
        changes.forEach((text, nodes) -> entries.add(new Entry(nodes, List.of(": " + text), Map.of(), Map.of())));
        steps.forEach(step -> notable(step)
                .forEach(deed -> entries.add(new Entry(Set.of(step.node()), List.of(deed), Map.of(), Map.of()))));
    }

    /** Adds messages that are lost. */
    void lost(List<AddressedMessage<NodeId, M>> letters) {
        letters.forEach(
                letter -> entries.add(new Entry(Set.of(), List.of(brief(letter) + " was lost"), Map.of(), Map.of())));
    }

    /** A message as it appears in an error. */
    static String brief(AddressedMessage<NodeId, ?> letter) {
        return letter.from() + "->" + letter.to() + " " + type(letter.message());
    }

    private static String type(Object message) {
        return message.getClass().getSimpleName();
    }

    /** A message without its sender and its receivers. */
    private static String described(Object message) {
        return type(message)
                + Notation.fields(message).stream()
                        .filter(field -> !List.of("from", "to").contains(field.name()))
                        .map(field -> " " + field)
                        .collect(Collectors.joining(","));
    }

    /** The lines for the file. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (Entry entry : entries) {
            entry.deeds.forEach(deed -> lines.add(MARK + oneOrAll(entry.nodes) + deed));
            entry.sent.forEach((text, to) -> {
                Set<NodeId> missed = entry.lost.getOrDefault(text, Set.of());
                lines.add(MARK + "  " + oneOrAll(entry.nodes) + "->" + oneOrAll(to) + " " + text
                        + (missed.isEmpty()
                                ? ""
                                : missed.equals(to) ? " (lost)" : " (lost to " + oneOrAll(missed) + ")"));
            });
        }
        return lines;
    }

    private static String oneOrAll(Set<NodeId> nodes) {
        return nodes.isEmpty()
                ? ""
                : Notation.text(nodes.size() == 1 ? nodes.iterator().next() : nodes);
    }
}
