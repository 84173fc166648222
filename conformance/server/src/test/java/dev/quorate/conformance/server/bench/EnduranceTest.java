package dev.quorate.conformance.server.bench;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.server.processes.Processes;
import dev.quorate.conformance.server.processes.QuorateProgram;
import dev.quorate.conformance.server.processes.ServerProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class EnduranceTest {
    /** Keeps the data of the first start, and goes back to them at every later one. */
    private static final String FORGET = """
            [ -d "$0.old" ] || cp -R "$0" "$0.old"
            rm -r "$0" && cp -R "$0.old" "$0" && exec "$@"
            """;

    @Test
    void aWriteThatIsGoneAfterTheRecoveryIsLost(@TempDir Path folder) throws IOException {
        QuorateProgram quorate = QuorateProgram.of("raft", "--etcd");
        try (Processes servers = Processes.start(quorate, 1, folder)) {
            servers.killAll();
            ServerProgram forgetful = (server, ports) -> Stream.concat(
                            Stream.of("sh", "-c", FORGET, server.data().toString()),
                            quorate.command(server, ports).stream())
                    .toList();
            try (Processes again = new Processes(forgetful, servers.servers())) {
                again.startAll();
                servers.awaitService();

                String message = assertThrows(Endurance.LostWriteException.class, () -> Endurance.recoverAll(again))
                        .getMessage();

                assertTrue(message.endsWith("should be \"last\", but is missing"), message);
            }
        }
    }
}
