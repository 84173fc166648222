package dev.quorate.checker.engine;

import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Restrictions;
import dev.quorate.checker.compiler.front.Surroundings;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.value.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntSupplier;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/**
 * Evaluates formulas of a spec in the states of a trace. A formula may use the next state, and ask for the level. If it
 * has no value, that is a {@link dev.quorate.checker.model.BadInputException}.
 */
public final class Replay {
    private final OpenSpec open;
    private final List<int[]> states;
    private final int afterLast;

    /** @param loop the state that follows the last; without one, the last state stays */
    public Replay(OpenSpec open, List<Map<String, Value>> trace, OptionalInt loop) {
        this.open = open;
        states = open.explained(
                () -> "the trace", () -> trace.stream().map(open::state).toList());
        afterLast = loop.orElse(trace.size() - 1);
    }

    /** Gives the value of a definition in each state, with the state's index. The definition may write files. */
    public void show(String definition, ObjIntConsumer<Value> listener) {
        open.spec.surroundings().setMuted(false);
        Frame frame = frameOf(open.explained(() -> definition, () -> open.spec.value(definition, List.of())));
        for (int i = 0; i < states.size(); i++) {
            IntSupplier value = in(i, frame);
            listener.accept(
                    open.explained(() -> definition, () -> frame.withPlaces(() -> frame.tree(value.getAsInt()))), i);
        }
    }

    /** The place of one of the spec's {@link Restrictions} that is known to rule out the trace. */
    public Optional<Place> brokenRestriction() {
        return open.explained(
                () -> "the specification", () -> new Restrictions(open.spec).firstBrokenBy(this::violates));
    }

    private boolean violates(Term formula, boolean isAnyStep) {
        Frame frame = frameOf(formula);
        return IntStream.range(0, states.size())
                .limit(isAnyStep ? states.size() : 1)
                .anyMatch(i -> !frame.values.isTrue(in(i, frame).getAsInt()));
    }

    private Frame frameOf(Term term) {
        Frame frame = new Frame(open.spec, open.trees);
        frame.add(term);
        return frame;
    }

    /** Evaluates the only term of a frame in a state. */
    private IntSupplier in(int index, Frame frame) {
        return () -> {
            open.spec.surroundings().watch(() -> Surroundings.Figures.NONE, () -> upTo(index));
            frame.setState(states.get(index), index + 1);
            frame.setNext(after(index));
            return frame.run(0);
        };
    }

    private int[] after(int index) {
        return states.get(index + 1 < states.size() ? index + 1 : afterLast);
    }

    private int[] upTo(int index) {
        return states.stream().limit(index + 1L).flatMapToInt(Arrays::stream).toArray();
    }
}
