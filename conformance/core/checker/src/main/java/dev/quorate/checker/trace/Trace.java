package dev.quorate.checker.trace;

import dev.quorate.checker.model.Model;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/**
 * A trace: the states of a behaviour of a spec, each with the event that led to it.
 *
 * @param header what the trace is about
 * @param variables the spec's variables in order, without {@code event}
 * @param states the states, starting with the initial one; at least one
 * @param loop the index of the state that follows the last one, if the behaviour ends in a loop
 */
public record Trace(Header header, List<String> variables, List<State> states, OptionalInt loop) {
    /** The variable that names the last step. Models add it to the spec. */
    public static final String EVENT = "event";

    /** The variable in which the trace of a scenario has its narration. */
    public static final String STORY = "story";

    public Trace {
        variables = List.copyOf(variables);
        states = List.copyOf(states);
        if (states.isEmpty()) {
            throw new IllegalArgumentException("a trace needs at least one state");
        }
        Set<String> names = Set.copyOf(variables);
        if (names.size() < variables.size()) {
            throw new IllegalArgumentException("duplicate variables in a trace: " + variables);
        }
        for (State state : states) {
            if (!state.values().keySet().equals(names)) {
                throw new IllegalArgumentException("expected a state with the variables " + variables + ", found "
                        + state.values().keySet());
            }
        }
        if (loop.isPresent() && (loop.getAsInt() < 0 || loop.getAsInt() >= states.size())) {
            throw new IllegalArgumentException("the loop of a trace leads to an unknown state: " + loop.getAsInt());
        }
    }

    /**
     * The subject of a trace.
     *
     * @param spec the name of the spec
     * @param model the name of the model that the trace comes from
     * @param description a sentence about what the trace shows
     * @param constants the constants of the model
     * @param violates the property that the trace violates, if it is a counterexample
     * @param refusedAt for a counterexample to a spec with a planted bug, the index of the first state that correct
     *     code must refuse to reach
     */
    public record Header(
            String spec,
            String model,
            String description,
            Map<String, Value> constants,
            Optional<String> violates,
            OptionalInt refusedAt) {
        /** A trace that violates no property. */
        public Header(
                String spec, String model, String description, Map<String, Value> constants, OptionalInt refusedAt) {
            this(spec, model, description, constants, Optional.empty(), refusedAt);
        }
    }

    /**
     * One state of a trace.
     *
     * @param event the event that led to this state. In an initial state it is empty, or the one that closes a loop of TLC
     * @param values the values of the variables
     */
    public record State(Optional<Value> event, Map<String, Value> values) {
        public State {
            values = Collections.unmodifiableMap(new TreeMap<>(values));
        }
    }

    /** Whether its steps have only names, as those of other tools do. Then no variable has a special meaning. */
    public boolean isPlain() {
        return states.stream()
                .flatMap(state -> state.event().stream())
                .allMatch(event -> Words.fields(event).size() <= 1);
    }

    /** This trace with another header. */
    public Trace with(Header other) {
        return new Trace(other, variables, states, loop);
    }

    /** This trace with a variable added or replaced, given its value in each state. */
    public Trace with(String variable, List<Value> values) {
        List<State> longer = new ArrayList<>();
        for (State state : states) {
            Map<String, Value> all = new TreeMap<>(state.values());
            all.put(variable, values.get(longer.size()));
            longer.add(new State(state.event(), all));
        }
        List<String> names = new ArrayList<>(variables);
        names.remove(variable);
        names.add(variable);
        return new Trace(header, names, longer, loop);
    }

    /**
     * The counterexample that a search has found.
     *
     * @param refusedAt as in {@link Header}
     */
    public static Trace of(Model model, String description, TlcResult result, OptionalInt refusedAt) {
        Header header = new Header(
                model.spec(),
                model.name(),
                description,
                model.configuration().constants(),
                result.property(),
                refusedAt);
        return of(header, result.trace(), result.loop());
    }

    /** Creates a trace from a path in the graph of a model. */
    public static Trace of(Model model, String description, List<Map<String, Value>> path) {
        Header header = new Header(
                model.spec(), model.name(), description, model.configuration().constants(), OptionalInt.empty());
        return of(header, path, OptionalInt.empty());
    }

    /**
     * Creates a trace from TLC's states, in which the variable {@code event} names the last step.
     *
     * @param states the values of all variables, in TLC's order
     */
    public static Trace of(Header header, List<Map<String, Value>> states, OptionalInt loop) {
        List<String> variables = states.get(0).keySet().stream()
                .filter(name -> !name.equals(EVENT))
                .sorted()
                .toList();
        List<State> labelled = new ArrayList<>();
        for (Map<String, Value> state : states) {
            Map<String, Value> values = new TreeMap<>(state);
            Optional<Value> event = Optional.ofNullable(values.remove(EVENT));
            labelled.add(new State(labelled.isEmpty() ? Optional.empty() : event, values));
        }
        return new Trace(header, variables, labelled, loop);
    }
}
