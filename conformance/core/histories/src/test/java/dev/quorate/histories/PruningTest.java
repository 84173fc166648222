package dev.quorate.histories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Without its pruning rules, the search gives the same verdicts but takes exponential time. Each history here ends with
 * a wrong read, so the search has to try every order that it cannot rule out.
 */
class PruningTest {
    private static final int CLIENTS = 10;
    private static final Datum NIL = Datum.nil();

    private final History.Builder history = new History.Builder("h");

    @Test
    void writesThatNobodyReadsArePlacedTogether() {
        call("write", client -> client);
        IntStream.range(0, CLIENTS).forEach(client -> history.ok(client, client));
        assertConfigurations(1 + CLIENTS, -1);
    }

    @Test
    void aPendingComparisonIsPlacedOnlyIfItsResultIsNeeded() {
        call("cas", client -> List.of(NIL, client));
        assertConfigurations(1, -1);
    }

    @Test
    void aPendingAppendIsPlacedOnlyIfSomeReadBeginsWithItsResult() {
        IntStream.range(0, CLIENTS).forEach(client -> history.invoke(client, "append", "x", "a" + client));
        assertConfigurations(
                1, history.invoke(CLIENTS, "get", "x", NIL).ok(CLIENTS, "b").build());
    }

    private void call(String function, IntFunction<Object> argument) {
        IntStream.range(0, CLIENTS).forEach(client -> history.invoke(client, function, argument.apply(client)));
    }

    private void assertConfigurations(int atMost, Object result) {
        assertConfigurations(
                atMost, history.invoke(CLIENTS, "read", NIL).ok(CLIENTS, result).build());
    }

    private static void assertConfigurations(int atMost, History whole) {
        ObjectReport report =
                Checker.of(Objects.modelFor(whole)).check(whole).objects().get(0);
        assertEquals(Verdict.NO, report.verdict());
        assertTrue(report.configurations() <= atMost, report.configurations() + " configurations");
    }
}
