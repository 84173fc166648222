package dev.quorate.course.player;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.quorate.checker.Repository;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.trace.Traces;
import dev.quorate.harness.trace.Replay;
import dev.quorate.suite.page.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** The question "What if?" on the page of a trace, in a browser. */
@Tag("long")
class WhatIfTest {
    @TempDir
    private static Path folder;

    private static final String STATUS = "#what-if [role=status]";

    private static Reader reader;
    private static Browser browser;

    @BeforeAll
    static void start() throws IOException {
        Map<String, Trace> traces = new LinkedHashMap<>();
        List.of("raft/figure-8", "raft/first-commit", "zab/truncated")
                .forEach(name -> traces.put(name, Committed.trace(name)));
        reader = Reader.of(traces, folder);
        browser = reader.browser();
        browser.resize(1280, 800);
        reader.open("");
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

    @ParameterizedTest
    @ValueSource(strings = {"raft-first-commit.json", "raft-forget-vote.txt", "plain-numbers.itf.json"})
    void theJavaCodeOfThePageReadsATraceAsTheCommandDoes(String name) throws IOException {
        String text = Files.readString(Path.of("../core/suite/src/test/resources/tlc-traces", name));

        assertEquals(
                Itf.printForPage(Itf.parse(text, name)),
                browser.ask("whatIf.code().then(code => code.read(arguments[0], arguments[1]))", text, name));
    }

    @Test
    void aReaderLosesAMessageAndCrashesANodeAndSharesTheResult() throws IOException {
        reader.show(0, 14);
        reader.move("[data-from=n2][data-to=n1]", "drop n2->n1 AppendEntries");
        assertEquals("AppendEntries from n2 to n1 is lost", reader.text("#sentence"));
        reader.move("[data-node=n1]", "crash n1");
        assertEquals("n1 crashes", reader.text("#sentence"));
        reader.press("Let it run");
        String built = reader.states();
        // The address changes a moment later.
        browser.await("location.hash.startsWith('#step=' + player.trace.last + '&if=')");
        String link = (String) browser.ask("location.hash");
        Trace saved = Itf.parse((String) browser.ask("protocols.trace(0)"), "saved");
        assertTrue(saved.states().size() > 17, () -> "nothing ran: " + link);
        assertEquals(OptionalInt.empty(), Replay.of(saved, "saved").divergedAt());

        reader.open(link);
        browser.await("whatIf.moves.length === 3");
        assertEquals(built, reader.states());
        assertEquals(link, browser.ask("location.hash"));
    }

    @Tag("full")
    @Test
    void movesCanBeUndone() {
        reader.show(0, 14);
        String recorded = reader.states();
        reader.move("[data-node=n2]", "partition n2");
        String cut = reader.states();
        reader.press("5 nodes");
        reader.move("[data-node=n5]", "timeout n5");
        reader.press("Undo");
        reader.press("Undo");
        assertEquals(cut, reader.states());
        reader.press("Back to the original");
        assertEquals(recorded, reader.states());
        reader.press("Undo");
        assertEquals(cut, reader.states());
        reader.press("Undo");
        assertEquals(recorded, reader.states());
        assertEquals(14L, browser.ask("player.step"));
    }

    @Tag("full")
    @Test
    void anotherNodeLeadsAfterTheLeaderCrashes() {
        reader.show(1, 4);
        reader.move("[data-node=n1]", "crash n1");
        reader.press("Let it run");
        assertEquals("The cluster has settled: no node has changed for a while. n2 leads.", reader.text(STATUS));
        reader.show(2, 23);
        reader.move("[data-node=n3]", "crash n3");
        reader.press("Let it run");
        assertTrue(reader.text(STATUS).endsWith(" leads."), reader.text(STATUS));
    }

    @Tag("full")
    @Test
    void theKeyboardReachesTheMenuAndReturnsToThePicture() {
        reader.show(1, 4);
        browser.driver().findElement(By.cssSelector("#stage [data-node=n1]")).sendKeys(Keys.ENTER);
        browser.await("document.activeElement.id === 'menu-title'");
        assertEquals(List.of(), browser.barriers());
        browser.driver().switchTo().activeElement().sendKeys(Keys.TAB);
        browser.driver().switchTo().activeElement().sendKeys(Keys.ENTER);
        browser.await("whatIf.moves.length === 1 && document.activeElement.dataset.node === 'n1'");
        assertEquals("n1 crashes", reader.text("#sentence"));
    }

    @Tag("full")
    @Test
    void aClickOnANodeIsNotLostWhileStepsPlay() {
        reader.show(0, 14);
        browser.ask("play(true, 1e6)");
        // The test takes the place of the timer.
        reader.hold("#stage [data-node=n1]", () -> browser.ask("playing && player.goTo(15)"));
        assertEquals(true, browser.ask("document.querySelector('#menu:popover-open') !== null"));
    }

    @Tag("full")
    @Test
    void aClickOnAButtonIsNotLostWhileStepsPlay() {
        reader.show(0, 14);
        reader.hold("#what-if [data-line=stabilize]", () -> browser.ask("player.goTo(13)"));
        assertEquals(List.of("stabilize"), browser.ask("(play(false), whatIf.moves)"));
    }

    @Tag("full")
    @Test
    void aDoubleClickMakesOneMove() {
        reader.show(0, 14);
        reader.move("[data-node=n1]", "crash n1");
        reader.doubleClick("#what-if [data-line=run]");
        assertEquals(List.of("crash n1", "run"), browser.ask("(play(false), whatIf.moves)"));
        reader.doubleClick("#what-if button:not([data-line])");
        assertEquals(List.of(), browser.ask("whatIf.moves"), "each click on Undo counts");
    }

    @Test
    void messagesDoNotCoverEachOtherOnAPhone() {
        browser.resize(360, 844);
        try {
            reader.show(1, 0);
            reader.press("5 nodes");
            for (int node = 1; node <= 5; node++) {
                browser.ask("whatIf.take(arguments[0])", "timeout n" + node);
            }
            reader.press("Deliver all");
            assertEquals(List.of(), browser.ask("reader.crowdedSteps()"));
        } finally {
            browser.resize(1280, 800);
            browser.ask("fitDrawings()");
        }
    }

    @Tag("full")
    @Test
    void aViolatedPropertyIsNamedAtOnce() {
        // The planted fault has committed an entry of an older term. Correct code overwrites it.
        reader.show(0, 44);
        reader.move("[data-node=n1]", "crash n1");
        assertEquals("LeaderCompleteness is violated in step 42.", reader.text(STATUS));
    }

    @TestFactory
    Stream<DynamicTest> theBrowserComputesWhatTheJvmComputesInEachProtocol() {
        return comparisons(
                Committed.protocols().stream()
                        .map(name -> Traces.files(Repository.TRACES.root().resolve(name))
                                .get(0)),
                "run");
    }

    /** A run takes long, and its timers are the same in all traces of a protocol. So only the messages arrive. */
    @TestFactory
    @Tag("full")
    Stream<DynamicTest> andInEachTrace() {
        return comparisons(Traces.files(Repository.TRACES.root()).stream(), "stabilize");
    }

    private static Stream<DynamicTest> comparisons(Stream<Path> files, String move) {
        return files.map(file -> dynamicTest(
                        Repository.TRACES.root().relativize(file).toString(), () -> compare(Itf.read(file), move)))
                // The page does not know that its code has begun with other traces.
                .onClose(() -> assertDoesNotThrow(() -> reader.open("")));
    }

    /** Takes each step of a trace that a reader can choose, and then one more move. */
    private static void compare(Trace trace, String move) {
        Scenario<?, ?, ?, ?> scenario = Committed.again(trace);
        scenario.take(move);
        // One question, because a round trip to the browser takes about as long as an answer.
        assertEquals(
                List.of("", "", Itf.printForPage(scenario.trace(0)), (long)
                        scenario.violatedAt().orElse(-1)),
                browser.ask(
                        "[protocols.begin(arguments[0]), protocols.follow(arguments[1]), protocols.trace(0),"
                                + " protocols.violatedAt()]",
                        Itf.print(trace),
                        scenario.link()));
    }
}
