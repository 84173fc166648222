package dev.quorate.course.player;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.trace.Trace;
import dev.quorate.harness.page.Sources;
import dev.quorate.harness.page.TracePage;
import dev.quorate.suite.page.Browser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.openqa.selenium.By;
import org.openqa.selenium.interactions.Actions;

/** Uses the page of some traces as a reader does, with the help of {@code reader.js}. */
record Reader(Browser browser, Path page) {
    static Reader of(Map<String, Trace> traces, Path folder) throws IOException {
        Path page = folder.resolve("page.html");
        Files.writeString(page, new TracePage(new Sources(Optional.empty(), folder)).of(traces));
        return new Reader(Browser.start(), page);
    }

    /** Loads the page again, with this end of its address. */
    void open(String fragment) throws IOException {
        browser.driver().get("about:blank");
        browser.driver().get(Browser.address(page) + fragment);
        // On a busy machine, the driver continues before the page is ready.
        browser.await("document.getElementById('what-if')?.hidden === false");
        try (InputStream script = Reader.class.getResourceAsStream("reader.js")) {
            browser.driver().executeScript(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        }
        browser.ask("whatIf.offers(whatIf.limit?.from ?? 0, 'x').then(() => true)");
    }

    /** Shows another trace of the page. */
    void show(int trace, int step) {
        browser.ask("player.open(traces[arguments[0]], arguments[1])", trace, step);
    }

    /** Clicks the first element that a selector finds. Fails if the page freezes, or the cluster is out of view. */
    void click(String selector) {
        assertEquals("", browser.ask("reader.click(document.querySelector(arguments[0]))", selector), selector);
    }

    /** Clicks with the real mouse, and does something between the press and the release. */
    void hold(String selector, Runnable meanwhile) {
        new Actions(browser.driver())
                .clickAndHold(browser.driver().findElement(By.cssSelector(selector)))
                .perform();
        meanwhile.run();
        new Actions(browser.driver()).release().perform();
    }

    /** Clicks twice with the real mouse. The first click has had its effect when the second comes. */
    void doubleClick(String selector) {
        String centre = "(box => [box.x + box.width / 2, box.y + box.height / 2])"
                + "(document.querySelector(arguments[0]).getBoundingClientRect())";
        List<?> at = (List<?>) browser.ask(centre, selector);
        for (int count : List.of(1, 2)) {
            for (String type : List.of("mousePressed", "mouseReleased")) {
                browser.driver()
                        .executeCdpCommand(
                                "Input.dispatchMouseEvent",
                                Map.of(
                                        "type",
                                        type,
                                        "x",
                                        at.get(0),
                                        "y",
                                        at.get(1),
                                        "button",
                                        "left",
                                        "clickCount",
                                        count));
            }
        }
    }

    /** Clicks a thing in the picture, and then a move in its menu. */
    void move(String thing, String line) {
        click("#stage " + thing);
        click("#menu [data-line='" + line + "']");
    }

    /** Clicks a tool below the picture. */
    void press(String words) {
        String button =
                "[...document.querySelectorAll('#what-if button')].find(each => each.textContent === arguments[0])";
        assertEquals("", browser.ask("reader.click(" + button + ")", words), words);
    }

    String text(String selector) {
        return (String) browser.ask("document.querySelector(arguments[0]).textContent", selector);
    }

    /** The states of the spec's variables in the trace that is shown. */
    String states() {
        return (String) browser.ask("JSON.stringify(player.states.map(({nodes, network}) => [nodes, network]))");
    }
}
