package dev.quorate.histories;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The sequential specification of an object: its initial state and the effect of each operation. States are immutable.
 * Two states must be equal if no operation can tell them apart.
 *
 * @param <S> the states of the object
 */
public interface ObjectModel<S> {
    /** The name on the command line. */
    String name();

    /** The functions that clients can call. */
    Set<String> functions();

    /** Whether each operation must name a key. */
    boolean needsKeys();

    /** The initial state. */
    S initial();

    /**
     * This model with another initial value.
     *
     * @throws InvalidHistoryException if objects of this model always start in the same state
     */
    default ObjectModel<S> startingWith(Datum value) {
        throw new InvalidHistoryException("the model " + name() + " has no initial value to choose");
    }

    /**
     * The effect of an operation.
     *
     * @throws IllegalArgumentException if the argument or the result is invalid; the message says what was expected
     */
    Effect<S> effect(RecordedOperation operation);

    /**
     * Returns a test for states that some of these operations can observe, directly or after further updates that do
     * not replace the state. It may return true for an unobservable state: the test only saves time.
     */
    default Predicate<S> seen(List<RecordedOperation> operations) {
        return state -> true;
    }

    /** Describes a state. The text follows the words "the object". */
    String describe(S state);

    /** The argument of a compare-and-set, which must be a pair. */
    static Datum.Items oldAndNew(RecordedOperation operation) {
        if (!operation.argument().isPair()) {
            throw new IllegalArgumentException("expected [old new], found " + operation.argument());
        }
        return (Datum.Items) operation.argument();
    }
}
