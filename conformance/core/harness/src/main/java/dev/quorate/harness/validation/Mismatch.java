package dev.quorate.harness.validation;

import dev.quorate.checker.verdict.Failure;
import dev.quorate.harness.evaluation.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An event that the spec does not allow in a state.
 *
 * @param outcomes for each outcome that the spec allows, its differences from the log; empty if it does not allow the
 *     event at all
 */
record Mismatch(TracedLog.Line event, State before, List<List<String>> outcomes) {
    /** With several states and outcomes, the closest one is the most likely to be meant. */
    int distance() {
        return outcomes.stream().mapToInt(List::size).min().orElse(Integer.MAX_VALUE);
    }

    /**
     * Describes it for the user.
     *
     * @param states the number of states that were possible before the event
     */
    List<String> describe(int states) {
        Failure failure = Failure.of("no behaviour of the spec explains this line of the log");
        event.describe(before, failure);
        List<String> why = new ArrayList<>();
        if (states > 1) {
            why.add("the lines before leave %,d states possible; this one comes closest".formatted(states));
        }
        if (outcomes.isEmpty()) {
            why.add(event.obstacle(before).orElse(Validation.DISABLED));
        } else if (outcomes.size() > 1) {
            why.add("the spec allows this event here, but with %d other outcomes; this is the closest"
                    .formatted(outcomes.size()));
        } else {
            why.add("the spec allows this event here, but with another outcome");
        }
        return failure.because(why)
                .differs(outcomes.stream()
                        .min(Comparator.comparingInt(List::size))
                        .orElse(List.of()))
                .trace(event.place().toString())
                .lines();
    }

    /** Whether the spec itself allows no such event here. */
    boolean isDisabled() {
        return outcomes.isEmpty() && event.obstacle(before).isEmpty();
    }
}
