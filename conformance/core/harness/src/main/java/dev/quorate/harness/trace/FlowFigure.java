package dev.quorate.harness.trace;

import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import dev.quorate.harness.trace.MessageFlow.Arrow;
import dev.quorate.harness.trace.MessageFlow.Delivery;
import dev.quorate.harness.trace.MessageFlow.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Draws a trace as the figure that textbooks have: a column for each node, and an arrow for each message. Nodes with the
 * same role stand together.
 */
public final class FlowFigure {
    private static final int WIDTH = 100;
    private static final int LEAST_LABEL = 44;
    private static final int WIDEST_GAP = 10;
    private static final int LEAST_GAP = 4;

    private final Trace trace;
    private final List<Row> rows;
    private final Map<Value, Integer> columns = new LinkedHashMap<>();
    private final Map<String, List<Value>> roles;
    private final List<String> lines = new ArrayList<>();
    private final int labels;

    private FlowFigure(Trace trace) {
        this.trace = trace;
        rows = MessageFlow.of(trace);
        roles = roles();
        int margin = rows.stream().mapToInt(row -> steps(row).length()).max().orElse(0) + 2;
        int nodes = roles.values().stream().mapToInt(List::size).sum();
        int near = Math.max(LEAST_GAP, 1 + longest(MessageFlow.nodes(trace)));
        int apart = (WIDTH - LEAST_LABEL - margin - near * (nodes - roles.size())) / Math.max(1, roles.size());
        int wide = Math.max(near, Math.min(WIDEST_GAP, apart));
        int column = margin;
        for (Map.Entry<String, List<Value>> role : roles.entrySet()) {
            for (Value node : role.getValue()) {
                columns.put(node, column);
                column += near;
            }
            column = Math.max(
                    column - near + wide,
                    columns.get(role.getValue().get(0)) + role.getKey().length() + 2);
        }
        labels = column - wide + Math.max(near, 5);
    }

    /**
     * Returns the figure of a trace with a name, line by line. Returns the steps instead if there are no messages, if
     * the nodes do not fit beside each other, or if a sender or receiver has no column of its own.
     */
    public static List<String> of(String name, Trace trace) {
        if (trace.isPlain() || MessageFlow.nodes(trace).contains(MessageFlow.CLIENT)) {
            return Narrative.of(name, trace);
        }
        FlowFigure figure = new FlowFigure(trace);
        if (figure.labels > WIDTH - LEAST_LABEL / 2
                || figure.rows.stream().allMatch(row -> row.arrows.isEmpty())
                || !figure.rows.stream().allMatch(figure::hasColumns)) {
            return Narrative.of(name, trace);
        }
        figure.draw(name);
        return List.copyOf(figure.lines);
    }

    private boolean hasColumns(Row row) {
        return columns.keySet().containsAll(row.nodes)
                && row.arrows.stream()
                        .allMatch(arrow -> columns.containsKey(arrow.from()) && columns.containsKey(arrow.to()));
    }

    private void draw(String name) {
        wrap(name + ": " + trace.header().description());
        lines.add("");
        if (roles.size() < columns.size()) {
            char[] names = blank();
            roles.forEach((role, nodes) -> write(names, columns.get(nodes.get(0)), role));
            add(names);
        }
        char[] names = blank();
        columns.forEach((node, column) -> write(names, column, Words.text(node)));
        add(names);
        rows.forEach(this::draw);
        trace.loop().ifPresent(state -> lines.add("and so on for ever, from after step " + state));
        Damage.of(trace).ifPresent(damage -> {
            lines.add("");
            wrap(damage);
        });
        explain();
    }

    private void wrap(String text) {
        lines.addAll(
                List.of(text.replaceAll("(.{1," + WIDTH + "})(?: |$)", "$1\n").split("\n")));
    }

    private void draw(Row row) {
        char[] line = blank();
        columns.values().forEach(column -> line[column] = '|');
        if (row.isAcrossAll) {
            columns.values().forEach(column -> line[column] = '=');
        }
        Set<Value> ends = new HashSet<>();
        row.arrows.forEach(arrow -> ends.addAll(Set.of(arrow.from(), arrow.to())));
        row.arrows.stream()
                .sorted(Comparator.comparing(arrow -> arrow.delivery() == Delivery.AT_ONCE))
                .forEach(arrow -> shaft(line, arrow, ends));
        Set<Value> reached = new HashSet<>();
        row.arrows.stream()
                .filter(arrow -> arrow.delivery() == Delivery.AT_ONCE)
                .forEach(arrow -> reached.addAll(List.of(arrow.from(), arrow.to())));
        row.arrows.forEach(arrow -> tips(line, arrow, reached));
        row.nodes.forEach(node -> line[columns.get(node)] = '*');
        write(line, 0, steps(row));
        write(line, labels, label(row));
        add(line);
    }

    private void shaft(char[] line, Arrow arrow, Set<Value> ends) {
        int from = columns.get(arrow.from());
        int to = columns.get(arrow.to());
        for (int i = Math.min(from, to) + 1; i < Math.max(from, to); i++) {
            int column = i;
            boolean isEnd = ends.stream().anyMatch(node -> columns.get(node) == column);
            if (!isEnd) {
                line[i] = arrow.delivery() == Delivery.AT_ONCE ? '-' : '.';
            }
        }
    }

