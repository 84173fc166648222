package dev.quorate.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The example in the manual is a test, which runs where the real clients are. */
class PageTest {
    private static final Path PAGE = Path.of("../../docs/cluster-in-junit.md");
    private static final Pattern EXAMPLE =
            Pattern.compile("```java\n(.*?)```.*?\\]\\((\\S+\\.java)\\)", Pattern.DOTALL);

    @Test
    void eachExampleIsInTheFileThatThePageLinksTo() throws IOException {
        List<MatchResult> examples =
                EXAMPLE.matcher(Files.readString(PAGE)).results().toList();
        assertEquals(1, examples.size());
        for (MatchResult example : examples) {
            assertTrue(
                    Files.readString(PAGE.resolveSibling(example.group(2))).endsWith(example.group(1)),
                    example.group(2) + " differs from the page");
        }
    }
}
