package dev.quorate.course.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.suite.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which files {@code quorate course} may replace. */
class SiteFolderTest {
    @TempDir
    private Path folder;

    @Test
    void aFileOrAFolderWithOtherFilesIsRefused() throws IOException {
        Path page = Files.writeString(folder.resolve("index.html"), "mine");
        Run.of("course", folder.toString()).assertEnds(2, "is not a course; name a new or empty folder");
        Run.of("course", page.toString()).assertEnds(2, "is not a course");
        Run.of("course", "").assertEnds(2, "an argument is empty");
        assertEquals("mine", Files.readString(page));
    }

    @Test
    void aNewSiteReplacesOnlyTheFilesOfTheOldOne() throws IOException {
        write("old", "index.html", "gone.html");
        Files.writeString(folder.resolve("CNAME"), "mine");
        write("new", "index.html", "more/page.html");
        assertEquals(List.of(".quorate-course", "CNAME", "index.html", "more"), names());
        assertEquals("new", Files.readString(folder.resolve("index.html")));

        assertThrows(BadInputException.class, () -> write("newer", "index.html", "CNAME"));
        assertEquals("mine", Files.readString(folder.resolve("CNAME")));
    }

    @Test
    void aSiteThatCannotBeWrittenLeavesTheOldOne() throws IOException {
        write("old", "index.html");
        assertThrows(BadInputException.class, () -> write("new", "index.html", "file", "file/below.html"));
        assertEquals(List.of(".quorate-course", "index.html"), names());
        assertEquals("old", Files.readString(folder.resolve("index.html")));
    }

    @Test
    void whatAnInterruptedRunHasLeftIsDeleted() throws IOException {
        Files.writeString(
                Files.createDirectory(folder.resolve(".quorate-course123")).resolve("index.html"), "half");
        write("new", "index.html");
        assertEquals(List.of(".quorate-course", "index.html"), names());
    }

    @Test
    void anEditedListDeletesNothingOutsideTheFolder(@TempDir Path other) throws IOException {
        Path mine = Files.writeString(other.resolve("mine"), "mine").toRealPath();
        Files.createSymbolicLink(folder.resolve("link"), other);
        Files.write(
                folder.resolve(".quorate-course"),
                List.of(mine.toString(), folder.toRealPath().relativize(mine).toString(), "link/mine"));
        write("new", "index.html");
        assertEquals("mine", Files.readString(mine));
    }

    private void write(String text, String... names) {
        Map<String, byte[]> files = new LinkedHashMap<>();
        List.of(names).forEach(name -> files.put(name, text.getBytes(UTF_8)));
        SiteFolder.at(folder).write(files);
    }

    private List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
