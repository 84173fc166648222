package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.graph.SpecSteps.MachineStep;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.isolated.engine.Layout.Variable;
import it.unimi.dsi.fastutil.ints.Int2LongLinkedOpenHashMap;
import it.unimi.dsi.fastutil.ints.Int2LongOpenHashMap;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;

/** Records the values of the variable {@code event}, which holds all of a step in the model of a state machine. */
final class EventRecorder {
    private final Variable event;

    /** Each event, in the order of the search, and the first state that has it or a step with it. */
    private final Int2LongLinkedOpenHashMap first = new Int2LongLinkedOpenHashMap();

    private final Int2LongOpenHashMap edges = new Int2LongOpenHashMap();

    EventRecorder(Layout layout) {
        event = Arrays.stream(layout.variables)
                .filter(variable -> variable.name().toString().equals("event"))
                .filter(variable -> variable.shape() instanceof Shape.Single && !(variable.table() instanceof SetTable))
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

    private int of(int[] state) {
        return state[event.first()];
    }

    private int of(int[] state, Move move) {
        int number = move.valueOf(event.first());
        return number < 0 ? of(state) : number;
    }

    /** Everything that was recorded. Events hold whole states, so each is converted only when it is read. */
    SpecSteps steps() {
        int[] numbers = first.keySet().toIntArray();
        List<MachineStep> steps = new AbstractList<>() {
            @Override
            public MachineStep get(int index) {
                int number = numbers[index];
                return new MachineStep(
                        TlcValues.toValue(event.table().value(number)), edges.get(number), first.get(number));
            }

            @Override
            public int size() {
                return numbers.length;
            }
        };
        return SpecSteps.ofMachine(steps, edges.values().longStream().sum());
    }
}
