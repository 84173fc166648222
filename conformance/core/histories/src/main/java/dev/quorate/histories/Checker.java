package dev.quorate.histories;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether a recorded history is linearizable (Herlihy and Wing 1990).
 *
 * <p>A history is linearizable if and only if the history of each of its objects is (their theorem 1). So each object
 * is searched on its own, several in parallel (as in Horn and Kroening 2015).
 *
 * @param model the model of the objects; if empty, the first one that supports every function in the history
 * @param consistency the consistency model to check
 * @param limits the time and memory that a search may use
 * @param failedCasCompared whether a failed compare-and-set proves that the value was a different one. If false, it may
 *     have failed for any reason, and is ignored. The check for sequential consistency always ignores it.
 * @param initial the value with which each object starts; if empty, the model's own
 */
public record Checker(
        Optional<ObjectModel<?>> model,
        Consistency consistency,
        SearchLimits limits,
        boolean failedCasCompared,
        Optional<Datum> initial) {

    // If this many configurations are not enough, the search pauses to look for a short proof of a violation.
    private static final long FIRST_SLICE = 20_000;
    private static final long GROWTH = 4;

    /** A checker for one model, with the standard limits. */
    public static Checker of(ObjectModel<?> model) {
        return new Checker(
                Optional.of(model), Consistency.LINEARIZABLE, SearchLimits.standard(), false, Optional.empty());
    }

    /**
     * Checks a history.
     *
     * @throws InvalidHistoryException if the history is empty, or has an operation that the model does not support
     */
    public HistoryReport check(History history) {
        ObjectModel<?> known = model.isPresent() ? model.get() : Objects.modelFor(history);
        ObjectModel<?> of = initial.isPresent() ? known.startingWith(initial.get()) : known;
        if (consistency == Consistency.SEQUENTIAL) {
            return Sequential.check(history, of, limits);
        }
        long start = System.nanoTime();
        List<ObjectReport> reports = search(history, of, Objects.split(history, of, failedCasCompared), limits);
        return new HistoryReport(history, of, reports, Duration.ofNanos(System.nanoTime() - start));
    }

    /** A small part of a history that is still not linearizable. */
    public static History smallest(HistoryReport report, ObjectReport object) {
        return Window.of(report.history(), report.model(), object);
    }

    /**
     * Searches all objects in rounds. In each round, an undecided object gets more time than in the last one. So a hard
     * object does not keep the others waiting. After a violation, further rounds would change nothing.
     */
    static <S> List<ObjectReport> search(
            History history,
            ObjectModel<S> model,
            Map<Optional<Datum>, List<RecordedOperation>> objects,
            SearchLimits limits) {
        Budget budget = new Budget(limits);
        // This validates all objects before any is searched, so that invalid input is reported at once.
        List<ObjectSearch<S>> searches = objects.entrySet().stream()
                .map(object -> new ObjectSearch<>(history, model, object.getKey(), object.getValue(), budget))
                .toList();
        searches.parallelStream().forEach(search -> search.go(FIRST_SLICE));
        for (long slice = FIRST_SLICE * GROWTH; !budget.isSpent(); slice *= GROWTH) {
            List<ObjectSearch<S>> open = searches.stream()
                    .filter(search -> search.verdict == Verdict.UNKNOWN)
                    .toList();
            if (open.isEmpty() || searches.stream().anyMatch(search -> search.verdict == Verdict.NO)) {
                break;
            }
            long next = slice;
            open.parallelStream().forEach(search -> search.prove());
            open.parallelStream()
                    .filter(search -> search.verdict == Verdict.UNKNOWN)
                    .forEach(search -> search.go(next));
        }
        return searches.stream().map(ObjectSearch::report).toList();
    }

    /** The search of one object. Its memory is released as soon as there is an answer. */
    private static final class ObjectSearch<S> {
        private final History history;
        private final Optional<Datum> key;
        private final List<RecordedOperation> operations;
        private final Timeline<S> timeline;
        private final Budget budget;
        private final Budget slice;
        private LinearizationSearch<S> search;
        private Verdict verdict = Verdict.UNKNOWN;
        private ObjectReport report;

        ObjectSearch(
                History history,
                ObjectModel<S> model,
                Optional<Datum> key,
                List<RecordedOperation> operations,
                Budget budget) {
            this.history = history;
            this.key = key;
            this.operations = operations;
            timeline = Timeline.of(history, model, operations);
            this.budget = budget;
            slice = budget.slice(0);
        }

        void go(long configurations) {
            if (search == null) {
                search = new LinearizationSearch<>(timeline, slice);
            }
            slice.extend(configurations);
            decide(search.run());
        }

        /** Looks for a short proof of a violation. */
        void prove() {
            int at = search.furthest().orElseThrow().at();
            if (Cut.isWrong(history, timeline, at, budget)) {
                decide(Verdict.NO);
            }
        }

        private void decide(Verdict found) {
            verdict = found;
            if (found != Verdict.UNKNOWN) {
                finish();
            }
        }

        private void finish() {
            Optional<String> limit = verdict == Verdict.UNKNOWN ? Optional.of(budget.exceeded()) : Optional.empty();
            // An undecided object keeps its share, so that the reports of the others still name the limit.
            if (verdict != Verdict.UNKNOWN) {
                budget.giveBack(search.configurations());
            }
            List<RecordedOperation> order = search.order();
            Optional<Finding> finding = Optional.empty();
            if (verdict != Verdict.YES) {
                finding = Optional.of(Explanation.of(timeline, search.furthest().orElseThrow(), order, limit));
            }
            report = new ObjectReport(key, operations, verdict, search.configurations(), finding, order);
            search = null;
        }

        ObjectReport report() {
            if (report == null) {
                finish();
            }
            return report;
        }
    }
}
