package dev.quorate.checker.isolated.engine;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import java.util.ArrayList;
import java.util.List;

/** The state graph, which the liveness check needs. States are numbered, and each has a list of successors. */
final class LiveGraph {
    private final List<int[]> states = new ArrayList<>();
    private final List<IntArrayList> successors = new ArrayList<>();
    private final Long2IntOpenHashMap numbers = new Long2IntOpenHashMap();
    private int initial;

    /** Adds a state. Initial states must be added first. */
    void add(long fingerprint, int[] state, boolean isInitial) {
        numbers.put(fingerprint, states.size());
        states.add(state);
        // Every state has a stuttering step.
        successors.add(IntArrayList.of(states.size() - 1));
        initial += isInitial ? 1 : 0;
    }

    void addStep(long from, long to) {
        IntArrayList steps = successors.get(numbers.get(from));
        int target = numbers.get(to);
        if (!steps.contains(target)) {
            steps.add(target);
        }
    }

    int size() {
        return states.size();
    }

    int initialCount() {
        return initial;
    }

    int[] state(int number) {
        return states.get(number);
    }

    IntArrayList successors(int number) {
        return successors.get(number);
    }
}
