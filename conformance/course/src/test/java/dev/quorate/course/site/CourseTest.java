package dev.quorate.course.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.quorate.checker.Repository;
import dev.quorate.checker.verdict.Escaped;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WindowType;

/** Writes the site, follows its links, and reads it in a browser. */
@Tag("long")
class CourseTest {
    private static final Pattern ADDRESS = Pattern.compile("<[^<>]* (href|src|data-src)=\"([^\"]*)\"");
    private static final Map<String, String> TYPES =
            Map.of("svg", "image/svg+xml", "html", "text/html", "css", "text/css", "js", "text/javascript");

    private static final String PLAYERS = "document.querySelectorAll('.player iframe')";
    private static final String PUZZLE = "[data-src^='puzzles/any-log-wins']";
    private static final String LIVING = "[data-src^='living']";
    private static final String NEXT_FRAME =
            "new Promise(requestAnimationFrame).then(() => new Promise(requestAnimationFrame))";

    /** The elements that reach beyond the screen, or whose text reaches beyond them. */
    private static final String CUT_OFF = """
            [document.documentElement, ...document.querySelectorAll('main :is(pre, table, p, li, iframe)')]
                .filter(each => each.scrollWidth > each.clientWidth + 1 || each.getBoundingClientRect().right > arguments[0])
                .map(each => each.tagName + ' ' + each.textContent.slice(0, 80))""";

    @TempDir
    private static Path folder;

    private static Path site;

    /** Tests without a browser also run where none is installed. */
    private static Optional<Browser> started = Optional.empty();

    @BeforeAll
    static void write() {
        site = folder.resolve("any folder");
        // The status is 1 if a link is broken, or a scenario does not go as recorded.
        Run.of("course", "--no-open", site.toString()).assertEnds(0, "any%20folder/index.html");
    }

    @AfterAll
    static void stop() {
        started.ifPresent(Browser::close);
    }

    @Test
    void noFileHasALocalPath() throws IOException {
        Pattern local = Pattern.compile("(?<![\\w.])(%s|%s)/"
                .formatted(Pattern.quote(Repository.ROOT.toRealPath().toString()), Pattern.quote(folder.toString())));
        for (Path page : pages(Integer.MAX_VALUE)) {
            assertFalse(local.matcher(Files.readString(page)).find(), page::toString);
        }
    }

    @Test
    void theNameOfAFileStaysText(@TempDir Path home) throws IOException {
        String name = "a\"><b>&#1%+ é.tla";
        Path course = Files.createDirectories(home.resolve(Links.COURSE));
        Files.writeString(Files.createDirectory(home.resolve("specs")).resolve(name), "x");
        Files.writeString(course.resolve("README.md"), "[all](../../../specs)\n\n```tla specs/" + name + "\nx\n```");
        Map<String, byte[]> files =
                new Course().files(home, new TracePage(new Sources(Optional.empty(), home)), Assertions::fail);

        assertTrue(files.containsKey("source/specs/" + name + ".html"));
        String link = "source/specs/a%22%3E%3Cb%3E%26%231%25%2B%20%C3%A9.tla.html\">" + Escaped.html(name) + "</a>";
        for (String page : List.of("index.html", "source/specs.html")) {
            String html = new String(files.get(page), StandardCharsets.UTF_8);
            assertTrue(html.contains(link), html);
        }
    }

