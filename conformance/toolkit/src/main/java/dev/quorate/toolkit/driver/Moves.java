package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph;
import dev.quorate.checker.engine.SpecGraph.Action;
import dev.quorate.checker.engine.SpecGraph.Call;
import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.checker.engine.SpecGraph.Step;
import dev.quorate.checker.value.Value;
import dev.quorate.toolkit.driver.Implementation.Match;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The steps of the spec as events of the code.
 *
 * <p>If the code does not show all variables, several states of the spec may fit what it shows. So all methods work
 * with a set of states, which usually has one element.
 */
final class Moves {
    private final SpecGraph graph;
    private final Implementation code;
    private final Map<State, Map<Event, Set<State>>> known = new HashMap<>();
    private final Map<State, Value> shown = new HashMap<>();
    private final Set<State> inside = new LinkedHashSet<>();
    private final Map<State, Set<Event>> disabled = new HashMap<>();

    /** The events that the spec gets to in some state, whether it then enables them or not. */
    private final Set<Event> reached = new HashSet<>();

    /** Events from other arms of an IF that were left out in some state, because the code might act on them. */
    private final Set<Event> skipped = new HashSet<>();

    private boolean admitsKeptOut;

    private final List<State> initial;
    private final Results results;
    private final List<String> excused;

    /** The names of the actions, and the methods, that are enabled in some state. */
    private final Set<String> enabledActions = new HashSet<>();

    private final Set<Method> enabledMethods = new HashSet<>();

    /** For the methods that leave a choice to the code: their action with all its choices. */
    private final Map<Method, List<Call>> notPassed = new LinkedHashMap<>();

    /**
     * Begins with the initial states. The steps of a state are computed when they are first needed.
     *
     * @param excused the names of the actions that need no method
     */
    Moves(SpecGraph graph, Implementation code, Results results, List<String> excused) {
        this.graph = graph;
        this.code = code;
        this.results = results;
        this.excused = excused;
        initial = graph.initial();
        inside.addAll(initial);
    }

    /**
     * Finds the states of the model.
     *
     * @return whether these are all; the search ends if there are more than {@code most}
     */
    boolean explore(int most) {
        Deque<State> left = new ArrayDeque<>(inside);
        while (!left.isEmpty()) {
            State state = left.poll();
            for (Step step : graph.steps(state)) {
                if (step.withinBounds() && inside.add(step.to())) {
                    left.add(step.to());
                }
            }
            from(state);
            if (inside.size() > most) {
                return false;
            }
        }
        return true;
    }

    /** The number of states whose steps have been computed so far. */
    int evaluated() {
        return known.size();
    }

    /** Whether the model continues from all these states. */
    boolean isInside(Set<State> position) {
        return inside.containsAll(position);
    }

    /** The state as the code would return it. */
    Value shown(State state) {
        return shown.computeIfAbsent(state, code::shown);
    }

    /** The events that are enabled in at least one of these states. */
    Set<Event> enabled(Set<State> position) {
        if (position.size() == 1) {
            return from(position.iterator().next()).keySet();
        }
        Set<Event> enabled = new LinkedHashSet<>();
        position.forEach(state -> enabled.addAll(from(state).keySet()));
        return enabled;
    }

    /**
     * Those of them that are possible in the {@linkplain Run#trusted trusted} states. Otherwise, a message that the code
     * has received without showing it would be delivered again, because the code might have refused it.
     */
    List<Event> enabled(Set<State> position, Set<State> trusted) {
        return enabled(position).stream()
                .filter(event -> isPossible(trusted, event))
                .toList();
    }

    /** The events that are possible in the trusted states, but not enabled in any state of the position. */
    Set<Event> disabled(Set<State> position, Set<State> trusted) {
        Set<Event> enabled = enabled(position);
        Set<Event> refused = new LinkedHashSet<>();
        trusted.forEach(state -> refused.addAll(disabled.get(state)));
        refused.removeIf(event -> enabled.contains(event) || (!admitsKeptOut && isAlwaysKeptOut(event)));
        return refused;
    }

