package dev.quorate.histories;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks a history for sequential consistency, using the versions in its responses.
 *
 * <p>This is weaker than linearizability: a read may return an old value. Sequential consistency (Lamport 1979) asks
 * for some order of all operations that explains the results and keeps each process's operations in order. Here the
 * versions already give that order.
 *
 * <p>A version is the number of updates that the store had made, over all keys, such as a zxid, a revision or a log
 * index. Any increasing numbers will do. An update carries the version that it created, a read the version that it saw.
 * The check is:
 *
 * <ol>
 *   <li>no two updates have the same version;
 *   <li>the versions that a process sees never decrease, and each of its updates has a higher version than everything
 *       before it;
 *   <li>each result matches the model when operations run in the order of their versions, reads after the update they
 *       saw.
 * </ol>
 *
 * <p>Real time between processes does not matter.
 *
 * <p>An update with an unknown outcome has no version. It may take effect anywhere after the last version that its
 * process has seen. So the third rule asks whether another history is linearizable: one in which the operations run one
 * after the other in the order of their versions, and such an update is called at that point and never returns.
 *
 * @param <S> the states of an object
 */
final class Sequential<S> {
    private final History history;
    private final ObjectModel<S> model;
    private final List<RecordedOperation> operations = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();

    /** An operation and its version. If its outcome is unknown, this is the last version that its process had seen. */
    private record Step(RecordedOperation operation, boolean isRead, long version) {
        static final Comparator<Step> ORDER = Comparator.comparingLong(Step::version)
                .thenComparing(step -> step.operation.outcome() != Outcome.OK)
                .thenComparing(Step::isRead);
    }

    private Sequential(History history, ObjectModel<S> model) {
        this.history = history;
        this.model = model;
        Objects.split(history, model, false).values().forEach(operations::addAll);
        operations.sort(Comparator.comparingInt(RecordedOperation::invokedAt));
    }

    /**
     * Checks a history.
     *
     * @throws InvalidHistoryException if a response has no version
     */
    static HistoryReport check(History history, ObjectModel<?> model, SearchLimits limits) {
        long start = System.nanoTime();
        Sequential<?> check = new Sequential<>(history, model);
        ObjectReport report = check.readVersions()
                .map(finding -> check.report(Verdict.NO, Optional.of(finding)))
                .orElseGet(() -> check.replay(limits));
        return new HistoryReport(history, model, List.of(report), Duration.ofNanos(System.nanoTime() - start));
    }

    /** Collects the steps. Returns the first violation of rules 1 and 2, if there is one. */
    private Optional<Finding> readVersions() {
        Map<Long, Step> lastOf = new HashMap<>();
        Map<Long, RecordedOperation> updateAt = new HashMap<>();
        for (RecordedOperation operation : operations) {
            boolean isRead = Timeline.effect(history, model, operation).observes();
            Step before = lastOf.get(operation.process());
            if (operation.outcome() != Outcome.OK) {
                steps.add(new Step(operation, isRead, before == null ? Long.MIN_VALUE : before.version));
                continue;
            }
            long version = operation
                    .version()
                    .orElseThrow(() -> Objects.wrong(
                            history, operation.returnedLine(), "expected a version in the response, found none"));
            if (before != null && (isRead ? version < before.version : version <= before.version)) {
                return Optional.of(finding(
                        steps.size(),
                        operation,
                        "%s has version %d, but the process had already seen version %d: this violates %s"
                                .formatted(named(operation), version, before.version, guarantee(before.isRead, isRead)),
                        "    " + named(before.operation)));
            }
            RecordedOperation other = isRead ? null : updateAt.put(version, operation);
            if (other != null) {
                return Optional.of(finding(
                        steps.size(),
                        operation,
                        "%s has version %d, like another update".formatted(named(operation), version),
                        "    " + named(other)));
            }
            Step step = new Step(operation, isRead, version);
            lastOf.put(operation.process(), step);
            steps.add(step);
        }
        return Optional.empty();
    }

    /** Checks rule 3. If several objects violate it, reports the earliest violation. */
    private ObjectReport replay(SearchLimits limits) {
        steps.sort(Step.ORDER);
        Map<Optional<Datum>, List<RecordedOperation>> objects = new LinkedHashMap<>();
        for (int i = 0; i < steps.size(); i++) {
            RecordedOperation operation = steps.get(i).operation;
            objects.computeIfAbsent(operation.key(), key -> new ArrayList<>())
                    .add(operation.between(
                            2 * i, operation.outcome() == Outcome.OK ? 2 * i + 1 : RecordedOperation.NEVER));
        }
        return Checker.search(history, model, objects, limits).stream()
                .filter(object -> object.verdict() != Verdict.YES)
                .min(Comparator.comparing(ObjectReport::verdict).thenComparingInt(Sequential::stuck))
                .map(object -> report(object.verdict(), Optional.of(explain(object))))
                .orElseGet(() -> report(Verdict.YES, Optional.empty()));
    }

    /** The step that the search could not place. */
    private static int stuck(ObjectReport object) {
        return object.finding().orElseThrow().stuck().invokedAt() / 2;
    }

    private Finding explain(ObjectReport object) {
        RecordedOperation stuck = steps.get(stuck(object)).operation;
        if (object.verdict() == Verdict.UNKNOWN) {
            return finding(
                    stuck(object), stuck, object.finding().orElseThrow().story().get(0));
        }
        S state = model.initial();
        String since = "the start";
        for (RecordedOperation operation : object.order()) {
            Effect<S> effect = model.effect(operation);
            state = effect.apply(state).orElseThrow();
            since = effect.observes() ? since : namedWithVersion(operation);
        }
        return finding(
                stuck(object),
                stuck,
                "%s is wrong: at that version the object %s".formatted(namedWithVersion(stuck), model.describe(state)),
                "    since " + since);
    }

    /** The session guarantee that relates an operation to an earlier one of the same process (Terry et al. 1994). */
    private static String guarantee(boolean hasRead, boolean reads) {
        if (reads) {
            return hasRead ? "monotonic reads" : "read your writes";
        }
        return hasRead ? "writes follow reads" : "monotonic writes";
    }

    private static String named(RecordedOperation operation) {
        return operation.lines() + ": " + operation;
    }

    private static String namedWithVersion(RecordedOperation operation) {
        return named(operation)
                + (operation.outcome() == Outcome.OK
                        ? " at version " + operation.version().getAsLong()
                        : "");
    }

    private Finding finding(int placed, RecordedOperation operation, String... story) {
        return new Finding(placed, operations.size(), operation, List.of(), List.of(), List.of(story));
    }

    private ObjectReport report(Verdict verdict, Optional<Finding> finding) {
        return new ObjectReport(Optional.empty(), operations, verdict, 0, finding, List.of());
    }
}
