package dev.quorate.checker.tlc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.checker.isolated.SpecDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A module that was parsed before must look exactly as it does when the parser reads it. */
class SyntaxTreesTest {
    private static final String BODY = """
            EXTENDS Naturals
            VARIABLE x
            (* A comment (* in a comment *) *)
            -. a == a
            a (+) b == IF a \\in {"pear", "fig"} THEN [plum |-> -a] ELSE <<b>>
            Init == x = 0
            Next == /\\ x < 3
                    /\\ x' = x + 1
            THEOREM Init => x = 0
              <+> TRUE
                OBVIOUS
              <*> QED
            """;

    @TempDir
    private Path folder;

    private Path write(String name, String body) throws IOException {
        Files.writeString(folder.resolve("model.cfg"), "INIT Init NEXT Next");
        Path file = folder.resolve(name + ".tla");
        Files.writeString(file, "---- MODULE %s ----\n%s\n====\n".formatted(name, body));
        return Files.setLastModifiedTime(file, FileTime.fromMillis(0));
    }

    /** The copy of TLC that was released last is used next, so all calls use the same one. */
    private static String read(Path module) {
        TlcLoader copy = TlcLoader.borrow();
        try {
            @SuppressWarnings("unchecked")
            var description = (Function<Path, String>) copy.create(SpecDescription.class.getName());
            return description.apply(module);
        } finally {
            copy.release();
        }
    }

    @Test
    void aKnownModuleHasTheSameTreeAndNamesInEachSpec() throws IOException {
        Path root = write("Root", "EXTENDS Fruit\nFirst == {\"fig\", \"plum\"}");
        Path fruit = write("Fruit", BODY);
        String parsed = read(root);
        // Another text takes the place of the known one. Then Fruit is parsed where its names get other numbers.
        read(write("Fruit", BODY + "Other == 1"));
        read(write("Fruit", BODY));
        assertEquals(parsed, read(root));
        assertNotEquals(parsed, read(fruit));
    }

    @Test
    void aChangeThatKeepsSizeAndTimeOfTheFileIsSeen() throws IOException {
        String before = read(write("Changed", BODY));
        assertNotEquals(before, read(write("Changed", BODY.replace("x < 3", "x < 4"))));
    }

    @Test
    void aSyntaxErrorIsFoundEachTimeAndHarmsNoOtherModule() throws IOException {
        Path broken = write("Broken", BODY + "(* (* open");
        assertThrows(RuntimeException.class, () -> read(broken));
        assertThrows(RuntimeException.class, () -> read(broken));
        read(write("Whole", BODY));
    }
}
