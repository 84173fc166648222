package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** The exit status and the output of a {@code quorate} command that was run in this JVM. */
public record Run(int status, String text) {

    /** Runs a command as the launcher would. */
    public static Run of(String... arguments) {
        return of(Quorate::run, arguments);
    }

    /** The same for another command line. */
    public static Run of(ToIntFunction<String[]> program, String... arguments) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        System.setProperty("quorate.home", Repository.ROOT.toString());
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (PrintStream captured = new PrintStream(text, true, StandardCharsets.UTF_8)) {
            System.setOut(captured);
            System.setErr(captured);
            int status = program.applyAsInt(arguments);
            return new Run(status, text.toString(StandardCharsets.UTF_8));
        } finally {
            System.clearProperty("quorate.home");
            System.setOut(out);
            System.setErr(err);
        }
    }

    /** Prepares a JVM with the class path of this one, for a program that exits, reads variables, or does not end. */
    public static ProcessBuilder inNewJvm(Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dquorate.home=" + Repository.ROOT.toAbsolutePath(),
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                main.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectErrorStream(true);
    }

    /** Runs a process to its end. */
    public static Run of(ProcessBuilder program) throws IOException {
        Process process = program.start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(process.onExit().join().exitValue(), text);
    }

    public void assertEnds(int expected, String... messages) {
        assertAll(
                () -> assertEquals(expected, status, text),
                () -> Stream.of(messages)
                        .forEach(message ->
                                assertTrue(text.contains(message), () -> "expected \"" + message + "\" in: " + text)),
                () -> assertFalse(text.contains("\tat "), () -> "expected no stack trace: " + text),
                this::assertReadable);
    }

    /** Every command prints a failure in the same form, which fits on a screen. Only paths may be longer. */
    private void assertReadable() {
        int length = 0;
        for (String line : text.lines().toList()) {
            String label = line.strip().split(" {2}", 2)[0];
            length = label.equals("violated") ? 1 : length == 0 ? 0 : length + 1;
            assertTrue(length <= 25, () -> "expected a failure of at most 25 lines: " + text);
            assertTrue(length == 0 || line.length() <= 120 || label.matches("repeat|trace"), line);
            length = label.equals("trace") ? 0 : length;
        }
    }
}
