package dev.quorate.course.player;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.trace.Trace;
import dev.quorate.suite.page.Browser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebDriverException;

/**
 * Clicks at random in the page of every protocol. No click may cause an error in the console, freeze the page, or move
 * the cluster out of view. {@code -Dseed=7} gives other clicks.
 */
class RandomClicksTest {
    private static final long SEED = Long.getLong("seed", 1);

    /** In place of a number of nodes: the reader begins at some step of the protocol's scenario. */
    private static final int SCENARIO = 0;

    @TempDir
    private static Path folder;

    private static List<Trace> traces;
    private static Reader reader;

    @BeforeAll
    static void start() throws IOException {
        Map<String, Trace> byProtocol = Committed.firstScenarios();
        assertEquals(Set.copyOf(Committed.protocols()), byProtocol.keySet(), "each protocol needs a scenario");
        traces = List.copyOf(byProtocol.values());
        reader = Reader.of(byProtocol, folder);
        reader.open("");
    }

    @AfterAll
    static void stop() {
        if (reader != null) {
            reader.browser().close();
        }
    }

    @Test
    @Tag("soak")
    void manyClicksInEveryProtocolWithEverySizeOnEveryScreen() {
        for (int trace = 0; trace < traces.size(); trace++) {
            for (int nodes : new int[] {SCENARIO, 3, 5}) {
                clickAround(trace, nodes, false, 16);
                clickAround(trace, nodes, true, 16);
            }
        }
    }

    private static void clickAround(int trace, int nodes, boolean isPhone, int clicks) {
        Browser browser = reader.browser();
        String where = "%s, %s, %s"
                .formatted(
                        traces.get(trace).header().spec(),
                        nodes == SCENARIO ? "scenario" : nodes + " nodes",
                        isPhone ? "phone" : "desktop");
        Random random = new Random(31 * SEED + where.hashCode());
        List<Object> clicked = new ArrayList<>();
        try {
            browser.resize(isPhone ? 390 : 1280, isPhone ? 844 : 800);
            browser.ask("fitDrawings()");
            reader.show(trace, random.nextInt(traces.get(trace).states().size()));
            if (nodes != SCENARIO) {
                reader.press(nodes + " nodes");
            }
            for (int i = 0; i < clicks; i++) {
                clicked.add(browser.ask("reader.choose(...arguments)", random.nextInt(10_000), random.nextInt(10_000)));
                assertEquals("", browser.ask("reader.click()"));
            }
            assertEquals(List.of(), browser.errors());
        } catch (AssertionError | WebDriverException e) {
            // The driver gives up on a script if the page hangs.
            throw new AssertionError("seed " + SEED + ", " + where + ", after " + clicked + ": " + e.getMessage(), e);
        }
    }
}
