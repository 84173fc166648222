package dev.quorate.checker.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Lookalikes;
import dev.quorate.checker.value.ValueParser;
import dev.quorate.checker.value.Words;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The traces that TLC, Quint and Apalache write. */
class OtherToolsTest {
    private static final String PLAIN = """
            Error: Temporal properties were violated.
            State 1: <Initial predicate>
            /\\ x = 0
            /\\ y = [ a |-> "b" ]

            State 2: <Take("p", 1) line 4, col 12 to line 4, col 67 of module Loop>
            /\\ x = 1
            /\\ y = [ a |->
                  "b" ]

            Back to state 1: <Give line 5, col 9 to line 5, col 53 of module Loop>

            8 states generated, 5 distinct states found, 0 states left on queue.
            """;

    private static final String TOOL = """
            @!@!@STARTMSG 2217:4 @!@!@
            1: <Initial predicate>
            /\\ x = 0
            /\\ y = [a |-> "b"]

            @!@!@ENDMSG 2217 @!@!@
            @!@!@STARTMSG 2217:4 @!@!@
            2: <Take("p", 1) line 4, col 12 to line 4, col 67 of module Loop>
            /\\ x = 1
            @!@!@ENDMSG 2217 @!@!@
            @!@!@STARTMSG 2122:4 @!@!@
            1: Back to state: <Give line 5, col 9 to line 5, col 53 of module Loop>
            @!@!@ENDMSG 2122 @!@!@
            """;

    private static final String JSON = """
            {"counterexample": {"state": [[2, {"x": 1, "y": {"a": "b"}}], [1, {"x": 0, "y": {"a": "b"}}]], "action": [
              [[2, {}], {"name": "Give"}, [1, {}]],
              [[1, {}], {"name": "Take", "context": {"n": 1, "m": "p"}, "parameters": ["m", "n"]}, [2, {}]]]}}""";

    private static final String QUINT = """
            {"vars": ["y", "x", "mbt::actionTaken", "mbt::nondetPicks"], "loop": 0, "states": [
              {"x": {"#bigint": "0"}, "y": {"a": "b"}, "mbt::actionTaken": "init"},
              {"#meta": {"index": 1}, "x": 1, "y": {"#map": [["a", "b"]]}, "mbt::actionTaken": "Take(p, 1)"}]}""";

    @ParameterizedTest
    @ValueSource(strings = {PLAIN, TOOL, JSON, QUINT})
    void allFormatsGiveTheSameTrace(String text) {
        Trace trace = Itf.parse(text.replace("\n", "\r\n"), "t");

        assertEquals(
                List.of("{x=0, y=[a |-> \"b\"]}", "Take(p, 1){x=1, y=[a |-> \"b\"]}"),
                trace.states().stream()
                        .map(state -> state.event().map(Words::event).orElse("").replace("Give", "") + state.values())
                        .toList());
        assertEquals(OptionalInt.of(0), trace.loop());
    }

    @Test
    void quintNamesInstancesAndPicks() {
        Trace trace = Itf.parse("""
         {"vars": ["m::i::x", "m::i::y", "m::j::y"], "states": [{"m::i::x": 0, "m::i::y": 0, "m::j::y": 0},
           {"m::i::x": 0, "m::i::y": 0, "m::j::y": 0, "mbt::actionTaken": "take",
            "mbt::nondetPicks": {"c": {"tag": "Some", "value": "bob"}, "d": {"tag": "None", "value": {"#tup": []}}}}]}""", "t");

        assertEquals(List.of("m::i::y", "m::j::y", "x"), trace.variables());
        assertEquals(
                "take with ([c bob])",
                Words.event(trace.states().getLast().event().orElseThrow()));
    }

    @Test
    void aViolationInTheInitialStateAndStutteringAreRead() {
        assertEquals(
                1,
                Itf.parse("Error: Invariant I is violated by the initial state:\nx = 3\n", "t")
                        .states()
                        .size());
        assertEquals(
                OptionalInt.of(0),
                Itf.parse("State 1: <Init line 1, col 1 to …>\nx = 3\n\nState 2: Stuttering", "t")
                        .loop());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                PLAIN + PLAIN,
                "No error has been found.",
                "State 1: <Init>\nx = {1,",
                "{\"counterexample\": {\"state\": [[1]]}}",
                "[1]",
                "{}"
            })
    void anythingButOneWholeBehaviourIsRefused(String text) {
        assertTrue(assertThrows(BadInputException.class, () -> Itf.parse(text, "t"))
                .getMessage()
                .matches("(?s)t: .*expected.*"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            {n1, n2}                 ; <<"n2", "n1">>                  ; true
            <<n1, n2>>               ; <<"n2", "n1">>                  ; false
            {<<1, 2>>, <<2, 1>>}     ; <<<<2, 1>>, <<1, 2>>>>          ; true
            {<<1, 2>>, <<2, 1>>}     ; <<<<2, 1>>, <<2, 1>>>>          ; false
            (<<n1, "a">> :> {})      ; ("<<n1, \\"a\\">>" :> <<>>)       ; true
            (0 :> n1 @@ 1 :> n2)     ; ("0" :> "n1" @@ "1" :> "n2")    ; true
            (0 :> n1 @@ 1 :> n2)     ; ("0" :> "n2" @@ "1" :> "n1")    ; false
            {n1}                     ; {"ModelValue_n1"}               ; true
            1                        ; "1"                             ; false
            """)
    void aValueFitsOnlyWhatAToolWritesForIt(String exact, String written, boolean fits) {
        assertEquals(fits, Lookalikes.fits(ValueParser.parse(exact), ValueParser.parse(written)));
    }

    @Test
    void ourFilesHaveTodaysNumbersAndTypes() {
        String text = Itf.print(
                Itf.parse("State 1: <I>\n/\\ a = {[n |-> 1]} /\\ b = (0 :> <<TRUE>>) /\\ c = {1, None}", "t"));

        assertTrue(text.contains("\"varTypes\": {\"a\": \"Set({ n: Int })\", \"b\": \"(Int -> Seq(Bool))\"}"), text);
        assertTrue(text.contains("{\"n\": {\"#bigint\": \"1\"}}"), text);
    }
}
