package dev.quorate.conformance.driver;

import dev.quorate.conformance.check.Watchdog;
import dev.quorate.conformance.driver.Divergence.Done;
import dev.quorate.conformance.engine.SpecGraph.State;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.value.Differences;
import dev.quorate.conformance.value.Value;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** One instance of the code, together with the states in which the spec may be. */
final class Run {
    private final Setting setting;
    private final Object instance;
    private final List<Done> events = new ArrayList<>();
    private final State initial;
    private Set<State> position = Set.of();

    /**
     * The parts that all runs share.
     *
     * @param start creates instances of the code
     */
    record Setting(Implementation code, Moves moves, Start start, Watchdog<Run> watch) {}

    /**
     * Creates an instance of the code.
     *
     * @throws Divergence if it does not begin in an initial state of the spec
     */
    Run(Setting setting, State initial) {
        this.setting = setting;
        this.initial = initial;
        setting.watch.begin(this);
        try {
            instance = setting.start.create(initial);
        } catch (BadInputException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            throw new Divergence(
                    "the constructor throws " + e + Watchdog.placeOf(e.getStackTrace()), this, List.of(), e);
        } finally {
            setting.watch.end();
        }
        Set<State> allowed =
                setting.start.choosesState() ? Set.of(initial) : new LinkedHashSet<>(setting.moves.initial());
        position = found(allowed, () -> setting.code.name() + " does not begin in an initial state of the spec");
    }

    /** The initial state that the instance was created for. */
    State initial() {
        return initial;
    }

    /** The states in which the spec may be now. */
    Set<State> position() {
        return position;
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
    void step(Event event) {
        boolean isEnabled = setting.moves.isEnabled(position, event);
        Set<State> allowed = setting.moves.after(position, event);
        Throwable thrown = invoke(event, isEnabled);
        if (thrown != null && (isEnabled || !isRefusal(thrown))) {
            throw new Divergence(
                    "%s throws %s%s"
                            .formatted(event.method().getName(), thrown, Watchdog.placeOf(thrown.getStackTrace())),
                    this,
                    List.of(),
                    thrown);
        }
        position = found(
                allowed,
                () -> isEnabled
                        ? "%s does not do what the spec does"
                                .formatted(event.method().getName())
                        : "%s changes the state, but the spec does not enable it here"
                                .formatted(event.method().getName()));
    }

    /** Repeats an event whose result is known, without comparing it. */
    void repeat(Event event, Set<State> result) {
        invoke(event, true);
        position = result;
    }

    /**
     * Compares the code with the spec after {@link #repeat}.
     *
     * @throws Divergence if the code did something else this time
     */
    void compare() {
        position = found(position, () -> "the same calls lead to another state than before");
    }

    private Throwable invoke(Event event, boolean isEnabled) {
        events.add(new Done(event, isEnabled));
        setting.watch.begin(this);
        try {
            event.method().invoke(instance, event.arguments());
            return null;
        } catch (InvocationTargetException e) {
            return e.getCause();
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot call " + event.method(), e);
        } finally {
            setting.watch.end();
        }
    }

    /** Code may refuse an event that is not enabled with an exception, as long as it is not an obvious mistake. */
    private static boolean isRefusal(Throwable thrown) {
        return thrown instanceof Exception && !(thrown instanceof NullPointerException);
    }

    /** Those of the allowed states that fit what the code shows. */
    private Set<State> found(Set<State> allowed, Supplier<String> otherwise) {
        Object state;
        setting.watch.begin(this);
        try {
            state = setting.code.state(instance);
        } catch (InvocationTargetException e) {
            Throwable thrown = e.getCause();
            String what = "state() throws " + thrown + Watchdog.placeOf(thrown.getStackTrace());
            throw new Divergence(what, this, List.of(), thrown);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        } finally {
            setting.watch.end();
        }
        Set<State> matching = setting.moves.matching(allowed, state);
        if (matching.isEmpty()) {
            Value value = setting.code.value(state);
            List<List<String>> differences = allowed.stream()
                    .map(setting.moves::shown)
                    .distinct()
                    .map(wanted -> Differences.between("", wanted, value, "the spec", "the code"))
                    .toList();
            List<String> fewest = differences.stream().min(Comparator.comparing(List::size)).orElseThrow().stream()
                    .map(difference -> difference.replaceFirst("^\\.", ""))
                    .toList();
            String also = differences.size() == 1
                    ? ""
                    : " (the closest of %d outcomes is shown)".formatted(differences.size());
            throw new Divergence(otherwise.get() + also, this, fewest, null);
        }
        return matching;
    }
}
