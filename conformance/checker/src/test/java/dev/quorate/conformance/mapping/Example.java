package dev.quorate.conformance.mapping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.tlc.TlcOptions;
import dev.quorate.conformance.validation.Validation;
import dev.quorate.conformance.value.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A spec with the constants {@code a}, {@code b} and {@code Client == {a, b}}, its mapping, and logs for it. */
final class Example {
    private final Path folder;
    private final Path mapping;
    private final List<Expected> expected = new ArrayList<>();
    private int logs;

    private record Expected(Path log, Status status, String text) {}

    Example(Path folder, String definitions, String rules) throws IOException {
        this.folder = folder;
        Files.writeString(
                folder.resolve("Example.tla"),
                "---- MODULE Example ----\nEXTENDS Integers, Sequences, FiniteSets\nCONSTANTS a, b, Client\n"
                        + definitions + "====\n");
        Files.writeString(
                folder.resolve("Example.cfg"), "INIT Init\nNEXT Next\nCONSTANTS a = a\nb = b\nClient = {a, b}\n");
        mapping = Files.writeString(folder.resolve("example.yaml"), "spec: Example.tla\n" + rules);
    }

    /** Writes a log. A semicolon ends a line, and an apostrophe stands for a quotation mark. */
    Path log(String lines) throws IOException {
        logs++;
        return Files.writeString(
                folder.resolve(logs + ".log"), lines.replaceAll("; ?", "\n").replace('\'', '"'));
    }

    Example accepts(String... logs) throws IOException {
        return expect(Status.OK, "", logs);
    }

    Example rejects(String... logs) throws IOException {
        return expect(Status.FAILED, "no behaviour of the spec explains", logs);
    }

    Example expect(Status status, String text, String... logs) throws IOException {
        for (String lines : logs) {
            expected.add(new Expected(log(lines), status, text));
        }
        return this;
    }

    /** Checks all logs in one go, because reading the spec takes most of the time. */
    LogCheck verify() throws IOException {
        LogCheck found = check(expected.stream().map(Expected::log).toList(), TlcOptions.DEFAULT);
        for (int i = 0; i < expected.size(); i++) {
            Validation run = found.runs().get(i);
            String story = String.join("\n", run.story()).replaceAll("\n +", " ");
            String report = Files.readString(expected.get(i).log) + "\n" + story;
            assertEquals(expected.get(i).status, run.status(), report);
            assertTrue(story.contains(expected.get(i).text), report);
        }
        return found;
    }

    /** Expects status 2, and a message with these texts. */
    void refuses(String lines, String... texts) throws IOException {
        Path log = log(lines);
        String message = assertThrows(BadInputException.class, () -> check(List.of(log), TlcOptions.DEFAULT))
                .getMessage();
        for (String text : texts) {
            assertTrue(message.contains(text), () -> "expected \"" + text + "\" in: " + message);
        }
        assertTrue(!message.contains("Exception"), message);
    }

    LogCheck check(List<Path> files, TlcOptions options) {
        return LogCheck.of(mapping, files, List.of(), false, options, line -> {});
    }
}
