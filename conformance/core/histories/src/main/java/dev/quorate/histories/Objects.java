package dev.quorate.histories;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Splits a history into one history for each object, by key. A history is linearizable if and only if each of these is.
 */
final class Objects {
    private Objects() {}

    /**
     * The operations on each object, without those that failed.
     *
     * @throws InvalidHistoryException if the model does not support an operation
     */
    static Map<Optional<Datum>, List<RecordedOperation>> split(
            History history, ObjectModel<?> model, boolean failedCasCompared) {
        List<RecordedOperation> operations = history.operations();
        if (operations.isEmpty()) {
            throw new InvalidHistoryException(history.name() + ": the history has no operations");
        }
        boolean keysInValues = operations.stream().allMatch(Objects::mayBeKeyed);
        // Otherwise, a read whose key was forgotten would go to an object of its own, and could return old values.
        boolean needsKeys = model.needsKeys()
                || operations.stream().anyMatch(each -> each.key().isPresent());
        Map<Optional<Datum>, List<RecordedOperation>> objects = new LinkedHashMap<>();
        for (RecordedOperation written : operations) {
            if (!model.functions().contains(written.function())) {
                throw wrong(
                        history,
                        written.invokedLine(),
                        "expected an operation of the model " + model.name() + " ("
                                + String.join(
                                        ", ",
                                        model.functions().stream().sorted().toList()) + "), found "
                                + written.function());
            }
            RecordedOperation operation = keysInValues ? keyed(history, written) : written;
            if (needsKeys && operation.key().isEmpty()) {
                throw wrong(
                        history,
                        operation.invokedLine(),
                        "expected a key, as a field or as the first of two values; found " + operation.call());
            }
            if (operation.outcome() != Outcome.FAIL) {
                objects.computeIfAbsent(operation.key(), key -> new ArrayList<>())
                        .add(operation);
            } else if (failedCasCompared && operation.function().equals("cas")) {
                objects.computeIfAbsent(operation.key(), key -> new ArrayList<>())
                        .add(operation.returning(new Datum.Bool(false)));
            } else {
                objects.computeIfAbsent(operation.key(), key -> new ArrayList<>());
            }
        }
        return objects;
    }

    /**
     * The first model that supports every function in a history.
     *
     * @throws InvalidHistoryException if there is none
     */
    static ObjectModel<?> modelFor(History history) {
        ObjectModel<?> best = Models.ALL.get(0);
        RecordedOperation stranger = null;
        for (ObjectModel<?> model : Models.ALL) {
            Optional<RecordedOperation> unknown = history.operations().stream()
                    .filter(operation -> !model.functions().contains(operation.function()))
                    .findFirst();
            if (unknown.isEmpty()) {
                return model;
            } else if (stranger == null || unknown.get().invokedAt() > stranger.invokedAt()) {
                best = model;
                stranger = unknown.get();
            }
        }
        throw wrong(
                history,
                stranger.invokedLine(),
                "no model supports all operations up to here; the closest, " + best.name() + ", lacks "
                        + stranger.function());
    }

    /**
     * Whether the argument may be Jepsen's {@code [key value]}. The argument of a compare-and-set is a pair even
     * without a key.
     */
    private static boolean mayBeKeyed(RecordedOperation operation) {
        return operation.key().isEmpty()
                && operation.argument().isPair()
                && (!operation.function().equals("cas")
                        || operation.argument().item(1).isPair());
    }

    private static RecordedOperation keyed(History history, RecordedOperation operation) {
        Datum key = operation.argument().item(0);
        Datum result = operation.result();
        if (operation.outcome() == Outcome.OK && result.isPair()) {
            if (!result.item(0).equals(key)) {
                throw wrong(
                        history,
                        operation.returnedLine(),
                        "expected the key " + key + " as in the call, found " + result.item(0));
            }
            result = result.item(1);
        } else if (operation.outcome() == Outcome.OK && !result.equals(Datum.nil())) {
            throw wrong(history, operation.returnedLine(), "expected [key value] as in the calls, found " + result);
        }
        return operation.on(key, operation.argument().item(1), result);
    }

    static InvalidHistoryException wrong(History history, int line, String what) {
        return new InvalidHistoryException(history.place(line) + ": " + what);
    }
}
