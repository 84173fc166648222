package dev.quorate.checker.tlc;

import dev.quorate.checker.model.Model;
import dev.quorate.checker.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The result of model checking.
 *
 * @param verdict the verdict
 * @param exitStatus TLC's exit status; -1 if the run was stopped
 * @param property the violated property: its name, {@code deadlock}, {@code assumption} or {@code assertion}; otherwise
 *     empty
 * @param message why there is no verdict, or TLC's message about a violation or error; empty if the model is verified
 * @param generated the number of generated states, including duplicates
 * @param distinct the number of distinct states
 * @param depth the depth of the search; 0 if it did not finish
 * @param time the wall-clock time, including the start of the JVM
 * @param trace the states of the counterexample, in order; empty if there is none
 * @param loop the index in {@code trace} of the state that follows the last one, if the counterexample ends in a loop
 * @param details what else the user is told
 */
public record TlcResult(
        Verdict verdict,
        int exitStatus,
        Optional<String> property,
        String message,
        long generated,
        long distinct,
        int depth,
        Duration time,
        List<Map<String, Value>> trace,
        OptionalInt loop,
        Details details) {
    /** Why a spec with {@code RandomSubset} or the like is only tested. */
    public static final String RANDOM = "the spec draws random values, so these states are only a sample";

    /** Why liveness is not checked if the model has no fair behaviour: each such property would hold. */
    public static final String NO_FAIR_BEHAVIOUR =
            "liveness, because no fair behaviour was found. A CONSTRAINT may cut them off, or a WF or SF cannot be met";

    /** TLC's exit status for an invalid configuration. */
    private static final int CONFIGURATION_ERROR = 151;

    /** TLC's exit statuses for violations. */
    private static final int DEADLOCK = 11;

    private static final int SAFETY = 12;
    private static final int LIVENESS = 13;

    /**
     * A violated property, with the shortest trace to it.
     *
     * @param loop the index of the state that follows the last one, if the trace ends in a loop
     * @param isInvariant whether the property is about each single state. TLC's exit status counts all others as liveness
     */
    public record Violation(String property, List<Map<String, Value>> trace, OptionalInt loop, boolean isInvariant) {
        private int exitStatus() {
            if (property.equals("deadlock")) {
                return DEADLOCK;
            }
            return isInvariant ? SAFETY : LIVENESS;
        }
    }

    /**
     * What else a search has found.
     *
     * @param places where an error happens, or which assertion or assumption is false: the innermost place in the user's
     *     files. If that is in a library, the innermost place beside the root module follows. The last one may be the line of a
     *     log that the search has come to.
     * @param actions the name of the step to each state of the trace, as far as they are known. One more closes a loop.
     * @param printed the lines that the spec has printed, and TLC's warnings, in order
     * @param neverFired the actions that took part in no step of a whole search; empty if that is not known
     * @param unchecked what the model asks for, but the search has not checked; one line each
     * @param alias the value of the ALIAS in each state of the trace, if it has been shown
     */
    public record Details(
            List<SourceLine> places,
            List<String> actions,
            List<String> printed,
            Optional<List<String>> neverFired,
            List<String> unchecked,
            List<Value> alias) {
        /** The name of a step whose action is not known. */
        public static final String UNKNOWN = "?";

        public Details {
            places = List.copyOf(places);
            actions = List.copyOf(actions);
            printed = List.copyOf(printed);
            unchecked = List.copyOf(unchecked);
        }

        public Details(
                List<SourceLine> places,
                List<String> actions,
                List<String> printed,
                Optional<List<String>> neverFired,
                List<String> unchecked) {
            this(places, actions, printed, neverFired, unchecked, List.of());
        }
    }

    /** A result without details. */
    public TlcResult(
            Verdict verdict,
            int exitStatus,
            Optional<String> property,
            String message,
            long generated,
            long distinct,
            int depth,
            Duration time,
            List<Map<String, Value>> trace,
            OptionalInt loop) {
        this(
                verdict,
                exitStatus,
                property,
                message,
                generated,
                distinct,
                depth,
                time,
                trace,
                loop,
                new Details(List.of(), List.of(), List.of(), Optional.empty(), List.of()));
    }

    /** The result of a search by the engine that has come to its end, in the terms of TLC. */
    public static TlcResult of(
            Model model, Optional<Violation> violation, long generated, long distinct, int depth, Duration time) {
        Optional<String> property = violation.map(found -> model.nameOf(found.property()));
        return new TlcResult(
                property.isPresent() ? Verdict.VIOLATED : Verdict.VERIFIED,
                violation.map(Violation::exitStatus).orElse(0),
                property,
                property.map(name -> name + " is violated").orElse(""),
                generated,
                distinct,
                depth,
                time,
                violation.map(Violation::trace).orElse(List.of()),
                violation.map(Violation::loop).orElse(OptionalInt.empty()));
    }

    /** The result for a model that TLC does not get to see, because its configuration is invalid. */
    public static TlcResult invalid(String message) {
        return new TlcResult(
                Verdict.INVALID,
                CONFIGURATION_ERROR,
                Optional.empty(),
                message,
                0,
                0,
                0,
                Duration.ZERO,
                List.of(),
                OptionalInt.empty());
    }

    /** The result of a search that did not end. */
    public static TlcResult undecided(String why, long distinct, Duration time) {
        return new TlcResult(
                Verdict.UNDECIDED, -1, Optional.empty(), why, 0, distinct, 0, time, List.of(), OptionalInt.empty());
    }

    /** The result of a search that has exceeded its time limit. */
    public static TlcResult tooLate(Duration limit) {
        return undecided(TimeLimit.message(Optional.of(limit)), 0, limit);
    }

    /** The same result with another trace, and the names of its steps. */
    public TlcResult withTrace(List<Map<String, Value>> states, List<String> actions) {
        return with(
                states, new Details(details.places, actions, details.printed, details.neverFired, details.unchecked));
    }

    /** The same result with further lines in its message, and further places. */
    public TlcResult explained(String lines, List<SourceLine> places) {
        List<SourceLine> all =
                Stream.concat(details.places.stream(), places.stream()).toList();
        Details more = new Details(all, details.actions, details.printed, details.neverFired, details.unchecked);
        return new TlcResult(
                verdict,
                exitStatus,
                property,
                message + "\n" + lines,
                generated,
                distinct,
                depth,
                time,
                trace,
                loop,
                more);
    }

    public TlcResult withAlias(List<Value> alias) {
        return with(
                trace,
                new Details(
                        details.places,
                        details.actions,
                        details.printed,
                        details.neverFired,
                        details.unchecked,
                        alias));
    }

    /** The same result with other printed lines. */
    public TlcResult withPrinted(List<String> lines) {
        return with(trace, new Details(details.places, details.actions, lines, details.neverFired, details.unchecked));
    }

    /** The same result with the actions that took part in no step. */
    public TlcResult withNeverFired(List<String> actions) {
        return with(
                trace,
                new Details(details.places, details.actions, details.printed, Optional.of(actions), details.unchecked));
    }

    /** The same result with what another search has printed, and says about actions that never fire and what is unchecked. */
    public TlcResult withFindingsOf(TlcResult other) {
        return with(trace, other.details);
    }

    /** The same result, which leaves this unchecked. */
    public TlcResult lacking(String unchecked) {
        return with(
                trace,
                new Details(details.places, details.actions, details.printed, details.neverFired, List.of(unchecked)));
    }

    /** Whether a complete search has found no state at all. It has then checked only the assumptions. */
    public boolean hasNoStates() {
        return (verdict == Verdict.VERIFIED || message.equals(RANDOM)) && distinct == 0;
    }

    /** Whether there is a trace with values. The states of one that did not fit into memory are empty. */
    public boolean hasStates() {
        return !trace.stream().allMatch(Map::isEmpty);
    }

    /** The same result, but if nothing is violated, it counts only as tested. */
    public TlcResult onlyTested(String why) {
        return verdict == Verdict.VERIFIED
                ? new TlcResult(
                        Verdict.TESTED,
                        exitStatus,
                        property,
                        why,
                        generated,
                        distinct,
                        depth,
                        time,
                        trace,
                        loop,
                        details)
                : this;
    }

    private TlcResult with(List<Map<String, Value>> states, Details more) {
        return new TlcResult(
                verdict, exitStatus, property, message, generated, distinct, depth, time, states, loop, more);
    }

    /** The verdict of a run. */
    public enum Verdict {
        /** Every property holds in every state of the model. */
        VERIFIED,
        /** Nothing is violated, but the search may have missed behaviours. The message says why. */
        TESTED,

        /** A property is violated. */
        VIOLATED,
        /** An expression of the spec cannot be evaluated, such as {@code Head(<<>>)}. */
        ERROR,
        /** TLC cannot check the spec or the model, because the input is invalid. */
        INVALID,
        /** Time, memory or disk space ran out, or TLC failed. This never counts as verified. */
        UNDECIDED
    }
}
