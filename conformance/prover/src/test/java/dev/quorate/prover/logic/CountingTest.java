package dev.quorate.prover.logic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.prover.NeedsSolver;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;

@NeedsSolver
class CountingTest {
    @Test
    void theAxiomsHoldForAllSetsOfFourValues() {
        Sort sets = Sort.opaque().sets();
        Structure structure = new Structure();
        structure.populate(sets, 4);
        assertEquals(
                Collections.nCopies(6, Term.TRUE),
                Counting.axioms(sets).stream()
                        .map(each -> structure.evaluate(each, Map.of()))
                        .toList());
    }
}
