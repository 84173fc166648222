package dev.quorate.course.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.suite.cli.Quorate;
import dev.quorate.suite.cli.Run;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class CourseCommandTest {
    @Test
    void theFirstPageIsOpenedInTheUsersBrowser(@TempDir Path folder) throws IOException {
        Path browser = Files.writeString(folder.resolve("browser"), """
                #!/bin/sh
                echo "$1" > "$0.partial" && mv "$0.partial" "$0.opened"
                """);
        assertTrue(browser.toFile().setExecutable(true));
        ProcessBuilder course =
                Run.inNewJvm(Quorate.class, "course", folder.resolve("the site").toString());
        course.environment().put("BROWSER", browser.toString());
        String address = folder.resolve("the site/index.html").toUri().toString();

        Run.of(course).assertEnds(0, "Opening " + address);

        Path opened = folder.resolve("browser.opened");
        Await.until("the browser has run", Duration.ofMinutes(5), () -> Files.exists(opened));
        assertEquals(List.of(address), Files.readAllLines(opened));
    }
}
