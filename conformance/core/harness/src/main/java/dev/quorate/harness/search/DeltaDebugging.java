package dev.quorate.harness.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Shrinks a failure by leaving out ever smaller runs of its events (Zeller and Hildebrandt, "Simplifying and Isolating
 * Failure-Inducing Input", 2002).
 */
public final class DeltaDebugging {
    private DeltaDebugging() {}

    /**
     * Returns a failure from which no single event can be left out, or the shortest one found in time.
     *
     * @param events the events that lead to a failure
     * @param attempt the failure that some events lead to, if it is the same kind
     */
    public static <F, E> F shrink(
            F failure,
            Function<F, List<E>> events,
            Function<List<E>, Optional<F>> attempt,
            BooleanSupplier isOverTime) {
        F shortest = failure;
        List<E> needed = events.apply(failure);
        for (int before = Integer.MAX_VALUE; needed.size() < before; ) {
            before = needed.size();
            for (int size = Math.max(1, before / 2); size > 0; size = size * 2 / 3) {
                // From the end, because earlier events do not depend on later ones. Runs overlap by half.
                for (int to = needed.size(); to > 0 && !isOverTime.getAsBoolean(); to -= Math.max(1, size / 2)) {
                    List<E> fewer = new ArrayList<>(needed);
                    fewer.subList(Math.max(0, to - size), to).clear();
                    int length = needed.size();
                    Optional<F> shorter = attempt.apply(fewer)
                            .filter(found -> events.apply(found).size() < length);
                    if (shorter.isPresent()) {
                        shortest = shorter.get();
                        needed = events.apply(shortest);
                        to = Math.min(to, needed.size() + Math.max(1, size / 2));
                    }
                }
            }
        }
        return shortest;
    }
}
