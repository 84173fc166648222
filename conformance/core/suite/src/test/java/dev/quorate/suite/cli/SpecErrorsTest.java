package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.checker.Repository;
import dev.quorate.checker.model.Mappers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tlc2.TLC;

/** What {@code quorate check} says about errors, prints and loops. The tests with a tag start TLC. */
class SpecErrorsTest {
    private static final Path CASES = Repository.ROOT.resolve("conformance/core/suite/src/test/resources/spec-errors");

    @TempDir
    private Path folder;

    @BeforeEach
    void copySpecs() throws IOException {
        for (String module : List.of("Lift.tla", "Shelf.tla")) {
            Files.copy(CASES.resolve(module), folder.resolve(module));
        }
    }

    @Tag("full")
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            INIT Init NEXT Fetching                 | 2 | Shelf.tla:5:5  | Head of the empty sequence
            INIT Init NEXT Weighing                 | 2 | Lift.tla:24:   | a recursion does not end
            INIT Init NEXT Next INVARIANT Labelled  | 2 | Lift.tla:35:18 | "colour" is not in the domain
            INIT Init NEXT Next CONSTRAINT Signed   | 2 | Lift.tla:33:11 | is not in the domain
            """)
    void anErrorHasItsTraceAndItsLine(String model, int steps, String place, String message) throws IOException {
        Run run = check(model);
        run.assertEnds(1, "error     cannot evaluate the spec, after " + steps + " steps");
        run.assertEnds(1, place);
        run.assertEnds(1, message);
        assertFalse(run.text().contains("checked by TLC"), run.text());
        assertFalse(run.text().contains("?"), run.text());
        show().assertEnds(0, steps + "  ");
    }

    @Tag("full")
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            INIT Unloaded NEXT Next                 | 0 | Lift.tla:27:13 | no initial value is given to load
            INIT Init NEXT Loading                  | 2 | Lift.tla:31:42 | does not fit into 32 bits
            INIT Init NEXT Forgetting               | 3 | Lift.tla:32:38 | gives no value to load
            INIT Init NEXT Next VIEW Signs          | 2 | Lift.tla:38:12 | is not in the domain
            SPECIFICATION Spec PROPERTY SignedSteps | 2 | Lift.tla:36:19 | is not in the domain
            SPECIFICATION Spec PROPERTY SignedAgain | 2 | Lift.tla:37:21 | is not in the domain
            """)
    void soHasAnErrorAnywhereElse(String model, int steps, String place, String message) throws IOException {
        anErrorHasItsTraceAndItsLine(model, steps, place, message);
    }

    @Tag("long")
    @Test
    void anErrorHasItsPlaceInEachReportAndIsNotRecorded() throws IOException {
        Path json = folder.resolve("check.json");
        Path report = folder.resolve("report");
        Run run =
                check("INIT Anywhere NEXT Next", "--record", "--json", json.toString(), "--report", report.toString());
        run.assertEnds(1, "Anywhere == floor \\in 0..2 /\\ load = sign[floor]");
        run.assertEnds(1, "not recorded");
        assertFalse(Files.readString(folder.resolve("Lift.cfg")).contains("@expect"));
        JsonNode facts = Mappers.JSON.readTree(json.toFile()).at("/results/0/facts");
        assertEquals(26, facts.get("errorLine").asInt());
        assertTrue(facts.get("errorMessage").asText().contains("not in the domain"));
        assertTrue(Files.readString(report.resolve("junit.xml")).contains("Lift.tla\" line=\"26\""));
        JsonNode sarif = Mappers.JSON.readTree(report.resolve("quorate.sarif").toFile());
        assertEquals(26, sarif.findValue("startLine").asInt());
    }

    @Tag("long")
    @Test
    void aFailedAssertIsAViolation() throws IOException {
        Run run = check("INIT Init NEXT Asserting");
        run.assertEnds(1, "violated  assertion, after 2 steps");
        run.assertEnds(1, "Lift.tla:28:22");
        run.assertEnds(1, "<<\"too high\", 2>>");
        check("INIT Init NEXT Asserting", "--record").assertEnds(0, "recorded in");
        assertTrue(Files.readString(folder.resolve("Lift.cfg")).endsWith("violates assertion\n\\* @length 3\n"));
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | Assumption Tall at Lift.tla:9:5 is false
            5 | expected a positive divisor
            """)
    void anAssumptionIsNamed(int top, String message) throws IOException {
        Files.writeString(folder.resolve("Lift.cfg"), "SPECIFICATION Spec CONSTANT Top = " + top);
        run().assertEnds(1, message);
    }

    @Tag("long")
    @Test
    void aModelWithOnlyAssumptionsShowsItsAnswer() throws IOException {
        Files.writeString(
                folder.resolve("Lift.tla"),
                "---- MODULE Lift ----\nEXTENDS Naturals, TLC\nCONSTANT Top\nASSUME PrintT(Top * 14)\n====\n");
        check("").assertEnds(0, "Lift.tla\n    | 42\n");
    }

    @Test
    void aCachedResultKeepsItsPrintsAndWarnings() throws IOException {
        String model = "INIT Greeting NEXT Relabelling INVARIANT Inside";
        List<String> expected = List.of(
                "\"doors close\"", "Warning: an EXCEPT at 7 was outside its function's domain, and had no effect");
        for (Run run : List.of(check(model), check(model), check(model, "--fresh"))) {
            assertEquals(expected, printed(run), run.text());
            assertFalse(run.text().contains("checked by TLC"), run.text());
        }
        check(model).assertEnds(0, "unchanged since");
    }

    @Tag("long")
    @Test
    void printsOfAnActionAreInOrderAndBounded() throws IOException {
        Run run = check("INIT Init NEXT Chatting");
        run.assertEnds(0, "verified");
        List<String> lines = printed(run);
        assertEquals(List.of("<<0, 1>>", "<<3, 100>>"), List.of(lines.get(0), lines.get(100)));
        Path all = Path.of(lines.get(50).replace("… 300 lines are left out; all are in ", ""));
        assertEquals(400, Files.readAllLines(all).size());
    }

    @Test
    void anEndlessTraceShowsItsLoop() throws IOException {
        check("SPECIFICATION Spec PROPERTY Home")
                .assertEnds(1, "loop      back to the state after step 1, and for ever: Up(1); Up(1); Drop");
        Run steps = show();
        steps.assertEnds(0, "0  the initial state\n     floor = 0\n     load = 0\n1  Up(1)\n");
        steps.assertEnds(0, "back to the state after step 1\n     /\\ floor' = 1\n");
        check("SPECIFICATION Idle PROPERTY Leaves").assertEnds(1, "loop      stuttering");
        show().assertEnds(0, "(stuttering)");
    }

    @Test
    void aStringMayLookLikeAModelValue() throws IOException {
        Files.writeString(folder.resolve("Lift.tla"), """
                ---- MODULE Lift ----
                CONSTANTS Top, roof
                VARIABLE at
                Init == at = roof
                Next == at' = "roof"
                Stays == at = roof
                ====
                """);
        check("roof = roof INIT Init NEXT Next INVARIANT Stays").assertEnds(1, "/\\ at = roof", "/\\ at' = \"roof\"");
        show().assertEnds(0, "at = roof\n1  Next\n     /\\ at' = \"roof\"\n");
    }

    /** The bundled TLC cannot compute all steps from the last state but one, and so cannot name them. */
    @Tag("full")
    @Test
    void anotherTlcNamesTheSteps() throws Exception {
        Path jar = Path.of(
                TLC.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Run run = check("INIT Init NEXT Forgetting", "--tla2tools", jar.toString());
        run.assertEnds(1, "step 1: Up(1)", "step 2: Up(1)", "step 3: Forgetting");
    }

    private static List<String> printed(Run run) {
        return run.text()
                .lines()
                .filter(line -> line.startsWith("    | "))
                .map(line -> line.substring("    | ".length()))
                .toList();
    }

    private Run show() {
        String trace = folder.getFileName() + "-Lift.itf.json";
        return Run.of("show", "--steps", folder.resolve("output").resolve(trace).toString());
    }

    private Run check(String model, String... options) throws IOException {
        Files.writeString(folder.resolve("Lift.cfg"), "CONSTANTS Top = 3 " + model + "\n");
        return run(options);
    }

    private Run run(String... options) {
        List<String> arguments =
                new ArrayList<>(List.of("check", folder.resolve("Lift.cfg").toString()));
        arguments.addAll(List.of("--output", folder.resolve("output").toString()));
        arguments.addAll(List.of(options));
        return Run.of(arguments.toArray(String[]::new));
    }
}
