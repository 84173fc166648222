package dev.quorate.histories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checker needs these proofs only when a search takes long, which is rare in small tests. */
class CutTest {
    /** The number of returns for which a few operations prove a violation. */
    private static <S> int violations(ObjectModel<S> model, RandomHistory.Fault fault, int seed) {
        History history = RandomHistory.of(model.name(), 60, 8, fault, seed).make();
        Timeline<S> timeline = Timeline.of(history, model, history.operations());
        Budget budget = new Budget(new SearchLimits(Duration.ofMinutes(1), 2000));
        int proved = 0;
        for (int at = 0; at < timeline.events(); at++) {
            boolean isReturn = timeline.event(at) < 0;
            if (isReturn && Cut.isWrong(history, timeline, at, budget)) {
                proved++;
            }
        }
        assertFalse(budget.isSpent(), "each proof gives back its configurations");
        return proved;
    }

    @ParameterizedTest
    @ValueSource(strings = {"register", "cas-register"})
    void aPartOfACorrectHistoryIsNeverWrong(String model) {
        for (int seed = 0; seed < 30; seed++) {
            assertEquals(
                    0, violations(Models.named(model).orElseThrow(), RandomHistory.Fault.NONE, seed), "seed " + seed);
        }
    }

    @Test
    void aCorrectHistoryIsNotWrongHoweverLongItIs() {
        History history = RandomHistory.of("register", 1500, 4, RandomHistory.Fault.NONE, 1)
                .make();
        ObjectModel<?> model = Models.named("register").orElseThrow();
        assertFalse(isWrongAtItsEnd(history, model, SearchLimits.standard()));
        assertFalse(isWrongAtItsEnd(history, model, new SearchLimits(Duration.ZERO, 0)), "a search without time");
    }

    private static <S> boolean isWrongAtItsEnd(History history, ObjectModel<S> model, SearchLimits limits) {
        Timeline<S> timeline = Timeline.of(history, model, history.operations());
        int last = timeline.events() - 1;
        while (timeline.event(last) >= 0) {
            last--;
        }
        return Cut.isWrong(history, timeline, last, new Budget(limits));
    }

    @ParameterizedTest
    @ValueSource(strings = {"register", "cas-register"})
    void staleReadsAreProvedByWhatHappenedJustBefore(String model) {
        int proved = 0;
        for (int seed = 0; seed < 20; seed++) {
            proved += violations(Models.named(model).orElseThrow(), RandomHistory.Fault.STALE_READ, seed) > 0 ? 1 : 0;
        }
        assertTrue(proved >= 5, "proved in " + proved + " of 20 histories");
    }

    @Test
    void aViolationInTheMiddleIsProved() {
        History.Builder builder = new History.Builder("h");
        builder.invoke(0, "write", 1).ok(0, 1).invoke(0, "write", 2).ok(0, 2);
        builder.invoke(1, "read", Datum.nil()).ok(1, 1);
        for (int i = 0; i < 2000; i++) {
            builder.invoke(0, "write", i).ok(0, i);
        }
        History history = builder.build();
        Timeline<Datum> timeline = Timeline.of(history, new RegisterModel(false, Datum.nil()), history.operations());
        assertTrue(Cut.isWrong(history, timeline, 5, new Budget(SearchLimits.standard())));
    }
}
