package dev.quorate.harness.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Counts events, faults, and notable steps of a protocol. */
public final class Statistics {
    private final Map<String, long[]> counts = new HashMap<>();

    /** Counts one occurrence. */
    public void count(String what) {
        add(what, 1);
    }

    void add(String what, long number) {
        counts.computeIfAbsent(what, key -> new long[1])[0] += number;
    }

    /** Keeps the maximum of the numbers given for a name. */
    void greatest(String what, long number) {
        long[] count = counts.computeIfAbsent(what, key -> new long[1]);
        count[0] = Math.max(count[0], number);
    }

    /** Adds the counts of other runs. */
    public void addAll(Map<String, Long> others) {
        others.forEach((what, number) -> {
            if (what.equals(Simulator.LONGEST_LOG)) {
                greatest(what, number);
            } else {
                add(what, number);
            }
        });
    }

    /** The count for a name; 0 if it never occurred. */
    public long of(String what) {
        long[] count = counts.get(what);
        return count == null ? 0 : count[0];
    }

    /** All counts, sorted by name. */
    public Map<String, Long> all() {
        Map<String, Long> all = new TreeMap<>();
        counts.forEach((what, count) -> all.put(what, count[0]));
        return all;
    }
}
