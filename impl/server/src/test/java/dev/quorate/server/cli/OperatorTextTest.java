package dev.quorate.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.quorate.server.net.Tls;
import dev.quorate.server.peers.TestAuthority;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that an operator writes, and what the commands print. */
class OperatorTextTest {
    private static final String MARK = "\uFEFF";

    @TempDir
    private Path folder;

    @Test
    void memoryInAFileOfOptionsIsRefused() throws IOException {
        assertEquals("--memory has no effect in an @file; move it to the command line", refusalOfServe("--memory 1g"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--protocol none", "# our options\n--protocol none"})
    void aFileOfOptionsMayBeginWithAByteOrderMark(String options) throws IOException {
        assertEquals(refusalOfServe(options), refusalOfServe(MARK + options));
    }

    private String refusalOfServe(String options) throws IOException {
        Path file = Files.writeString(folder.resolve("options"), options);
        StringWriter errors = new StringWriter();
        assertEquals(
                2,
                ServerCommands.all().getFirst().setErr(new PrintWriter(errors)).execute("@" + file));
        return errors.toString().strip();
    }

    @Test
    void certificatesAndKeysMayBeginWithAByteOrderMark() throws Exception {
        new TestAuthority(folder).issue("1", TestAuthority.Purpose.NODE);
        Tls files = new Tls(
                TestAuthority.certificate(folder, "ca"),
                TestAuthority.certificate(folder, "1"),
                TestAuthority.key(folder, "1"));
        for (Path file : List.of(files.authority(), files.certificate(), files.key())) {
            Files.writeString(file, MARK + Files.readString(file));
        }
        assertTrue(Tls.load(Optional.of(files)).isPresent());
    }

    @Test
    void controlCharactersReachAPipeButNoTerminal() {
        assertEquals("a\u001b[2J\n\tb\r\nc\n", printed(false));
        assertEquals("a?[2J\n\tb?\nc\n", printed(true));
    }

    private static String printed(boolean isTerminal) {
        KeyValue.Builder entry = KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("a\u001b[2J"))
                .setValue(ByteString.copyFromUtf8("\tb\r\nc"));
        PrintStream out = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, UTF_8));
        System.setProperty("quorate.terminal", String.valueOf(isTerminal));
        try {
            ClientOutput.print(RangeResponse.newBuilder().addKvs(entry).build(), false);
        } finally {
            System.clearProperty("quorate.terminal");
            System.setOut(out);
        }
        return printed.toString(UTF_8);
    }
}
