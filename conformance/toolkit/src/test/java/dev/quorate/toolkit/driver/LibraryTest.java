package dev.quorate.toolkit.driver;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.toolkit.Quorate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the toolkit finds the modules of a spec as {@code quorate check} does. */
class LibraryTest {
    @TempDir
    private Path folder;

    static final class Dial {
        record State(int n) {}

        private int n;

        void turn() {
            n = (n + 1) % 3;
        }

        State state() {
            return new State(n);
        }
    }

    @Test
    void modulesComeFromTheGivenLibraryAndThenFromThatOfTheProject() throws IOException {
        Path three = scale(3);
        scale(4);
        Files.writeString(folder.resolve("Dial.cfg"), "INIT Init NEXT Next");
        Spec spec = Quorate.spec(Files.writeString(folder.resolve("Dial.tla"), """
                ---- MODULE Dial ----
                EXTENDS Naturals, Scale
                VARIABLE n
                Init == n = 0
                Turn == n' = (n + 1) % Marks
                Next == Turn
                ====
                """));
        assertRefused("cannot find the module Scale", spec);
        Files.writeString(folder.resolve("quorate.yaml"), "library: [scale4]");
        assertThrows(ConformanceError.class, () -> spec.isFollowedBy(Dial::new));
        spec.library(three.toString()).isFollowedBy(Dial::new);
        Files.writeString(folder.resolve("quorate.yaml"), "properties: {dial.unset: 1}");
        assertRefused("-Ddial.unset=1", spec.library(three.toString()));
    }

    private Path scale(int marks) throws IOException {
        Path library = Files.createDirectory(folder.resolve("scale" + marks));
        Files.writeString(library.resolve("Scale.tla"), "---- MODULE Scale ----\nMarks == " + marks + "\n====\n");
        return library;
    }

    private static void assertRefused(String words, Spec spec) {
        String message = assertThrows(BadInputException.class, () -> spec.isFollowedBy(Dial::new))
                .getMessage();
        assertTrue(message.contains(words), message);
    }
}
