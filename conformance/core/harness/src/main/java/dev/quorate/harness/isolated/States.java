package dev.quorate.harness.isolated;

import dev.quorate.checker.isolated.GraphState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A set of states. Does not compute fingerprints as long as there is only one. */
final class States {
    private final List<GraphState> states = new ArrayList<>(1);
    private final Set<Long> fingerprints = new HashSet<>();

    static States of(List<GraphState> states) {
        States all = new States();
        states.forEach(all::add);
        return all;
    }

    /** Adds a state, unless an equal one is there. */
    void add(GraphState state) {
        if (states.size() == 1 && fingerprints.isEmpty()) {
            fingerprints.add(states.get(0).fingerprint());
        }
        if (states.isEmpty() || fingerprints.add(state.fingerprint())) {
            states.add(state);
        }
    }

    List<GraphState> list() {
        return Collections.unmodifiableList(states);
    }
}
