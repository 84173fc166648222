package dev.quorate.history;

import dev.quorate.history.AppendedList.Read;
import dev.quorate.history.DependencyGraph.Edge;
import dev.quorate.history.DependencyGraph.Kind;
import dev.quorate.history.MultiRegisterModel.Part;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks transactions that append to lists and read them. This takes time in proportion to the size of the history.
 *
 * <p>A list that was read shows which transactions had appended to it, and in which order. So the reads reveal how the
 * transactions depend on each other (Kingsbury and Alvaro 2020). Consistency models forbid certain cycles of these
 * dependencies, and reads of what was never committed (Adya 1999). The names G0 to G2 are Adya's.
 */
final class Transactions {
    private static final int SHOWN = 5;

    private final History history;
    private final ObjectModel<?> model;
    private final Consistency consistency;
    private final List<RecordedOperation> operations;
    private final List<List<Part>> parts = new ArrayList<>();
    private final Map<Datum, AppendedList> lists = new LinkedHashMap<>();

    /** The first example of each anomaly, by name. */
    private final Map<String, Anomaly> anomalies = new LinkedHashMap<>();

    /** What the consistency model forbids, and the transactions that show it. */
    private record Anomaly(List<Integer> transactions, List<String> why) {}

    private Transactions(History history, ObjectModel<?> model, Consistency consistency) {
        this.history = history;
        this.model = model;
        this.consistency = consistency;
        operations = history.operations();
        operations.forEach(operation -> parts.add(read(operation, () -> Part.of(operation))));
    }

    /** The transactions of a history. Empty if they do more than append to lists and read them. */
    static Optional<Transactions> of(History history, ObjectModel<?> model, Consistency consistency) {
        if (!(model instanceof MultiRegisterModel)) {
            return Optional.empty();
        }
        Objects.split(history, model, false); // Rejects other functions.
        Transactions all = new Transactions(history, model, consistency);
        Set<String> functions =
                all.parts.stream().flatMap(List::stream).map(Part::function).collect(Collectors.toSet());
        return functions.contains("append") && !functions.contains("w") ? Optional.of(all) : Optional.empty();
    }

    /** The part of the history that is about the lists of an anomaly. */
    History around(Finding finding) {
        Map<Datum, Long> uses = finding.involved().stream()
                .flatMap(operation ->
                        Part.of(operation).stream().map(Part::register).distinct())
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        Set<Datum> shared = uses.entrySet().stream()
                .filter(list -> list.getValue() > 1 || finding.involved().size() == 1)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return new History(
                history.name(),
                operations.stream()
                        .map(operation ->
                                operation.with(only(shared, operation.argument()), only(shared, operation.result())))
                        .filter(operation -> !operation.argument().equals(new Datum.Items(List.of())))
                        .toList());
    }

    private static Datum only(Set<Datum> registers, Datum parts) {
        return parts instanceof Datum.Items items
                ? new Datum.Items(items.items().stream()
                        .filter(part -> registers.contains(part.item(1)))
                        .toList())
                : parts;
    }

    private <T> T read(RecordedOperation operation, Supplier<T> value) {
        try {
            return value.get();
        } catch (IllegalArgumentException e) {
            throw Objects.wrong(history, operation.invokedLine(), operation.call() + ": " + e.getMessage());
        }
    }

    HistoryReport check() {
        long start = System.nanoTime();
        for (int i = 0; i < operations.size(); i++) {
            append(i);
        }
        for (int i = 0; i < operations.size(); i++) {
            if (operations.get(i).outcome() == Outcome.OK) {
                read(i);
            }
        }
        boolean isOrdered = true;
        for (AppendedList list : lists.values()) {
            isOrdered &= checkVersions(list);
        }
        List<RecordedOperation> order = isOrdered ? findCycles() : List.of();
        ObjectReport report = new ObjectReport(
                Optional.empty(),
                operations.stream()
                        .filter(operation -> operation.outcome() != Outcome.FAIL)
                        .toList(),
                anomalies.isEmpty() ? Verdict.YES : Verdict.NO,
                0,
                anomalies.isEmpty() ? Optional.empty() : Optional.of(finding()),
                order);
        return new HistoryReport(history, model, List.of(report), Duration.ofNanos(System.nanoTime() - start));
    }

    private AppendedList list(Datum name) {
        return lists.computeIfAbsent(name, key -> new AppendedList(key, lists.size()));
    }

    private void append(int transaction) {
        for (Part part : parts.get(transaction)) {
            if (!part.isRead() && !list(part.register()).append(transaction, part.value())) {
                throw Objects.wrong(
                        history,
                        operations.get(transaction).invokedLine(),
                        "expected a new element, because only these show the order of the transactions; " + part.value()
                                + " was appended to " + part.register() + " before");
            }
        }
    }

