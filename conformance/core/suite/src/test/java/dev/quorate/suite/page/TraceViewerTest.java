package dev.quorate.suite.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Traces;
import dev.quorate.harness.page.TracePage;
import dev.quorate.suite.cli.Quorate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Uses the trace viewer as people do, in a browser. */
@Tag("long")
class TraceViewerTest {
    private static final String DROP = """
            (() => {
                const transfer = new DataTransfer();
                transfer.items.add(new File([arguments[1]], arguments[0]));
                document.body.dispatchEvent(new DragEvent("drop", {dataTransfer: transfer, bubbles: true, cancelable: true}));
            })()""";

    @TempDir
    private static Path folder;

    private static Browser browser;

    @BeforeAll
    static void start() throws IOException {
        browser = Browser.start();
        Files.writeString(folder.resolve("page.html"), Pages.of("raft/figure-8", "raft/first-commit"));
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void open() {
        browser.resize(1200, 900);
        browser.prefer("prefers-color-scheme", "light");
        open("");
    }

    @AfterEach
    void nothingWentWrong() {
        assertEquals(List.of(), browser.errors());
    }

    @Tag("full")
    @Test
    void theKeyboardIsEnough() {
        press(Keys.ARROW_RIGHT, Keys.ARROW_RIGHT, Keys.ARROW_RIGHT);
        assertEquals("n2 receives RequestVote from n1", text("sentence"));
        press(Keys.ARROW_LEFT);
        assertEquals("Step 2 of 50", text("position"));
        press(Keys.END);
        assertEquals("Step 50 of 50", text("position"));
        press(Keys.HOME);
        assertEquals("The initial state", text("sentence"));
        press("?");
        assertTrue(element("help").isDisplayed());
        press(Keys.ESCAPE);
        assertFalse(element("help").isDisplayed());
        press(" ");
        browser.await("player.step >= 2");
        press(" ");
        assertEquals("Play", browser.ask("document.querySelector('#play .spoken').textContent"));
    }

    @Tag("full")
    @Test
    void theWrongStepsAreOneClickAway() {
        assertTrue(text("verdict").startsWith("Violates StateMachineSafety in step 50."));
        browser.driver().findElement(By.xpath("//button[.='step 36']")).click();
        assertEquals(36L, browser.ask("player.step"));
        assertTrue(text("values-table").contains("n1 commitIndex\n0 → 1"), text("values-table"));
        assertTrue(text("code").contains("CommitByCounting(s, i) == TRUE"));
    }

    @Test
    void theCodeStandsBesideTheSpecWithTheFirstDifference() {
        element("beside").sendKeys("the Java code");
        element("difference").click();
        assertEquals(36L, browser.ask("player.step"));
        assertEquals("n1 commitIndex\n1\nthe Java code: 0", text("values-table"));
    }

    @Tag("full")
    @Test
    void aFilterStopsOnlyWhereItMatches() {
        browser.driver().findElement(By.tagName("summary")).click();
        element("filter-node").sendKeys("n2");
        element("forward").click();
        assertEquals("n2 receives RequestVote from n1", text("sentence"));
        element("filter-action").sendKeys("Timeout");
        element("forward").click();
        assertEquals("n2 times out", text("sentence"));
        element("only-changes").click();
        assertTrue(text("values-table").contains("n2 commitIndex\n0"), text("values-table"));
        assertFalse(text("values-table").contains("n1 commitIndex"), text("values-table"));
    }

    @Tag("full")
    @Test
    void aLogThatTheSpecDoesNotExplainLeadsToItsLastStep() throws IOException {
        String log = Files.readString(Repository.TRACES.root().resolve("raft/logs/five-nodes.ndjson"));
        Files.writeString(
                folder.resolve("log.html"),
                Pages.page().of(Map.of(), Map.of("simulation", new TracePage.Other(log, true))));
        browser.driver().get(Browser.address(folder.resolve("log.html")));
        assertTrue(text("verdict").startsWith("Spec and code differ in step "), text("verdict"));
        browser.driver().findElement(By.cssSelector("#verdict button")).click();
        assertEquals(true, browser.ask("player.step === player.trace.last"));
    }

    @Test
    void tracesOfOtherToolsAreShownInAPage() throws IOException {
        Path trace = folder.resolve("apalache.itf.json");
        Path page = folder.resolve("other.html");
        Files.writeString(trace, "{\"vars\": [\"x\"], \"states\": [{\"x\": 1}, {\"x\": 2}]}");
        Path log = Repository.TRACES.root().resolve("raft/logs/five-nodes.ndjson");
        assertEquals(0, Quorate.run("show", "--html=" + page, trace.toString(), log.toString()));
        browser.driver().get(Browser.address(page));
        press(Keys.ARROW_RIGHT);
        assertEquals("x\n1 → 2", text("values-table"));
        assertEquals(5L, browser.ask("(player.open(traces[1]), player.trace.nodes.length)"));

        Files.writeString(trace, "{\"vars\": [\"x\"], \"states\": [{\"x\": 1}, {}]}");
        assertEquals(2, Quorate.run("show", "--html=" + page, trace.toString()));
    }

    @Test
    void aLinkLeadsToAStep() {
        open("#step=7");
        assertEquals("Step 7 of 50", text("position"));
        press(Keys.ARROW_RIGHT);
        browser.await("location.hash === '#step=8'");
        open("#step=999");
        assertEquals("Step 50 of 50", text("position"));
    }

    @Tag("full")
    @Test
    void messagesMoveUnlessTheReaderPrefersCalm() {
        assertEquals(2L, browser.ask("(player.goTo(1), document.getAnimations().length)"));
        browser.prefer("prefers-reduced-motion", "reduce");
        open("");
        assertEquals(0L, browser.ask("(player.goTo(1), document.getAnimations().length)"));
        browser.prefer("prefers-reduced-motion", "no-preference");
    }

    @Tag("full")
    @Test
    void droppedFilesOpen() throws IOException {
        drop("split.itf.json", Files.readString(Repository.TRACES.root().resolve("raft/split-vote" + Traces.SUFFIX)));
        browser.await("player.trace.meta.name === 'split.itf.json'");
        assertTrue(text("title").contains("candidate"), text("title"));
        drop("log.ndjson", Files.readString(Repository.TRACES.root().resolve("raft/logs/five-nodes.ndjson")));
        browser.await("player.trace.nodes.length === 5");
        press(Keys.ARROW_RIGHT);
        assertEquals("n1 times out", text("sentence"));
        drop("tlc.json", """
                {"state": [[1, {"big": 0, "small": 0}], [2, {"big": 5, "small": 0}]],
                 "action": [[[1, {"big": 0, "small": 0}], {"name": "FillBigJug"}, [2, {"big": 5, "small": 0}]]]}""");
        browser.await("player.trace.variables.includes('big')");
        press(Keys.ARROW_RIGHT);
        assertEquals("FillBigJug", text("sentence"));
        assertEquals("big\n0 → 5", text("values-table"));
    }

    @Tag("full")
    @Test
    void aLoopGoesOn() throws IOException {
        drop("loop", Files.readString(Repository.TRACES.root().resolve("raft/endless-split-vote" + Traces.SUFFIX)));
        browser.await("player.trace.loop === 2");
        assertTrue(text("verdict").contains("the steps after step 2 repeat for ever"), text("verdict"));
        press(Keys.END, Keys.ARROW_RIGHT);
        assertEquals("Step 2 of 12", text("position"));
    }

    @Tag("full")
    @Test
    void aLostMessageNamesTheNodesThatMissIt() throws IOException {
        String trace = "majority-register/a-late-write-replaces-the-last" + Traces.SUFFIX;
        drop("lost", Files.readString(Repository.TRACES.root().resolve(trace)));
        browser.await("player.trace.meta.name === 'lost'");
        browser.ask("player.goTo(6)");
        assertEquals("Write from n1 to n3 is lost", text("sentence"));
    }

    @Tag("full")
    @Test
    void theMachineryOfAModelIsNotShownAsLostMessages() throws IOException {
        String forward = "player.states.map(() => (byId('forward').click(), byId('sentence').textContent)).join()";
        assertFalse(((String) browser.ask(forward)).contains("Nothing happens"));
        drop("duel", Files.readString(Repository.TRACES.root().resolve("basic-paxos/livelock" + Traces.SUFFIX)));
        browser.await("player.trace.meta.name === 'duel'");
        browser.ask("player.goTo(30)");
        assertTrue(text("sentence").startsWith("The model renumbers"), text("sentence"));
        assertEquals(0L, browser.ask("document.querySelectorAll('#stage .loss, #lanes .cross').length"));
    }

    @Tag("full")
    @Test
    void rolesCanBeReadOnAPhone() throws IOException {
        browser.resize(390, 844);
        String trace = "basic-paxos/first-round-is-successful" + Traces.SUFFIX;
        drop("round", Files.readString(Repository.TRACES.root().resolve(trace)));
        browser.await("player.trace.meta.name === 'round'");
        assertEquals(
                "Proposer Acceptor Acceptor Acceptor Learner",
                browser.ask("[...document.querySelectorAll('#stage .role')].map(role => role.textContent).join(' ')"));
    }

    @Tag("full")
    @Test
    void aSpecOfSomebodyElseHasNodesToo() {
        drop("ring.itf.json", """
                {"vars": ["active", "colour", "token"], "states": [
                    {"active": {"#map": [[0, true], [1, false]]}, "colour": {"#map": [[0, "white"], [1, "white"]]}, "token": 1},
                    {"active": {"#map": [[0, true], [1, false]]}, "colour": {"#map": [[0, "black"], [1, "white"]]}, "token": 0}]}""");
        browser.await("player.trace.variables.includes('token')");
        press(Keys.ARROW_RIGHT);
        assertEquals("colour 0\nwhite → black\ntoken\n1 → 0", text("values-table"));
        assertTrue(text("stage").contains("colour black"), text("stage"));
    }

    @Test
    void theNamesOfOtherPeoplesVariablesMeanNothing() {
        drop("members.itf.json", """
         {"vars": ["nodes", "network"], "states": [
             {"nodes": {"#set": [{"#bigint": "1"}]}, "network": {"#bigint": "0"}},
             {"nodes": {"#set": [{"#bigint": "1"}]}, "network": {"#bigint": "7"}}]}""");
        browser.await("player.trace.meta.name === 'members.itf.json'");
        press(Keys.ARROW_RIGHT);
        assertTrue(text("stage").matches("(?s).*network +7.*"), text("stage"));
    }

    @Tag("full")
    @Test
    void messagesOfOtherSpecsMove() {
        // As in many specs: a bag of messages with names of their own, and an event that is only a name.
        drop("bag.itf.json", """
                {"vars": ["messages", "state", "term"], "states": [
                    {"messages": {"#map": []}, "state": {"#map": [["s1", "A"], ["s2", "A"]]}, "term": {"#map": [["s1", 1], ["s2", 1]]}},
                    {"#meta": {"event": {"type": "Ask(s1, s2)"}}, "messages": {"#map": [[{"mtype": "Vote", "msource": "s1", "mdest": "s2"}, 1]]},
                        "state": {"#map": [["s1", "A"], ["s2", "A"]]}, "term": {"#map": [["s1", 1], ["s2", 1]]}},
                    {"#meta": {"event": {"type": "Grant(s2)"}}, "messages": {"#map": [[{"mtype": "Vote", "msource": "s1", "mdest": "s2"}, 0]]},
                        "state": {"#map": [["s1", "A"], ["s2", "B"]]}, "term": {"#map": [["s1", 1], ["s2", 1]]}}]}""");
        browser.await("player.trace.variables.includes('term')");
        press(Keys.ARROW_RIGHT);
        assertEquals("Ask(s1, s2)", text("sentence"));
        assertEquals("s1 sends\nVote to s2", text("values-table"));
        press(Keys.ARROW_RIGHT);
        assertEquals("s2 receives Vote from s1", text("sentence"));
        assertEquals(1L, browser.ask("document.querySelectorAll('#stage .message.received').length"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"states\": [|not JSON",
                "{\"vars\": [], \"states\": []}|found no states",
                "{\"a\": 1}|expected ITF with vars and states, or a counterexample of TLC",
                "{\"vars\": [\"x\"], \"states\": [{\"x\": 1}, {}]}|states[1]: expected a value for x",
                "{\"format\":\"quorate-log\",\"nodes\":[\"n1\"]}|has no states",
                "{\"format\":\"quorate-log\"}|names no nodes",
                "hello|found no states"
            })
    void aBrokenFileIsExplained(String content, String problem) {
        drop("broken", content);
        browser.await("!document.getElementById('problem').hidden");
        assertTrue(text("problem").startsWith("broken") && text("problem").contains(problem), text("problem"));
        assertEquals("Step 0 of 50", text("position"));
    }

    @Tag("full")
    @Test
    void aFileThatIsGoneIsExplained() {
        browser.ask("File.prototype.text = () => Promise.reject(new DOMException('gone', 'NotFoundError'))");
        drop("gone.json", "{}");
        browser.await("!document.getElementById('problem').hidden");
        assertTrue(text("problem").startsWith("gone.json: the browser could not read this file"), text("problem"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"light", "dark"})
    void everyoneCanUseThePage(String scheme) {
        browser.prefer("prefers-color-scheme", scheme);
        open("#step=36");
        assertEquals(scheme.equals("dark"), (boolean)
                browser.ask("/^rgb\\(\\d\\d?,/.test(getComputedStyle(document.body).backgroundColor)"));
        assertEquals(List.of(), browser.barriers());
    }

    @Tag("full")
    @Test
    void aPhoneShowsThePageWithoutScrollingSideways() {
        browser.resize(360, 800);
        open("#step=36");
        assertEquals(360L, browser.ask("document.documentElement.scrollWidth"));
        assertEquals(
                false,
                browser.ask("[...document.querySelectorAll('pre')].some(code => code.scrollWidth > code.clientWidth)"));
    }

    @Tag("full")
    @Test
    void aSavedPictureNeedsNoStyle() {
        String picture = (String) browser.ask("pictureOf(document.getElementById('stage'), 'A <title>')");
        assertTrue(picture.contains("A &lt;title&gt;"));
        assertFalse(picture.contains("class=") || picture.contains("var("), picture);
        assertEquals(
                0L,
                browser.ask(
                        "new DOMParser().parseFromString(arguments[0], 'image/svg+xml').querySelectorAll('parsererror').length",
                        picture));
    }

    @Tag("full")
    @Test
    void onlyAFewOfFiveThousandStepsAreDrawn() throws IOException {
        Path log = folder.resolve("long.ndjson");
        assertEquals(
                0, Quorate.run("simulate", "raft-complete", "--seed=1", "--run=1", "--run-steps=5000", "--log=" + log));
        drop("long.ndjson", Files.readString(log));
        browser.await("player.trace.last > 5000");
        String steps = """
                (() => {
                    for (let step = 1; step < player.trace.last; step += 50) {
                        player.goTo(step);
                        document.body.getBoundingClientRect();
                    }
                })()""";
        browser.ask(steps);
        long elements = browser.elements();
        assertTrue(elements < 1_000, elements + " elements");
    }

    @Tag("sized")
    @Test
    void everyCommittedTraceIsDrawn() throws IOException {
        // CI takes one trace of each folder.
        Set<Path> folders = new HashSet<>();
        List<Path> files = Repository.TRACES.files().stream()
                .filter(file -> Boolean.getBoolean("quorate.full") || folders.add(file.getParent()))
                .toList();
        Files.writeString(folder.resolve("all.html"), Pages.of(files));
        browser.driver().get(Browser.address(folder.resolve("all.html")));
        // A dozen steps of each trace, and its last one, are enough to see every kind of event.
        int samples = Boolean.getBoolean("quorate.full") ? 12 : 4;
        String script = """
                (() => {
                    let steps = 0;
                    for (const trace of traces.slice(arguments[1], arguments[1] + 20)) {
                        player.open(trace);
                        const {spec, name, constants} = player.trace.meta;
                        if (!DRAWINGS[spec] || !DRAWINGS[spec](player.trace.node(0, player.trace.nodes[0]), player.trace.nodes[0], constants)) {
                            return `${name}: no drawing for ${spec}`;
                        }
                        const stride = Math.ceil(player.trace.last / arguments[0]) || 1;
                        for (let i = 0; i < player.trace.last + stride; i += stride, steps++) {
                            player.goTo(Math.min(i, player.trace.last));
                            const cards = document.querySelectorAll("#stage .card").length;
                            const drawn = document.getElementById("stage").outerHTML + document.getElementById("lanes").outerHTML;
                            if (cards !== player.trace.nodes.length || cards === 0 || /undefined|NaN|\\[object/.test(drawn)) {
                                return `${trace["#meta"].name}, step ${i}`;
                            }
                        }
                    }
                    return steps > 0;
                })()""";
        // In portions, because the driver waits only three minutes for an answer.
        for (int first = 0; first < files.size(); first += 20) {
            assertEquals(true, browser.ask(script, samples, first));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"x'><b id=hit>&amp; #1%</b></script>", "constructor"})
    void theTextOfATraceStaysText(String words) {
        drop(words, "", """
                {"#meta": {"spec": "@", "description": "Why @", "violates": "@"}, "vars": ["nodes", "network", "@"], "states": [
                    {"nodes": {"#map": [["@", {"role": "A"}], ["n2", {"role": "A"}]]}, "network": {"#set": []}, "@": 1},
                    {"#meta": {"event": {"type": "@", "node": "@"}}, "nodes": {"#map": [["@", {"role": "@"}], ["n2", {"role": "A"}]]},
                        "network": {"#set": [{"type": "@", "from": "@", "to": "n2"}]}, "@": "@"}]}""".replace("@", words));
        browser.await("player.trace.last === 1");
        press(Keys.ARROW_RIGHT);
        for (String part : List.of("title", "verdict", "choose", "sentence", "values-table")) {
            assertTrue(text(part).contains(words), () -> part + ": " + text(part));
        }
        assertEquals(0L, browser.ask("document.querySelectorAll('#hit, [href], [src]').length"));
    }

    @Test
    void theCommentOfAMethodHasNoJavadocTags() {
        assertEquals(
                "/** `n` votes.\n * See \n * `{a}`. */",
                browser.ask(
                        "coloured(arguments[0], JAVA_WORDS).map(({words}) => words).join('')",
                        "/** {@code n} votes.\n * <p>See {@code\n * {a}}. */"));
    }

    private static void open(String step) {
        browser.driver().get("about:blank");
        browser.driver().get(Browser.address(folder.resolve("page.html")) + step);
    }

    /** This page lacks the Java code, which the module course adds. So the answer of its reader is put in. */
    private static void drop(String name, String content) {
        try {
            drop(name, content, Itf.printForPage(Itf.parse(content, name)));
        } catch (BadInputException e) {
            drop(name, content, e.getMessage());
        }
    }

    private static void drop(String name, String content, String answer) {
        browser.ask("void (whatIf.code = async () => ({read: () => arguments[0]}))", answer);
        browser.ask(DROP, name, content);
    }

    private static void press(CharSequence... keys) {
        browser.driver().switchTo().activeElement().sendKeys(keys);
    }

    private static WebElement element(String id) {
        return browser.driver().findElement(By.id(id));
    }

    private static String text(String id) {
        return element(id).getText();
    }
}
