package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the help, with the commands of all modules. */
class CommandReferenceTest {
    @Test
    void theHelpAndTheReferenceHaveEveryCommand() {
        String help = Run.of().text();
        String reference = CommandReference.text();
        for (String command : Quorate.commandLine(List.of()).getSubcommands().keySet()) {
            assertTrue(help.contains("\n  " + command + " "), command);
            assertTrue(reference.contains("\n## quorate " + command + "\n"), command);
        }
        assertTrue(reference.contains("### quorate admin snapshot save"), reference);
    }

    @ParameterizedTest
    @CsvSource({"replay, conform TRACE", "validate, conform SPEC LOG", "play, show", "member, admin"})
    void anOldNameSaysTheNewOne(String old, String now) {
        Run run = Run.of(old, "--help");
        run.assertEnds(2, "is now `quorate " + now);
        assertEquals(1, run.text().lines().count());
    }
}
