package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lines and statuses here are those of the official TLC. */
class TlcCommandTest {
    private static final String SPEC = """
            EXTENDS Naturals, TLC  VARIABLE n
            Init == n = 0
            Up(by) == (n < 2 \\/ n < 3) /\\ n' = n + by
            Wrap == n = 3 /\\ n' = 0
            Next == Wrap \\/ \\E by \\in {1} : Up(by)
            Ends == Up(1)  Fails == Assert(n < 1, "no") /\\ Next  Throws == n' = 1 \\div n
            Spec == Init /\\ [][Next]_n /\\ WF_n(Next)
            Low == n >= 0 /\\ n < 2  Positive == n > 0  Grows == [][n' > n]_n  Stays == <>[](n = 3)  Never == FALSE
            Shown == [twice |-> 2 * n]""";

    private final SpecSandbox box;

    TlcCommandTest(@TempDir Path folder) {
        box = new SpecSandbox(folder);
        box.module("S", SPEC);
    }

    private Run tlc(String configuration, String options) {
        box.write("any.cfg", configuration);
        String line = "tlc " + options + " -config any ./S";
        return Run.of(Stream.of(line.split(" +"))
                .map(word -> word.replaceFirst("^\\.", box.folder().toString()))
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            SPECIFICATION Spec                       ; 0   ; 7 states generated, 4 distinct states found, 0 states left on queue.
            SPECIFICATION Spec POSTCONDITION Never   ; 10  ; Error: Postcondition Never
            INIT Init NEXT Ends                      ; 11  ; Error: Deadlock reached.
            SPECIFICATION Spec INVARIANT Low         ; 12  ; Error: Invariant Low is violated.
            SPECIFICATION Spec INVARIANT Positive    ; 12  ; Error: Invariant Positive is violated by the initial state:
            SPECIFICATION Spec INVARIANT Low ALIAS Shown ; 12 ; twice = 4
            SPECIFICATION Spec PROPERTY Grows        ; 13  ; Error: Action property Grows is violated.
            SPECIFICATION Spec PROPERTY Stays        ; 13  ; Back to state 1: <Wrap line 5, col 1
            INIT Init NEXT Fails                     ; 14  ; The first argument of Assert evaluated to FALSE
            INIT Init NEXT Throws                    ; 75  ; Error: The behavior up to this point is:
            INIT Init NEXT Missing                   ; 151 ; Missing is not defined
            INIT Init NEXT (                         ; 151 ; any.cfg:1:16
            """)
    void itEndsAsTlcDoes(String configuration, int status, String line) {
        tlc(configuration, "").assertEnds(status, line, "Finished in ");
    }

    @Test
    void itTakesTheOptionsOfJavaAndOfTlc() {
        tlc(
                        "INIT Init NEXT Ends \\* @skip",
                        "-XX:+UseParallelGC -Dutil.x=1 -cp ./none.jar tlc2.TLC -workers auto -deadlock -fp 3")
                .assertEnds(0, "No error has been found.", "ignored", "-fp 3", "search is 4.");
        tlc("SPECIFICATION Spec", "-simulate num=5 -depth 3 -seed 7")
                .assertEnds(0, "5 traces generated", "using seed 7");
        tlc("SPECIFICATION Spec", "-continue").assertEnds(1, "does not have -continue");
        tlc("SPECIFICATION Spec", "-recover ./states").assertEnds(151, "there is no checkpoint");
        tlc("SPECIFICATION Spec PROPERTY Stays", "-simulate num=1")
                .assertEnds(255, "not checked: the liveness in Stays");
        box.module("S", "Init ==");
        tlc("INIT Init", "").assertEnds(150, "Parsing or semantic analysis failed.");
    }

    @Test
    void itWritesCoverageGraphsAndTraces() throws IOException {
        tlc("SPECIFICATION Spec", "-coverage 1 -dump dot,actionlabels ./graph")
                .assertEnds(
                        0,
                        "<Init line 3, col 1 to line 3, col 4 of module S>: 1:1",
                        "col 2 of module S>: 3:5",
                        "col 4 of module S>: 0:1");
        assertTrue(Files.readString(box.folder().resolve("graph.dot"))
                .endsWith("3 [label=\"n = 3\"];\n3 -> 0 [label=\"Wrap\"];\n}\n"));

        Run run = tlc("SPECIFICATION Spec PROPERTY Stays", "-tool -dump ./all -dumpTrace json ./trace.json");
        run.assertEnds(13, "@!@!@STARTMSG 2217:4 @!@!@\n2: <Up(1) line 4");
        assertTrue(Files.readString(box.folder().resolve("all.dump")).endsWith("State 4:\nn = 3\n\n"));
        Trace dumped = Itf.read(box.folder().resolve("trace.json"));
        assertEquals(OptionalInt.of(0), dumped.loop());
        assertEquals(
                dumped.states().getLast().values(),
                Itf.parse(run.text(), "output").states().getLast().values());
    }
}
