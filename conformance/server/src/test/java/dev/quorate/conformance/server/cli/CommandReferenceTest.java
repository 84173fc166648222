package dev.quorate.conformance.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.server.cli.ServerCommands;
import dev.quorate.suite.cli.Help;
import dev.quorate.suite.cli.HelpTest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the help, and the page with all of it. */
class CommandReferenceTest extends HelpTest {
    @Test
    void theReferenceHasTheCommandsOfTheCoreAndTheServer() {
        String reference = CommandReference.text();
        for (String heading : List.of("## quorate check", "## quorate serve", "### quorate admin snapshot save")) {
            assertTrue(reference.contains("\n" + heading + "\n"), heading);
        }
    }

    @Test
    void theHelpDescribesTheCommandsOfTheServerAsTheyDescribeThemselves() {
        assertEquals(
                ServerCommands.all().stream()
                        .map(command -> new Help.Entry(
                                "Run",
                                command.getCommandName(),
                                command.getCommandSpec().usageMessage().description()[0]))
                        .toList(),
                Help.of(Repository.ROOT.resolve("impl/server")));
    }
}
