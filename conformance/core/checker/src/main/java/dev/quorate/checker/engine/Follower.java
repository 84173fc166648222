package dev.quorate.checker.engine;

import dev.quorate.checker.engine.SpecGraph.Call;
import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.checker.engine.SpecGraph.Step;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.verdict.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the behaviour of a spec that a trace or a log tells of. These may leave things out, so it follows all that fit. */
public final class Follower {
    private final SpecGraph graph;

    /** What is known about a step. */
    public interface Clue {
        /** Whether a call is the one that is named. Such steps are preferred, and explain a rejection. */
        boolean names(Call call);

        /** Whether a step fits. Without one, the state stays as it is. */
        boolean allows(State from, Optional<Step> step);

        /** How the state after a step differs from the one that is known, one line for each variable. */
        default List<String> differences(State to) {
            return List.of();
        }
    }

    /** A state of the behaviour, with the step that leads to it; none at the start, and where nothing happens. */
    public record Visit(State state, Optional<Step> step) {}

    private record Link(Visit visit, @Nullable Link before) {}

    /** The spec does not allow a step. The message has the last state, the step, and the reason. */
    public static final class Rejection extends BadInputException {
        private static final long serialVersionUID = 1L;

        /** The number of the step, counted from 1; 0 for the initial state. */
        public final int step;

        Rejection(int step, Failure failure) {
            super(failure.toString());
            this.step = step;
        }
    }

    public Follower(SpecGraph graph) {
        this.graph = graph;
    }

    /**
     * The behaviour of a trace, with the step that closes its loop. Under a VIEW or a SYMMETRY, there may be no such step.
     *
     * @throws Rejection if the spec does not allow the trace
     */
    public List<Visit> follow(Trace trace, String name) {
        List<Trace.State> states = new ArrayList<>(trace.states());
        trace.loop()
                .ifPresent(start -> states.add(new Trace.State(
                        states.getFirst().event(), states.get(start).values())));
        List<State> initial = graph.initial();
        for (String variable : trace.variables()) {
            if (!initial.isEmpty() && !initial.getFirst().values().containsKey(variable)) {
                throw new BadInputException(
                        "%s: the spec has no variable %s, only %s. Is this the model of the trace, and has it no ALIAS?"
                                .formatted(
                                        name,
                                        variable,
                                        String.join(
                                                ", ",
                                                initial.getFirst().values().keySet())));
            }
        }
        Map<String, String> actions = trace.isPlain() ? graph.actionsByLabel() : Map.of();
        List<Clue> clues = states.stream()
                .<Clue>map(state -> new TraceStep(state, actions))
                .toList();
        Clue first = new TraceStep(states.getFirst(), Map.of());
        List<State> start = initial.stream()
                .filter(state -> first.allows(state, Optional.empty()))
                .toList();
        if (start.isEmpty()) {
            throw new Rejection(
                    0,
                    Failure.of(name + " does not begin in an initial state of the model")
                            .differs(closest(first, initial.stream())));
        }
        IntFunction<String> places =
                step -> name + (step < trace.states().size() ? ", step " + step : ", the step that closes its loop");
        try {
            return follow(start, clues.subList(1, clues.size()), places);
        } catch (Rejection e) {
            if (e.step < trace.states().size() || !graph.mergesStates()) {
                throw e;
            }
            return follow(start, clues.subList(1, trace.states().size()), places);
        }
    }

    /**
     * A behaviour that begins in one of these states, and has a step for each clue.
     *
     * @param places says where the clue for a step is
     * @throws Rejection if no step of the spec fits a clue
     */
    public List<Visit> follow(List<State> start, List<Clue> clues, IntFunction<String> places) {
        List<Link> ends = start.stream()
                .map(state -> new Link(new Visit(state, Optional.empty()), null))
                .toList();
        for (int i = 0; i < clues.size(); i++) {
            Clue clue = clues.get(i);
            Map<State, Link> next = new LinkedHashMap<>();
            for (Link end : ends) {
                State from = end.visit.state;
                List<Step> steps = graph.steps(from);
                Stream.concat(
                                named(clue, steps),
                                Stream.concat(
                                        Stream.of(Optional.<Step>empty()),
                                        steps.stream().map(Optional::of)))
                        .filter(step -> clue.allows(from, step))
                        .map(step -> new Visit(step.map(Step::to).orElse(from), step))
                        .forEach(visit -> next.putIfAbsent(visit.state, new Link(visit, end)));
            }
            if (next.isEmpty()) {
                throw new Rejection(i + 1, explain(ends.getFirst().visit.state, clue, places.apply(i + 1)));
            }
            ends = List.copyOf(next.values());
        }
        return Stream.iterate(ends.getFirst(), Objects::nonNull, Link::before)
                .map(Link::visit)
                .toList()
                .reversed();
    }

    private static Stream<Optional<Step>> named(Clue clue, List<Step> steps) {
        return steps.stream()
                .filter(step -> step.calls().stream().anyMatch(clue::names))
                .map(Optional::of);
    }

    private Failure explain(State last, Clue clue, String place) {
        Failure failure = Failure.of("the spec does not allow this step")
                .at(place, clue.toString())
                .variables(last.values());
        List<Step> steps = graph.steps(last);
        List<Step> named = named(clue, steps).flatMap(Optional::stream).toList();
        Optional<Call> disabled = Stream.concat(graph.disabled(last).stream(), graph.unreached(last).stream())
                .map(List::getLast)
                .filter(clue::names)
                .findFirst();
        if (named.isEmpty() && disabled.isPresent()) {
            return graph.blame(last, disabled.get(), failure);
        }
        List<String> differences =
                closest(clue, (named.isEmpty() ? steps : named).stream().map(Step::to));
        String why = named.isEmpty()
                ? "the next-state relation has no such step here, with the constants of this model"
                : "the action is enabled, but ends differently";
        return failure.because(List.of(why)).differs(differences);
    }

    private static List<String> closest(Clue clue, Stream<State> states) {
        return states.map(clue::differences)
                .min(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }
}