    @Test
    void noClassBesideItsSpecHasJavadocTags() throws IOException {
        Pattern tag = Pattern.compile("\\{@\\w|&lt;/?(p|pre|code|ul|li)>");
        for (Path page : pages(1)) {
            assertFalse(tag.matcher(Files.readString(page)).find(), page::toString);
        }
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
    @Tag("full")
    @Test
    void everyChapterFitsAPhoneAndADesktop() throws IOException {
        Browser browser = newTab();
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

    @Tag("full")
    @Test
    void eachProtocolOfTheLivingClusterReplacesAKilledLeader() {
        Browser browser = open("living.html");
        assertEquals("Play", browser.driver().findElement(By.id("pause")).getText());
        browser.driver().findElement(By.cssSelector("#cluster .leads")).click();
        browser.ask("act(() => timeline.advance(5000))");
        press(browser, "[value=write]");
        browser.ask("act(() => timeline.advance(5200))");
        for (String protocol : List.of("zab", "multi-paxos", "raft")) {
            Object time = browser.ask("timeline.time");
            browser.driver()
                    .findElement(By.cssSelector("[value=" + protocol + "]"))
                    .click();
            assertEquals(time, browser.ask("timeline.time"));
            assertTrue(text(browser, "#news").contains("A quorum has d."), () -> text(browser, "#news"));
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

    @Test
    void aPuzzleSolvedAfterALookAtTheSolutionStaysSolved() {
        Browser browser = open("07-raft.html");
        enter(browser, PUZZLE);
        press(browser, "#puzzle-give-up");
        browser.await("whatIf.moves.length > 0");
        browser.ask("play(false)");
        press(browser, "#what-if button:not([data-line])");
        solve(browser);

        browser.driver().navigate().refresh();
        enter(browser, PUZZLE);
        browser.await("!isRestoring");
        assertEquals(true, browser.ask("whatIf.moves.length === puzzle.solution.length"));
        assertTrue(text(browser, "#puzzle-result").startsWith("Solved."));
    }

    @Tag("full")
    @Test
    void aSolvedPuzzleDoesNotScrollItsChapter() {
        Browser browser = open("07-raft.html");
        enter(browser, PUZZLE);
        solve(browser);
        // The reader scrolls away while the last move is still being played.
        browser.ask("player.goTo(player.step - 1)");
        browser.driver().switchTo().defaultContent();
        browser.ask("scrollTo(0, 0)");
        browser.driver().switchTo().frame(browser.driver().findElement(By.cssSelector(PUZZLE)));
        browser.ask("""
                new Promise(resolve => new IntersectionObserver(entries => entries.at(-1).isIntersecting || setTimeout(resolve))
                    .observe(document.body)).then(() => player.goTo(Infinity))""");
        browser.driver().switchTo().defaultContent();
        browser.ask(NEXT_FRAME);
        assertEquals(0L, browser.ask("scrollY"));

        // After a return, the puzzle loads while it is below the screen, or has just appeared.
        for (int top : List.of(1100, 850)) {
            browser.driver().get(Browser.address(site.resolve("08-zab.html")));
            browser.driver().get(Browser.address(site.resolve("07-raft.html")));
            String place = "document.querySelector(arguments[0]).getBoundingClientRect().top";
            browser.ask("scrollBy(0, " + place + " - arguments[1])", PUZZLE, top);
            browser.await("document.querySelector(\"" + PUZZLE + "\").src !== ''");
            browser.driver().switchTo().frame(browser.driver().findElement(By.cssSelector(PUZZLE)));
            browser.await("document.getElementById('puzzle-result')?.className === 'solved'");
            browser.driver().switchTo().defaultContent();
            browser.ask(NEXT_FRAME);
            assertEquals(top, ((Number) browser.ask(place, PUZZLE)).doubleValue(), 2);
        }
    }

    @Tag("full")
    @Test
    void theMovesInAChapterGoToAPageOfTheirOwn() {
        Browser browser = open("07-raft.html");
        String scenario = "[data-src^='scenarios/raft-election']";
        enter(browser, scenario);
        browser.ask("whatIf.take('crash n2', 3).then(() => whatIf.take('run')).then(() => play(false))");
        Object state = browser.ask("[player.step, whatIf.moves]");
        browser.ask("navigator.clipboard.writeText = async link => window.copied = link");
        press(browser, "#copy");
        String shared = (String) browser.ask("copied");
        browser.driver().switchTo().defaultContent();
        String link = scenario + " + figcaption a";
        browser.await("document.querySelector(\"" + link + "\").href === '" + shared + "'");

        follow(browser, By.cssSelector(link), "What if, in step 4, n2 crashes?");
        assertEquals(state, browser.ask("[player.step, whatIf.moves]"));
        assertEquals("", browser.ask("location.search"));
        assertEquals("n2: CrashLet it run", text(browser, "#what-if-moves"));
        assertEquals(List.of(), browser.barriers());
        follow(browser, By.linkText("7. Raft"), "7. Raft");
    }

    @Tag("full")
    @Test
    void theFrontPageShowsItsWholeText() {
        for (int width : List.of(1280, 390)) {
            Browser browser = open("index.html");
            browser.resize(width, 900);
            enter(browser, LIVING);
            assertEquals(true, browser.ask("document.documentElement.clientWidth === innerWidth"), "a scroll bar");
            // A new leader of Multi-Paxos sends the most messages at once.
            Stream.of("[value=multi-paxos]", "[value='crash leader']", "[value=write]")
                    .forEach(button -> press(browser, button));
            assertEquals(List.of(), browser.ask("""
                    Array.from({length: 150}, () => {
                        act(() => timeline.advance(timeline.time + 20));
                        return ["news", "flights"].map(byId)
                            .filter(part => part.scrollHeight > part.clientHeight)
                            .map(part => part.textContent);
                    }).flat()"""));
        }
    }

    @Tag("full")
    @Test
    void theLivingClusterGoesToAPageOfItsOwn() {
        Browser browser = open("index.html");
        enter(browser, LIVING);
        Stream.of("[value='crash leader']", "#later", "[value=zab]").forEach(button -> press(browser, button));
        Object view = browser.ask("timeline.view");
        browser.driver().switchTo().defaultContent();
        browser.await("document.querySelector('.player a').hash.includes('zab')");
        follow(browser, By.cssSelector(".player a"), "A living cluster");
        assertEquals(view, browser.ask("timeline.view"));

        String address = browser.driver().getCurrentUrl();
        follow(browser, By.linkText("A course in consensus"), "A course in consensus");
        browser.driver().get(address.substring(0, address.length() - 9));
        assertEquals("n5", browser.ask("document.querySelector('#cluster .leads').dataset.node"), "a damaged link");
    }

    @Tag("full")
    @Test
    void aChapterLeadsToItsSpecBesideItsCodeAndFromThereToTheFiles() {
        Browser browser = open("07-raft.html");
        follow(browser, By.linkText("Raft: spec and code"), "Raft: spec and code");
        assertTrue(text(browser, ".beside").contains("`n` is the node"), () -> text(browser, ".beside"));
        assertEquals(
                List.of("Raft.tla.html", "Raft.java.html", "glossary.html", "spec-and-code.html"),
                browser.ask("[...document.querySelectorAll('h1 + p a')].map(({href}) => href.split('/').at(-1))"));
    }

    @Tag("full")
    @Test
    void everyPlayerLoadsAndFitsItsFrame() throws IOException {
        Browser browser = newTab();
        for (Path page : pages(1)) {
            browser.resize(390, 844);
            browser.driver().get(Browser.address(page));
            loadPlayers(browser);
            assertFits(browser, 390, 844);
            assertFits(browser, 1280, 800);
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
        try {
            Browser browser = newTab();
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

    /** A new tab has no stored moves, and no preferences. */
    private static Browser newTab() {
        Browser browser = started.orElseGet(Browser::withScrollBars);
        started = Optional.of(browser);
        String old = browser.driver().getWindowHandle();
        String fresh = browser.driver().switchTo().newWindow(WindowType.TAB).getWindowHandle();
        browser.driver().switchTo().window(old).close();
        browser.driver().switchTo().window(fresh);
        // Axe leaves errors behind, because it tries to read the style sheets.
        browser.errors();
        return browser;
    }

    /** With reduced motion, the living cluster stands still. */
    private static Browser open(String page) {
        Browser browser = newTab();
        browser.resize(1280, 900);
        browser.prefer("prefers-reduced-motion", "reduce");
        browser.driver().get(Browser.address(site.resolve(page)));
        return browser;
    }

    /** Scrolls to a player. What follows happens inside its frame. */
    private static void enter(Browser browser, String player) {
        browser.await("(frame => (frame.scrollIntoView(), frame.style.height !== ''))(document.querySelector(\"%s\"))"
                .formatted(player));
        browser.driver().switchTo().frame(browser.driver().findElement(By.cssSelector(player)));
        browser.await("document.documentElement.scrollHeight <= innerHeight + 1");
    }

    /** Uses the keyboard, because a frame that is still growing moves things away from the mouse. */
    private static void press(Browser browser, String selector) {
        browser.driver().findElement(By.cssSelector(selector)).sendKeys(Keys.ENTER);
    }

    /** Follows a link, and waits for the page with this heading. */
    private static void follow(Browser browser, By link, String heading) {
        browser.driver().findElement(link).sendKeys(Keys.ENTER);
        browser.await("document.readyState === 'complete' && document.querySelector('h1').textContent === '%s'"
                .formatted(heading));
    }

    private static String text(Browser browser, String selector) {
        return browser.driver().findElement(By.cssSelector(selector)).getText();
    }

    private static void solve(Browser browser) {
        for (Object line : (List<?>) browser.ask("puzzle.solution.map(({line}) => line)")) {
            browser.ask("whatIf.take(arguments[0]).then(() => (play(false), player.goTo(Infinity)))", line);
        }
        assertTrue(text(browser, "#puzzle-result").startsWith("Solved."), () -> text(browser, "#puzzle-result"));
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
