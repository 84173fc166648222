package dev.quorate.harness.trace;

import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.MismatchException;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Code;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Orders the events of a trace as a textbook draws them: a message is sent and received in the same row, and so are
 * equal messages of several nodes. This changes the order of the steps, but no node sees a difference. A message that
 * cannot be drawn this way, because it overtook others, has one row where it is sent and one where it arrives.
 */
public final class MessageFlow {
    /** Stands for all clients. Specs have no state for them. */
    static final Value CLIENT = Value.model("client");

    /** These fields say how recent a message is. They come first in a description. */
    private static final List<String> RECENCY = List.of("term", "ballot", "epoch", "round");

    private static final Set<String> EMPTY = Set.of("None", "{}", "<<>>");

    /** How an arrow is drawn: within one row, only its start, only its end, or without an end. */
    enum Delivery {
        AT_ONCE,
        LEAVES,
        ARRIVES,
        NEVER
    }

    record Arrow(Value from, Value to, Delivery delivery) {}

    /** One row of the figure: events that can be seen as simultaneous. */
    public static final class Row {
        final String label;
        public final Set<Arrow> arrows = new LinkedHashSet<>();
        /** The nodes at which something happens, apart from messages. */
        final Set<Value> nodes = new LinkedHashSet<>();

        final Set<String> notes = new LinkedHashSet<>();
        public final TreeSet<Integer> steps = new TreeSet<>();
        private final Set<Row> next = new LinkedHashSet<>();
        private Set<Value> addressees = Set.of();
        private Row mergedInto;
        /** Whether this row separates what happens before from what happens after. */
        boolean isAcrossAll;

        private Row(String label) {
            this.label = label;
        }

        private Row current() {
            return mergedInto == null ? this : mergedInto.current();
        }

        private Stream<Row> successors() {
            return next.stream().map(Row::current);
        }

        private Set<Value> senders() {
            return arrows.stream().map(Arrow::from).collect(Collectors.toSet());
        }

        private Set<Value> receivers() {
            return arrows.stream().map(Arrow::to).collect(Collectors.toSet());
        }
    }

    private record Sent(Value node, int step, Row row) {}

    private final Trace trace;
    private final Optional<Code<?, ?, ?>> code;
    private final List<Row> rows = new ArrayList<>();
    private final Map<Value, Row> last = new HashMap<>();
    private final Map<Value, Sent> sent = new LinkedHashMap<>();
    private final Map<String, Row> latest = new HashMap<>();
    private final Set<Row> requests = new HashSet<>();

    private MessageFlow(Trace trace) {
        this.trace = trace;
        code = Binding.of(trace.header().spec())
                .map(binding -> new Code<>(binding, trace.header().constants()));
    }

    /** The rows of the figure, from top to bottom. */
    public static List<Row> of(Trace trace) {
        MessageFlow flow = new MessageFlow(trace);
        List<List<Clients.Request>> requests = Clients.of(trace);
        for (int i = 1; i < trace.states().size(); i++) {
            flow.step(i);
            for (Clients.Request request : requests.get(i)) {
                flow.returns(i, request);
            }
        }
        flow.sent.values().forEach(flow::neverArrives);
        return flow.sorted();
    }

    static Collection<Value> nodes(Trace trace) {
        return Narrative.mappings(trace.states().get(0).values().get("nodes")).keySet();
    }

    private void step(int i) {
        Map<String, Value> before = trace.states().get(i - 1).values();
        Map<String, Value> after = trace.states().get(i).values();
        Map<String, Value> event = Words.fields(trace.states().get(i).event().orElse(Value.of("?")));
        if (trace.header().refusedAt().stream().anyMatch(refused -> refused == i)) {
            acrossAll(i, "the code without the fault does not do this:");
        }
        Value node = event.get("node");
        if (node == null) {
            if (!event.containsKey("message")) {
                acrossAll(
                        i,
                        event.containsKey("rewrites")
                                ? jump(Words.text(event.getOrDefault("type", Value.of("?"))))
                                : described(event, Set.of()));
            }
            return;
        }
        List<Value> messages = Narrative.sent(before.get("network"), after.get("network"), event);
        Optional<Row> row = Optional.empty();
        if (event.containsKey("message")) {
            row = Optional.of(receive(i, node, event.get("message")));
        } else if (Words.text(event.getOrDefault("type", Value.of("?"))).matches("Client.*|Read|Write")) {
            row = Optional.of(request(i, node, described(event, Set.of("node"))));
        } else if (messages.isEmpty()) {
            row = Optional.of(add(i, described(event, Set.of("node")), Set.of(node)));
            row.get().nodes.add(node);
        }
        List<Row> sends =
                messages.stream().map(message -> send(i, node, message)).toList();
        Row explained = row.or(() -> sends.stream().findFirst()).orElseThrow();
        changes(before, after, node).forEach(change -> explained.notes.add(Words.text(node) + ": " + change));
        if (applied(after, node) > applied(before, node)) {
            respond(i, node);
        }
    }

