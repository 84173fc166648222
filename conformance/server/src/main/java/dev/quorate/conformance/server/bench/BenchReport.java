package dev.quorate.conformance.server.bench;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.conformance.server.bench.Measurements.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares our servers with other systems, as a table, as goals that are met or missed, and as JSON.
 *
 * @param ours the system that is compared with the others. ZooKeeper and etcd are compared with our servers behind
 *     their own clients
 */
public record BenchReport(Measurements measurements, String ours) {
    /** The throughput that we want to reach, as a multiple of another system's, by the number of clients. */
    private static final Map<String, Map<Integer, Double>> GOALS = Map.of(
            "zookeeper", Map.of(1, 1.0, 64, 1.2, 256, 1.2),
            "etcd", Map.of(1, 1.3, 64, 1.3, 256, 1.3),
            "jraft", Map.of(1, 1.0, 256, 0.75));

    private static final Map<String, String> REMARKS = Map.of(
            "jraft", "keeps a hash map without revisions, watches or leases, behind a lighter protocol than gRPC",
            "zookeeper", "reads after a sync, which asks the leader but no quorum, so it is not quite linearizable");

    /** The speed of the disk, and a row for each system and workload. */
    public List<String> table() {
        List<String> lines = new ArrayList<>();
        lines.add(format(
                "disk: forces 128 bytes %s times a second in one file, %s times in three files at once",
                number(measurements.forcesOfOne(), 0), number(measurements.forcesOfThree(), 0)));
        List<Column> columns = Stream.of(Column.values())
                .filter(column -> measurements.rows().stream().anyMatch(row -> !Double.isNaN(value(row, column))))
                .toList();
        lines.add(format("reads  clients  at        %-34s", "system") + cells(columns, column -> column.heading));
        for (Row row : measurements.rows()) {
            lines.add(format(
                            "%4d%%  %7d  %-8s  %-34s",
                            row.workload().readPercent(),
                            row.workload().clients(),
                            row.workload().at(),
                            row.system())
                    + cells(columns, column -> number(value(row, column), column.decimals)));
        }
        columns.stream()
                .filter(column -> !column.explanation.isEmpty())
                .forEach(column -> lines.add(column.heading + ": " + column.explanation));
        measurements.rows().stream()
                .map(Row::system)
                .distinct()
                .filter(REMARKS::containsKey)
                .forEach(system -> lines.add(system + ": " + REMARKS.get(system)));
        return lines;
    }

    private static String cells(List<Column> columns, Function<Column, String> text) {
        return columns.stream()
                .map(column -> format(" %9s", text.apply(column)))
                .collect(Collectors.joining());
    }

    private double value(Row row, Column column) {
        if (column != Column.RATIO) {
            return measurements.value(row, column);
        }
        return rival(row).equals(row)
                ? Double.NaN
                : value(rival(row), Column.PER_SECOND) / value(row, Column.PER_SECOND);
    }

    /** The measurement of our servers that another one is compared with. */
    private Row rival(Row row) {
        return row.of(Contenders.rival(row.system(), ours));
    }

    /** A line for each goal that was measured. */
    public List<String> goals() {
        List<String> lines = new ArrayList<>();
        for (Row row : measurements.rows()) {
            Map<Integer, Double> goal = GOALS.get(row.system());
            double ratio = value(row, Column.RATIO);
            if (goal == null || Double.isNaN(ratio)) {
                continue;
            }
            Workload workload = row.workload();
            Double wanted = goal.get(workload.clients());
            if (wanted != null) {
                lines.add(format(
                        "goal %s: %s: %.2f x the throughput of %s; the goal is %s",
                        word(ratio >= wanted), workload, ratio, row.system(), wanted));
            }
            double ours99 = value(rival(row), Column.P99_MILLIS);
            double theirs99 = value(row, Column.P99_MILLIS);
            lines.add(format(
                    "goal %s: %s: p99 is %.2f ms; that of %s is %.2f ms",
                    word(ratio > 0 && ours99 <= theirs99), workload, ours99, row.system(), theirs99));
        }
        return lines;
    }

    /** The results of every round, and the ratios of the medians. */
    public ObjectNode json() {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("forcesOfOneFile", measurements.forcesOfOne());
        root.put("forcesOfThreeFiles", measurements.forcesOfThree());
        ObjectNode systems = root.putObject("systems");
        for (Row row : measurements.rows()) {
            ObjectNode entry = systems.withArrayProperty(row.system()).addObject();
            entry.put("readPercent", row.workload().readPercent())
                    .put("clients", row.workload().clients())
                    .put("at", row.workload().at().toString());
            if (!Double.isNaN(value(row, Column.RATIO))) {
                entry.put("ratio", value(row, Column.RATIO));
            }
            for (Level level : measurements.rounds(row)) {
                ObjectNode round = entry.withArrayProperty("rounds").addObject();
                level.values().forEach((column, value) -> round.put(column.field(), value));
                if (!level.trouble().isEmpty()) {
                    round.put("trouble", level.trouble());
                }
            }
        }
        measurements.failures().forEach(root.putObject("failures")::put);
        goals().forEach(root.putArray("goals")::add);
        return root;
    }

    /** The results in one line. Of a long run, it has the first slice. */
    public String summary() {
        List<Row> rows = measurements.rows();
        String speeds = rows.stream()
                .filter(row -> row.system().equals(ours) && row.slice() == 0)
                .map(row -> format("%,.0f %s%s", value(row, Column.PER_SECOND), row.workload(), ratios(row)))
                .collect(Collectors.joining(", "));
        return format(
                "%d systems%s, %.0f errors",
                rows.stream().map(Row::system).distinct().count(),
                speeds.isEmpty() ? "" : format(", requests per second of %s: %s", ours, speeds),
                rows.stream().mapToDouble(row -> value(row, Column.ERRORS)).sum());
    }

    private String ratios(Row mine) {
        String ratios = measurements.rows().stream()
                .filter(row -> row.of(ours).equals(mine) && !Double.isNaN(value(row, Column.RATIO)))
                .map(row -> format(
                        "%.2f x %s%s",
                        value(row, Column.RATIO), row.system(), rival(row).equals(mine) ? "" : " with the same client"))
                .collect(Collectors.joining(", "));
        return ratios.isEmpty() ? "" : " (" + ratios + ")";
    }

    private static String word(boolean met) {
        return met ? "met" : "missed";
    }

    private static String number(double number, int decimals) {
        return Double.isNaN(number) ? "-" : format("%,." + decimals + "f", number);
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private static String format(String format, Object... arguments) {
        return String.format(Locale.ROOT, format, arguments);
    }
}
