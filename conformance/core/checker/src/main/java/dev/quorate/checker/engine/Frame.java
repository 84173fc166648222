package dev.quorate.checker.engine;

import dev.quorate.checker.compiler.code.Machine;
import dev.quorate.checker.compiler.code.Program;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.code.Variables;
import dev.quorate.checker.compiler.front.Spec;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.compiler.values.Values;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Evaluates terms of a spec one by one, in a state and with values for bound names. A term is known by its number. */
final class Frame {
    final Values values;
    private final Spec spec;
    private final Trees trees;
    private final List<Term> terms = new ArrayList<>();
    private Program.Mode mode = Program.Mode.TIERED;
    private @Nullable Machine machine;

    /** The value of a bound name, within those of the names around it. */
    record Binding(@Nullable Binding outer, Slot slot, int value) {}

    Frame(Spec spec, Trees trees) {
        this.spec = spec;
        this.trees = trees;
        values = spec.values();
    }

    /** Returns the number of the term. All terms must be added before the first state is set. */
    int add(Term term) {
        terms.add(term);
        return terms.size() - 1;
    }

    /** Sets the current state. The next state and all bound names are then without values. */
    void setState(int[] state, int level) {
        TimeLimit.check();
        machine().setState(state, 0, level);
    }

    void setNext(int[] state) {
        machine().setNext(state, 0, Variables.ALL);
    }

    Binding bind(@Nullable Binding outer, Slot slot, int value) {
        machine().bind(slot, value);
        return new Binding(outer, slot, value);
    }

    /** Binds the parameters of a recursive action. All arguments are evaluated first, as they may read the parameters. */
    @Nullable
    Binding bind(@Nullable Binding outer, List<Slot> parameters, List<Integer> arguments) {
        int[] all =
                arguments.stream().limit(parameters.size()).mapToInt(this::run).toArray();
        Binding inner = outer;
        for (int i = 0; i < all.length; i++) {
            inner = bind(inner, parameters.get(i), all[i]);
        }
        return inner;
    }

    /** Gives the names the values that they had. */
    void restore(@Nullable Binding binding) {
        if (binding != null) {
            restore(binding.outer);
            machine().bind(binding.slot, binding.value);
        }
    }

    int run(int term) {
        return machine().run(term);
    }

    boolean holds(int term) {
        return machine().holds(term);
    }

    Value tree(int value) {
        return trees.tree(value);
    }

    /**
     * Runs a term of {@link Spec#successors}.
     *
     * @param action its name, for a message
     * @param listener gets each successor, and returns whether to go on
     * @return whether it has come to its end
     */
    boolean generate(int term, Object action, Predicate<int[]> listener) {
        machine().onSuccessor(() -> listener.test(successor(action)));
        return holds(term);
    }

    private int[] successor(Object action) {
        TimeLimit.check();
        int[] state = new int[spec.variables().size()];
        List<String> missing = new ArrayList<>();
        for (int i = 0; i < state.length; i++) {
            if (machine().next(i) == 0) {
                missing.add(spec.variables().names().get(i));
            } else {
                state[i] = Listing.settled(values, machine().next(i));
            }
        }
        if (!missing.isEmpty()) {
            throw new BadInputException(
                    action + " leaves these variables without a value: " + String.join(", ", missing));
        }
        return state;
    }

    /** The result of some evaluations, or another one if they fail. */
    <T> T attempt(Supplier<T> evaluations, T otherwise) {
        int height = values.height();
        try {
            return evaluations.get();
        } catch (Failure | StackOverflowError e) {
            values.popTo(height);
            return otherwise;
        }
    }

    /** The result of some evaluations that begin by setting a state. If they fail, they run again to find the place. */
    @SuppressWarnings("ReturnValueIgnored") // The second run is only for its failure.
    <T> T withPlaces(Supplier<T> evaluations) {
        try {
            return evaluations.get();
        } catch (Failure e) {
            values.popTo(0);
            mode = Program.Mode.PLAIN;
            machine = null;
            evaluations.get();
            throw e;
        }
    }

    private Machine machine() {
        if (machine == null) {
            machine = spec.program(terms, mode).newMachine(values);
        }
        return machine;
    }
}