    private void read(int transaction) {
        Map<Datum, List<Datum>> own = new HashMap<>();
        for (Part part : parts.get(transaction)) {
            List<Datum> appended = own.computeIfAbsent(part.register(), name -> new ArrayList<>());
            if (!part.isRead()) {
                appended.add(part.value());
                continue;
            }
            List<Datum> elements = read(operations.get(transaction), part::elements);
            int others = elements.size() - appended.size();
            if (others < 0 || !elements.subList(others, elements.size()).equals(appended)) {
                found("internal", List.of(transaction), "T1 does not see its own appends to " + part.register());
            } else {
                list(part.register()).read(new Read(transaction, elements, others));
            }
        }
    }

    /** Looks for reads of what was never a version of the list. Returns whether the versions have an order. */
    private boolean checkVersions(AppendedList list) {
        Read longest = list.order();
        if (!list.isDistinct()) {
            found("duplicate", List.of(longest.transaction()), "T1 saw an element of " + list.name() + " twice");
            return false;
        }
        for (Read read : list.reads()) {
            if (!list.isPrefix(read)) {
                found(
                        "incompatible order",
                        List.of(read.transaction(), longest.transaction()),
                        "T1 and T2 saw the elements of " + list.name() + " in different orders");
                return false;
            }
        }
        for (int i = 0; i < longest.elements().size(); i++) {
            if (list.writer(i) < 0) {
                found(
                        "phantom",
                        List.of(longest.transaction()),
                        "T1 saw %s in %s, which nobody appended"
                                .formatted(longest.elements().get(i), list.name()));
                return false;
            } else if (operations.get(list.writer(i)).outcome() == Outcome.FAIL) {
                found(
                        "G1a (aborted read)",
                        List.of(longest.transaction(), list.writer(i)),
                        "T1 saw what T2 appended to " + list.name() + ", but T2 was aborted");
            }
        }
        list.reads().stream().filter(read -> read.length() > 0).forEach(read -> checkLast(list, read));
        return true;
    }

    /** A transaction sees all or nothing of another one, and nothing that it appends only later. */
    private void checkLast(AppendedList list, Read read) {
        int writer = list.writer(read.length() - 1);
        if (writer != read.transaction() && list.lengthAfter(parts.get(writer)) > read.length()) {
            found(
                    "G1b (intermediate read)",
                    List.of(read.transaction(), writer),
                    "T1 saw only a part of what T2 appended to " + list.name());
        }
        if (list.lengthBefore(parts.get(read.transaction())) < read.length()) {
            found("internal", List.of(read.transaction()), "T1 saw in " + list.name() + " what it appended only later");
        }
    }

    /** Looks for cycles. If there are none, returns the transactions in the order in which they took effect. */
    private List<RecordedOperation> findCycles() {
        boolean[] committed = new boolean[operations.size()];
        for (int i = 0; i < committed.length; i++) {
            committed[i] = operations.get(i).outcome() == Outcome.OK;
        }
        lists.values().forEach(list -> list.markWriters(committed));
        DependencyGraph graph = new DependencyGraph(operations.size());
        for (AppendedList list : lists.values()) {
            List<Integer> updates = list.addTo(graph, committed);
            if (updates.size() > 1 && consistency != Consistency.READ_COMMITTED) {
                found(
                        "lost update",
                        updates.subList(0, 2),
                        "both saw the same version of " + list.name() + " and appended to it");
            }
        }
        if (consistency == Consistency.LINEARIZABLE) {
            addRealTime(graph);
        }
        Optional<int[]> order = graph.order();
        if (order.isEmpty()) {
            findCycles(graph);
        }
        return order.filter(nodes -> anomalies.isEmpty()).stream()
                .flatMapToInt(Arrays::stream)
                .filter(node -> node < committed.length && committed[node])
                .mapToObj(operations::get)
                .toList();
    }

    /** A chain of moments, one for each response, keeps the number of edges small. */
    private void addRealTime(DependencyGraph graph) {
        List<Integer> byResponse = new ArrayList<>();
        for (int i = 0; i < operations.size(); i++) {
            if (operations.get(i).outcome() == Outcome.OK) {
                byResponse.add(i);
            }
        }
        byResponse.sort(Comparator.comparingInt(i -> operations.get(i).returnedAt()));
        int ended = 0;
        int moment = -1;
        for (int i = 0; i < operations.size(); i++) {
            while (ended < byResponse.size()
                    && operations.get(byResponse.get(ended)).returnedAt()
                            < operations.get(i).invokedAt()) {
                int next = graph.addNode();
                graph.add(byResponse.get(ended++), next, Kind.REAL_TIME, -1);
                if (moment >= 0) {
                    graph.add(moment, next, Kind.MEMBER, -1);
                }
                moment = next;
            }
            if (moment >= 0) {
                graph.add(moment, i, Kind.MEMBER, -1);
            }
        }
    }