    /** Explains a step in which the model itself changes the nodes. */
    private static String jump(String type) {
        return type.matches("Shift.*|Recount")
                ? "the model renumbers, so that it can repeat"
                : "the model skips ahead to a later situation";
    }

    private void returns(int i, Clients.Request request) {
        request.result().ifPresent(result -> {
            Row row = add(i, result, Set.of(request.node(), CLIENT));
            row.arrows.add(new Arrow(request.node(), CLIENT, Delivery.AT_ONCE));
        });
    }

    private Row request(int i, Value node, String label) {
        Row before = latest.get(label);
        Row row = add(i, label, Set.of(CLIENT, node));
        row.arrows.add(new Arrow(CLIENT, node, Delivery.AT_ONCE));
        // Some protocols let a client ask all nodes at once. Later requests are requests of their own.
        boolean isSame = before != null && before.current().steps.contains(i - 1);
        requests.add(isSame ? withEqualMessages(row) : row);
        latest.put(label, row);
        return row.current();
    }

    /**
     * Shows that the client gets its response, if the trace has only one request so far. Otherwise, the figure would have
     * to guess whose it is. Nodes that apply the command because of this response's node do not answer again.
     */
    private void respond(int i, Value node) {
        Row answered = latest.get("Response");
        if (requests.size() == 1
                && (answered == null
                        || !isBefore(Set.of(answered.current()), last.get(node).current()))) {
            Row row = add(i, "Response", Set.of(node, CLIENT));
            row.arrows.add(new Arrow(node, CLIENT, Delivery.AT_ONCE));
            withEqualMessages(row);
        }
    }

    /** Names such as a role or a phase that a node now has. In TLA+, these are strings. */
    private static List<String> changes(Map<String, Value> before, Map<String, Value> after, Value node) {
        Map<String, Value> old =
                Words.fields(Narrative.mappings(before.get("nodes")).get(node));
        return Words.fields(Narrative.mappings(after.get("nodes")).get(node)).entrySet().stream()
                .filter(field -> field.getValue() instanceof Value.Str)
                .filter(field -> !field.getValue().equals(old.get(field.getKey())))
                .map(field -> Words.text(field.getValue()))
                .toList();
    }

    private int applied(Map<String, Value> state, Value node) {
        try {
            Value local = Narrative.mappings(state.get("nodes")).get(node);
            return code.map(each -> each.applied(local)).orElse(0);
        } catch (MismatchException e) {
            // A planted fault may lead to states that the code does not have.
            return 0;
        }
    }

    private Row receive(int i, Value node, Value message) {
        Sent origin = sent.get(message);
        Row row = add(i, label(message), Set.of(node));
        Value from = Words.fields(message).get("from");
        if (origin == null && from != null && !from.equals(node)) {
            // It was there from the start, or the model has rewritten it.
            row.arrows.add(new Arrow(from, node, Delivery.ARRIVES));
        }
        if (origin == null || origin.node.equals(node)) {
            return row;
        }
        Row start = origin.row.current();
        start.next.add(row);
        boolean isRepeated = start.arrows.contains(new Arrow(origin.node, node, Delivery.AT_ONCE));
        if (!isRepeated && canMerge(start, row)) {
            merge(start, row);
            start.steps.remove(origin.step);
            start.steps.add(i);
            start.arrows.add(new Arrow(origin.node, node, Delivery.AT_ONCE));
            return withEqualMessages(start);
        }
        row.arrows.add(new Arrow(origin.node, node, Delivery.ARRIVES));
        row.notes.add("sent in step " + origin.step);
        if (!isRepeated) {
            start.arrows.add(new Arrow(origin.node, node, Delivery.LEAVES));
            start.notes.add("arrives in step " + i);
        }
        return row;
    }

    private Row send(int i, Value node, Value message) {
        Row row = add(i, label(message), Set.of(node));
        Value to = Words.fields(message).get("to");
        row.addressees = to instanceof Value.SetValue all ? all.elements() : to == null ? Set.of() : Set.of(to);
        sent.put(message, new Sent(node, i, row));
        return row;
    }

    private void neverArrives(Sent message) {
        Row row = message.row.current();
        Set<Value> reached = row.arrows.stream()
                .filter(arrow -> arrow.from.equals(message.node))
                .map(Arrow::to)
                .collect(Collectors.toSet());
        message.row.addressees.stream()
                .filter(node -> !reached.contains(node) && !node.equals(message.node))
                .forEach(node -> row.arrows.add(new Arrow(message.node, node, Delivery.NEVER)));
        Row drawn = withEqualMessages(row);
        if (drawn.steps.size() > 1) {
            drawn.steps.remove(message.step);
        }
    }

