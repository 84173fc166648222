package dev.quorate.histories;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * The result of checking a history.
 *
 * @param history the history
 * @param model the model that it was checked against
 * @param objects the result for each object
 * @param time how long the check took
 */
public record HistoryReport(History history, ObjectModel<?> model, List<ObjectReport> objects, Duration time) {
    public HistoryReport {
        objects = List.copyOf(objects);
    }

    /** The objects that do not pass, or may not. Proven violations come first. */
    public List<ObjectReport> wrong() {
        return objects.stream()
                .filter(object -> object.verdict() != Verdict.YES)
                .sorted(Comparator.comparing(ObjectReport::verdict))
                .toList();
    }

    /**
     * The verdict for the whole history, which passes only if every object does. It is unknown if no operation has
     * succeeded, because a service that does nothing would pass.
     */
    public Verdict verdict() {
        Verdict best = history.hasSuccess() ? Verdict.YES : Verdict.UNKNOWN;
        return objects.stream().map(ObjectReport::verdict).reduce(best, Verdict::and);
    }
}
