package dev.quorate.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.server.UsageException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the commands read their options. */
class ClusterInputsTest {
    @Test
    void aTimeoutHasAUnit() {
        assertEquals(Duration.ofSeconds(90), ClusterInputs.timeout("90s"));
        assertEquals(Duration.ofMinutes(10), ClusterInputs.timeout("10m"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0s", "-5s", "90", "soon", "9999999h"})
    void anInvalidTimeoutIsAUsageError(String text) {
        assertThrows(UsageException.class, () -> ClusterInputs.timeout(text));
    }
}
