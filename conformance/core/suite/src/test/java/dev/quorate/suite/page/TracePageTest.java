package dev.quorate.suite.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.page.Sources;
import dev.quorate.harness.page.TracePage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the pages that {@code quorate show --html} writes, without a browser. */
@Tag("long")
class TracePageTest {
    private static final String DATA = "<script type=\"application/json\" id=\"data\">";

    @Test
    void aStepHasTheActionTheMethodAndTheReason() {
        JsonNode action = data(Pages.of("raft/figure-8")).at("/sources/raft/RequestVoteReply");
        assertTrue(action.at("/why").asText().contains("Safe because votes of other terms are not counted"));
        assertTrue(action.at("/texts/spec/text").asText().startsWith("HandleRequestVoteReply(m) =="));
        assertTrue(action.at("/texts/java/text").asText().endsWith("}"));
        assertTrue(action.at("/texts/java/text")
                .asText()
                .contains(
                        "private Step<Node, Message> handleRequestVoteReply(NodeId n, Node old, RequestVoteReply m)"));
    }

    @Test
    void theFaultAndWhatTheCodeDoesInsteadAreShown() {
        JsonNode meta = data(Pages.of("raft/figure-8")).at("/traces/0/#meta");
        assertEquals("StateMachineSafety", meta.at("/violates").asText());
        assertEquals(
                "CommitByCounting(s, i) == TRUE", meta.at("/fault/wrong/text").asText());
        assertEquals(meta.at("/refusedAt").asInt(), meta.at("/code/at").asInt());
        assertEquals(0, meta.at("/code/state/nodes/#map/0/1/commitIndex").asInt(-1));
    }

    @Test
    void thePageIsSmallAndLoadsNothing() {
        String page = Pages.of("raft/figure-8");
        int data = page.indexOf("</script>", page.indexOf(DATA)) - page.indexOf(DATA);
        assertTrue(page.length() - data < 1_000_000, "the page without its data has " + (page.length() - data));
        assertFalse(page.replace("http://www.w3.org/2000/svg", "").contains("://"), "the page names an address");
    }

    @Test
    void textInATraceCannotBecomePartOfThePage() {
        String text = "</script><script>alert(1)</script>{{script}}";
        Trace trace = new Trace(
                new Trace.Header("unknown", "m", text, Map.of(), OptionalInt.empty()),
                List.of("x"),
                List.of(new Trace.State(Optional.empty(), Map.of("x", Value.of(text)))),
                OptionalInt.empty());
        String page = new TracePage(new Sources(Optional.empty(), Path.of("none"))).of(Map.of(text, trace));
        assertFalse(page.contains("<script>alert"));
        assertEquals(text, data(page).at("/traces/0/states/0/x").asText());
    }

    private static JsonNode data(String page) {
        int start = page.indexOf(DATA) + DATA.length();
        try {
            return JsonMapper.builder().build().readTree(page.substring(start, page.indexOf("</script>", start)));
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }
}
