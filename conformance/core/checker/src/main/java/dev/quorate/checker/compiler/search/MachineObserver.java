package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.code.Machine;
import dev.quorate.checker.compiler.front.Spec;
import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.compiler.values.Values;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.graph.SpecSteps.MachineStep;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.AbstractList;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** Records the values of the variable {@code event}, which holds all of a step in the model of a state machine. */
final class MachineObserver implements Observer {
    private final Values values;
    private final int variable;

    /** The index of each event in the three lists, by its hash. */
    private final Long2IntOpenHashMap indexes = new Long2IntOpenHashMap();

    private final IntArrayList events = new IntArrayList();
    private final LongArrayList edges = new LongArrayList();
    private final LongArrayList places = new LongArrayList();
    private long place;

    MachineObserver(Spec spec) {
        values = spec.values();
        variable = ProtocolObserver.variable(spec, "event");
    }

    @Override
    public void begin(long state, boolean isInitial, Machine machine) {
        place = state + 1;
        // This adds something only for an initial state.
        indexOf(machine.now(variable));
    }

    @Override
    public void step(Machine machine, boolean isWithin) {
        int index = indexOf(machine.next(variable));
        edges.set(index, edges.getLong(index) + 1);
    }

    private int indexOf(int event) {
        int index = indexes.getOrDefault(values.hash(event), events.size());
        if (index == events.size()) {
            indexes.put(values.hash(event), index);
            events.add(event);
            edges.add(0);
            places.add(place);
        }
        return index;
    }

    @Override
    public void end() {
        // Each step was complete by itself.
    }

    @Override
    public void moveValues(IntUnaryOperator move) {
        events.replaceAll(move);
    }

    /** Events hold whole states, so each is converted only when it is read. */
    @Override
    public SpecSteps steps() {
        List<MachineStep> steps = new AbstractList<>() {
            @Override
            public MachineStep get(int index) {
                return new MachineStep(
                        new Trees(values).tree(events.getInt(index)), edges.getLong(index), places.getLong(index));
            }

            @Override
            public int size() {
                return events.size();
            }
        };
        return SpecSteps.ofMachine(steps, edges.longStream().sum());
    }
}
