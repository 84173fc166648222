package dev.quorate.prover.logic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import org.junit.jupiter.api.Test;

class StructureTest {
    private final Structure structure = new Structure();

    @Test
    void theSubsetsOfSeventeenValuesAreNotListed() {
        Sort sets = Sort.opaque().sets();
        structure.populate(sets, 17);
        assertThrows(Structure.TooLarge.class, () -> structure.range(sets));
    }

    @Test
    void anEvaluationEndsAtTheLimitOfItsWork() {
        structure.limit(1);
        assertEquals(Term.TRUE, structure.evaluate(Term.TRUE, Map.of()));
        assertThrows(Structure.TooLarge.class, () -> structure.evaluate(Term.TRUE, Map.of()));
    }
}
