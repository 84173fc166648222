package dev.quorate.suite.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.suite.cli.Quorate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** Follows a narrated scenario in a browser. */
@Tag("long")
class ScenarioViewerTest {
    private static final String SCENARIO = """
            # Two sides. Only one has a majority.
            protocol raft
            nodes n1 n2 n3 n4 n5
            # An election.
            timeout n1
            stabilize
            # A partition.
            partition n1 n3
            propose n1 x
            append n1 *
            stabilize
            # One link.
            heal
            cut n2 n4
            crash n1
            # The moral.
            expect n3 log [1:x]
            """;

    /** Finds a step of any trace in which a label covers something, or a drawing has no value. */
    private static final String FLAW = """
            traces.flatMap(itf => {
                player.open(itf);
                return player.states.map((_, i) => {
                    stage.draw(player.trace, i, Math.max(0, i - 3), false);
                    const boxes = what => [...stage.svg.querySelectorAll(what)].map(part => part.getBoundingClientRect());
                    const all = boxes(".message, .card .box, .client rect");
                    const meet = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
                    const covers = boxes(".message:has(text)").some(label => all.filter(box => meet(label, box)).length > 1);
                    return covers || /undefined|unknown|NaN|\\[object/.test(stage.svg.outerHTML + sentence(player.trace, i))
                        || document.documentElement.scrollWidth > innerWidth ? `${itf["#meta"].name}, step ${i}` : "";
                });
            }).find(Boolean) ?? "none"
            """;

    @TempDir
    private static Path folder;

    private static Browser browser;

    @BeforeAll
    static void start() throws IOException {
        browser = Browser.start();
        Path scenario = Files.writeString(folder.resolve("my.txt"), SCENARIO);
        assertEquals(0, Quorate.run("show", "--html=" + folder.resolve("page.html"), scenario.toString()));
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void open() {
        browser.resize(390, 844);
        browser.prefer("prefers-reduced-motion", "reduce");
        open("page.html");
    }

    @AfterEach
    void nothingWentWrong() {
        assertEquals(List.of(), browser.errors());
    }

    @Tag("full")
    @Test
    void eachParagraphShowsWhatItsStepsHaveDone() {
        assertEquals("Two sides. Only one has a majority.", text("#narration"));
        assertEquals("down", text("[data-node=n1] .role"), "it opens on the last state");
        click("#next");
        assertEquals("An election.", text("#narration"));
        assertEquals("Leader", text("[data-node=n1] .role"));
        assertEquals("A quorum: n1, n2, n3, n4 and n5 have voted for n1 in term 1.", text("#quorum"));
        assertEquals(4, count("#stage .timer"), "a leader has no election timer");
        click("#next");
        assertEquals(1, count("#stage .partition"));
        assertEquals(3, count("#stage .loss"));
        assertEquals(0, count("#stage .message.waiting"), "a lost message is not on its way");
        assertEquals("waiting…", text(".client .knows"));
        assertEquals("term 1", text("[data-log=n3] .entry.changed:not(.committed) .term"));
        assertEquals(List.of(), browser.barriers());
        click("#next");
        assertEquals(List.of(0, 1), List.of(count("#stage .partition"), count("#stage .cut")));
        assertEquals("no answer", text(".client .knows"));
        click("#next");
        assertEquals("The moral.", text("#narration"));
        click("#more");
        click("#back");
        assertEquals("One link.", text("#narration"));
        assertEquals("The link between n2 and n4 is cut", text("#sentence"));
        click("#previous");
        assertEquals("A partition.", text("#narration"));
    }

    @Tag("full")
    @Test
    void theMessagesOfABroadcastArriveTogether() {
        browser.prefer("prefers-reduced-motion", "no-preference");
        browser.ask("(window.seen = [], player.addEventListener('step', () => seen.push(player.step)))");
        click("#next");
        browser.await("seen.length >= 4");
        assertEquals("0,1,5,9", browser.ask("seen.join()"));
    }

    @Tag("full")
    @Test
    void anEmbeddedPageIsCompactAndTellsItsHeight() {
        assertFalse(element("#values").isDisplayed());
        assertEquals(true, browser.ask("document.querySelector('nav').getBoundingClientRect().bottom < 844"));
        // Without a frame, the page is its own parent.
        browser.ask("addEventListener('message', ({data}) => window.told = data.quorateHeight)");
        click("#more");
        assertTrue(element("#values").isDisplayed());
        browser.await("Math.abs(window.told - document.body.offsetHeight) <= 1");
        assertEquals("none", browser.ask(FLAW));
    }

    @Test
    @Tag("full")
    void noLabelCoversAnythingInAnyScenario() throws IOException {
        try (Stream<Path> files = Files.list(Repository.TRACES.root().resolve("scenarios"))) {
            Stream<String> options = Stream.of("show", "--html=" + folder.resolve("all.html"));
            assertEquals(
                    0,
                    Quorate.run(
                            Stream.concat(options, files.map(Path::toString)).toArray(String[]::new)));
        }
        browser.driver().manage().timeouts().scriptTimeout(Duration.ofMinutes(5));
        for (int width : List.of(390, 900)) {
            browser.resize(width, 844);
            open("all.html");
            assertEquals("none", browser.ask(FLAW));
        }
    }

    private static void open(String page) {
        browser.driver().get("about:blank");
        browser.driver().get(Browser.address(folder.resolve(page)) + "?embed");
    }

    private static WebElement element(String selector) {
        return browser.driver().findElement(By.cssSelector(selector));
    }

    private static void click(String selector) {
        element(selector).click();
    }

    private static String text(String selector) {
        return element(selector).getText();
    }

    private static int count(String selector) {
        return browser.driver().findElements(By.cssSelector(selector)).size();
    }
}
