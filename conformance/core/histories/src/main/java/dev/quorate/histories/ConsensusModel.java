package dev.quorate.histories;

import java.util.Optional;
import java.util.Set;

/**
 * A consensus object: {@code propose} offers a value and returns the decision. The first proposal wins; every later
 * call returns the same value.
 *
 * <p>Source: M. Herlihy, "Wait-Free Synchronization", ACM TOPLAS 13(1), 1991.
 */
final class ConsensusModel implements ObjectModel<Datum> {
    @Override
    public String name() {
        return "consensus";
    }

    @Override
    public Set<String> functions() {
        return Set.of("propose");
    }

    @Override
    public boolean needsKeys() {
        return false;
    }

    @Override
    public Datum initial() {
        return Datum.nil();
    }

    @Override
    public Effect<Datum> effect(RecordedOperation operation) {
        Datum own = operation.argument();
        if (operation.outcome() != Outcome.OK) {
            return Effect.changes(before -> Optional.of(before.equals(Datum.nil()) ? own : before));
        }
        Datum chosen = operation.result();
        if (chosen.equals(own)) {
            return Effect.changes(before -> chooses(before, own));
        }
        // Nil is the state before the decision, and every proposal returns after it.
        return chosen.equals(Datum.nil()) ? Effect.sees(state -> false) : Effect.sees(chosen);
    }

    private static Optional<Datum> chooses(Datum before, Datum own) {
        return before.equals(Datum.nil()) || before.equals(own) ? Optional.of(own) : Optional.empty();
    }

    @Override
    public String describe(Datum state) {
        return state.equals(Datum.nil()) ? "has chosen nothing" : "has chosen " + state;
    }
}
