package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.harness.search.Watchdog;
import java.io.Serial;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The code did something that the spec does not allow. */
final class Divergence extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private static final int LAST_CALLS = 10;

    /** Whether the same events lead to the same divergence again. */
    enum Kind {
        REPEATABLE,
        HANGS,
        ONLY_ONCE
    }

    private final Kind kind;

    /** What went wrong, without the values. */
    private final String symptom;

    private final transient State initial;
    private final transient Set<State> position;
    private final transient List<Done> events;
    private final transient List<String> differences;

    /**
     * Something that was done with the code.
     *
     * @param isEnabled whether the spec allows it at this point
     * @param isGuess whether its arguments are possible only in some of the states in which the spec may be
     */
    record Done(Event event, boolean isEnabled, boolean isGuess) {
        @Override
        public String toString() {
            return event + (isEnabled ? "" : ", which the spec does not enable here");
        }
    }

    /**
     * Creates a divergence.
     *
     * @param what what went wrong, in one sentence
     * @param symptom the same without values. It stays the same while the events are shortened
     * @param run the instance of the code
     */
    Divergence(String what, String symptom, Run run) {
        this(Kind.REPEATABLE, what, symptom, run, List.of(), null);
    }

    private Divergence(Kind kind, String what, String symptom, Run run, List<String> differences, Throwable cause) {
        super(what, cause, false, false);
        this.kind = kind;
        this.symptom = symptom;
        initial = run.initial();
        position = run.position();
        events = List.copyOf(run.events());
        this.differences = differences;
    }

    private Divergence(Kind kind, String what, List<Done> events, Throwable cause, Divergence other) {
        super(what, cause, false, false);
        this.kind = kind;
        symptom = other.symptom;
        initial = other.initial;
        position = other.position;
        this.events = events;
        differences = other.differences;
    }

    /**
     * The code shows a state that the spec does not allow.
     *
     * @param outcomes the number of states that the spec allows
     * @param differences each difference to the closest of them, beginning with the name of a variable
     */
    static Divergence ofState(String what, int outcomes, Run run, List<String> differences) {
        String also = outcomes == 1 ? "" : " (the closest of %d outcomes is shown)".formatted(outcomes);
        String variable = differences.stream().findFirst().orElse("").replaceFirst("(?s)\\W.*", "");
        return new Divergence(Kind.REPEATABLE, what + also, what + " " + variable, run, differences, null);
    }

    /** The code throws. */
    static Divergence ofException(String by, Throwable thrown, Run run) {
        String place = Watchdog.placeOf(thrown.getStackTrace());
        String what = "%s throws %s%s".formatted(by, thrown, place);
        return new Divergence(Kind.REPEATABLE, what, by + thrown.getClass() + place, run, List.of(), thrown);
    }

    /** The last event of a run does not return. The instance is closed. */
    static Divergence hanging(String what, Run run) {
        Divergence hanging = new Divergence(Kind.HANGS, what, what, run, List.of(), null);
        run.abandon();
        return hanging;
    }

    /**
     * Begins the message for the user.
     *
     * @param events what was done; the last one went wrong
     * @param beginning the initial state in words; empty if there is only one
     */
    static Failure story(String what, List<String> events, String beginning) {
        Failure failure = Failure.of(what);
        if (!events.isEmpty()) {
            failure.event(events.getLast()).after(events.subList(0, events.size() - 1));
        }
        return failure.state(beginning);
    }

    /**
     * Tells this divergence if it may come from a wrong guess.
     *
     * @param question what remains open
     * @param calls everything that was done with the code
     */
    BadInputException undecided(String question, Event guess, Implementation code, List<?> calls) {
        return new BadInputException(
                """
                cannot tell whether %s: %s.
                The arguments of %s may have been impossible. That depends on what state() does not show: %s.
                Show it there, or let the method of your test refuse an impossible argument.
                The last calls were: %s""".formatted(question, getMessage(), guess, String.join(", ", code.notCompared()), last(calls)));
    }

    /** The end of a list of calls, short enough for a message. */
    static List<?> last(List<?> calls) {
        return calls.subList(Math.max(0, calls.size() - LAST_CALLS), calls.size());
    }

    /** Whether the same method goes wrong in the same way. */
    boolean isLike(Divergence other) {
        return symptom.equals(other.symptom);
    }

    /** Whether the same events lead to the same divergence again. */
    Kind kind() {
        return kind;
    }

    /** This divergence, for code that did not diverge when the same events were repeated. */
    Divergence notRepeated() {
        return new Divergence(
                Kind.ONLY_ONCE, "the code is not deterministic: only once, " + getMessage(), events, getCause(), this);
    }

    /** This divergence, with what the last call has thrown, or null. */
    Divergence causedBy(Throwable thrown) {
        return new Divergence(kind, getMessage(), events, thrown, this);
    }

    /** This divergence, after a shorter way to the same place. */
    Divergence after(List<Event> path) {
        List<Done> shorter = new ArrayList<>();
        path.forEach(event -> shorter.add(new Done(event, true, false)));
        shorter.add(events.getLast());
        return new Divergence(kind, getMessage(), List.copyOf(shorter), getCause(), this);
    }

    /** The initial state of the run. */
    State initial() {
        return initial;
    }

    /** The states in which the spec may have been before the last event. */
    Set<State> position() {
        return position;
    }

    /** Everything that was done with the code. The last event went wrong. */
    List<Done> events() {
        return events;
    }

    /** The differences between the spec and the code, one line each. */
    List<String> differences() {
        return differences;
    }
}