    /** Whether the arguments of an event are possible in these states. Only races call the code with others. */
    boolean isPossible(Set<State> position, Event event) {
        return position.stream()
                .anyMatch(state ->
                        from(state).containsKey(event) || disabled.get(state).contains(event));
    }

    /** Whether they are possible in each of these states. */
    boolean isSurelyPossible(Set<State> position, Event event) {
        return position.stream().allMatch(state -> isPossible(Set.of(state), event));
    }

    /**
     * Whether a condition around the action has rejected this event in every state so far. That may be a check which
     * the code must make, as in {@code Trusted(m) /\ Receive(m)}. Or it only keeps out a senseless argument, as in
     * {@code leader # Nil /\ Beat(leader)}.
     */
    boolean isAlwaysKeptOut(Event event) {
        return !reached.contains(event);
    }

    /** From now on, such events count as {@linkplain #disabled disabled}. Returns whether there are any. */
    boolean admitKeptOut() {
        admitsKeptOut = true;
        return !disabled.values().stream().allMatch(reached::containsAll);
    }

    /** The events that carry out a step. */
    Stream<Event> events(State from, Step step) {
        return from(from).entrySet().stream()
                .filter(event -> event.getValue().contains(step.to()))
                .map(Map.Entry::getKey)
                .filter(event -> step.calls().stream()
                        .anyMatch(call -> call.action()
                                        .name()
                                        .equals(event.call().action().name())
                                && Collections.indexOfSubList(event.call().arguments(), call.arguments()) == 0));
    }

    /** The states to which the spec's steps for an event lead. */
    Set<State> outcomes(Set<State> position, Event event) {
        Set<State> outcomes = new LinkedHashSet<>();
        position.forEach(state -> outcomes.addAll(from(state).getOrDefault(event, Set.of())));
        return outcomes;
    }

    /** The states in which the spec may be if the code has carried out an event with this reply. */
    Set<State> done(Set<State> position, Event event, Reply reply) {
        Set<State> done = new LinkedHashSet<>();
        for (State state : position) {
            for (State to : from(state).getOrDefault(event, Set.of())) {
                if (results.fits(state, event, to, reply)) {
                    done.add(to);
                }
            }
        }
        return done;
    }

    /**
     * The states in which the spec may be if the code has not carried out an event, and has given this reply.
     *
     * @param mayRefuse whether it may refuse an enabled event with a reply that says so
     * @param mayIgnore whether it may also do nothing without saying so, if the method has no way to say it
     */
    Set<State> unchanged(Set<State> position, Event event, Reply reply, boolean mayRefuse, boolean mayIgnore) {
        boolean isSilent = reply.thrown() == null && results.meaning(event) == Results.Meaning.NOTHING;
        Set<State> unchanged = new LinkedHashSet<>();
        for (State state : position) {
            Set<State> outcomes = from(state).get(event);
            boolean fits;
            if (outcomes == null) {
                fits = results.fitsDisabled(event, reply)
                        || (reply.thrown() instanceof Exception && isAlwaysKeptOut(event));
            } else if (isSilent) {
                fits = mayIgnore;
            } else {
                fits = mayRefuse
                        && results.refuses(
                                event, reply, outcomes.stream().map(this::shown).anyMatch(shown(state)::equals));
            }
            if (fits) {
                unchanged.add(state);
            }
        }
        return unchanged;
    }

    static Set<State> union(Set<State> one, Set<State> other) {
        Set<State> both = new LinkedHashSet<>(one);
        both.addAll(other);
        // Most positions have one state, and all are kept.
        return both.size() == 1 ? Set.copyOf(both) : both;
    }

    /** The results that the spec allows for an event. */
    Set<Value> results(Set<State> position, Event event) {
        Set<Value> allowed = new LinkedHashSet<>();
        for (State state : position) {
            from(state).getOrDefault(event, Set.of()).forEach(to -> allowed.addAll(results.allowed(state, event, to)));
        }
        return allowed;
    }

