package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.toolkit.driver.Divergence.Done;
import dev.quorate.toolkit.driver.Races.Race;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Judges the executions of one race. They must be linearizable: in some order of the calls, the spec must explain what
 * each call has returned, and the state afterwards.
 *
 * <p>A refinement shows all variables here, so one thread always sees whether a call was refused.
 */
final class Contest {
    private static final String UNEXPLAINED = "no order of the calls explains the result";

    /** The number of steps after the threads. They show damage to fields that {@code state()} does not look at. */
    private static final int AFTERWARDS = 3;

    private final Run.Setting setting;
    private final Moves moves;
    private final Race race;
    private final Patience patience;
    private final Random random = new Random(0);

    /** The steps after the threads; empty for random ones. */
    private final List<Event> afterwards;

    /**
     * The calls that a refinement ignores even without a second thread. Any other that has no effect is a lost update.
     */
    private final Set<Answered> ignored = new HashSet<>();

    /** The calls that change the state without a second thread. From {@code put}, null is no refusal. */
    private final Set<Answered> effective = new HashSet<>();

    /** What the calls answer without a second thread, where they may be disabled. See {@link Results#answer}. */
    private final Map<Event, Set<Optional<Object>>> whereDisabled = new HashMap<>();

    /** The states in which one thread has surely made each call. After another choice, it may answer something else. */
    private final Map<Event, Set<State>> rehearsed = new HashMap<>();

    /** The orders of the calls in which one takes away the argument of another. */
    private final List<List<Event>> impossible = new ArrayList<>();

    /** The calls that one thread has made without their argument. The code has coped with that. */
    private final Set<Event> coping = new HashSet<>();

    /** The methods that do not always refuse without a second thread. */
    private final Set<Accepted> accepting = new HashSet<>();

    private boolean mayHaveTwoWinners;

    /** The last run that may have been given an impossible argument on purpose, or null. */
    private volatile Run misused;

    /**
     * A call that a thread has made.
     *
     * @param after the number of calls of the other thread that had returned when this one began
     */
    record Made(Event event, Reply reply, int after) {}

    /** A method that has not refused. An empty result proves less: its step may only record a failure. */
    record Accepted(Method method, boolean withResult) {}

    /** A call with its {@linkplain Results#answer answer}. */
    private record Answered(Event event, Optional<Object> answer) {}

    /** Limits the time that each method takes, in all races, for later steps that may be disabled. It may wait there. */
    static final class Patience {
        private static final long NANOS = Duration.ofSeconds(10).toNanos();

        private final Map<Method, Long> spent = new HashMap<>();

        private boolean isOver(Method method) {
            return spent.getOrDefault(method, 0L) > NANOS;
        }

        boolean isOverForSome() {
            return spent.keySet().stream().anyMatch(this::isOver);
        }
    }

    /** What a failure says about the code. */
    enum Blame {
        /** The code is wrong. */
        CERTAIN,
        /** Nothing is known. A step after the threads may have had an impossible argument. */
        UNDECIDED,
        /** Nothing. One call takes away the argument of another, and the code does not cope with that even alone. */
        NONE
    }

    Contest(Run.Setting setting, Race race, List<Event> afterwards, Patience patience) {
        this.patience = patience;
        this.afterwards = afterwards;
        this.setting = setting;
        this.race = race;
        moves = setting.moves();
    }

    Race race() {
        return race;
    }

    Set<Accepted> accepting() {
        return accepting;
    }

    /** What a call shows if it is enabled when the race begins. Where it is disabled, any reply will do. */
    Set<Accepted> accepted(Event event, Reply reply) {
        Answered call = answered(event, reply);
        if (!moves.enabled(race.place().position).contains(event) || reply.thrown() != null) {
            return Set.of();
        } else if (call.answer.isPresent()) {
            return Set.of(new Accepted(event.method(), true), new Accepted(event.method(), false));
        }
        return effective.contains(call) ? Set.of(new Accepted(event.method(), false)) : Set.of();
    }

    /** Whether the spec has explained an execution only by a refusal that the code did not show for one thread. */
    boolean mayHaveTwoWinners() {
        return mayHaveTwoWinners;
    }

    /**
     * Makes the calls from one thread, in each order. One call may take away the argument of another, as when a message
     * is received twice. The code need not cope with that, but if it does alone, it must also do so with threads.
     *
     * @param used receives each instance after the calls
     * @return whether the code copes
     * @throws Divergence if it fails although all arguments are possible
     */
    boolean rehearse(Consumer<Object> used) {
        for (List<Event> order : orders(race.one(), race.other())) {
            Run run = new Run(setting, race.place().initial());
            try (run) {
                run.walkTo(race.place());
                order.forEach(event -> learn(run, event));
                used.accept(run.instance());
                if (isMisused(run)) {
                    impossible.add(order);
                } else {
                    repeat(run, afterwards);
                }
            } catch (Divergence | BadInputException e) {
                if (!isMisused(run)) {
                    throw e;
                }
                return false;
            }
        }
        return true;
    }

