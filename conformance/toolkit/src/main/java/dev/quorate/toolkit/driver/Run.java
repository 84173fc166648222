package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Differences;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.search.Watchdog;
import dev.quorate.toolkit.driver.Divergence.Done;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** One instance of the code, together with the states in which the spec may be. */
final class Run implements AutoCloseable {
    /** How long to wait for {@code close()} while another call hangs. It may need a lock that this call holds. */
    private static final long PATIENCE_MILLIS = 2_000;

    private final Setting setting;
    private final Moves moves;
    private final Object instance;
    private final List<Done> events = new ArrayList<>();
    private final State initial;
    private Set<State> position = Set.of();

    /** The part of the position that is left if the code has refused only where that was to be seen. */
    private Set<State> trusted;

    /** The number of events up to each one that only an unseen refusal explains. */
    private final List<Integer> doubts = new ArrayList<>();

    private Reply lastReply;
    private boolean isClosed;

    /**
     * The parts that all runs share.
     *
     * @param start creates instances of the code
     * @param mayRefuse whether the code may refuse an event that the spec enables
     */
    record Setting(Implementation code, Moves moves, Start start, Watchdog<Run> watch, boolean mayRefuse) {
        Refusal refusal() {
            return mayRefuse ? Refusal.ALLOWED : Refusal.FORBIDDEN;
        }
    }

    /** Whether the code may refuse an event that the spec enables. */
    enum Refusal {
        FORBIDDEN,
        /** Only if its state or its reply shows that it has. */
        IF_SEEN,
        ALLOWED,
        /** It must. This asks whether a refusal can explain what follows. */
        ASSUMED
    }

    /** What the code has made of an event. */
    enum Outcome {
        DONE,
        REFUSED,
        /** Done or refused: the code shows the same in both cases. */
        UNKNOWN,
        /** Nothing, because the spec does not enable it. */
        DISABLED
    }

    /**
     * Creates an instance of the code.
     *
     * @throws Divergence if it does not begin in an initial state of the spec
     */
    Run(Setting setting, State initial) {
        this.setting = setting;
        this.initial = initial;
        moves = setting.moves;
        setting.watch.begin(this);
        try {
            instance = setting.start.create(initial);
        } catch (BadInputException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            throw thrown("the constructor", e);
        } finally {
            setting.watch.end();
        }
        Set<State> allowed = setting.start.choosesState() ? Set.of(initial) : new LinkedHashSet<>(moves.initial());
        try {
            arrive(allowed, () -> setting.code.name() + " does not begin in an initial state of the spec");
        } catch (RuntimeException e) {
            abandon();
            throw e;
        }
        trusted = position;
    }

    /** The initial state that the instance was created for. */
    State initial() {
        return initial;
    }

    /** The object under test. */
    Object instance() {
        return instance;
    }

    /** The states in which the spec may be now. */
    Set<State> position() {
        return position;
    }

    /** The part of the position that needs no unseen refusal. */
    Set<State> trusted() {
        return trusted;
    }

    /** The enabled events that the code may be given now. */
    List<Event> enabled() {
        return moves.enabled(position, trusted);
    }

    /** The disabled events that it may be given. */
    List<Event> disabled() {
        return List.copyOf(moves.disabled(position, trusted));
    }

    /** Whether the code may be given an event now, enabled or not. */
    boolean isPossible(Event event) {
        return moves.isPossible(trusted, event);
    }

    /** Whether each of the trusted states enables an event. */
    boolean isExpected(Event event) {
        return trusted.stream().allMatch(state -> moves.enabled(Set.of(state)).contains(event));
    }

    /** The beginnings of this run that follow the spec only if the code has refused a step without showing it. */
    List<List<Done>> doubts() {
        return doubts.stream().map(length -> events.subList(0, length)).toList();
    }

    /** How the last call of {@link #step} has ended. */
    Reply lastReply() {
        return lastReply;
    }

    /** Everything that was done so far. */
    List<Done> events() {
        return events;
    }

    /**
     * Carries out an event, and compares the result with the spec.
     *
     * @throws Divergence if the spec does not allow it
     */
    Outcome step(Event event) {
        return step(event, setting.refusal());
    }

    /** The same, but only the caller says whether the code may refuse this event. */
    Outcome step(Event event, Refusal refusal) {
        boolean mayRefuse = refusal != Refusal.FORBIDDEN;
        Set<State> before = position;
        boolean isEnabled = moves.enabled(before).contains(event);
        // Doing nothing is a refusal only if the event is surely enabled.
        boolean isExpected = isExpected(event);
        Reply reply = invoke(event, isEnabled);
        lastReply = reply;
        Set<State> done = refusal == Refusal.ASSUMED ? Set.of() : moves.done(before, event, reply);
        Set<State> unchanged = moves.unchanged(before, event, reply, mayRefuse, mayRefuse);
        Set<State> allowed = Moves.union(done, unchanged);
        if (allowed.isEmpty()) {
            throw wrongReply(event, reply, isEnabled);
        }
        String method = event.method().getName();
        try {
            arrive(allowed, () -> {
                if (!isEnabled) {
                    return method + " changes the state, but the spec does not enable it here";
                }
                return done.isEmpty()
                        ? "%s %s, but changes the state".formatted(method, reply.inBrief())
                        : method + " does not do what the spec does";
            });
        } catch (Divergence e) {
            throw e.getCause() == null ? e.causedBy(reply.thrown()) : e;
        }
        if (refusal == Refusal.IF_SEEN) {
            position = trusting(before, event, reply);
        }
        trusted = mayRefuse ? trusting(trusted, event, reply) : position;
        if (trusted.isEmpty()) {
            doubts.add(events.size());
            trusted = position;
        }
        if (Collections.disjoint(done, position)) {
            return isExpected ? Outcome.REFUSED : Outcome.DISABLED;
        }
        return mayRefuse && !Collections.disjoint(unchanged, position) ? Outcome.UNKNOWN : Outcome.DONE;
    }