    Results results() {
        return results;
    }

    /** The states after an event. Where it is not enabled, nothing may change. */
    Set<State> after(Set<State> position, Event event) {
        if (position.size() == 1) {
            return from(position.iterator().next()).getOrDefault(event, position);
        }
        Set<State> after = new LinkedHashSet<>();
        position.forEach(state -> after.addAll(from(state).getOrDefault(event, Set.of(state))));
        return after;
    }

    private Map<Event, Set<State>> from(State state) {
        return known.computeIfAbsent(state, unknown -> {
            Map<Event, Set<State>> steps = new LinkedHashMap<>();
            Set<List<Call>> possible = new LinkedHashSet<>();
            Map<Call, Set<Action>> carriedOut = new HashMap<>();
            for (Step step : graph.steps(state)) {
                possible.add(step.calls());
                for (Match match : add(state, step, steps)) {
                    carriedOut
                            .computeIfAbsent(match.call(), call -> new HashSet<>())
                            .add(match.taken().action());
                }
            }
            possible.addAll(graph.disabled(state));
            Set<Event> others = new LinkedHashSet<>();
            matches(possible, call -> graph.choices(state, call, Optional.empty()))
                    .forEach(match -> others.add(match.event()));
            reached.addAll(steps.keySet());
            reached.addAll(others);
            possible.addAll(graph.unreached(state));
            matches(possible, call -> graph.choicesInOtherArms(state, call)).forEach(match -> {
                // If the action is enabled with other choices, the code may ignore those of another arm of an IF.
                boolean mayAct = carriedOut.getOrDefault(match.call(), Set.of()).stream()
                        .anyMatch(enabled -> !enabled.equals(match.taken().action()));
                (mayAct ? skipped : others).add(match.event());
            });
            others.removeAll(steps.keySet());
            // There is one for each state, and many are empty.
            disabled.put(state, others.isEmpty() ? Set.of() : others);
            return steps;
        });
    }

    private Stream<Match> matches(Set<List<Call>> possible, Function<Call, List<Call>> choices) {
        return possible.stream().flatMap(calls -> code.events(calls, choices, false).stream());
    }

    /** Adds the events for a step, and returns them. */
    private List<Match> add(State state, Step step, Map<Event, Set<State>> steps) {
        Optional<State> to = Optional.of(step.to());
        Function<Call, List<Call>> choices = call -> graph.choices(state, call, to);
        List<Match> matches = code.events(step.calls(), choices, true);
        boolean isExcused = step.calls().stream()
                .anyMatch(call -> excused.stream().anyMatch(call.action().simpleName()::equalsIgnoreCase));
        if (matches.isEmpty() && !isExcused && (step.to() != state || hasResult(step))) {
            code.needs(step.calls(), choices);
        }
        // The report names an action that changes nothing and has no method: it may be a read with another name.
        if (!matches.isEmpty() || step.calls().size() == 1) {
            enabledActions.add(step.call().action().name());
        }
        for (Match match : matches) {
            Event event = match.event();
            enabledMethods.add(event.method());
            Set<State> outcomes = steps.computeIfAbsent(event, e -> new LinkedHashSet<>());
            outcomes.add(step.to());
            results.note(state, event, step.to(), match.taken(), () -> ways(state, match, step.to()));
            if (outcomes.size() > 1 && !notPassed.containsKey(event.method())) {
                noteChoices(state, match, outcomes);
            }
        }
        return matches;
    }

    /** Whether the spec says what a method must return for this step. */
    private boolean hasResult(Step step) {
        return step.calls().stream().anyMatch(call -> results.isDefined(call.action()));
    }

