package dev.quorate.course.player;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.Catalog;
import dev.quorate.suite.cli.Run;
import dev.quorate.suite.page.Browser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares every picture of every scenario, and of the solution of every puzzle, with its run. */
@Tag("full")
class FramesTest {
    @TempDir
    private Path folder;

    /** All scenarios share a page, but a puzzle needs its own. */
    private static List<List<Path>> pages() {
        Path traces = Repository.ROOT.resolve("traces");
        return Stream.concat(
                        Stream.of(Catalog.list(traces.resolve("scenarios"))),
                        Catalog.list(traces.resolve("puzzles")).stream().map(List::of))
                .toList();
    }

    @Test
    void noPictureIsFalseAndOnlyTheseShowHarm() throws IOException {
        List<String> found = new ArrayList<>();
        try (Browser browser = Browser.start();
                InputStream script = FramesTest.class.getResourceAsStream("frames.js")) {
            String check = "(" + new String(script.readAllBytes(), StandardCharsets.UTF_8) + ")";
            browser.driver().manage().timeouts().scriptTimeout(Duration.ofMinutes(5));
            browser.resize(900, 800);
            for (List<Path> files : pages()) {
                Path page = folder.resolve(files.get(0).getFileName() + ".html");
                Stream<String> arguments = Stream.concat(
                        Stream.of("show", "--html=" + page), files.stream().map(Path::toString));
                assertEquals(0, Run.of(arguments.toArray(String[]::new)).status());
                browser.driver().get(Browser.address(page) + "?embed");
                browser.ask("puzzle && whatIf.showSolution(puzzle.solution.map(({line}) => line))");
                ((List<?>) browser.ask(check)).forEach(what -> found.add(what.toString()));
            }
            assertEquals(List.of(), browser.errors());
        }
        assertEquals("""
    cap-available: Bob: read 9am: stale!
    dns-stale-answer: Bob: read old: stale!
    register-old-read: Bob: read 9am: stale!
    zookeeper-stale-read: Bob: read old: stale!
    always-answer: Bob: read old: stale!
    break-a-promise: Chosen: a and b
    choose-two-values: Chosen: a and x
    new-then-old: Bob: read old: stale!
    overwrite-a-slot: Chosen in one slot: x, y
    two-lock-holders: Alice: read alice: stale!""", String.join("\n", found));
    }
}