    private void repeat(Run run, List<Event> events) {
        for (Event event : events) {
            if (moves.isPossible(run.position(), event)) {
                run.step(event);
            }
        }
    }

    /** Makes a call of the rehearsal, and notes what its answer means. */
    private void learn(Run run, Event event) {
        if (!run.isPossible(event)) {
            misused = run;
            coping.add(event);
        }
        boolean mayBeDisabled = !run.isExpected(event);
        Set<State> before = run.position();
        Set<State> known = rehearsed.computeIfAbsent(event, key -> new HashSet<>());
        if (before.size() == 1) {
            known.addAll(before);
        }
        Run.Outcome outcome = run.step(event);
        Answered call = answered(event, run.lastReply());
        if (mayBeDisabled) {
            whereDisabled.computeIfAbsent(event, key -> new HashSet<>()).add(call.answer);
        }
        if (Collections.disjoint(before, run.position())) {
            effective.add(call);
        }
        accepting.addAll(accepted(event, run.lastReply()));
        if (outcome == Run.Outcome.REFUSED) {
            ignored.add(call);
        }
    }

    /** Whether one call may have taken away the argument of another in this run. Then the code may do anything. */
    boolean isMisused(Run run) {
        return run == misused;
    }

    private Answered answered(Event event, Reply reply) {
        return new Answered(event, moves.results().answer(event, reply));
    }

    /** The ways to merge the calls of two threads. */
    static List<List<Event>> orders(List<Event> one, List<Event> other) {
        if (one.isEmpty() || other.isEmpty()) {
            return List.of(one.isEmpty() ? other : one);
        }
        List<List<Event>> orders = new ArrayList<>();
        orders(rest(one), other).forEach(order -> orders.add(before(one.get(0), order)));
        orders(one, rest(other)).forEach(order -> orders.add(before(other.get(0), order)));
        return Collections.unmodifiableList(orders);
    }

    private static List<Event> rest(List<Event> events) {
        return events.subList(1, events.size());
    }

    private static List<Event> before(Event first, List<Event> rest) {
        return Stream.concat(Stream.of(first), rest.stream()).toList();
    }

    /**
     * Whether no call may have lacked its argument, in any order that fits the replies. Calls with which the code has coped
     * do not count. A rehearsal need not show all such cases: the code may refuse or choose differently with two threads.
     */
    boolean keepsArguments(List<Made> one, List<Made> other) {
        List<Made> doubtful = new ArrayList<>();
        BiFunction<Set<State>, Made, Set<State>> step = (from, call) -> {
            if (!coping.contains(call.event) && !moves.isSurelyPossible(from, call.event)) {
                doubtful.add(call);
            }
            return after(from, call);
        };
        explain(race.place().position, step, one, 0, other, 0);
        return doubtful.isEmpty();
    }

    /**
     * Judges one execution.
     *
     * @param run the instance that the threads have called. It knows only the events before them
     * @return what went wrong, if anything
     */
    Optional<Divergence> judge(Run run, List<Made> one, List<Made> other) {
        if (!impossible.isEmpty()) {
            misused = run;
        }
        try {
            Set<State> start = run.position();
            run.resume(ends(run, one, other), () -> unexplained(one, other));
            if (one.size() == 1 && other.size() == 1) {
                BiFunction<Set<State>, Made, Set<State>> step =
                        (from, call) -> after(from, call, state -> hasLost(run, call, state));
                mayHaveTwoWinners |= Collections.disjoint(explain(start, step, one, 0, other, 0), run.position());
            }
            repeat(run, afterwards);
            for (int i = 0; i < AFTERWARDS && afterwards.isEmpty(); i++) {
                takeAny(run, run.enabled());
                // A permit that was given back twice shows only where the spec has run out of permits.
                takeAny(run, run.disabled());
            }
            run.close();
            return Optional.empty();
        } catch (Divergence e) {
            return Optional.of(e);
        }
    }

    /**
     * Whether one of two calls has ended as it does in a state that disables it. Its result may depend on that state, and
     * one thread may never have been there. But if the run is there now, we can make the call again.
     */
    private boolean hasLost(Run run, Made call, State state) {
        Results results = moves.results();
        boolean hasResult = results.meaning(call.event) == Results.Meaning.VALUE && !call.reply.isEmpty();
        boolean canRepeat =
                run.position().contains(state) && !moves.enabled(run.position()).contains(call.event);
        if (!hasResult || !canRepeat || isRehearsed(call, state)) {
            return mayBeTooLate(call);
        } else if (!run.isPossible(call.event)) {
            return whereDisabled.containsKey(call.event) && mayBeTooLate(call);
        }
        run.step(call.event);
        return results.answer(call.event, run.lastReply()).equals(results.answer(call.event, call.reply));
    }

    private boolean isRehearsed(Made call, State state) {
        return rehearsed.get(call.event).contains(state);
    }

    /**
     * Says what a failure shows. After a race we may not know which arguments are possible: either of two jobs may be the
     * first in a queue. A wrong guess cannot be told from a race, since both may fail in the very same way.
     *
     * @param steps the events after the threads
     */
    Blame blame(List<Done> steps) {
        List<Event> events = steps.stream().map(Done::event).toList();
        if (failsAfterImpossible(events)) {
            return Blame.NONE;
        }
        return steps.stream().anyMatch(Done::isGuess) ? Blame.UNDECIDED : Blame.CERTAIN;
    }

