package dev.quorate.conformance.server.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.server.storage.DiskFullException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ProcessesTest {
    @Test
    void anErrorInALogIsAProblemUnlessTheDiskWasFull(@TempDir Path folder) throws IOException {
        try (Processes servers =
                new Processes(QuorateProgram.of("raft", "--etcd"), LocalServer.onFreePorts(2, folder))) {
            Files.writeString(servers.server(0).file("log"), "ERROR " + DiskFullException.PREFIX + "log\n");
            Files.writeString(servers.server(1).file("log"), "INFO starting\nERROR lost\n");
            assertEquals(List.of("server 2 printed an error: ERROR lost"), Health.problems(servers, 0));
        }
    }

    @Tag("full")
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
