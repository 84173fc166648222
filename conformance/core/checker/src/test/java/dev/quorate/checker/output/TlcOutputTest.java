package dev.quorate.checker.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Output of the kind that TLC prints, also in versions that the tests do not have. */
class TlcOutputTest {
    private static final String STARTED = message("2185:0", "Starting...") + message("2189:0", "Computing...");

    private final List<String> printed = new ArrayList<>();

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
            ERROR     | 255 | 2184 | Attempted to apply Head to the empty sequence.
            ERROR     | 13  | 2113 | Evaluating action property Grows failed.
            ERROR     | 10  | 2105 | Evaluating assumption line 1, col 1 to line 1, col 2 of module M failed.
            VIOLATED  | 76  | 2111 | The first argument of Assert evaluated to FALSE; the second argument was: 1
            INVALID   | 255 | 2213 | TLC cannot handle the temporal formula
            UNDECIDED | 255 | 1001 | Java ran out of memory.
            UNDECIDED | 75  | 1000 | The exception was a java.io.IOException: No space left on device
            UNDECIDED | 75  | 2154 | Attempted to apply the operator overridden by the Java method F: Java heap space
            ERROR     | 75  | 1000 | Attempted to apply the record r to nonexistent record field No space left.
            ERROR     | 75  | 2169 | The first argument of < should be an integer, but instead it is: "No space left"
            ERROR     | 75  | 1000 | Attempted to compare 1 with "The first argument of Assert evaluated to FALSE"
            VIOLATED  | 76  | 2111 | The first argument of Assert evaluated to FALSE; it was: "The bundled TLC cannot evaluate x"
            """)
    void theFirstErrorDecides(Verdict verdict, int status, int code, String text) {
        assertEquals(verdict, read(STARTED + message(code + ":1", text), status).verdict());
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
            2116 | Temporal property Ends was violated.
            2116 | Temporal properties Ends and Starts were violated.
            2116 | Temporal properties Ends, Starts, and Rests were violated.
            2112 | Action property Ends is violated.
            2404 | Postcondition Ends at line 1, col 1 to line 1, col 2 of module M is false.
            """)
    void aPropertyIsNamed(int code, String text) {
        assertEquals(
                Optional.of("Ends"),
                read(STARTED + message(code + ":1", text), 13).property());
    }

    @Test
    void aWrappedMessageKeepsAllItsLines() {
        String inner = message("2184:0", "Attempted to apply\n{1}\nwith\n{1}");
        String outer = "TLC threw an unexpected exception.\nThe exception was a java.lang.RuntimeException\n"
                + ": util.Assert$TLCRuntimeException: " + inner + "at the end";
        assertEquals(
                "Attempted to apply\n{1}\nwith\n{1}\nat the end",
                read(STARTED + message("1000:1", outer), 75).message());
    }

    @ParameterizedTest
    @CsvSource({"2, 2, 0", "4, 3, 2"})
    void whatTlcCallsStutteringMayBeALongerLoop(int number, int states, int loop) {
        TlcResult result = read(
                STARTED
                        + message("2116:1", "Temporal properties were violated.")
                        + message("2217:4", "1: <Initial predicate>\nx = 0")
                        + message("2217:4", "2: <Next>\nx = 1")
                        + message("2217:4", "3: <Next>\nx = 0")
                        + message("2218:4", number + ": Stuttering"),
                13);
        assertEquals(states, result.trace().size());
        assertEquals(loop, result.loop().orElseThrow());
    }

    @Test
    void aTraceMayHaveAnyValue() {
        TlcResult result = read(
                STARTED
                        + message("2110:1", "Invariant Small is violated.")
                        + message("2217:4", "1: <Initial predicate>\n/\\ x = Seq(Nat)\n/\\ y = [ a b |->\n  1 ]")
                        + message(
                                "2217:4",
                                "2: <Put(\"a\") line 3, col 1 to line 3, col 9 of module M>\n"
                                        + "/\\ x = 1..2000000\n/\\ y = \"/\\\\ z = 1\""),
                12);
        assertEquals(
                "[{x=Seq(Nat), y=[ a b |-> 1 ]}, {x=1..2000000, y=\"/\\\\ z = 1\"}]",
                result.trace().toString());
        assertEquals("Put(\"a\")", result.details().actions().get(1));
    }

    @Test
    void printsEndWithTheFirstError() {
        read(
                "Parsing file M.tla\n" + message("2401:3", "Use another garbage collector.") + STARTED + "1\n"
                        + message("2144:3", "Take\ncare.") + "2\n" + message("2114:1", "Deadlock reached.") + "1\n",
                11);
        assertEquals(List.of("1", "Warning: Take care.", "2"), printed);
    }

    @Test
    void successNeedsTheWordOfTlcAndNoError() {
        String success = message("2193:0", "Model checking completed.");
        String error = message("1000:1", "It failed.");
        assertEquals(Verdict.VERIFIED, read(success, 0).verdict());
        assertEquals(Verdict.UNDECIDED, read("", 0).verdict());
        assertEquals(Verdict.INVALID, read(error + success, 0).verdict());
        assertEquals("It failed.", read(error, 0).message());
        assertNotEquals(0, read(error, 0).exitStatus());
    }

    private static String message(String kind, String text) {
        return "@!@!@STARTMSG %s @!@!@\n%s\n@!@!@ENDMSG %s @!@!@\n".formatted(kind, text, kind.substring(0, 4));
    }

    private TlcResult read(String text, int status) {
        TlcOutput output = new TlcOutput(progress -> {}, printed::add);
        text.lines().forEach(output::line);
        Path file = Path.of("src/test/resources/bundled-tlc/Bug1145.cfg");
        Model model = ModelFile.readPlain(file, "own", file.resolveSibling("Bug1145.tla"), Expectation.VERIFIED);
        return output.result(
                model, new ModuleTexts(model.module(), List.of()), TlcOptions.DEFAULT, status, Duration.ZERO);
    }
}