    /** The ways to take a step that agree with the choices that the method takes. */
    private List<Call> ways(State from, Match match, State to) {
        int taken = match.taken().arguments().size();
        return graph.choices(from, match.call(), Optional.of(to)).stream()
                .filter(way ->
                        way.arguments().size() >= taken && way.first(taken).equals(match.taken()))
                .toList();
    }

    /** Notes a method that has several outcomes because it does not take a choice. */
    private void noteChoices(State from, Match match, Set<State> outcomes) {
        outcomes.stream()
                .flatMap(to -> ways(from, match, to).stream())
                .distinct()
                .collect(Collectors.groupingBy(Call::action, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(ways -> ways.size() > 1)
                .findFirst()
                .ifPresent(ways -> notPassed.put(match.event().method(), ways));
    }

    /** One sentence for each method that does not take a choice of its action. */
    Map<Method, String> notPassed() {
        Map<Method, String> sentences = new LinkedHashMap<>();
        notPassed.forEach((method, ways) -> {
            Action action = ways.get(0).action();
            List<String> names = action.parameters()
                    .subList(method.getParameterCount(), action.parameters().size());
            JavaSketch sketch = new JavaSketch();
            String declaration = sketch.method(action, ways);
            sentences.put(
                    method,
                    "%s chooses %s, which %s does not take. To try every choice, write %s"
                            .formatted(
                                    action.simpleName(),
                                    String.join(", ", names),
                                    method.getName(),
                                    Stream.concat(Stream.of(declaration), sketch.records().stream())
                                            .collect(Collectors.joining(" with "))));
        });
        return sentences;
    }

    /** Whether the spec enables a method's action in one of the states that were looked at. */
    boolean isEverEnabled(Method method) {
        return enabledMethods.contains(method);
    }

    /** The actions that are enabled in none of the states that were looked at, or that the code leaves out. */
    List<String> neverEnabled() {
        return graph.actions().stream()
                .filter(action -> !enabledActions.contains(action) && !code.hasAction(action))
                // PlusCal adds it, only so that TLC does not take the end for a deadlock.
                .filter(action -> !action.equals("Terminating"))
                .toList();
    }

    /**
     * The methods for which some state does not offer every combination of the arguments that were seen. Nothing tests
     * that they refuse the others.
     */
    Set<Method> notTriedEverywhere() {
        Map<Method, Set<Event>> seen = Stream.concat(
                        skipped.stream(), known.keySet().stream().flatMap(this::possible))
                .collect(Collectors.groupingBy(Event::method, Collectors.toSet()));
        Map<Method, Double> wanted = new HashMap<>();
        seen.forEach((method, events) -> wanted.put(method, combinations(method, events)));
        for (State state : known.keySet()) {
            Map<Method, Long> offered =
                    possible(state).collect(Collectors.groupingBy(Event::method, Collectors.counting()));
            wanted.entrySet().removeIf(method -> offered.getOrDefault(method.getKey(), 0L) < method.getValue());
        }
        seen.keySet().removeAll(wanted.keySet());
        return seen.keySet();
    }

    /** The actions that were not tried with all values of a large set where they are disabled. */
    Set<String> sampled() {
        return graph.sampled();
    }

    private Stream<Event> possible(State state) {
        return Stream.concat(known.get(state).keySet().stream(), disabled.get(state).stream());
    }

    private static double combinations(Method method, Set<Event> events) {
        return IntStream.range(0, method.getParameterCount())
                .mapToDouble(i -> events.stream()
                        .map(event -> event.call().arguments().get(i))
                        .distinct()
                        .count())
                .reduce(1, (one, other) -> one * other);
    }

    /** The states among these that fit what the code shows. */
    Set<State> matching(Set<State> states, Object found) {
        // Only values are compared. The code's own equals may ignore a field, and a lookup may reorder its map.
        Value value = code.value(found);
        Set<State> matching = new LinkedHashSet<>(states);
        matching.removeIf(state -> !shown(state).equals(value));
        return matching;
    }

    /** The initial states. */
    List<State> initial() {
        return initial;
    }
}
