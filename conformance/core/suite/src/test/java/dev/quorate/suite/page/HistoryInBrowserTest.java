package dev.quorate.suite.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.histories.Checker;
import dev.quorate.histories.History;
import dev.quorate.histories.HistoryPage;
import dev.quorate.histories.Models;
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
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** Uses the page of a history as people do, in a browser. */
@Tag("long")
class HistoryInBrowserTest {
    private static final int MANY = 10_000;

    @TempDir
    private static Path folder;

    private static Browser browser;

    @BeforeAll
    static void start() {
        browser = Browser.start();
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
    }

    @AfterEach
    void nothingWentWrong() {
        assertEquals(List.of(), browser.errors());
    }

    @Test
    void thePageBeginsWithTheOperationThatFitsNowhere() throws IOException {
        browser.resize(1200, 900);
        open(stale(2));
        assertTrue(text("why").contains("read -> 1 (lines 6-7) fits nowhere. Process 0: write 1"), text("why"));
        assertEquals("✕ read -> 1", browser.ask("document.querySelector('.stuck').parentNode.lastChild.textContent"));
        assertEquals("kill server 1", browser.ask("document.querySelector('text.fault').textContent"));
        browser.driver().findElement(By.tagName("body")).sendKeys(Keys.ARROW_LEFT);
        assertEquals(
                "process 0: write 2 (lines 3-4). Before it, the object holds 1, since process 0: write 1 (lines 1-2)."
                        + " After it, the object holds 2. Nothing changes the object after it.",
                text("chosen"));
    }

    @Tag("full")
    @Test
    void onlyAFewOfTenThousandOperationsAreDrawn() throws IOException {
        browser.resize(1200, 900);
        open(stale(MANY));
        assertTrue(text("verdict").startsWith("10,001 operations"), text("verdict"));
        browser.ask("(() => { for (let i = 0; i < 20; i++) step(-1); })()");
        long elements = browser.elements();
        assertTrue(elements < 1_000, elements + " elements");
    }

    @Tag("full")
    @Test
    void aHistoryMayHaveMoreOperationsThanAFunctionHasArguments() throws IOException {
        open(stale(150_000));
        assertTrue(text("verdict").startsWith("150,001 operations"), text("verdict"));
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"light", "dark"})
    void everyoneCanUseThePage(String scheme) throws IOException {
        browser.prefer("prefers-color-scheme", scheme);
        browser.resize(360, 800);
        open(stale(2));
        assertEquals(360L, browser.ask("document.documentElement.scrollWidth"));
        assertEquals(List.of(), browser.barriers());
    }

    /** One client writes 1, 2, 3, …; then another one reads the value before the last. */
    private static History stale(int writes) {
        History.Builder history = new History.Builder("stale");
        for (int i = 1; i <= writes; i++) {
            history.invoke(0, "write", i).ok(0, i);
        }
        history.fault("kill", "server 1");
        return history.invoke(1, "read", Optional.empty()).ok(1, writes - 1).build();
    }

    private static void open(History history) throws IOException {
        Path page = folder.resolve("history.html");
        Files.writeString(
                page,
                HistoryPage.of(
                        Checker.of(Models.named("register").orElseThrow()).check(history)));
        browser.driver().get(Browser.address(page));
    }

    private static String text(String id) {
        return browser.driver().findElement(By.id(id)).getText();
    }
}
