package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the help. A part extends this class to test its own commands, too. */
public class HelpTest {
    @Test
    protected void theHelpDescribesEachCommandAsItDescribesItself() {
        String help = Run.of().text();
        Quorate.commandLine(List.of()).getSubcommands().forEach((name, command) -> {
            if (Quorate.has(name)) {
                String line = "  %-10s%s\n"
                        .formatted(name, command.getCommandSpec().usageMessage().description()[0]);
                assertTrue(help.contains(line), line);
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"replay, conform TRACE", "validate, conform SPEC LOG", "play, show", "member, admin"})
    void anOldNameSaysTheNewOne(String old, String now) {
        Run run = Run.of(old, "--help");
        run.assertEnds(2, "is now `quorate " + now);
        assertEquals(1, run.text().lines().count());
    }
}
