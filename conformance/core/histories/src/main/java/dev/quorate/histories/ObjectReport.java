package dev.quorate.histories;

import java.util.List;
import java.util.Optional;

/**
 * The result of checking one object of a history.
 *
 * @param key the object's key; empty if the history has only one object
 * @param operations the operations on the object that may have taken effect
 * @param verdict whether the object passes the check
 * @param configurations how many configurations the search remembered
 * @param finding why the verdict is not yes
 * @param order the operations in the order in which they took effect; if there is no valid order, as many of them as
 *     the search could place. Operations that made no difference may be missing
 */
public record ObjectReport(
        Optional<Datum> key,
        List<RecordedOperation> operations,
        Verdict verdict,
        long configurations,
        Optional<Finding> finding,
        List<RecordedOperation> order) {
    public ObjectReport {
        operations = List.copyOf(operations);
        order = List.copyOf(order);
    }
}
