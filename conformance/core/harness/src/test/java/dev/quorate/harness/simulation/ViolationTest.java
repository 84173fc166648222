package dev.quorate.harness.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ViolationTest {
    @Test
    void aViolationByOneEventNamesThePropertyAndTheEvent() {
        Violation violation = new Violation("Durability", "an entry is lost", "n1 restarts");
        assertEquals("Durability", violation.property());
        assertEquals(
                List.of("violated Durability: an entry is lost", "event n1 restarts"),
                violation
                        .getMessage()
                        .lines()
                        .map(line -> line.strip().replaceAll(" +", " "))
                        .toList());
    }
}
