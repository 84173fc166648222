package dev.quorate.toolkit.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.toolkit.Quorate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a user reads who begins. Each message says what to write. */
@SuppressWarnings({"unused", "SameNameButDifferent"}) // The check looks for these methods and records by name.
class BadInputTest {
    private static final String SPEC = """
            ---- MODULE Shelf ----
            CONSTANTS Book, None
            VARIABLES owner, last
            Init == owner = [b \\in Book |-> None] /\\ last = {}
            Borrow(book, by) == owner[book] = None /\\ owner' = [owner EXCEPT ![book] = by] /\\ last' = {[book |-> book]}
            Return(book) == owner[book] /= None /\\ owner' = [owner EXCEPT ![book] = None] /\\ UNCHANGED last
            Next == \\E book \\in Book : Return(book) \\/ \\E by \\in {"ann", "bob"} : Borrow(book, by)
            Spec == Init /\\ [][Next]_<<owner, last>>
            ====
            """;

    @TempDir
    private Path folder;

    @Test
    void aSpecWithoutAModelNeedsOne() throws IOException {
        Path spec = Files.writeString(folder.resolve("Shelf.tla"), SPEC);
        assertSays(
                spec + " has no model. Write the file Shelf.cfg:\n\n"
                        + "    SPECIFICATION Spec\n"
                        + "    CONSTANT Book = {a, b}    \\* or another value\n"
                        + "    CONSTANT None = {a, b}    \\* or another value\n",
                () -> Quorate.spec(spec).isFollowedBy(Object::new));
        assertSays(
                folder.resolve("Big.cfg") + ": no such file",
                () -> Quorate.spec(spec).model("Big.cfg").isFollowedBy(Object::new));
    }

    @Test
    void aClassWithoutStateNeedsOne() {
        assertSays("""
                Object has no method state() that returns a record; for example:

                    record State(Map<String, String> owner, Set<String> last) {}

                    State state() {
                        return new State(owner, last);
                    }""", () -> shelf().isFollowedBy(Object::new));
    }

    private static class Shelf {
        record State(Map<String, String> owner) {}

        State state() {
            return new State(Map.of("tla", "None", "java", "None"));
        }

        void borow(String book, String by) {}
    }

    @Test
    void missingMethodsAreReadyToCopy() {
        assertSays("""
                Shelf has no method for 2 actions of Shelf.tla. Add:

                    void Borrow(String book, String by) {}  // instead of borow(String, String)
                    void Return(String book) {}
                """, () -> shelf().isFollowedBy(Shelf::new));
    }

    @Test
    void stepsNeedNames() throws IOException {
        class Clock {
            record State(int hour) {}

            State state() {
                return new State(0);
            }
        }
        Files.writeString(folder.resolve("Clock.cfg"), "INIT Init\nNEXT Next\n");
        Path spec = Files.writeString(folder.resolve("Clock.tla"), """
                ---- MODULE Clock ----
                EXTENDS Naturals
                VARIABLE hour
                Init == hour = 0
                Next == hour' = (hour + 1) % 12
                ====
                """);
        assertSays("""
                Clock has no method for the action Next of Clock.tla. Add:

                    void Next() {}  // better: name each part of Next in the spec, as in Increase == x' = x + 1
                """, () -> Quorate.spec(spec).isFollowedBy(Clock::new));
    }

    @Test
    void aStateMustHaveVariablesOfTheSpec() {
        class Wrong {
            record State(String owners) {}

            State state() {
                return new State("");
            }
        }
        assertSays(
                "State.owners is not a variable of Shelf.tla, which has owner, last",
                () -> shelf().isFollowedBy(Wrong::new));
    }

    @Test
    void typesMustFit() {
        class Wrong {
            record State(Set<String> owner) {}

            State state() {
                return new State(Set.of());
            }

            void borrow(String book, String by) {}

            void Return(String book) {}
        }
        assertSays(
                "the variable owner of Shelf.tla does not fit the Java type Set<String>. State.owner: expected a set,"
                        + " found (java :> None @@ tla :> None). A type that fits: Map<String, String>",
                () -> shelf().isFollowedBy(Wrong::new));
        class WrongParameter extends Shelf {
            void borrow(int book, String by) {}

            void Return(String book) {}
        }
        assertSays(
                "WrongParameter.borrow(book) has the Java type int, which does not fit Borrow(tla, ann)."
                        + " WrongParameter.borrow(book): expected a 32-bit integer, found tla."
                        + " A type that fits: String",
                () -> shelf().isFollowedBy(WrongParameter::new));
    }

    @Test
    void aRecordDoesNotFitAnInteger() {
        class Wrong {
            record State(Integer x) {}

            State state() {
                return new State(0);
            }

            void next() {}
        }
        Spec spec = SmallSpecs.spec(folder, "VARIABLE x\nInit == x = [a |-> 0]\nNext == x' = [a |-> 1]\n");
        SmallSpecs.assertHas(
                "does not fit the Java type Integer",
                assertThrows(BadInputException.class, () -> spec.isFollowedBy(Wrong::new)));
    }

    @Test
    void constantsMustBeThoseOfTheSpec() {
        record Constants(Set<String> Books) {}
        class Wrong extends Shelf {
            Wrong(Constants constants) {}
        }
        assertSays(
                "the constructor takes Constants; write a record whose components are constants of the spec: Book, None",
                () -> shelf().isFollowedBy((Constants constants) -> new Wrong(constants)));
    }

    private Spec shelf() {
        try {
            Files.writeString(
                    folder.resolve("Shelf.cfg"), "SPECIFICATION Spec\nCONSTANTS Book = {tla, java}\nNone = None\n");
            return Quorate.spec(Files.writeString(folder.resolve("Shelf.tla"), SPEC));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void assertSays(String message, Runnable check) {
        assertEquals(message, assertThrows(BadInputException.class, check::run).getMessage());
    }
}
