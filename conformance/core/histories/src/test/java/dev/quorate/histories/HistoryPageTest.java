package dev.quorate.histories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what the page of a history contains. */
class HistoryPageTest {
    private static final int ROW = 0;
    private static final int CALL = 1;
    private static final int RETURN = 2;
    private static final int POINT = 6;

    @Test
    void aStaleReadIsExplainedInWords() throws JsonProcessingException {
        History.Builder history = new History.Builder("stale");
        history.invoke(0, "write", 1).ok(0, 1);
        history.invoke(0, "write", 2).ok(0, 2);
        history.invoke(1, "read", Optional.empty()).ok(1, 1);
        JsonNode data = data(history.build());
        JsonNode object = data.get("objects").get(0);
        assertEquals("NO", data.get("verdict").textValue());
        assertEquals(2, object.get("stuck").intValue());
        assertEquals(
                "Process 0: write 1 (lines 1-2) made this result possible. Then process 0: write 2 (lines 3-4) replaced"
                        + " it, and had ended before this operation began. No read has ever returned what that operation"
                        + " wrote: an acknowledged write was lost.",
                object.get("why").textValue());
    }

    @Test
    void everyOperationTakesEffectBetweenItsCallAndItsResponse() throws JsonProcessingException {
        History.Builder history = new History.Builder("overlapping");
        history.invoke(0, "write", 1).invoke(1, "write", 2).invoke(2, "read", Optional.empty());
        history.ok(2, 2).ok(0, 1).invoke(2, "read", Optional.empty()).ok(2, 1).info(1);
        JsonNode data = data(history.build());
        JsonNode order = data.get("objects").get(0).get("order");
        assertEquals(4, order.size());
        double before = -1;
        for (JsonNode index : order) {
            JsonNode operation = data.get("operations").get(index.intValue());
            double point = operation.get(POINT).doubleValue();
            assertTrue(point > before, "the order of " + data);
            assertTrue(point > operation.get(CALL).intValue(), "the call of " + operation);
            int end = operation.get(RETURN).intValue();
            assertTrue(end < 0 || point < end, "the response of " + operation);
            before = point;
        }
    }

    @Test
    void eachClientHasARowAndKeepsItUnderANewNumber() throws JsonProcessingException {
        History.Builder history = new History.Builder("rows");
        history.invoke(0, "write", 1).ok(0, 1).invoke(1, "write", 2).ok(1, 2);
        history.invoke(1, "write", 3).info(1).invoke(2, "write", 4).ok(2, 4);
        List<Integer> rows = new ArrayList<>();
        data(history.build())
                .get("operations")
                .forEach(operation -> rows.add(operation.get(ROW).intValue()));
        assertEquals(List.of(0, 1, 1, 1), rows);
    }

    @Test
    void aFaultIsABandFromItsStartToItsEnd() throws JsonProcessingException {
        String text = """
                {:process :nemesis, :type :info, :f :kill, :value "n1"}
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process :nemesis, :type :info, :f :start-partition, :value nil}
                {:process 0, :type :ok, :f :write, :value 1}
                {:process :nemesis, :type :info, :f :start, :value "n1"}
                """;
        JsonNode faults =
                data(HistoryReader.parse(text, "faults", Optional.empty())).get("faults");
        assertEquals("[[0,4,\"kill n1\"],[2,5,\"start-partition\"]]", faults.toString());
    }

    @Test
    void theCallAndTheResultOfAFaultAreOneBand() throws JsonProcessingException {
        String text = """
                {:process :nemesis, :type :info, :f :start, :value nil}
                {:process :nemesis, :type :info, :f :start, :value "Cut off n1"}
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok, :f :write, :value 1}
                {:process :nemesis, :type :info, :f :stop, :value "fully connected"}
                """;
        JsonNode faults =
                data(HistoryReader.parse(text, "faults", Optional.empty())).get("faults");
        assertEquals("[[0,4,\"Cut off n1\"]]", faults.toString());
    }

