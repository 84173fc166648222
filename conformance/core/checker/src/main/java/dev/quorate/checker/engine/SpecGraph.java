package dev.quorate.checker.engine;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcLoader;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The state graph of a spec, which TLC computes on demand. Any spec and configuration file that TLC accepts will do.
 *
 * <pre>{@code
 * try (SpecGraph graph = SpecGraph.open(Path.of("specs/TwoPhase.tla"), Path.of("specs/TwoPhase.cfg"))) {
 *     SpecGraph.State start = graph.initial().get(0);
 *     for (SpecGraph.Step step : graph.steps(start)) {
 *         System.out.println(step.call() + " leads to " + step.to().values());
 *     }
 * }
 * }</pre>
 *
 * <p>States are compared by identity: a graph has only one object for each state. SYMMETRY and VIEW are ignored, so no
 * two different states are taken for the same one. Not thread-safe.
 */
public interface SpecGraph extends AutoCloseable {
    /** An action of the spec, with the names of its parameters. */
    record Action(String name, List<String> parameters) {
        /** The name without the instance: {@code Up} for {@code A!Up}. */
        public String simpleName() {
            return name.substring(name.lastIndexOf('!') + 1);
        }
    }

    /** An action with its arguments, such as {@code RMPrepare(r1)}. */
    record Call(Action action, List<Value> arguments) {
        /** This call with only its first arguments. */
        public Call first(int count) {
            return new Call(new Action(action.name, action.parameters.subList(0, count)), arguments.subList(0, count));
        }

        @Override
        public String toString() {
            return action.name
                    + (arguments.isEmpty()
                            ? ""
                            : arguments.stream().map(Words::text).collect(Collectors.joining(", ", "(", ")")));
        }
    }

    /**
     * A step to another state, or to the same one.
     *
     * @param calls the actions that the step belongs to, from the outermost to the innermost. If {@code Next} contains
     *     {@code Receive(m)}, and that contains {@code HandleVote(m)}, these are all three
     * @param withinBounds whether the model continues from there, according to CONSTRAINT and ACTION_CONSTRAINT
     */
    record Step(List<Call> calls, State to, boolean withinBounds) {
        /** The innermost action. */
        public Call call() {
            return calls.getLast();
        }
    }

    /** A state of the spec. */
    final class State {
        private final Object tlc;
        private final Map<String, Value> values;

        /**
         * Creates a state.
         *
         * @param tlc TLC's own object
         */
        public State(Object tlc, Map<String, Value> values) {
            this.tlc = tlc;
            this.values = values;
        }

        /** TLC's own object, for the evaluator. */
        public Object tlc() {
            return tlc;
        }

        /** The values of the variables, by name. */
        public Map<String, Value> values() {
            return values;
        }

        @Override
        public String toString() {
            return values.toString();
        }
    }

    /** Opens a spec in a copy of TLC, and releases that copy when the graph is closed. */
    interface Opener {
        SpecGraph open(Path module, Path configuration, List<Path> library, TlcLoader copy);
    }

    /**
     * Opens a spec.
     *
     * @param module the file of the root module. Other modules may be in the same folder.
     * @param configuration TLC's configuration file
     * @throws BadInputException if TLC does not accept them
     */
    static SpecGraph open(Path module, Path configuration) {
        return open(module, configuration, List.of());
    }

    /** The same for a spec that uses modules from these folders and jars. */
    static SpecGraph open(Path module, Path configuration, List<Path> library) {
        TlcLoader copy = TlcLoader.borrow();
        try {
            Opener opener = (Opener) copy.create("dev.quorate.checker.isolated.engine.GraphEvaluator$Opener");
            return opener.open(module, configuration, library, copy);
        } catch (BadInputException e) {
            TimeLimit.check();
            copy.release();
            throw e;
        }
    }

    /** The initial states. */
    List<State> initial();

    /** All steps that the spec allows in a state. An action that is not among them is not enabled. */
    List<Step> steps(State state);

    /**
     * The actions that the spec does not enable in a state, from the outermost to the innermost as in {@link Step}.
     * This includes an action only with arguments that are possible in this state: {@code \E m \in msgs: Receive(m)}
     * concerns only messages that are in {@code msgs}.
     */
    List<List<Call>> disabled(State state);

    /**
     * The same for the actions that TLC does not reach in a state, because of an IF, a CASE or a guard around them.
     * Their arguments may make no sense, as in {@code leader # Nil /\ Beat(leader)}. Of a huge set, only the first values
     * are taken, and only in one state.
     */
    List<List<Call>> unreached(State state);

    /**
     * The choices within an action, as further arguments. For {@code Receive(n) == \E m \in msgs : …}, it returns
     * {@code Receive(n, m)} for each {@code m}. A choice is a name that {@code \E} binds around a formula with primes,
     * or the new value in {@code x' \in S}.
     *
     * @param call a call of one of the steps or disabled actions of the state
     * @param to the state that the choices must lead to; empty for all that are possible, even if they are disabled
     */
    List<Call> choices(State from, Call call, Optional<State> to);

    /** The possible choices, and those of the other arms of an IF or a CASE whose selected arm makes none. */
    List<Call> choicesInOtherArms(State from, Call call);

    /** The names of the actions that consist of no other actions. */
    List<String> actions();

    /** The number of parameters of a definition in the root module; empty if there is no such definition. */
    Optional<Integer> arity(String definition);

    /** The value of a definition for a step. A primed variable has its value after the step. */
    Value value(String definition, List<Value> arguments, State from, State to);

    /** The value of a constant, or of a constant definition such as {@code Majority == N \div 2 + 1}. */
    Optional<Value> constant(String name);

    /** The names of the spec's constants. */
    List<String> constants();

    /** Lets another spec use this copy of TLC. The graph cannot be used afterwards. */
    @Override
    void close();
}