    private void tips(char[] line, Arrow arrow, Set<Value> reached) {
        int from = columns.get(arrow.from());
        int to = columns.get(arrow.to());
        int before = from < to ? to - 1 : to + 1;
        if (arrow.delivery() == Delivery.NEVER && reached.contains(arrow.to())) {
            // Other nodes have sent the same message, and theirs arrives.
            line[from] = reached.contains(arrow.from()) ? 'X' : 'x';
            return;
        }
        if (arrow.delivery() != Delivery.ARRIVES) {
            line[from] = 'X';
        }
        if (arrow.delivery() == Delivery.NEVER) {
            line[before] = 'x';
        } else if (arrow.delivery() != Delivery.LEAVES) {
            line[before] = from < to ? '>' : '<';
        }
    }

    /** Explains the signs that are not obvious, if the figure has them. */
    private void explain() {
        Set<Delivery> drawn = new HashSet<>();
        rows.forEach(row -> row.arrows.forEach(arrow -> drawn.add(arrow.delivery())));
        List<String> signs = new ArrayList<>();
        if (drawn.contains(Delivery.NEVER)) {
            signs.add("...x  does not arrive in this trace");
        }
        if (drawn.contains(Delivery.ARRIVES)) {
            signs.add("....  is on its way while other things happen");
        }
        for (int i = 1; i < rows.size(); i++) {
            int above = rows.get(i - 1).steps.first();
            int below = rows.get(i).steps.first();
            if (above > below) {
                signs.add("Step " + above + " stands above step " + below + " because neither affects the other.");
                break;
            }
        }
        if (!signs.isEmpty()) {
            lines.add("");
            lines.addAll(signs);
        }
    }

    /**
     * The nodes by their roles. A role is a constant of the model that names some of the nodes, such as Acceptor. The
     * roles stand in the order in which they first act. Without roles, each node stands alone.
     */
    private Map<String, List<Value>> roles() {
        Set<Value> nodes = new LinkedHashSet<>(MessageFlow.nodes(trace));
        Set<Value> acting = new LinkedHashSet<>();
        rows.forEach(row -> row.arrows.forEach(arrow -> acting.add(arrow.from())));
        Map<Value, String> roleOf = new HashMap<>();
        boolean isClear = true;
        for (Map.Entry<String, Value> constant : trace.header().constants().entrySet()) {
            Collection<Value> members =
                    constant.getValue() instanceof Value.SetValue set ? set.elements() : Set.of(constant.getValue());
            if (members.size() < nodes.size() && nodes.containsAll(members)) {
                String role = constant.getKey().replaceFirst("(Set|s)$", "");
                isClear &= members.stream().allMatch(node -> roleOf.putIfAbsent(node, role) == null);
            }
        }
        Map<String, List<Value>> roles = new LinkedHashMap<>();
        if (rows.stream()
                .flatMap(row -> row.arrows.stream())
                .anyMatch(arrow -> List.of(arrow.from(), arrow.to()).contains(MessageFlow.CLIENT))) {
            roles.put("", List.of(MessageFlow.CLIENT));
        }
        boolean hasRoles = isClear && roleOf.keySet().equals(nodes);
        List<Value> ordered =
                nodes.stream().sorted(Comparator.comparing(Value::toString)).toList();
        if (hasRoles) {
            acting.stream()
                    .filter(roleOf::containsKey)
                    .forEach(node -> roles.putIfAbsent(roleOf.get(node), new ArrayList<>()));
        }
        ordered.forEach(
                node -> roles.computeIfAbsent(hasRoles ? roleOf.get(node) : node.toString(), role -> new ArrayList<>())
                        .add(node));
        return roles;
    }

    /** The message with its term or ballot, then what it changes, then the rest of the message. */
    private static String label(Row row) {
        if (row.notes.isEmpty()) {
            return row.label;
        }
        int end = row.label.indexOf(", ", row.label.indexOf(", ") + 1);
        String start = end < 0 ? row.label : row.label.substring(0, end);
        return start + " (" + String.join(", ", row.notes) + ")" + row.label.substring(start.length());
    }

    private static int longest(Collection<Value> nodes) {
        return nodes.stream().mapToInt(node -> Words.text(node).length()).max().orElse(1);
    }

    private static String steps(Row row) {
        int first = row.steps.first();
        int last = row.steps.last();
        return first == last ? "" + first : first + "-" + last;
    }

    private static char[] blank() {
        char[] line = new char[WIDTH];
        Arrays.fill(line, ' ');
        return line;
    }

    private static void write(char[] line, int start, String text) {
        for (int i = 0; i < text.length() && start + i < WIDTH; i++) {
            line[start + i] = start + i == WIDTH - 1 && i < text.length() - 1 ? '…' : text.charAt(i);
        }
    }

    private void add(char[] line) {
        lines.add(new String(line).stripTrailing());
    }
}