    @Test
    void eachServerHasItsOwnFaults() throws JsonProcessingException {
        String text = """
                {:process :nemesis, :type :info, :f :kill, :value "n1"}
                {:process :nemesis, :type :info, :f :kill, :value "n2"}
                {:process :nemesis, :type :info, :f :corrupt, :value "n2"}
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process :nemesis, :type :info, :f :start, :value "n2"}
                {:process :nemesis, :type :info, :f :start, :value "n2"}
                {:process 0, :type :ok, :f :write, :value 1}
                {:process :nemesis, :type :info, :f :start, :value nil}
                """;
        JsonNode faults =
                data(HistoryReader.parse(text, "faults", Optional.empty())).get("faults");
        assertEquals("[[2,3,\"corrupt n2\"],[1,4,\"kill n2\"],[0,7,\"kill n1\"]]", faults.toString());
    }

    @Test
    void thePageHasTheOperationsAndHowTheyChangeTheObject() throws JsonProcessingException {
        History.Builder history = new History.Builder("rows");
        String fits = "a".repeat(32);
        history.invoke(0, "write", fits).ok(0, fits);
        history.invoke(0, "write", fits + "b").ok(0, fits + "b");
        history.invoke(0, "read", Optional.empty())
                .ok(0, 1)
                .invoke(0, "write", 3)
                .info(0);
        JsonNode data = data(history.build());
        assertEquals("[0,4,5,\"process 0: read -> 1\",\"lines 5-6\",\"OK\",-1.0]", row(data, 2));
        assertEquals("[0,6,-1,\"process 0: write 3, with unknown outcome\",\"lines 7-8\",\"INFO\",-1.0]", row(data, 3));
        assertEquals(7, data.get("end").intValue());
        JsonNode object = data.get("objects").get(0);
        List<String> values = new ArrayList<>();
        object.get("changes")
                .forEach(
                        change -> values.add(change.get(0) + " " + change.get(1).textValue()));
        assertEquals(List.of("0 holds \"" + fits + "\"", "1 holds \"" + fits + "…"), values);
        assertTrue(object.get("story").size() > 0, object::toString);
    }

    private static String row(JsonNode data, int operation) {
        return data.get("operations").get(operation).toString();
    }

    @Test
    void aHistoryCannotEndTheScriptThatContainsIt() {
        History.Builder history = new History.Builder("</script>");
        history.invoke(0, "write", "</script><b>").ok(0, "</script><b>");
        String page = HistoryPage.of(checked(history.build()));
        assertFalse(page.contains("</script><b>"));
        assertFalse(page.contains("{{"));
    }

    @Test
    void aHistoryOnOneLineCanBeReduced() {
        History history = HistoryReader.parse(
                "[{:process 0, :type :invoke, :f :write, :value 1} {:process 0, :type :ok, :f :write, :value 1}"
                        + " {:process 1, :type :invoke, :f :read, :value nil} {:process 1, :type :ok, :f :read, :value 9}]",
                "one-line",
                Optional.empty());
        HistoryReport report = checked(history);
        History small = Checker.smallest(report, report.objects().get(0));
        assertEquals(1, small.operations().size());
        assertEquals(Verdict.NO, checked(small).verdict());
    }

    @Test
    void aSearchWithoutTimeIsUndecided() {
        History.Builder history = new History.Builder("late");
        history.invoke(0, "write", 1).ok(0, 1);
        Checker checker = new Checker(
                Optional.empty(),
                Consistency.LINEARIZABLE,
                new SearchLimits(Duration.ZERO, 0),
                false,
                Optional.empty());
        HistoryReport report = checker.check(history.build());
        assertEquals(Verdict.UNKNOWN, report.verdict());
        assertTrue(report.objects().get(0).finding().isPresent());
    }

    private static HistoryReport checked(History history) {
        return Checker.of(Models.named("register").orElseThrow()).check(history);
    }

    private static JsonNode data(History history) throws JsonProcessingException {
        String page = HistoryPage.of(checked(history));
        String start = "<script type=\"application/json\" id=\"data\">";
        int from = page.indexOf(start) + start.length();
        return JsonMapper.builder().build().readTree(page.substring(from, page.indexOf("</script>", from)));
    }
}
