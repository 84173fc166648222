package dev.quorate.conformance.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.server.cli.ServerCommands;
import dev.quorate.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the procedures of {@code docs/operations.md} and the systemd unit as an operator would, with real processes. */
@Tag("long")
@Timeout(600)
class OperationsTest {
    private static final Path SERVER = Repository.ROOT.resolve("impl/server");
    private static final String INDENT = "    ";

    @TempDir
    private Path folder;

    /** In place of the launcher, which would build the program first. */
    @BeforeEach
    void writeLauncher() throws IOException {
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        executable(
                "quorate",
                "exec '" + java + "' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '" + classPath + "' "
                        + ServerCommands.class.getName() + " \"$@\"");
    }

    private void executable(String name, String command) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + command + "\n");
        assertTrue(file.toFile().setExecutable(true));
    }

    /** Runs a script. Ends the processes that it has left, and returns what it printed. */
    private String run(String script) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        Process bash = new ProcessBuilder(
                        "bash", "-eu", "-c", "trap 'kill $(jobs -p) 2> /dev/null || true' EXIT\n" + script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(bash.waitFor(9, TimeUnit.MINUTES), () -> "still running:\n" + read(output));
            assertEquals(0, bash.exitValue(), () -> read(output));
            return read(output);
        } finally {
            bash.descendants().forEach(ProcessHandle::destroyForcibly);
            bash.destroyForcibly();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Replaces the ports 7101 to 7104 by some that are free. */
    private static String withFreePorts(String script) throws IOException {
        List<Integer> ports = Ports.free(4);
        return Pattern.compile("710([1-4])")
                .matcher(script)
                .replaceAll(port -> String.valueOf(ports.get(Integer.parseInt(port.group(1)) - 1)));
    }

    @Tag("full")
    @Test
    void theProceduresWork() throws IOException, InterruptedException {
        List<String> page = Files.readAllLines(Repository.ROOT.resolve("docs/operations.md"));
        String commands = page.stream()
                .filter(line -> line.startsWith(INDENT))
                .map(line -> line.substring(INDENT.length()))
                .collect(Collectors.joining("\n"));
        String output = run(withFreePorts(commands));
        assertTrue(output.substring(output.indexOf("restored")).contains("greeting\nhello\n"), output);
        assertTrue(output.endsWith("greeting\nagain\n"), output);
    }

    @Tag("full")
    @Test
    void systemdIsToldWhenTheServerIsReady() throws IOException, InterruptedException {
        String command = Files.readAllLines(SERVER.resolve("quorate.service")).stream()
                .filter(line -> line.startsWith("ExecStart="))
                .findFirst()
                .orElseThrow()
                .replace("ExecStart=/opt/quorate/", "./")
                .replace("/var/lib/quorate", folder.toString())
                .replaceAll("--http \\d+", "--log warn");
        executable("systemd-notify", "echo \"$@\" > notice");
        String output = run(withFreePorts("export PATH=.:$PATH NOTIFY_SOCKET=/none\n"
                + "ID=1 CLUSTER=1=127.0.0.1:7101 BIND=127.0.0.1\n"
                + command + " & server=$!\n"
                + "until test -s notice; do sleep 0.1; done\n"
                + "cat notice\n"
                + "kill $server; wait $server || echo ended with $?"));
        assertTrue(output.contains("\n--ready\n") && output.endsWith("ended with 143\n"), output);
    }
}