    private void findCycles(DependencyGraph graph) {
        Set<Kind> kinds = EnumSet.of(Kind.WRITE_WRITE);
        findCycle(graph, kinds, Kind.WRITE_WRITE, false);
        kinds.add(Kind.WRITE_READ);
        findCycle(graph, kinds, Kind.WRITE_READ, false);
        kinds.add(Kind.READ_WRITE);
        if (consistency != Consistency.READ_COMMITTED) {
            findCycle(graph, kinds, Kind.READ_WRITE, true);
            if (consistency != Consistency.SNAPSHOT_ISOLATION) {
                findCycle(graph, kinds, Kind.READ_WRITE, false);
            }
        }
    }

    /** Looks for a cycle, if possible one that does not depend on real time. */
    private void findCycle(DependencyGraph graph, Set<Kind> kinds, Kind needed, boolean apart) {
        Optional<List<Edge>> cycle = graph.cycle(kinds, needed, apart);
        if (cycle.isEmpty() && consistency == Consistency.LINEARIZABLE) {
            Set<Kind> withTime = EnumSet.copyOf(kinds);
            withTime.add(Kind.REAL_TIME);
            cycle = graph.cycle(withTime, needed, apart);
        }
        cycle.ifPresent(this::found);
    }

    private void found(List<Edge> cycle) {
        List<Edge> steps =
                cycle.stream().filter(edge -> edge.kind() != Kind.MEMBER).toList();
        List<Integer> transactions = steps.stream().map(Edge::from).toList();
        List<AppendedList> byNumber = List.copyOf(lists.values());
        List<String> why = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            Edge step = steps.get(i);
            String one = "T" + (i + 1);
            String other = "T" + ((i + 1) % steps.size() + 1);
            String list =
                    step.list() < 0 ? "" : byNumber.get(step.list()).name().toString();
            why.add(
                    switch (step.kind()) {
                        case WRITE_WRITE -> one + " appended to " + list + " before " + other;
                        case WRITE_READ -> other + " saw what " + one + " appended to " + list;
                        case READ_WRITE -> one + " did not see what " + other + " appended to " + list;
                        default -> one + " had ended before " + other + " began";
                    });
        }
        boolean isRealTime = steps.stream().anyMatch(step -> step.kind() == Kind.REAL_TIME);
        boolean isUnread =
                steps.stream().anyMatch(step -> step.kind() == Kind.READ_WRITE && step.to() >= operations.size());
        if (isRealTime && isUnread) {
            why.add("no other transaction saw it either: an acknowledged write was lost");
        }
        found(name(steps) + (isRealTime ? ", in real time" : ""), transactions, why.toArray(String[]::new));
    }

    private static String name(List<Edge> cycle) {
        long unseen =
                cycle.stream().filter(edge -> edge.kind() == Kind.READ_WRITE).count();
        boolean areApart = true;
        for (int i = 0; i < cycle.size(); i++) {
            areApart &= cycle.get(i).kind() != Kind.READ_WRITE
                    || cycle.get((i + 1) % cycle.size()).kind() != Kind.READ_WRITE;
        }
        if (unseen == 0) {
            return cycle.stream().anyMatch(edge -> edge.kind() == Kind.WRITE_READ)
                    ? "G1c (circular information flow)"
                    : "G0 (dirty write)";
        }
        return unseen == 1 ? "G-single (read skew)" : areApart ? "G-nonadjacent" : "G2 (write skew)";
    }

    private void found(String name, List<Integer> transactions, String... why) {
        anomalies.putIfAbsent(name, new Anomaly(transactions, List.of(why)));
    }

    /** Explains the first anomaly, and names the others. */
    private Finding finding() {
        List<String> names = List.copyOf(anomalies.keySet());
        Anomaly first = anomalies.get(names.get(0));
        List<String> why = new ArrayList<>();
        for (int i = 0; i < first.transactions.size(); i++) {
            why.add("T%d is %s".formatted(i + 1, describe(first.transactions.get(i))));
        }
        why.addAll(first.why);
        List<String> story = new ArrayList<>(List.of(names.get(0)));
        story.addAll(why);
        if (names.size() > 1) {
            story.add("also found: " + String.join(", ", names.subList(1, names.size())));
        }
        List<RecordedOperation> involved =
                first.transactions.stream().map(operations::get).toList();
        return new Finding(0, operations.size(), involved.get(0), involved, why, story);
    }

    private String describe(int transaction) {
        RecordedOperation operation = operations.get(transaction);
        List<String> texts = parts.get(transaction).stream()
                .map(part -> part.isRead() && operation.outcome() != Outcome.OK
                        ? "r " + part.register()
                        : "%s %s %s".formatted(part.function(), part.register(), shortened(part)))
                .toList();
        return "process %d: %s (%s)".formatted(operation.process(), String.join(", ", texts), operation.lines());
    }

    private static String shortened(Part part) {
        if (!part.isRead() || part.elements().size() <= SHOWN) {
            return part.value().toString();
        }
        List<Datum> elements = part.elements();
        return "[… "
                + new Datum.Items(elements.subList(elements.size() - SHOWN, elements.size()))
                        .toString()
                        .substring(1);
    }
}
