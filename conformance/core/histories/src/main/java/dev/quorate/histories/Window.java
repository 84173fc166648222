package dev.quorate.histories;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shrinks a history that is not linearizable to a small one that shows the same fault.
 *
 * <p>First it cuts off the calls after the response that the search could not reach. Then it removes operations as
 * long as the rest stays wrong, at the same response. A removed operation must not matter: the rest has to be wrong
 * <em>whether or not</em> the operation took effect. So the result never lacks a write that would make a read correct.
 * The operations that explain the violation always stay.
 *
 * @param <S> the states of the object
 */
final class Window<S> {
    private static final Duration TIME = Duration.ofSeconds(10);
    private static final long CONFIGURATIONS = 20_000;

    private final History history;
    private final ObjectModel<S> model;
    private final int last;
    private final Budget budget = new Budget(new SearchLimits(TIME, Long.MAX_VALUE));

    /** The calls of the operations that explain the violation. */
    private final Set<Integer> explaining;

    private List<RecordedOperation> kept;

    /** The updates that were removed. Reads never matter to the others. */
    private List<RecordedOperation> removed = List.of();

    private Window(History history, ObjectModel<S> model, ObjectReport report) {
        this.history = history;
        this.model = model;
        Finding finding = report.finding().orElseThrow();
        last = finding.stuck().returnedAt();
        explaining = calls(Stream.concat(Stream.of(finding.stuck()), finding.involved().stream()));
        kept = report.operations().stream()
                .filter(operation -> operation.invokedAt() < last)
                .toList();
    }

    /** A small history of an object that is not linearizable. */
    static History of(History history, ObjectModel<?> model, ObjectReport report) {
        return new History(history.name(), new Window<>(history, model, report).shrink(report.order()));
    }

    private List<RecordedOperation> shrink(List<RecordedOperation> order) {
        removeBeginning(order);
        removeInChunks(kept.stream().filter(operation -> !explains(operation)).toList());
        return kept;
    }

    /** Removes most of a long history at once: what took effect before a write that precedes the fault. */
    private void removeBeginning(List<RecordedOperation> order) {
        int fault = (int) order.stream().takeWhile(each -> !explains(each)).count();
        for (int i = Math.min(fault, order.size() - 1); i > 0 && !budget.isSpent(); i--) {
            if (model.effect(order.get(i)).kind() == Effect.Kind.REPLACES && remove(order.subList(0, i))) {
                return;
            }
        }
    }

    /** Tries to remove all candidates, then each half, each quarter and so on (Zeller and Hildebrandt 2002). */
    private void removeInChunks(List<RecordedOperation> candidates) {
        List<RecordedOperation> left = new ArrayList<>(candidates);
        for (int size = left.size(); size > 0; size /= 2) {
            for (int end = left.size(); end > 0 && !budget.isSpent(); end -= size) {
                List<RecordedOperation> chunk = left.subList(Math.max(0, end - size), end);
                if (remove(chunk)) {
                    chunk.clear();
                }
            }
        }
    }

    /** Removes operations if they do not matter. Returns whether it did. */
    private boolean remove(List<RecordedOperation> operations) {
        Set<Integer> calls = calls(operations.stream());
        List<RecordedOperation> rest = kept.stream()
                .filter(operation -> !calls.contains(operation.invokedAt()))
                .toList();
        List<RecordedOperation> gone = Stream.concat(
                        removed.stream(), operations.stream().filter(this::isUpdate))
                .toList();
        if (!hasTheSameFault(rest) || !isWrongAnyway(rest, gone)) {
            return false;
        }
        kept = rest;
        removed = gone;
        return true;
    }

    /** Whether operations are wrong at the response of the finding, and not before. */
    private boolean hasTheSameFault(List<RecordedOperation> operations) {
        Optional<S> initial = Optional.of(model.initial());
        return verdict(last, operations, initial) == Verdict.NO
                && verdict(last - 1, operations, initial) == Verdict.YES;
    }

    /**
     * Whether operations are wrong whatever the removed ones did. Those that had ended before the first call can only
     * have chosen the first state.
     */
    private boolean isWrongAnyway(List<RecordedOperation> operations, List<RecordedOperation> gone) {
        int first = operations.get(0).invokedAt();
        return isWrong(operations, gone.stream().filter(each -> each.returnedAt() > first), Optional.empty())
                || isWrong(operations, gone.stream(), Optional.of(model.initial()));
    }

    private boolean isWrong(List<RecordedOperation> operations, Stream<RecordedOperation> maybe, Optional<S> first) {
        List<RecordedOperation> all = Stream.concat(operations.stream(), maybe.map(RecordedOperation::neverReturning))
                .sorted(Comparator.comparingInt(RecordedOperation::invokedAt))
                .toList();
        return verdict(last, all, first) == Verdict.NO;
    }

    private Verdict verdict(int until, List<RecordedOperation> operations, Optional<S> first) {
        Timeline<S> timeline = Timeline.until(until, history, model, operations);
        return new LinearizationSearch<>(timeline, budget.slice(CONFIGURATIONS), first).run();
    }

    private boolean explains(RecordedOperation operation) {
        return explaining.contains(operation.invokedAt());
    }

    private boolean isUpdate(RecordedOperation operation) {
        return !model.effect(operation).observes();
    }

    private static Set<Integer> calls(Stream<RecordedOperation> operations) {
        return operations.map(RecordedOperation::invokedAt).collect(Collectors.toSet());
    }
}
