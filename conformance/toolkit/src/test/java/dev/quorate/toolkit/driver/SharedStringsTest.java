package dev.quorate.toolkit.driver;

import static dev.quorate.toolkit.driver.SmallSpecs.assertHas;
import static dev.quorate.toolkit.driver.SmallSpecs.failure;
import static dev.quorate.toolkit.driver.SmallSpecs.spec;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings({"unused", "ReferenceEquality"})
class SharedStringsTest {
    private static final String OWNER = """
            VARIABLE owner
            Init == owner = ""
            Take(m) == owner = "" /\\ owner' = m[1]
            Give(m) == owner = m[1] /\\ owner' = ""
            Next == \\E m \\in {<<"alice">>} : Take(m) \\/ Give(m)
            """;

    static final class ComparesReferences {
        record State(String owner) {}

        private String owner = "";

        void take(List<String> message) {
            owner = owner.isEmpty() ? message.getFirst() : owner;
        }

        void give(List<String> message) {
            owner = owner == message.getFirst() ? "" : owner;
        }

        State state() {
            return new State(owner);
        }
    }

    @Test
    void stringsInsideAnArgumentAreNewObjects(@TempDir Path folder) {
        assertHas("give does not do what the spec does", failure(spec(folder, OWNER), ComparesReferences::new));
    }
}
