package dev.quorate.harness.evaluation;

import dev.quorate.checker.compiler.code.Host;
import dev.quorate.checker.compiler.code.Machine;
import dev.quorate.checker.compiler.code.Program;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.code.Variables;
import dev.quorate.checker.compiler.front.Action;
import dev.quorate.checker.compiler.front.Source;
import dev.quorate.checker.compiler.front.Spec;
import dev.quorate.checker.compiler.front.Surroundings;
import dev.quorate.checker.compiler.search.Problem;
import dev.quorate.checker.compiler.values.Collector;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Heap;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.compiler.values.Values;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.tlc.HeapReserve;
import dev.quorate.checker.tlc.SourceLine;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcMessages;
import dev.quorate.checker.value.Value;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates actions and formulas of a spec in the states that the caller chooses. It is for one thread. Each evaluation
 * may throw a {@link SpecError}.
 */
public final class Evaluator {
    /** Enough for the deepest recursion that the compiler allows. */
    private static final long STACK_BYTES = 1L << 30;

    /** A smaller heap is not worth a collection, which empties all memos. */
    private static final long SMALL_HEAP = 8L << 20;

    private static final double NEARLY_FULL = 0.75;
    private static final double ROOMY = 0.25;

    private final Source source;
    private final Spec spec;
    private final Values values;
    private final List<String> variables;

    /**
     * Parses a spec. What it prints is dropped.
     *
     * @param extensions Java code for definitions, under names such as {@code TraceLog!LogEvent}
     * @param properties what the spec finds besides the properties of the JVM
     * @throws BadInputException with the parser's messages, or if the configuration does not fit
     */
    public Evaluator(Source source, Map<String, Host> extensions, Map<String, String> properties) {
        this.source = source;
        spec = source.spec(new Surroundings(source.files().home(), properties, 0, _ -> {}), extensions);
        values = spec.values();
        variables = spec.variables().names();
    }

    /**
     * Does some work with evaluators, on a thread of its own.
     *
     * @param undecided makes a result from the reason why the work has none
     */
    public static <R> R within(Optional<Duration> limit, Supplier<R> work, Function<String, R> undecided) {
        Supplier<R> late = () -> undecided.apply(TimeLimit.message(limit));
        Supplier<R> guarded = () -> {
            try {
                return HeapReserve.givingWay(work);
            } catch (TimeLimit.Over e) {
                return late.get();
            } catch (OutOfMemoryError e) {
                return undecided.apply("memory ran out (--memory gives it more)");
            }
        };
        return TimeLimit.within(limit, STACK_BYTES, guarded, late);
    }

    /** Takes terms or actions from the spec. A formula that the compiler does not support is a {@link SpecError}. */
    public <T> T translate(Function<Spec, T> translation) {
        try {
            return translation.apply(spec);
        } catch (Failure | StackOverflowError e) {
            throw error(e);
        }
    }

    /** The states that satisfy an initial predicate. */
    public List<State> states(Action predicate) {
        return relation(predicate).successors(empty());
    }

    public Relation relation(Action action) {
        return new Relation(translate(_ -> spec.successors(action)), List.of());
    }

    /** A definition of an action with this many parameters. */
    public Relation relation(String name, int parameters) {
        List<Slot> slots = Stream.generate(() -> new Slot(Slot.Kind.BOUND, "argument"))
                .limit(parameters)
                .toList();
        List<Term> arguments = slots.stream().map(Term::read).toList();
        return new Relation(translate(_ -> spec.successors(spec.action(name, arguments))), slots);
    }

    public Formula formula(Term term) {
        return new Formula(term);
    }

    /** Whether every ASSUME holds. */
    public boolean assumptionsHold() {
        return spec.modules().assumptions().stream()
                .allMatch(each -> formula(translate(_ -> spec.assumption(each))).holds(empty(), empty()));
    }

    public List<String> variables() {
        return variables;
    }

    /** The heap's form of a variable's value. Equal values have the same one. */
    public int variable(State state, String name) {
        if (!variables.contains(name)) {
            throw new BadInputException("the spec has no variable \"" + name + "\"");
        }
        return state.values[variables.indexOf(name)];
    }

