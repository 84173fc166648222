package dev.quorate.toolkit.driver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.toolkit.Quorate;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Helps the tests that write a small spec and expect a failure. */
final class SmallSpecs {
    private SmallSpecs() {}

    /** A spec with the definitions {@code Init} and {@code Next}. */
    static Spec spec(Path folder, String text) {
        try {
            Files.writeString(folder.resolve("Small.cfg"), "INIT Init\nNEXT Next\n");
            String module = "---- MODULE Small ----\nEXTENDS Naturals\n" + text + "====\n";
            return Quorate.spec(Files.writeString(folder.resolve("Small.tla"), module));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The message with which the code fails, on one line. */
    static String failure(Spec spec, Supplier<?> code) {
        return assertThrows(ConformanceError.class, () -> spec.isFollowedBy(code))
                .getMessage()
                .replaceAll("\\s+", " ");
    }

    /** What is printed if the code passes. */
    static String printed(Spec spec, Supplier<?> code) {
        PrintStream out = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, UTF_8));
        try {
            spec.isFollowedBy(code);
        } finally {
            System.setOut(out);
        }
        return printed.toString(UTF_8);
    }

    static void assertHas(String part, Object whole) {
        assertTrue(whole.toString().contains(part), whole::toString);
    }
}
