package dev.quorate.course.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.quorate.harness.page.Sources;
import dev.quorate.harness.page.TracePage;
import dev.quorate.suite.cli.Run;
import dev.quorate.suite.page.Browser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** Writes the site, follows its links, and reads it in a browser. */
@Tag("long")
class CourseTest {
    private static final Pattern ADDRESS = Pattern.compile("<[^<>]* (href|src|data-src)=\"([^\"]*)\"");
    private static final Map<String, String> TYPES =
            Map.of("svg", "image/svg+xml", "html", "text/html", "css", "text/css", "js", "text/javascript");

    private static final String PLAYERS = "document.querySelectorAll('.player iframe')";

    /** The elements that reach beyond the screen, or whose text reaches beyond them. */
    private static final String CUT_OFF = """
            [document.documentElement, ...document.querySelectorAll('main :is(pre, table, p, li, iframe)')]
                .filter(each => each.scrollWidth > each.clientWidth + 1 || each.getBoundingClientRect().right > arguments[0])
                .map(each => each.tagName + ' ' + each.textContent.slice(0, 80))""";

    @TempDir
    private static Path folder;

    private static Path site;

    @BeforeAll
    static void write() {
        site = folder.resolve("any folder");
        // The status is 1 if a link is broken, or a scenario does not go as recorded.
        Run.of("course", "--no-open", site.toString()).assertEnds(0, "any%20folder/index.html");
    }

    @Test
    void everyLinkLeadsToAFileAndAnAnchorOfTheSite() throws IOException {
        Map<Path, String> pages = new HashMap<>();
        for (Path page : pages(Integer.MAX_VALUE)) {
            pages.put(page, Files.readString(page));
        }
        List<String> broken = new ArrayList<>();
        pages.forEach((page, html) -> ADDRESS.matcher(html).results().forEach(found -> {
            String address = found.group(2);
            if (address.startsWith("data:") || (found.group().startsWith("<a ") && address.startsWith("http"))) {
                return;
            }
            String[] parts = address.replace("?embed", "").split("#", 2);
            Path file =
                    parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
            if (!file.startsWith(site)
                    || !Files.isRegularFile(file)
                    || (parts.length == 2 && !pages.get(file).contains(" id=\"" + parts[1] + "\""))) {
                broken.add(site.relativize(page) + ": " + address);
            }
        }));
        assertEquals(List.of(), broken);
    }

    @Test
    void everyChapterHasAPictureAScenarioAQuotationAPuzzleAndThreeQuestions() throws IOException {
        List<Path> chapters = pages(1).stream()
                .filter(page -> page.getFileName().toString().matches("\\d\\d-.*"))
                .toList();
        assertEquals(10, chapters.size());
        for (Path chapter : chapters) {
            String html = Files.readString(chapter);
            assertEquals(3, html.split("<summary>", -1).length - 1, chapter.toString());
            Stream.of(
                            "data-src=\"scenarios/",
                            "data-src=\"puzzles/",
                            "class=\"quotation\"",
                            "</h1>\n<p><img",
                            "glossary.html#",
                            "rel=\"next\"")
                    .forEach(part -> assertTrue(html.contains(part), chapter + " lacks " + part));
        }
    }

    @Test
    void aBrokenLinkIsReportedAndOnlyTheFirstUseOfATermIsLinked(@TempDir Path home) throws IOException {
        Path course = Files.createDirectories(home.resolve(Links.COURSE));
        Files.writeString(course.resolve("README.md"), "# A\n\nStale\nreads, a stale read, [a term](gone.md), a term.");
        Files.writeString(
                course.resolve("glossary.md"), "# G\n\n## Stale read\n\nAn old value.\n\n## Term\n\nA number.");
        List<String> problems = new ArrayList<>();
        Map<String, byte[]> files =
                new Course().files(home, new TracePage(new Sources(Optional.empty(), home)), problems::add);

        assertEquals(List.of("conformance/course/chapters/README.md: there is no gone.md"), problems);
        String html = new String(files.get("index.html"), StandardCharsets.UTF_8);
        String link = "<a href=\"glossary.html#stale-read\" title=\"An old value.\">Stale reads</a>";
        assertTrue(html.contains("<p>" + link + ", a stale read, a term, a term.</p>"), html);
    }

    /** Only one chapter's players are loaded here; the last tier loads all. */
    @Test
    void everyChapterFitsAPhoneAndADesktop() throws IOException {
        try (Browser browser = Browser.start()) {
            for (Path page : pages(1)) {
                browser.driver().get(Browser.address(page));
                assertFits(browser, 390, 844);
                assertFits(browser, 1280, 800);
            }
            browser.driver().get(Browser.address(site.resolve("03-primary-backup.html")));
            assertFalse((Boolean) browser.ask("[..." + PLAYERS + "].at(-1).hasAttribute('src')"), "loaded too early");
            loadPlayers(browser);
            crashANodeInThePuzzle(browser);
            openAMenuAtTheEdgeOfTheScreen(browser);
            browser.driver().navigate().refresh();
            loadPlayers(browser);
            browser.driver().switchTo().frame(browser.driver().findElement(By.cssSelector("[data-src^='puzzles/']")));
            browser.await("whatIf.moves.join() === 'crash n1'");
        }
    }

