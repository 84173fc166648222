package dev.quorate.harness.check;

import dev.quorate.checker.verdict.Failure;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import dev.quorate.histories.Consistency;
import dev.quorate.histories.History;
import dev.quorate.histories.HistoryReport;
import dev.quorate.histories.ObjectReport;
import dev.quorate.histories.Verdict;
import java.util.List;
import java.util.Optional;

/** Converts the verdict on a history to the status and the failure that all other checks use. */
public final class HistoryVerdicts {
    public static final String NO_SUCCESS = Result.notChecked("consistency, because no operation has succeeded");

    private HistoryVerdicts() {}

    /** The status for a history. */
    public static Status status(HistoryReport report) {
        return switch (report.verdict()) {
            case YES -> Status.OK;
            case NO -> Status.FAILED;
            case UNKNOWN -> Status.UNDECIDED;
        };
    }

    /** The line for a history in which nothing has succeeded. */
    public static Optional<String> unchecked(History history) {
        return history.hasSuccess() ? Optional.empty() : Optional.of(NO_SUCCESS);
    }

    /** The failure of an object of a history that does not pass the check. */
    public static Failure failure(ObjectReport object, Consistency consistency) {
        List<String> story = object.finding().orElseThrow().story();
        return Failure.of("the history%s is %s %s"
                        .formatted(
                                object.key().map(key -> " of key " + key).orElse(""),
                                object.verdict() == Verdict.NO ? "not" : "not known to be",
                                consistency.adjective()))
                .event(story.get(0))
                .because(story.subList(1, story.size()));
    }
}
