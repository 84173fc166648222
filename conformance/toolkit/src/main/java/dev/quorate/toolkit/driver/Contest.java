package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph.State;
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
import java.util.stream.Stream;

/**
 * Judges the executions of one race. They must be linearizable: in some order of the calls, the spec must explain what
 * each call has returned, and the state afterwards.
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
    private final Set<Event> ignored = new HashSet<>();

    /** Those of them that the trusted states cannot have carried out. */
    private final Set<Event> visiblyIgnored = new HashSet<>();

    /**
     * Whether the calls need no unseen refusal to explain them when one thread makes them. Then two threads need none.
     */
    private boolean isTrusted = true;

    /** What the calls answer without a second thread, where they may be disabled. See {@link Results#answer}. */
    private final Map<Event, Set<Optional<Object>>> whereDisabled = new HashMap<>();

    /** The states in which one thread has surely made each call. After another choice, it may answer something else. */
    private final Map<Event, Set<State>> rehearsed = new HashMap<>();

    /** The orders of the calls in which one takes away the argument of another. */
    private final List<List<Event>> impossible = new ArrayList<>();

    private boolean mayHaveTwoWinners;

    /**
     * A call that a thread has made.
     *
     * @param after the number of calls of the other thread that had returned when this one began
     */
    record Made(Event event, Reply reply, int after) {}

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
            try (Run run = new Run(setting, race.place().initial())) {
                run.walkTo(race.place());
                int doubts = run.doubts().size();
                if (!copes(run, order)) {
                    return false;
                }
                isTrusted &= run.doubts().size() == doubts;
                used.accept(run.instance());
                if (!impossible.contains(order)) {
                    repeat(run, afterwards);
                }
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

    private boolean copes(Run run, List<Event> order) {
        boolean isPossible = true;
        for (Event event : order) {
            isPossible &= run.isPossible(event);
            boolean mayRefuse =
                    setting.mayRefuse() && moves.enabled(run.position()).contains(event);
            boolean mayBeDisabled = !run.isExpected(event);
            Set<State> trusted = run.trusted();
            Set<State> known = rehearsed.computeIfAbsent(event, key -> new HashSet<>());
            if (run.position().size() == 1) {
                known.addAll(run.position());
            }
            try {
                Run.Outcome outcome = run.step(event);
                if (mayBeDisabled) {
                    whereDisabled
                            .computeIfAbsent(event, key -> new HashSet<>())
                            .add(moves.results().answer(event, run.lastReply()));
                }
                if (outcome != Run.Outcome.DONE && mayRefuse && run.lastReply().thrown() == null) {
                    ignored.add(event);
                    if (Collections.disjoint(moves.done(trusted, event, run.lastReply()), run.position())) {
                        visiblyIgnored.add(event);
                    }
                }
            } catch (Divergence e) {
                if (isPossible) {
                    throw e;
                }
                return false;
            }
        }
        if (!isPossible) {
            impossible.add(order);
        }
        return true;
    }

    /** The ways to merge the calls of two threads. */
    static List<List<Event>> orders(List<Event> one, List<Event> other) {
        if (one.isEmpty() || other.isEmpty()) {
            return List.of(one.isEmpty() ? other : one);
        }
        List<List<Event>> orders = new ArrayList<>();
        orders(rest(one), other).forEach(order -> orders.add(before(one.get(0), order)));
        orders(one, rest(other)).forEach(order -> orders.add(before(other.get(0), order)));
        return orders;
    }

    private static List<Event> rest(List<Event> events) {
        return events.subList(1, events.size());
    }

    private static List<Event> before(Event first, List<Event> rest) {
        return Stream.concat(Stream.of(first), rest.stream()).toList();
    }

    /**
     * Judges one execution.
     *
     * @param run the instance that the threads have called. It knows only the events before them
     * @return what went wrong, if anything
     */
    Optional<Divergence> judge(Run run, List<Made> one, List<Made> other) {
        try {
            Set<State> ends = ends(run, run.position(), ignored, one, other);
            boolean needsNoDoubt = setting.mayRefuse() && isTrusted;
            Set<State> start = needsNoDoubt ? run.trusted() : run.position();
            Set<Event> ignorable = needsNoDoubt ? visiblyIgnored : ignored;
            Set<State> trusted = needsNoDoubt ? ends(run, start, ignorable, one, other) : ends;
            run.resume(ends, trusted, () -> unexplained(one, other));
            if (one.size() == 1 && other.size() == 1) {
                Set<State> usual = explain(start, (from, call) -> after(from, ignorable, call, from), one, 0, other, 0);
                mayHaveTwoWinners |= Collections.disjoint(usual, run.trusted())
                        && !refusesAgain(run, one.get(0))
                        && !refusesAgain(run, other.get(0));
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
     * Whether an unusual result is a refusal after all. It may depend on a state in which one thread has never been. But
     * the loser of two calls has changed nothing, so we can ask it again.
     */
    private boolean refusesAgain(Run run, Made call) {
        Results results = moves.results();
        if (results.meaning(call.event) != Results.Meaning.VALUE
                || mayBeTooLate(call)
                || moves.enabled(run.trusted()).contains(call.event)) {
            return false;
        }
        run.step(call.event);
        return results.answer(call.event, run.lastReply()).equals(results.answer(call.event, call.reply));
    }

    /**
     * Says what a failure shows. After a race we may not know which arguments are possible: either of two jobs may be the
     * first in a queue. A wrong guess cannot be told from a race, since both may fail in the very same way.
     *
     * @param steps the events after the threads
     */
    Blame blame(List<Done> steps) {
        List<Event> events = steps.stream().map(Done::event).toList();
        if (!events.isEmpty() && impossible.stream().anyMatch(order -> failsAlone(order, events))) {
            return Blame.NONE;
        }
        return steps.stream().anyMatch(Done::isGuess) ? Blame.UNDECIDED : Blame.CERTAIN;
    }

    private boolean failsAlone(List<Event> order, List<Event> steps) {
        try (Run run = new Run(setting, race.place().initial())) {
            run.walkTo(race.place());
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

    /**
     * The states at the end of each order of the calls that the spec explains.
     *
     * @param ignorable the calls that may do nothing although they are enabled
     */
    private Set<State> ends(Run run, Set<State> start, Set<Event> ignorable, List<Made> one, List<Made> other) {
        Set<State> ends = explain(
                start, (from, call) -> after(from, ignorable, call, rehearsed.get(call.event)), one, 0, other, 0);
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

    /**
     * The states after a call.
     *
     * @param known the states in which only the usual answer counts as a refusal
     */
    private Set<State> after(Set<State> position, Set<Event> ignorable, Made call, Set<State> known) {
        boolean mayIgnore = ignorable.contains(call.event);
        Set<State> unchanged = moves.unchanged(position, call.event, call.reply, setting.mayRefuse(), mayIgnore);
        if (!mayBeTooLate(call)) {
            unchanged.removeIf(state ->
                    known.contains(state) && !moves.enabled(Set.of(state)).contains(call.event));
        }
        return Moves.union(moves.done(position, call.event, call.reply), unchanged);
    }

    /**
     * Whether a call has ended as it may where it is disabled. The spec allows almost any reply there, so the code's own
     * habit counts. If {@code acquire()} throws when the lock is taken, two threads to which it returns both have the lock.
     */
    private boolean mayBeTooLate(Made call) {
        Set<Optional<Object>> usual = whereDisabled.get(call.event);
        Optional<Object> answer = moves.results().answer(call.event, call.reply);
        return usual == null
                || (answer.isEmpty() && !moves.results().isResult(call.event, call.reply))
                || usual.contains(answer)
                || (call.reply.mayRefuseEnabled()
                        && (setting.mayRefuse()
                                || usual.stream().flatMap(Optional::stream).anyMatch(Class.class::isInstance)));
    }
}