    private boolean failsAfterImpossible(List<Event> steps) {
        return !steps.isEmpty() && impossible.stream().anyMatch(order -> failsAlone(order, steps));
    }

    private boolean failsAlone(List<Event> order, List<Event> steps) {
        try (Run run = new Run(setting, race.place().initial())) {
            run.walkTo(race.place());
            misused = run;
            order.forEach(run::step);
            repeat(run, steps);
            return false;
        } catch (Divergence e) {
            return true;
        }
    }

    private void takeAny(Run run, List<Event> events) {
        List<Event> allowed = events.stream()
                .filter(event ->
                        !moves.isAlwaysKeptOut(event) && (!patience.isOver(event.method()) || run.isExpected(event)))
                .toList();
        if (allowed.isEmpty()) {
            return;
        }
        Event event = allowed.get(random.nextInt(allowed.size()));
        boolean mayWait = !run.isExpected(event);
        long began = System.nanoTime();
        try {
            run.step(event);
        } finally {
            if (mayWait) {
                patience.spent.merge(event.method(), System.nanoTime() - began, Long::sum);
            }
        }
    }

    /** The states at the end of each order of the calls that the spec explains. */
    private Set<State> ends(Run run, List<Made> one, List<Made> other) {
        Set<State> ends = explain(run.position(), this::after, one, 0, other, 0);
        if (ends.isEmpty()) {
            throw new Divergence(unexplained(one, other), UNEXPLAINED, run);
        }
        return ends;
    }

    /** The spec allows an exception where a call is disabled, so this says why one does not count as a refusal. */
    private String unexplained(List<Made> one, List<Made> other) {
        return Stream.concat(one.stream(), other.stream())
                .filter(call -> call.reply.thrown() != null && !mayBeTooLate(call))
                .findFirst()
                .map(call -> "%s. %s %s, which is not how it refuses for one thread"
                        .formatted(UNEXPLAINED, call.event, call.reply.inBrief()))
                .orElse(UNEXPLAINED);
    }

    /** The states at the end of each order that goes on after {@code i} and {@code j} calls of the threads. */
    private static Set<State> explain(
            Set<State> position,
            BiFunction<Set<State>, Made, Set<State>> step,
            List<Made> one,
            int i,
            List<Made> other,
            int j) {
        if (i == one.size() && j == other.size()) {
            return position;
        }
        Set<State> ends = new LinkedHashSet<>();
        if (i < one.size() && one.get(i).after <= j) {
            ends.addAll(explain(step.apply(position, one.get(i)), step, one, i + 1, other, j));
        }
        if (j < other.size() && other.get(j).after <= i) {
            ends.addAll(explain(step.apply(position, other.get(j)), step, one, i, other, j + 1));
        }
        return ends;
    }

    /** The states after a call. Where one thread has not made it, any answer may be a refusal. */
    private Set<State> after(Set<State> position, Made call) {
        return after(position, call, state -> !isRehearsed(call, state) || mayBeTooLate(call));
    }

    /**
     * The states after a call.
     *
     * @param isRefusal whether its answer counts as a refusal in a state that disables it
     */
    private Set<State> after(Set<State> position, Made call, Predicate<State> isRefusal) {
        Answered answered = answered(call.event, call.reply);
        boolean meansSuccess = effective.contains(answered) && moves.results().isResult(call.event, call.reply);
        boolean mayRefuse = setting.mayRefuse() && (ignored.contains(answered) || !meansSuccess);
        boolean mayIgnore = ignored.contains(answered) || (setting.mayRefuse() && saysNo(answered));
        Set<State> unchanged = moves.unchanged(position, call.event, call.reply, mayRefuse, mayIgnore);
        unchanged.removeIf(state -> !moves.enabled(Set.of(state)).contains(call.event) && !isRefusal.test(state));
        return Moves.union(moves.done(position, call.event, call.reply), unchanged);
    }

    /** Whether a call has returned false or nothing, which it has never done with an effect. */
    private boolean saysNo(Answered call) {
        return call.answer.isEmpty() && !effective.contains(call);
    }

    /**
     * Whether a call has ended as it may where it is disabled. The spec allows almost any reply there, so the code's own
     * habit counts. If {@code acquire()} throws when the lock is taken, two threads to which it returns both have the lock.
     */
    private boolean mayBeTooLate(Made call) {
        Set<Optional<Object>> usual = whereDisabled.get(call.event);
        Optional<Object> answer = moves.results().answer(call.event, call.reply);
        return usual == null
                || (answer.isEmpty()
                        && !moves.results().isResult(call.event, call.reply)
                        && !effective.contains(new Answered(call.event, answer)))
                || usual.contains(answer)
                || (call.reply.mayRefuseEnabled()
                        && (setting.mayRefuse()
                                || usual.stream().flatMap(Optional::stream).anyMatch(Class.class::isInstance)));
    }
}
