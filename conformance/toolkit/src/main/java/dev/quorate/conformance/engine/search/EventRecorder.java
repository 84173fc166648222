package dev.quorate.conformance.engine.search;

import dev.quorate.conformance.engine.search.Layout.Variable;
import dev.quorate.conformance.tlc.TlcValues;
import dev.quorate.conformance.transition.MachineChecker;
import it.unimi.dsi.fastutil.ints.Int2LongLinkedOpenHashMap;
import it.unimi.dsi.fastutil.ints.Int2LongMap;
import it.unimi.dsi.fastutil.ints.Int2LongOpenHashMap;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Records the values of the variable {@code event}, which holds all of a step in the model of a state machine. */
final class EventRecorder {
    private final Variable event;

    /** Each event, in the order of the search, and the first state that has it or a step with it. */
    private final Int2LongLinkedOpenHashMap first = new Int2LongLinkedOpenHashMap();

    private final Int2LongOpenHashMap edges = new Int2LongOpenHashMap();

    /** An event, and the fingerprint of the state where it occurred first. */
    record Place(int event, long state) {}

    EventRecorder(Layout layout) {
        event = Arrays.stream(layout.variables)
                .filter(variable -> variable.name().toString().equals("event"))
                .filter(variable -> variable.domain() == null && !(variable.table() instanceof SetTable))
                .findFirst()
                .orElseThrow(() -> new EngineRefusal("it has no variable event that holds a record"));
    }

    /** Records all steps from a state, also those that leave the bounds of the model. */
    void record(int[] state, long fingerprint, List<Move> moves) {
        // This adds something only for an initial state.
        first.putIfAbsent(of(state), fingerprint);
        for (Move move : moves) {
            first.putIfAbsent(of(state, move), fingerprint);
            edges.addTo(of(state, move), 1);
        }
    }

    int of(int[] state) {
        return state[event.first()];
    }

    int of(int[] state, Move move) {
        int number = move.valueOf(event.first());
        return number < 0 ? of(state) : number;
    }

    /** Has the code take every recorded step. Returns the divergence that is closest to an initial state. */
    Optional<Place> check(MachineChecker checker) {
        Optional<Place> found = Optional.empty();
        for (Int2LongMap.Entry each : first.int2LongEntrySet()) {
            int number = each.getIntKey();
            if (checker.take(TlcValues.toValue(event.table().value(number)), edges.get(number)) && found.isEmpty()) {
                found = Optional.of(new Place(number, each.getLongValue()));
            }
        }
        return found;
    }
}
