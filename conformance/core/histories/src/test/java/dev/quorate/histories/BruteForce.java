package dev.quorate.histories;

import java.util.List;
import java.util.Optional;

/** Checks linearizability by its definition: it tries every order. Only for a handful of operations. */
final class BruteForce {
    private BruteForce() {}

    /** Whether the operations on one object have a linearization. Operations that failed must be left out. */
    static <S> boolean isLinearizable(ObjectModel<S> model, List<RecordedOperation> operations) {
        return isLinearizable(model, operations, RecordedOperation.NEVER - 1);
    }

    /** The same for the events up to a position. Operations that are open there need not take effect. */
    static <S> boolean isLinearizable(ObjectModel<S> model, List<RecordedOperation> operations, int last) {
        List<RecordedOperation> called =
                operations.stream().filter(each -> each.invokedAt() <= last).toList();
        return canPlace(model, called, last, new boolean[called.size()], model.initial());
    }

    private static <S> boolean canPlace(
            ObjectModel<S> model, List<RecordedOperation> operations, int last, boolean[] placed, S state) {
        boolean complete = true;
        for (int i = 0; i < placed.length; i++) {
            complete &= placed[i] || operations.get(i).returnedAt() > last;
        }
        if (complete) {
            return true;
        }
        for (int i = 0; i < placed.length; i++) {
            if (placed[i] || !mayBeNext(operations, placed, operations.get(i))) {
                continue;
            }
            RecordedOperation next = operations.get(i);
            // The client never saw the result of this read, so any value is possible.
            Optional<S> after =
                    next.outcome() == Outcome.INFO && next.function().matches("read|get")
                            ? Optional.of(state)
                            : model.effect(next).apply(state);
            placed[i] = true;
            boolean found = after.isPresent() && canPlace(model, operations, last, placed, after.get());
            placed[i] = false;
            if (found) {
                return true;
            }
        }
        return false;
    }

    private static boolean mayBeNext(List<RecordedOperation> operations, boolean[] placed, RecordedOperation next) {
        for (int i = 0; i < placed.length; i++) {
            if (!placed[i] && operations.get(i).returnedAt() < next.invokedAt()) {
                return false;
            }
        }
        return true;
    }
}