    private void acrossAll(int i, String label) {
        Set<Value> all = new HashSet<>(nodes(trace));
        all.add(CLIENT);
        add(i, label, all).isAcrossAll = true;
    }

    private Row add(int i, String label, Set<Value> nodes) {
        Row row = new Row(label);
        row.steps.add(i);
        nodes.forEach(node -> {
            Row before = last.put(node, row);
            if (before != null) {
                before.current().next.add(row);
            }
        });
        rows.add(row);
        return row;
    }

    /** Merges a row with the latest one that shows the same message, if this changes no node's order. */
    private Row withEqualMessages(Row row) {
        Row other = latest.get(row.label);
        if (other != null && other.current() != row && isSameExchange(other.current(), row)) {
            Row first = other.current();
            if (canMerge(first, row)) {
                merge(first, row);
                return first;
            }
        }
        latest.put(row.label, row);
        return row;
    }

    private static boolean isSameExchange(Row one, Row other) {
        Set<Value> senders = new HashSet<>(one.senders());
        senders.addAll(other.senders());
        Set<Value> receivers = new HashSet<>(one.receivers());
        receivers.addAll(other.receivers());
        boolean isFromOne = senders.size() == 1
                && receivers.size()
                        == one.receivers().size() + other.receivers().size();
        boolean isToSame = one.addressees.equals(other.addressees)
                && senders.size() == one.senders().size() + other.senders().size();
        return (isFromOne || isToSame) && senders.stream().noneMatch(receivers::contains);
    }

    /** Whether no other row has to be between these two. */
    private static boolean canMerge(Row one, Row other) {
        return !isBefore(Set.of(one, other), one) && !isBefore(Set.of(one, other), other);
    }

    /** Whether a row has to come after one of these rows, because of a row between them. */
    private static boolean isBefore(Set<Row> starts, Row end) {
        Set<Row> seen = new HashSet<>(starts);
        Deque<Row> todo = new ArrayDeque<>();
        starts.forEach(row -> row.successors().filter(seen::add).forEach(todo::add));
        while (!todo.isEmpty()) {
            Row row = todo.remove();
            if (row.successors().anyMatch(end::equals)) {
                return true;
            }
            row.successors().filter(seen::add).forEach(todo::add);
        }
        return false;
    }

    private static void merge(Row row, Row other) {
        row.arrows.addAll(other.arrows);
        row.notes.addAll(other.notes);
        row.steps.addAll(other.steps);
        row.next.addAll(other.next);
        other.mergedInto = row;
    }

    /** Sorts the rows by their steps, as far as the order of each node's events permits. */
    private List<Row> sorted() {
        List<Row> all = rows.stream().filter(row -> row.mergedInto == null).toList();
        Map<Row, Integer> waitsFor = new HashMap<>();
        all.forEach(row -> row.successors()
                .distinct()
                .filter(next -> next != row)
                .forEach(next -> waitsFor.merge(next, 1, Integer::sum)));
        PriorityQueue<Row> ready = new PriorityQueue<>(
                Comparator.comparing((Row row) -> row.steps.first()).thenComparingInt(rows::indexOf));
        all.stream().filter(row -> !waitsFor.containsKey(row)).forEach(ready::add);
        List<Row> sorted = new ArrayList<>();
        while (!ready.isEmpty()) {
            Row row = ready.remove();
            sorted.add(row);
            row.successors().distinct().filter(next -> next != row).forEach(next -> {
                if (waitsFor.merge(next, -1, Integer::sum) == 0) {
                    ready.add(next);
                }
            });
        }
        // A message from a node to itself has no arrow.
        return sorted.stream()
                .filter(row -> row.isAcrossAll || !row.arrows.isEmpty() || !row.nodes.isEmpty())
                .toList();
    }

    private static String label(Value message) {
        return message instanceof Value.Rec record
                ? described(record.fields(), Set.of("from", "to"))
                : Words.text(message);
    }

    /** Describes an event or a message: its type, then how recent it is, then the rest. */
    private static String described(Map<String, Value> fields, Set<String> without) {
        return Stream.concat(
                        Stream.ofNullable(fields.get("type")).map(Words::text),
                        fields.entrySet().stream()
                                .filter(field -> !field.getKey().equals("type") && !without.contains(field.getKey()))
                                .filter(field ->
                                        !EMPTY.contains(field.getValue().toString()))
                                .sorted(Comparator.comparingInt(field ->
                                        RECENCY.contains(field.getKey()) ? RECENCY.indexOf(field.getKey()) : 9))
                                .map(field -> field.getKey() + " " + Words.text(field.getValue())))
                .collect(Collectors.joining(", "));
    }
}
