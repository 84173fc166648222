package dev.quorate.histories;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * One operation of a client: its call, and its response if there was one.
 *
 * @param process the process that made the call; it has one open call at a time
 * @param function the function, such as {@code read}, {@code write} or {@code cas}
 * @param key the object's key, if the history has several objects
 * @param argument the argument; {@link Datum#nil()} if the function takes none
 * @param outcome what the client knows about the effect
 * @param result the returned value; {@link Datum#nil()} unless {@code outcome} is {@link Outcome#OK}
 * @param version the version of the store in the response
 * @param invokedAt the position of the call among all events
 * @param returnedAt the position of the response; {@link #NEVER} if there was none, or if it was {@link Outcome#INFO}
 * @param invokedLine the line of the call, starting at 1
 * @param returnedLine the line of the response; 0 if there was none
 */
public record RecordedOperation(
        long process,
        String function,
        Optional<Datum> key,
        Datum argument,
        Outcome outcome,
        Datum result,
        OptionalLong version,
        int invokedAt,
        int returnedAt,
        int invokedLine,
        int returnedLine) {
    /** The position of a response that never came. */
    public static final int NEVER = Integer.MAX_VALUE;

    /** The call as text, such as {@code cas [3 4]}. */
    public String call() {
        return function + key.map(name -> " " + name).orElse("") + (argument.equals(Datum.nil()) ? "" : " " + argument);
    }

    /** The lines in the file, such as {@code lines 4-9}. */
    public String lines() {
        return returnedLine == 0 ? "line " + invokedLine : "lines " + invokedLine + "-" + returnedLine;
    }

    @Override
    public String toString() {
        String what = "process " + process + ": " + call();
        return switch (outcome) {
            case OK -> isEcho() ? what : what + " -> " + result;
            case FAIL -> what + ", which failed";
            case INFO -> what + ", with unknown outcome";
        };
    }

    /** This operation without its response. */
    RecordedOperation neverReturning() {
        return new RecordedOperation(
                process,
                function,
                key,
                argument,
                Outcome.INFO,
                Datum.nil(),
                OptionalLong.empty(),
                invokedAt,
                NEVER,
                invokedLine,
                0);
    }

    /** Whether the result only repeats the argument. */
    private boolean isEcho() {
        return !argument.equals(Datum.nil()) && (result.equals(argument) || result.equals(Datum.nil()));
    }

    /** This operation with an explicit key. */
    RecordedOperation on(Datum object, Datum newArgument, Datum newResult) {
        return new RecordedOperation(
                process,
                function,
                Optional.of(object),
                newArgument,
                outcome,
                newResult,
                version,
                invokedAt,
                returnedAt,
                invokedLine,
                returnedLine);
    }

    /** This operation at other positions among the events. */
    RecordedOperation between(int call, int response) {
        return new RecordedOperation(
                process, function, key, argument, outcome, result, version, call, response, invokedLine, returnedLine);
    }

    /** This operation as if it had succeeded with the given result. */
    RecordedOperation returning(Datum newResult) {
        return new RecordedOperation(
                process,
                function,
                key,
                argument,
                Outcome.OK,
                newResult,
                version,
                invokedAt,
                returnedAt,
                invokedLine,
                returnedLine);
    }
}
