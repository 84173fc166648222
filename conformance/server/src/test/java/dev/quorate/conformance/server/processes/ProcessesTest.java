package dev.quorate.conformance.server.processes;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ProcessesTest {
    @Test
    void aWaitInVainTellsWhatEachServerDoes(@TempDir Path folder) throws IOException {
        try (Processes servers =
                new Processes(QuorateProgram.of("raft", "--etcd"), LocalServer.onFreePorts(1, folder))) {
            Files.writeString(servers.server(0).file("log"), "starting\n");
            String message = assertThrows(
                            UncheckedIOException.class, () -> servers.await("it rains", Duration.ZERO, () -> false))
                    .getMessage();
            assertTrue(message.endsWith("until it rains\nserver 1: does not answer; its last line: starting"), message);
        }
    }
}
