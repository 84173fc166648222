package dev.quorate.histories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The models of objects that are not registers, and registers with an initial value. */
class ObjectModelsTest {
    @ParameterizedTest(name = "{0}: {1} is {2}")
    @CsvSource(delimiter = '|', textBlock = """
            consensus | 0 propose 1; 1 propose 2 -> 1                                 | YES
            key-value | 0 put ["x" "a"]; 1 get ["x" nil] -> ["x" "a"]                 | YES
            key-value | 0 put ["x" "a"]; 1 get ["y" nil] -> ["y" "a"]                 | NO
            """)
    void aSequentialHistoryIsJudged(String model, String calls, Verdict verdict) {
        HistoryReport report = check(history(calls), Optional.empty());
        assertEquals(model, report.model().name());
        assertEquals(verdict, report.verdict());
    }

    /** Jepsen's other workloads. None of them may pass as a history of a register or a store. */
    @ParameterizedTest
    @ValueSource(
            strings = {"0 add 1", "0 enqueue 1", "0 acquire", "0 txn [[:r :x nil]]", "0 append 1", "0 append [1 2]"})
    void otherKindsOfObjectsAreRefused(String calls) {
        assertThrows(InvalidHistoryException.class, () -> check(history(calls), Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 propose 1; 1 propose 2                                        | has chosen 1
            0 propose 1 -> 2                                                | has chosen nothing
            0 put ["x" "a"]; 1 get ["x" nil] -> ["x" "b"]                   | holds "a"
            0 put ["x" "a"]; 0 delete ["x" nil]; 1 get ["x" nil] -> ["x" "b"] | has no value
            """)
    void theExplanationDescribesTheObject(String calls, String state) {
        List<String> story = check(history(calls), Optional.empty())
                .objects()
                .get(0)
                .finding()
                .orElseThrow()
                .story();
        assertTrue(story.stream().anyMatch(line -> line.endsWith("; then the object " + state)), story::toString);
    }

    @Test
    void aRegisterMayStartWithAValue() {
        String read = history("0 read nil -> 0");
        assertEquals(Verdict.NO, check(read, Optional.empty()).verdict());
        assertEquals(Verdict.YES, check(read, Optional.of(Datum.parse("0"))).verdict());
        String get = history("0 get [\"x\" nil] -> [\"x\" \"a\"]");
        assertEquals(Verdict.YES, check(get, Optional.of(new Datum.Text("a"))).verdict());
    }

    /** Each call is {@code process function [argument [-> result]]}, and a semicolon follows. */
    private static String history(String calls) {
        StringBuilder events = new StringBuilder();
        for (String call : calls.split("; *", -1)) {
            String[] sides = call.strip().split(" -> ", 2);
            String[] words = sides[0].split(" ", 3);
            String argument = words.length > 2 ? words[2] : "nil";
            String event = "{:process %s, :type %s, :f :%s, :value %s}%n";
            events.append(event.formatted(words[0], ":invoke", words[1], argument));
            events.append(event.formatted(words[0], ":ok", words[1], sides.length > 1 ? sides[1] : argument));
        }
        return events.toString();
    }

    private static HistoryReport check(String text, Optional<Datum> initial) {
        return new Checker(Optional.empty(), Consistency.LINEARIZABLE, SearchLimits.standard(), false, initial)
                .check(HistoryReader.parse(text, "test", Optional.empty()));
    }
}
