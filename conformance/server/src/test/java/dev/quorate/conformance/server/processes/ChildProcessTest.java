package dev.quorate.conformance.server.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildProcessTest {
    @Test
    void aByteThatIsNotUtf8HidesNoError(@TempDir Path folder) throws IOException {
        Path log = Files.writeString(folder.resolve("1.log"), "caf\u00e9\nERROR\n", StandardCharsets.ISO_8859_1);
        assertEquals("ERROR", new ChildProcess("server 1", List.of(), log).lastLine());
    }
}