    public Value value(State state, String variable) {
        return new Trees(values).tree(variable(state, variable));
    }

    public Values values() {
        return values;
    }

    /** Frees the values of all other states, if the heap is nearly full. Each state must be given only once. */
    public void keepOnly(Collection<State> states) {
        Heap heap = values.heap();
        if (heap.bytes() > SMALL_HEAP && heap.load() > NEARLY_FULL) {
            Collector.collect(heap, move -> {
                states.forEach(state -> Arrays.setAll(state.values, i -> move.applyAsInt(state.values[i])));
                spec.surroundings().moveValues(move);
            });
            heap.growTo(ROOMY);
        }
    }

    /** The state before the initial ones. */
    private State empty() {
        return new State(new int[variables.size()], 0);
    }

    private SpecError error(Throwable thrown) {
        Failure failure = Problem.of(thrown).failure();
        String message = TlcMessages.withoutEnvironment(String.valueOf(failure.getMessage()));
        // The file of a generated module is gone.
        List<SourceLine> places = source.lines(failure.places()).stream()
                .filter(place -> Files.exists(place.file()))
                .toList();
        return new SpecError(source.explained(message), places);
    }

    /** An action. */
    public final class Relation {
        private final Code code;
        private final List<Slot> parameters;

        private Relation(Term successors, List<Slot> parameters) {
            code = new Code(successors);
            this.parameters = parameters;
        }

        /** The states to which it leads. One may be there several times. */
        public List<State> successors(State from, Value... arguments) {
            return code.run(machine -> {
                List<State> found = new ArrayList<>(1);
                machine.setState(from.values, 0, from.level);
                for (int i = 0; i < arguments.length; i++) {
                    machine.bind(parameters.get(i), Trees.valueOf(values, arguments[i]));
                }
                machine.onSuccessor(() -> found.add(new State(next(machine), from.level + 1)));
                machine.run(0);
                return found;
            });
        }

        private int[] next(Machine machine) {
            int[] next = new int[variables.size()];
            for (int i = 0; i < next.length; i++) {
                if (machine.next(i) == 0) {
                    throw Failure.error("no value is given to " + variables.get(i));
                }
                next[i] = Listing.settled(values, machine.next(i));
            }
            return next;
        }
    }

    /** A term that may read both states of a step. */
    public final class Formula {
        private final Code code;

        private Formula(Term term) {
            code = new Code(term);
        }

        public boolean holds(State from, State to) {
            return code.run(machine -> values.isTrue(evaluate(machine, from, to)));
        }

        public Value value(State from, State to) {
            return code.run(machine -> new Trees(values).tree(evaluate(machine, from, to)));
        }

        private int evaluate(Machine machine, State from, State to) {
            machine.setState(from.values, 0, from.level);
            machine.setNext(to.values, 0, Variables.ALL);
            return machine.run(0);
        }
    }

    /** The program for one term. */
    private final class Code {
        private final Term term;
        private final Machine fast;
        private @Nullable Program plain;

        Code(Term term) {
            this.term = term;
            fast = spec.program(List.of(term), Program.Mode.TIERED).newMachine(values);
            values.heap().pin();
            values.heap().addCache(fast::reset);
        }

        <T> T run(Function<Machine, T> evaluation) {
            try {
                return evaluation.apply(fast);
            } catch (Failure | StackOverflowError e) {
                fast.reset();
                values.popTo(0);
                throw error(repeated(evaluation).orElse(e));
            }
        }

        /** Only the plain interpreter knows where a failure is. */
        private Optional<Throwable> repeated(Function<Machine, ?> evaluation) {
            if (plain == null) {
                plain = spec.program(List.of(term), Program.Mode.PLAIN);
            }
            try {
                Object _ = evaluation.apply(plain.newMachine(values));
                return Optional.empty();
            } catch (Failure | StackOverflowError e) {
                values.popTo(0);
                return Optional.of(e);
            }
        }
    }
}