    @Test
    void eachProtocolOfTheLivingClusterReplacesAKilledLeader() {
        try (Browser browser = Browser.start()) {
            browser.prefer("prefers-reduced-motion", "reduce");
            browser.driver().get(Browser.address(site.resolve("living.html")));
            assertEquals("Play", browser.driver().findElement(By.id("pause")).getText());
            browser.driver().findElement(By.cssSelector("#cluster .leads")).click();
            for (String protocol : List.of("zab", "multi-paxos", "raft")) {
                browser.driver()
                        .findElement(By.cssSelector("[value=" + protocol + "]"))
                        .click();
                assertEquals("n5", browser.ask("document.querySelector('#cluster .leads').dataset.node"));
                browser.ask("act(() => timeline.advance(5000))");
                assertEquals("n5", browser.ask("document.querySelector('#cluster .down').dataset.node"));
                assertEquals(1L, browser.ask("document.querySelectorAll('#cluster .leads').length"));
                browser.driver().findElement(By.id("later")).click();
                Object picture = browser.ask("byId('cluster').innerHTML");
                Stream.of("later", "earlier")
                        .forEach(id -> browser.driver().findElement(By.id(id)).click());
                assertEquals(picture, browser.ask("byId('cluster').innerHTML"));
            }
            assertEquals(List.of(), browser.errors());
            assertEquals(List.of(), browser.barriers());
        }
    }

    @Tag("full")
    @Test
    void everyPlayerLoadsAndFitsItsFrame() throws IOException {
        try (Browser browser = Browser.start()) {
            for (Path page : pages(1)) {
                browser.resize(390, 844);
                browser.driver().get(Browser.address(page));
                loadPlayers(browser);
                assertFits(browser, 390, 844);
                assertFits(browser, 1280, 800);
            }
        }
    }

    @Tag("full")
    @Test
    void aStaticHostServesTheSiteUnderAnyPath() throws IOException {
        HttpServer host = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        host.createContext("/", request -> {
            String path = request.getRequestURI().getPath();
            request.getResponseHeaders().set("Content-Type", TYPES.get(path.substring(path.lastIndexOf('.') + 1)));
            request.sendResponseHeaders(200, 0);
            try (request) {
                Files.copy(folder.resolve(path.substring(1)), request.getResponseBody());
            }
        });
        host.start();
        try (Browser browser = Browser.start()) {
            browser.driver()
                    .get("http://localhost:" + host.getAddress().getPort() + "/any%20folder/03-primary-backup.html");
            for (String scheme : List.of("light", "dark")) {
                browser.prefer("prefers-color-scheme", scheme);
                assertEquals(List.of(), browser.barriers());
            }
            loadPlayers(browser);
            crashANodeInThePuzzle(browser);
        } finally {
            host.stop(0);
        }
    }

    /** The policy of each page forbids requests to the network, so an attempt is among the errors. */
    private static void assertFits(Browser browser, int width, int height) {
        browser.resize(width, height);
        String page = browser.driver().getCurrentUrl() + " at " + width;
        assertEquals(List.of(), browser.ask(CUT_OFF, width), page);
        assertEquals(List.of(), browser.errors(), page);
    }

    /** Scrolls to each player, and waits until it has drawn its nodes and told its height. */
    private static void loadPlayers(Browser browser) {
        long players = (Long) browser.ask(PLAYERS + ".length");
        for (int i = 0; i < players; i++) {
            String player = PLAYERS + "[" + i + "]";
            browser.await("(%1$s.scrollIntoView(), %1$s.style.height !== '')".formatted(player));
            browser.driver().switchTo().frame(i);
            browser.await("document.querySelector('[data-node]') !== null");
            browser.await("document.documentElement.scrollHeight <= innerHeight + 1");
            assertEquals(true, browser.ask("document.documentElement.scrollWidth <= innerWidth"), player);
            browser.driver().switchTo().defaultContent();
        }
        assertEquals(List.of(), browser.errors(), browser.driver().getCurrentUrl());
    }

    /** The players of the site have no code of their own; they share one file. */
    private static void crashANodeInThePuzzle(Browser browser) {
        browser.driver().switchTo().frame(browser.driver().findElement(By.cssSelector("[data-src^='puzzles/']")));
        browser.ask("whatIf.take('crash n1')");
        assertEquals("n1 crashes", browser.ask("document.getElementById('sentence').textContent"));
        browser.driver().switchTo().defaultContent();
        assertEquals(List.of(), browser.errors());
    }

    /** A player places its menu inside its frame, although most of the frame may be off the screen. */
    private static void openAMenuAtTheEdgeOfTheScreen(Browser browser) {
        browser.resize(390, 844);
        // Chromium tells a frame of its new size only while it is on the screen.
        browser.ask("document.querySelector(\"[data-src^='puzzles/']\").scrollIntoView({behavior: 'instant'})");
        browser.driver().switchTo().frame(browser.driver().findElement(By.cssSelector("[data-src^='puzzles/']")));
        browser.await("stage.width < 390 && document.documentElement.scrollHeight <= innerHeight + 1");
        browser.ask("""
                (node => {
                    node.scrollIntoView({block: "end", behavior: "instant"});
                    node.dispatchEvent(new MouseEvent("click", {bubbles: true}));
                })(document.querySelector("#stage [data-node=n3]"))""");
        Object inView = browser.ask("""
                new Promise(resolve => new IntersectionObserver(([menu]) => resolve(menu.intersectionRatio))
                    .observe(byId("menu")))""");
        assertEquals(1, ((Number) inView).doubleValue(), 0.02, "the part of the menu that is on the screen");
    }

    private static List<Path> pages(int depth) throws IOException {
        try (Stream<Path> files = Files.walk(site, depth)) {
            return files.filter(file -> file.toString().endsWith(".html"))
                    .sorted()
                    .toList();
        }
    }
}
