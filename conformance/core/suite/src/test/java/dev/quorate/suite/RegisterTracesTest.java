package dev.quorate.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.Repository;
import dev.quorate.checker.trace.Itf;
import dev.quorate.histories.Verdict;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the clients see in the traces of registers. */
class RegisterTracesTest {
    @ParameterizedTest
    @CsvSource({
        "abd/no-write-back-atomic, NO",
        "abd/behind, YES",
        "majority-register/stale-read, NO",
        "majority-register/atomic, NO",
        "majority-register/new-old-new, NO",
        // The nodes hold different values, but no client has got an answer.
        "majority-register/diverged, UNKNOWN"
    })
    void theHistoryIsLinearizable(String model, Verdict verdict) {
        assertEquals(verdict, TraceHistory.verdict(Itf.read(Repository.TRACES.fileOf(Repository.model(model)))));
    }
}
