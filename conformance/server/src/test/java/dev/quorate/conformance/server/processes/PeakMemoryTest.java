package dev.quorate.conformance.server.processes;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.testing.Await;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class PeakMemoryTest {
    @Test
    @EnabledOnOs(OS.LINUX)
    void aRestartDoesNotHideTheMemoryOfAKilledProcess(@TempDir Path folder) {
        try (ChildProcess server = new ChildProcess("server 1", List.of("cat"), folder.resolve("1.log"))) {
            server.startAs(_ -> List.of("sh", "-c", "large=$(printf %8000000s); read line"));
            Await.until("it has grown", () -> server.peakMemory() > 8_000_000);
            server.kill();
            server.start();
            assertTrue(server.peakMemory() > 8_000_000);
        }
    }
}
