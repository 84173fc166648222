package dev.quorate.histories;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Proves a violation from only the last few operations before the point where a search is stuck.
 *
 * <p>The proof assumes nothing about earlier operations. The object may be in any state. An operation that was still
 * open may have taken effect, may take effect later, or never. If there is no valid order even then, the history is not
 * linearizable. The full search could take very long to find this when many operations have an unknown outcome, since
 * each of them could have taken effect at many points.
 */
final class Cut {
    private static final int[] LENGTHS = {4, 16, 64, 256, 1024};
    private static final long CONFIGURATIONS = 20_000;

    private Cut() {}

    /** Whether the last operations before the return at {@code at} have no valid order. */
    static <S> boolean isWrong(History history, Timeline<S> timeline, int at, Budget budget) {
        int last = timeline.operation(~timeline.event(at)).returnedAt();
        List<RecordedOperation> before = timeline.operations().stream()
                .filter(operation -> operation.invokedAt() < last)
                .toList();
        for (int length : LENGTHS) {
            if (budget.isSpent()) {
                return false;
            }
            int first = Math.max(0, before.size() - length);
            int from = before.get(first).invokedAt();
            List<RecordedOperation> kept = new ArrayList<>();
            for (int i = 0; i < before.size(); i++) {
                RecordedOperation operation = before.get(i);
                if (operation.returnedAt() > from) {
                    boolean whole = i >= first && operation.returnedAt() <= last;
                    kept.add(whole ? operation : operation.neverReturning());
                }
            }
            LinearizationSearch<S> search = new LinearizationSearch<>(
                    Timeline.of(history, timeline.model(), kept),
                    budget.slice(CONFIGURATIONS),
                    first == 0 ? Optional.of(timeline.model().initial()) : Optional.empty());
            Verdict verdict = search.run();
            budget.giveBack(search.configurations());
            if (verdict == Verdict.NO) {
                return true;
            } else if (verdict == Verdict.UNKNOWN || first == 0) {
                return false;
            }
        }
        return false;
    }
}
