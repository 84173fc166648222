package dev.quorate.course.player;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.harness.page.Sources;
import dev.quorate.harness.page.TracePage;
import dev.quorate.suite.page.Browser;
import dev.quorate.suite.puzzles.Puzzle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** Solves the puzzles in a browser, with the controls that a reader has. */
class PuzzlesInBrowserTest {
    private static final String RESULT = "#puzzle-result";
    private static final String COUNT = "#puzzle-count strong";

    @TempDir
    private static Path folder;

    private static Browser browser;
    private Reader reader;

    @BeforeAll
    static void start() {
        browser = Browser.start();
        browser.resize(1280, 800);
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
    }

    @AfterEach
    void theConsoleHasNoError() {
        assertEquals(List.of(), browser.errors());
    }

    private Puzzle open(Path file) throws IOException {
        Puzzle puzzle = Puzzle.read(file);
        String page = puzzle.page(new TracePage(new Sources(Optional.empty(), folder)), Repository.ROOT);
        reader = new Reader(browser, Files.writeString(folder.resolve(file.getFileName() + ".html"), page));
        reader.open("");
        return puzzle;
    }

    /** Makes a move as a reader does: by a button below the picture, or from the menu of a node or a message. */
    private void move(String line) {
        String[] words = line.split(" |->", -1);
        switch (words[0]) {
            case "stabilize" -> reader.press("Deliver all");
            case "heal" -> reader.move("[data-node]", line);
            case "deliver" -> {
                reader.click("#stage [data-node=" + words[2] + "]");
                reader.click("#menu summary");
                reader.click("#menu [data-line='" + line + "']");
            }
            case "propose" -> {
                reader.click("#stage [data-node=" + words[1] + "]");
                browser.driver()
                        .findElement(By.cssSelector("#menu input"))
                        .sendKeys(Keys.chord(Keys.CONTROL, "a"), words[2]);
                reader.click("#menu [data-line='" + line + "']");
            }
            default -> reader.move("[data-node=" + words[1] + "]", line);
        }
    }

    private void solve(Puzzle puzzle) {
        for (Puzzle.Move move : puzzle.solution()) {
            assertEquals("", reader.text(RESULT), move::line);
            move(move.line());
        }
        assertTrue(reader.text(RESULT).startsWith("Solved."), () -> reader.text(RESULT));
        assertTrue(reader.text(RESULT).endsWith(puzzle.reason().replace("`", "")));
        assertFalse(reader.text(RESULT).contains(puzzle.goal()), "a lesson names no property");
    }

    @ParameterizedTest
    @MethodSource("dev.quorate.suite.puzzles.PuzzlesTest#files")
    @Tag("full")
    void aReaderCanSolve(Path file) throws IOException {
        solve(open(file));
    }

    @Test
    @Tag("full")
    void aReaderCanReadTheBug() throws IOException {
        open(Repository.ROOT.resolve("traces/puzzles/lose-the-newer-write.txt"));
        String sources = reader.text("#puzzle-task .sources");
        assertTrue(sources.contains(" write(NodeId n") && sources.contains(" slowClock("), sources);
    }

    @Test
    @Tag("full")
    void aReaderRunsOutOfMovesAndTriesAgain() throws IOException {
        Puzzle puzzle = open(Repository.ROOT.resolve("traces/puzzles/always-answer.txt"));
        for (int i = 0; i < 3; i++) {
            move("crash n1");
            move("restart n1");
        }
        assertEquals("6 of 6 moves used, 0 left ", reader.text(COUNT));
        assertTrue(reader.text(RESULT).startsWith("No move is left."));
        assertEquals("", reader.text("#what-if [role=status]"));
        reader.click("#stage [data-node=n1]");
        assertEquals(0L, browser.ask("document.querySelectorAll('#menu button').length"));
        assertEquals("n1: Crash", reader.text("#puzzle-count .lines > *"));
        reader.click("#puzzle-hint");
        assertEquals(puzzle.hints().get(0), reader.text(".hints"));
        reader.click("#puzzle-again");
        assertEquals("0 of 6 moves used, 6 left ", reader.text(COUNT));
        solve(puzzle);
        assertEquals(List.of(), browser.barriers());
    }

    @Test
    @Tag("full")
    void neitherUndoNorAReloadPassesTheSolutionOffAsTheReadersOwn() throws IOException {
        open(Repository.ROOT.resolve("traces/puzzles/always-answer.txt"));
        move("crash n1");
        reader.click("#puzzle-give-up");
        browser.ask("player.goTo(player.trace.last)");
        reader.click("#puzzle-again");
        reader.press("Undo");
        assertEquals("These moves reach the goal.", reader.text(RESULT));
        assertFalse(reader.text("#what-if").contains("Copy the link"));
        reader.press("Undo");
        assertEquals("1 of 6 moves used, 5 left ", reader.text(COUNT));

        reader.click("#puzzle-give-up");
        // This timer expires after the one that changes the address.
        browser.ask("new Promise(resolve => setTimeout(resolve, 200))");
        reader.open((String) browser.ask("location.hash"));
        assertEquals(List.of("crash n1"), browser.ask("whatIf.moves"));
    }

    @Test
    @Tag("full")
    void aSecondDeliverAllWhileTheFirstIsPlayedCostsNoMove() throws IOException {
        open(Repository.ROOT.resolve("traces/puzzles/always-answer.txt"));
        move("propose n1 x");
        browser.ask("whatIf.take('stabilize').then(() => play(true, 1e6))");
        reader.press("Deliver all");
        assertEquals("2 of 6 moves used, 4 left ", reader.text(COUNT));
        assertEquals(browser.ask("player.trace.last"), browser.ask("player.step"));
    }

    @Test
    @Tag("full")
    void aQuickClickOnANodeDoesNotCutTheLastMoveShort() throws IOException {
        open(Repository.ROOT.resolve("traces/puzzles/always-answer.txt"));
        move("propose n1 x");
        browser.ask("whatIf.take('stabilize').then(() => play(true, 1e6))");
        reader.hold("#stage [data-node=n2]", () -> {});
        browser.await("document.querySelector('#menu:popover-open') !== null");
        assertEquals(browser.ask("player.trace.last"), browser.ask("player.step"));
    }

    @Test
    @Tag("full")
    void aLinkCannotBreakTheRules() throws IOException {
        open(Repository.ROOT.resolve("traces/puzzles/always-answer.txt"));
        for (String link : List.of("nodes=5", "if=1;crash+n1", "if=8" + ";crash+n1;restart+n1".repeat(4))) {
            reader.open("#step=7&" + link);
            assertEquals("The link does not fit this puzzle.", reader.text("#what-if [role=status]"), link);
            assertEquals("0 of 6 moves used, 6 left ", reader.text(COUNT), link);
        }
    }

    @Test
    @Tag("full")
    void theSolutionIsPlayedAndNeedsTheBug() throws IOException {
        Puzzle puzzle = open(Repository.ROOT.resolve("traces/puzzles/figure-8.txt"));
        reader.click("#puzzle-give-up");
        browser.driver().executeScript("player.goTo(player.trace.last)");
        assertEquals("These moves reach the goal.", reader.text(RESULT));
        assertTrue(reader.text("#puzzle-solution")
                .contains(puzzle.solution().get(0).comment()));

        browser.driver().executeScript("protocols.plant('', 'LeaderCompleteness')");
        reader.click("#puzzle-give-up");
        browser.driver().executeScript("player.goTo(player.trace.last)");
        assertEquals("11 of 16 moves used, 5 left ", reader.text(COUNT));
        assertEquals("", reader.text(RESULT));
    }
}
