package dev.quorate.conformance.server.bench;

import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The results of one measurement.
 *
 * @param values only those that are known
 * @param trouble the first error; empty if there was none
 */
record Level(Map<Column, Double> values, String trouble) {

    /** A value; NaN if it is unknown. */
    double get(Column column) {
        return values.getOrDefault(column, Double.NaN);
    }

    /** Adds a value, if it is known. */
    Level with(Column column, double value) {
        Map<Column, Double> more = new EnumMap<>(Column.class);
        more.putAll(values);
        more.put(column, value);
        return Double.isFinite(value) ? new Level(more, trouble) : this;
    }

    /** One line of text, which the process of the clients prints. */
    String line() {
        return values.entrySet().stream().map(Object::toString).collect(Collectors.joining(",")) + " "
                + trouble.replaceAll("\\s+", " ");
    }

    /** Parses the result of {@link #line}. */
    static Level of(String line) {
        String[] parts = line.split(" ", 2);
        Level level = new Level(Map.of(), parts[1]);
        for (String value : parts[0].split(",", -1)) {
            String[] sides = value.split("=", 2);
            level = level.with(Column.valueOf(sides[0]), Double.parseDouble(sides[1]));
        }
        return level;
    }
}
