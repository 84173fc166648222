package dev.quorate.checker.model;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The expected result of a model. Any other result fails the check, including a smaller number of states.
 *
 * @param violates the property that must be violated; empty if no property may be
 * @param extent how much the search is known to cover, if nothing is violated
 * @param distinct the exact number of distinct states
 * @param length the exact number of states of the shortest counterexample
 * @param depth the exact depth of the search, which only a search with one worker determines
 * @param unreached the exact list of the code's actions and messages that this model cannot reach, because it is too
 *     small
 */
public record Expectation(
        Optional<String> violates,
        Extent extent,
        OptionalLong distinct,
        OptionalLong length,
        OptionalLong depth,
        List<String> unreached) {
    /** No violation, with any number of states. */
    public static final Expectation VERIFIED = of(Extent.VERIFIED);

    private static final long QUICK_STATES = 32_000;

    /** The words after {@code @expect}, for a search without a violation. */
    public enum Extent {
        /** Everything was checked. */
        VERIFIED,
        /** The search is only a sample. */
        TESTED,
        /** A search that ends may leave unchecked something that the model asks for. */
        UNDECIDED
    }

    public Expectation {
        unreached = List.copyOf(unreached);
    }

    /** No violation, with any number of states. */
    public static Expectation of(Extent extent) {
        OptionalLong any = OptionalLong.empty();
        return new Expectation(Optional.empty(), extent, any, any, any, List.of());
    }

    /** Whether so few states are expected that starting TLC takes longer than the search. */
    public boolean isQuick() {
        return distinct.orElse(Long.MAX_VALUE) <= QUICK_STATES;
    }

    @Override
    public String toString() {
        return violates.map(property -> "violates " + property)
                .orElse(extent.name().toLowerCase(Locale.ROOT));
    }
}
