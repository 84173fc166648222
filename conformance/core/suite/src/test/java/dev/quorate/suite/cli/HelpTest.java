package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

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
}
