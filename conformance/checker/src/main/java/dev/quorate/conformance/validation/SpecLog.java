package dev.quorate.conformance.validation;

import dev.quorate.conformance.log.LogLine;
import dev.quorate.conformance.tlc.GraphState;
import dev.quorate.conformance.value.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The log of one run, read in the terms of a spec. This is all that {@link LogSearch} needs to know about a format of
 * logs.
 */
public interface SpecLog extends AutoCloseable {
    /** The states in which the run may start. */
    List<GraphState> start();

    List<Path> files();

    /** The number of files whose events may interleave in several ways. Files that are merged count as one. */
    default int separateFiles() {
        return 1;
    }

    /**
     * The events that may come next; none at the end of the log.
     *
     * @param taken how many events of each file have happened already
     */
    List<Event> next(List<Long> taken);

    /** Allows the log to forget the first events of each file. */
    default void forget(List<Long> taken) {}

    /** The greatest number of steps without a line that may happen between two lines. */
    default int hiddenSteps() {
        return 0;
    }

    /** The successors of a state by one step without a line. */
    default List<GraphState> afterHiddenStep(GraphState state) {
        return List.of();
    }

    /** The number of lines, as far as they were read. */
    long lines();

    /** The number of nodes in the cluster; 0 if the log does not say. */
    default int nodes() {
        return 0;
    }

    @Override
    void close();

    /** A line of the log. Each method takes a state of the spec before this line. */
    interface Event {
        /** The index of its file. */
        default int file() {
            return 0;
        }

        LogLine.Place place();

        /** The steps of the spec that agree with the line. */
        List<Fit> fits(GraphState before);

        /**
         * Why a larger model might allow more steps than {@link #fits} has returned so far: the line has a value that
         * a constant of the model lacks.
         */
        default Optional<String> outsideModel() {
            return Optional.empty();
        }

        /** For each outcome that the spec allows for this event, its differences from the line. */
        List<List<String>> differences(GraphState before);

        /** Why the spec allows no outcome at all. */
        String whyDisabled(GraphState before);

        /** Adds the event and the state to a report. */
        void describe(GraphState before, Failure failure);
    }

    /**
     * A step of the spec that agrees with a line.
     *
     * @param actions the names under which it is counted
     */
    record Fit(List<String> actions, GraphState after) {}
}
