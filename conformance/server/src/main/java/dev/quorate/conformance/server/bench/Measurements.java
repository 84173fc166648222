package dev.quorate.conformance.server.bench;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;

/** The results of all rounds, and their medians. A median is NaN if there are no results, or if one of them is unknown. */
public final class Measurements {
    /**
     * A row of the report.
     *
     * @param slice counts the measurements of the same workload on the same servers, from 0
     */
    record Row(Workload workload, int slice, String system) {

        /** The same measurement of another system. */
        Row of(String other) {
            return new Row(workload, slice, other);
        }
    }

    private final Map<Row, List<Level>> levels = new LinkedHashMap<>();
    private final Map<String, String> failures = new LinkedHashMap<>();
    private final List<Double> oneFile = new ArrayList<>();
    private final List<Double> threeFiles = new ArrayList<>();
    private boolean hasLostWrite;

    void add(Row row, Level level) {
        levels.computeIfAbsent(row, _ -> new ArrayList<>()).add(level);
    }

    void addDisk(double forcesOfOne, double forcesOfThree) {
        oneFile.add(forcesOfOne);
        threeFiles.add(forcesOfThree);
    }

    void fail(String system, String why, boolean isLostWrite) {
        failures.put(system, why);
        hasLostWrite |= isLostWrite;
    }

    /** Whether a system has failed by losing an acknowledged write. */
    public boolean hasLostWrite() {
        return hasLostWrite;
    }

    /** Why systems failed, by their names. */
    public Map<String, String> failures() {
        return Map.copyOf(failures);
    }

    /** The rows with results, by workload, and then in the order in which they were measured. */
    List<Row> rows() {
        List<Workload> workloads =
                levels.keySet().stream().map(Row::workload).distinct().toList();
        return levels.keySet().stream()
                .sorted(Comparator.comparingInt(row -> workloads.indexOf(row.workload())))
                .toList();
    }

    /** The results of each round. */
    List<Level> rounds(Row row) {
        return levels.getOrDefault(row, List.of());
    }

    /** The median of all rounds; for errors, their sum. */
    double value(Row row, Column column) {
        DoubleStream values = rounds(row).stream().mapToDouble(level -> level.get(column));
        return column == Column.ERRORS ? values.sum() : median(values);
    }

    /** How often per second the disk can force one file. */
    double forcesOfOne() {
        return median(oneFile.stream().mapToDouble(Double::doubleValue));
    }

    /** How often per second the disk can force three files at once, together. */
    double forcesOfThree() {
        return median(threeFiles.stream().mapToDouble(Double::doubleValue));
    }

    private static double median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        int last = sorted.length - 1;
        // NaN is sorted behind all numbers.
        return last < 0 || Double.isNaN(sorted[last]) ? Double.NaN : (sorted[last / 2] + sorted[(last + 1) / 2]) / 2;
    }
}
