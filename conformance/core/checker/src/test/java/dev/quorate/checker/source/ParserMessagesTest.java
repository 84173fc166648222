package dev.quorate.checker.source;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how errors in a spec are shown. The lines are those that TLC 1.7.3 prints. */
class ParserMessagesTest {
    @Test
    void aSyntaxErrorHasItsPlace() {
        assertShown(
                "Clock.tla:6:41: Parse Error: Encountered \"Beginning of definition\" at line 6, column 41 and token"
                        + " \"ELSE\"",
                """
                Parsing file /home/me/specs/Clock.tla
                ***Parse Error***
                Encountered "Beginning of definition" at line 6, column 41 and token "ELSE"
                Residual stack trace follows:
                ExtendableExpr starting at line 6, column 41.
                Fatal errors while parsing TLA+ spec in file Clock
                """);
    }

    @Test
    void anUnknownNameHasItsPlace() {
        assertShown("Clock.tla:5:19: Unknown operator: `Minutes'.", """
                Parsing file /home/me/specs/Clock.tla
                Parsing file /tmp/Naturals.tla
                Semantic processing of module Naturals
                Semantic errors:
                *** Errors: 1
                line 5, col 19 to line 5, col 25 of module Clock
                Unknown operator: `Minutes'.
                """);
    }

    @Test
    void aMissingModuleIsNamedWithItsLibrary() {
        assertShown(
                "Clock.tla: cannot find the module SequencesExt; get github.com/tlaplus/CommunityModules, and"
                        + " add  --library CommunityModules/modules",
                "Cannot find source file for module SequencesExt imported in module Clock.");
        assertShown(
                "Clock.tla: cannot find the module Hours; put Hours.tla beside the spec, or name its folder or jar with --library",
                "Cannot find source file for module Hours imported in module Clock.");
    }

    @Test
    void aCharacterThatTlcCannotReadComesWithAHint() {
        assertShown(
                "Clock.tla:7: TLC cannot read the character U+231A here. Write it in ASCII; an invisible one may be a pasted space",
                "Parsing file /specs/Clock.tla\nLexical error at line 7, column 8.  Encountered: \"\\u231a\" (8986), after");
    }

    private static void assertShown(String message, String printed) {
        assertEquals(List.of(message), ParserMessages.of(printed.lines().toList()));
    }
}
