package dev.quorate.checker.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class SimilarTest {
    @Test
    void aSingleLetterResemblesOnlyItself() {
        assertEquals("", Similar.to("M", List.of("0", "x")));
        assertEquals(" (did you mean \"m\"?)", Similar.to("M", List.of("0", "m")));
    }
}
