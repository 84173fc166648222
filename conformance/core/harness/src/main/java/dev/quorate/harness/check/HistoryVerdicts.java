package dev.quorate.harness.check;

import dev.quorate.checker.verdict.Failure;
import dev.quorate.checker.verdict.Status;
import dev.quorate.histories.Consistency;
import dev.quorate.histories.ObjectReport;
import dev.quorate.histories.Verdict;
import java.util.List;

/** Converts the verdict on a history to the status and the failure that all other checks use. */
public final class HistoryVerdicts {
    private HistoryVerdicts() {}

    /** The status for the verdict on a history. */
    public static Status status(Verdict verdict) {
        return switch (verdict) {
            case YES -> Status.OK;
            case NO -> Status.FAILED;
            case UNKNOWN -> Status.UNDECIDED;
        };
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