    /**
     * The part of the position that an event leads to from some states, if it was carried out unless the code shows
     * otherwise.
     */
    private Set<State> trusting(Set<State> before, Event event, Reply reply) {
        Set<State> done = moves.done(before, event, reply);
        boolean isRefused = Collections.disjoint(done, position);
        Set<State> after =
                new LinkedHashSet<>(Moves.union(done, moves.unchanged(before, event, reply, true, isRefused)));
        after.retainAll(position);
        return after;
    }

    private Divergence wrongReply(Event event, Reply reply, boolean isEnabled) {
        String method = event.method().getName();
        if (reply.thrown() != null) {
            return thrown(method, reply.thrown());
        }
        // A wrong state tells more than the wrong result that comes with it.
        if (!isEnabled) {
            compare(position, () -> method + " changes the state, but the spec does not enable it here");
            return new Divergence(
                    "%s %s, but the spec does not enable it here".formatted(method, reply), method + " claims", this);
        } else if (moves.results().meaning(event) == Results.Meaning.CARRIED_OUT) {
            return new Divergence(
                    "%s %s, but the spec enables it here".formatted(method, reply), method + " denies", this);
        }
        String expected =
                moves.results(position, event).stream().map(Value::toString).collect(Collectors.joining(" or "));
        return new Divergence(
                "%s %s, but the spec says %s".formatted(method, reply, expected), method + " returns", this);
    }

    /**
     * Takes the path to a place. Code that has a choice may arrive somewhere else.
     *
     * @throws Divergence if the spec does not allow what the code does on the way
     */
    void walkTo(Place target) {
        for (Place place : target.path()) {
            if (!setting.mayRefuse && moves.after(position, place.by()).equals(place.position)) {
                // The result is known, and comparing it takes most of the time.
                invoke(place.by(), true);
                position = place.position;
                trusted = position;
            } else if (isPossible(place.by())) {
                step(place.by());
            }
        }
        arrive(position, () -> "the same calls lead to another state than before");
    }

    private Reply invoke(Event event, boolean isEnabled) {
        events.add(new Done(event, isEnabled, trusted.size() > 1 && !moves.isSurelyPossible(trusted, event)));
        setting.watch.begin(this);
        try {
            return new Reply(event.method().invoke(instance, event.arguments()), null);
        } catch (InvocationTargetException e) {
            return new Reply(null, e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot call " + event.method(), e);
        } finally {
            setting.watch.end();
        }
    }

    /**
     * Continues from those of the allowed states that fit what the code shows.
     *
     * @throws Divergence if none fits
     */
    private void arrive(Set<State> allowed, Supplier<String> otherwise) {
        position = compare(allowed, otherwise);
    }

    /** The same after calls that this run has not made itself. */
    void resume(Set<State> allowed, Supplier<String> otherwise) {
        arrive(allowed, otherwise);
        trusted = position;
    }

    /**
     * Those of the allowed states that fit what the code shows.
     *
     * @throws Divergence if none fits
     */
    private Set<State> compare(Set<State> allowed, Supplier<String> otherwise) {
        Object state = state();
        Set<State> matching = moves.matching(allowed, state);
        if (matching.isEmpty()) {
            Value value = setting.code.value(state);
            List<List<String>> differences = allowed.stream()
                    .map(moves::shown)
                    .distinct()
                    .map(wanted -> Differences.between("", wanted, value, "the spec", "the code"))
                    .toList();
            List<String> fewest = differences.stream().min(Comparator.comparingInt(List::size)).orElseThrow().stream()
                    .map(difference -> difference.replaceFirst("^\\.", ""))
                    .toList();
            throw Divergence.ofState(otherwise.get(), differences.size(), this, fewest);
        }
        return matching;
    }

    private Object state() {
        setting.watch.begin(this);
        try {
            return setting.code.state(instance);
        } catch (InvocationTargetException e) {
            throw thrown("state()", e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        } finally {
            setting.watch.end();
        }
    }

    private Divergence thrown(String by, Throwable thrown) {
        return Divergence.ofException(by, thrown, this);
    }

    /**
     * Closes the instance, if it is {@link AutoCloseable}.
     *
     * @throws Divergence if that throws
     */
    @Override
    public void close() {
        if (!(instance instanceof AutoCloseable)) {
            return;
        }
        setting.watch.begin(this);
        try {
            closeOnce();
        } catch (Exception | AssertionError e) {
            // If the spec has an action Close, it may be disabled now.
            if (!setting.code.hasAction("close")) {
                throw thrown("close()", e);
            }
        } finally {
            setting.watch.end();
        }
    }

    /** Closes an instance that has failed or hangs. */
    void abandon() {
        if (instance instanceof AutoCloseable) {
            closeQuietly(this::closeOnce);
        }
    }

    /** Closes something as far as that is possible: it neither hangs nor throws. */
    static void closeQuietly(AutoCloseable closeable) {
        Thread thread = new Thread(new FutureTask<>(() -> {
            closeable.close();
            return null;
        }));
        thread.setDaemon(true);
        thread.start();
        try {
            thread.join(PATIENCE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void closeOnce() throws Exception {
        if (!isClosed) {
            isClosed = true;
            ((AutoCloseable) instance).close();
        }
    }
}
