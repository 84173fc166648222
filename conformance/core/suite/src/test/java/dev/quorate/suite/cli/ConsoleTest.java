package dev.quorate.suite.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.model.Progress;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConsoleTest {
    @Test
    void aNoteAppearsEvenRightAfterAnotherLine() {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Console console = new Console(new PrintStream(printed, true, UTF_8));

        console.text("ok Small");
        console.progress("Large: " + Progress.NOTE + "slow");

        assertEquals(
                List.of("ok Small", "  Large: note: slow"),
                printed.toString(UTF_8).lines().toList());
    }
}
