package dev.quorate.history;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The first response of a history that no order explains.
 *
 * <p>Usually the search gets stuck there. But a model may rule out a state because of what a later read returns. Then
 * the search gets stuck earlier, at an operation that did nothing wrong.
 *
 * @param dead the response, and the state of the object before it
 * @param order a valid order of the operations before it
 * @param <S> the states of the object
 */
record FirstViolation<S>(LinearizationSearch.Dead<S> dead, List<RecordedOperation> order) {
    /** Finds it by bisection, in a history that is known not to be linearizable. */
    static <S> FirstViolation<S> of(History history, Timeline<S> timeline, Budget budget) {
        int[] responses = IntStream.range(0, timeline.events())
                .filter(at -> timeline.event(at) < 0)
                .toArray();
        List<RecordedOperation> order = List.of();
        int right = -1;
        int wrong = responses.length - 1;
        while (wrong - right > 1) {
            int middle = (right + wrong) / 2;
            int last = timeline.operation(~timeline.event(responses[middle])).returnedAt();
            LinearizationSearch<S> search = new LinearizationSearch<>(
                    Timeline.until(last, history, timeline.model(), timeline.operations()),
                    budget.slice(Long.MAX_VALUE));
            if (search.run() == Verdict.NO) {
                wrong = middle;
            } else {
                right = middle;
                order = search.order();
            }
            budget.giveBack(search.configurations());
        }
        S state = timeline.model().initial();
        for (RecordedOperation operation : order) {
            state = timeline.model().effect(operation).apply(state).orElseThrow();
        }
        return new FirstViolation<>(
                new LinearizationSearch.Dead<>(responses[wrong], order.size(), state, List.of()), order);
    }
}
