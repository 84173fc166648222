package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.Mappers;
import dev.quorate.checker.tlc.TlcMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What users of TLC do every day: read coverage and counterexamples, simulate, and validate logs. */
class TlcHabitsTest {
    private static final String DOOR = """
        EXTENDS Naturals  VARIABLE n
        Set(i) == n' = i  Grows == n' > n  Smash == Set(7)
        Open == n < 3 /\\ Set(n + 1) /\\ Grows  Reset == Set(0)  Force == n > 5 /\\ Smash
        Knock(i) == Set(i)  Never == \\E i \\in {} : Knock(i)
        Init == n = 0  Next == Open \\/ Reset \\/ Force \\/ Never
        Spec == Init /\\ [][Next]_n  Low == n < 3  One == n = 1""";

    private final SpecSandbox box;

    TlcHabitsTest(@TempDir Path folder) {
        box = new SpecSandbox(folder);
    }

    @Test
    void theActionsThatNeverFiredAreNamed() throws IOException {
        Path json = box.folder().resolve("report.json");
        box.model(DOOR, "SPECIFICATION Spec").check().assertEnds(0, "never fired: Force, Never\n");
        box.check("--json", json.toString()).assertEnds(0, "unchanged since", "never fired: Force, Never\n");
        assertEquals(
                "[\"Force\",\"Never\"]",
                Mappers.JSON.readTree(json.toFile()).findValue("neverFired").toString());
        box.check("--json", json.toString(), "--workers", "0").assertEnds(2, "--workers");
        assertFalse(Files.exists(json));
        box.model("VARIABLE n  Init == n = 0  Next == TRUE /\\ n = 1 /\\ n' = 0", "INIT Init NEXT Next")
                .check()
                .assertEnds(0, "never fired: Next");
    }

    @Tag("full")
    @Test
    void aCycleIsFoundInAModelThatNeverEnds() {
        String spec = """
        EXTENDS Naturals  VARIABLES x, y  Up == y < 100 /\\ y' = y + 1 /\\ x' = x  Right == x' = x + 1 /\\ y' = y
        Next == Up \\/ Right  Spec == x = 0 /\\ y = 0 /\\ [][Next]_<<x, y>> /\\ WF_y(Up)  High == <>(y = 100)  Far == <>(x = 3)
        Low == x < 60  Dead == x' = 0 /\\ y' = y  Maybe == Next \\/ (y > 100 /\\ Dead)
        Fair == x = 0 /\\ y = 0 /\\ [][Maybe]_<<x, y>> /\\ WF_y(Up) /\\ WF_x(Dead)""";
        for (String options : List.of("--engine steps", "--engine both", "--engine tlc --workers 3")) {
            box.model(spec, "SPECIFICATION Spec PROPERTIES High Far")
                    .check(options.split(" "))
                    .assertEnds(1, "violates Far");
            box.model(spec, "SPECIFICATION Fair PROPERTY High CONSTRAINT Low")
                    .check(options.split(" "))
                    .assertEnds(0, "never fired: Dead");
        }
    }

    /** The level has 16 million successors. The check comes after the first 8,192 states, with any number of workers. */
    @Tag("full")
    @Test
    void aCycleIsFoundAtTheStartOfAHugeLevel() {
        box.model("""
                EXTENDS Naturals, Sequences  VARIABLE q  Put == Len(q) < 3 /\\ \\E b \\in 0..255 : q' = Append(q, b)
                Next == Put \\/ (Len(q) = 2 /\\ q' = <<>>)  Fills == <>(Len(q) = 3)
                Spec == q = <<>> /\\ [][Next]_q /\\ WF_q(Next)""", "SPECIFICATION Spec PROPERTY Fills");
        for (String workers : List.of("1", "3")) {
            box.check("--fresh", "--workers", workers).assertEnds(1, "violates Fills", "2,097,153 states");
        }
    }

    @Tag("full")
    @Test
    void anActionAsTheArgumentOfFairnessIsNoErrorInTheSpec() {
        box.model("""
        VARIABLE x  Set(n) == x # n /\\ x' = n  Fair(A(_)) == WF_x(A(1))  One == <>(x = 1)
        Spec == x = 0 /\\ [][Set(0) \\/ Set(1)]_x /\\ Fair(Set)""", "SPECIFICATION Spec PROPERTY One").check().assertEnds(0, "verified");
    }

    @Tag("long")
    @Test
    void anArgumentHasItsSideEffectOnce() {
        box.model("""
        EXTENDS Naturals, TLC  VARIABLES x, y, z  ASSUME TLCSet(1, 0)
        Init == x = 0 /\\ y = 0 /\\ z = 0  Both(n) == y' = n /\\ z' = n  Same == y = z
        Next == x < 3 /\\ x' = x + 1 /\\ Both(IF TLCSet(1, TLCGet(1) + 1) THEN TLCGet(1) + x' ELSE 0)""", "INIT Init NEXT Next INVARIANT Same").check().assertEnds(0, "4 states");
    }

    @Tag("full")
    @Test
    void aCycleIsFoundBeforeALevelOfMillions() {
        box.model("""
        EXTENDS Naturals, Sequences  VARIABLE q  Long == <>(Len(q) = 9)
        Spec == q = <<>> /\\ [][\\E b \\in 0..255 : q' = Append(q, b)]_q""", "SPECIFICATION Spec PROPERTY Long")
                .check("--engine", "both")
                .assertEnds(1, "violates Long", "65,793 states");
    }

    @Tag("full")
    @Test
    void statesThatAreTooSlowForACheckOfLivenessNameTheWayOut() {
        box.model("""
        EXTENDS Naturals  VARIABLE x  Far == <>(x = 99)
        Spec == x = 0 /\\ [][x' = x + 1 /\\ (\\A s \\in SUBSET (1..x), t \\in SUBSET (1..x) : 0 \\notin s \\cup t) = TRUE]_x""", "SPECIFICATION Spec PROPERTY Far")
                .check("--timeout", "2s")
                .assertEnds(3, "--tla2tools");
    }

    @Tag("full")
    @Test
    void successorsMayHaveValuesOfDifferentKinds() {
        box.model("""
        EXTENDS Naturals, TLC  VARIABLES x, up  Up == <>up
        Next == up' = TRUE /\\ \\E n \\in 1..20 : x' = n \\/ x' = ToString(n)
        Spec == x = 0 /\\ up = FALSE /\\ [][Next]_<<x, up>> /\\ WF_up(up' = TRUE)""", "SPECIFICATION Spec PROPERTY Up").check().assertEnds(0, "41 states");
    }

    @Test
    void aCounterexampleIsPrintedInTla() {
        box.model("""
        EXTENDS Naturals  VARIABLES nodes, idle
        Init == nodes = [i \\in 1..2 |-> [term |-> 0, seen |-> 10..30]] /\\ idle = [k \\in {"a b"} |-> 1]
        See(i) == nodes' = [nodes EXCEPT ![i].term = 1, ![i].seen = 11..31] /\\ UNCHANGED idle
        Next == See(2)  Inv == nodes[2].term = 0""", "INIT Init NEXT Next INVARIANT Inv")
                .check()
                .assertEnds(1, """
        \\* step 1: See(2)
        /\\ nodes' = [nodes EXCEPT ![2].seen = (@ \\ {10}) \\cup {31}, ![2].term = 1]
        violated  Inv, after 1 step""".indent(4), "/\\ idle = (\"a b\" :> 1)");
    }

    @Test
    void anUnusedRandomValueAndFairnessForNobodyDoNoHarm() {
        box.model("""
        EXTENDS TLC  VARIABLE n  Unused == RandomElement({1, 2})  Next == n' = 1  Ends == <>(n = 1)
        Spec == n = 0 /\\ [][Next]_n /\\ WF_n(Next) /\\ \\A p \\in {} : SF_n(Next)""", "SPECIFICATION Spec PROPERTY Ends").check().assertEnds(0, "verified");
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1                          | 3 | not checked: the liveness in Ends
        n + RandomElement(100..149) | 1 | Low, after 3 steps
        Deep(n)                    | 1 | a recursion does not end
        """)
    void aSimulationEndsWithTheRightAnswer(String value, int status, String message) {
        box.model("""
        EXTENDS Naturals, TLC  VARIABLE n  RECURSIVE Deep(_)  Deep(i) == Deep(i + 1)  Next == n' = %s
        Spec == n = 0 /\\ [][Next]_n /\\ WF_n(Next)  Ends == <>[](n = 1)  Low == n < 300""".formatted(value), "SPECIFICATION Spec PROPERTY Ends INVARIANT Low")
                .check("--simulate", "--seed", "1")
                .assertEnds(status, message);
    }

    @Test
    void randomValuesOnlyTestASpec() throws IOException {
        box.model(
                        "EXTENDS Naturals, Randomization  VARIABLE n  Init == n \\in RandomSubset(3, 1..9)  Next == n' = n",
                        "\\* @expect verified\nINIT Init NEXT Next")
                .check()
                .assertEnds(1, "expected verified, but it is only tested");
        box.check("--record").assertEnds(0, "S  tested");
        assertTrue(Files.readString(box.folder().resolve("specs/S.cfg")).startsWith("\\* @expect tested\nINIT"));
        box.check().assertEnds(0, "S  tested");
        box.check().assertEnds(0, "S  tested");
    }

    @Tag("long")
    @Test
    void anySpecCanBeSimulated() {
        box.model(DOOR, "\\* @skip It is too large.\nSPECIFICATION Spec INVARIANT Low");
        box.check("--simulate", "--seed", "1", "--depth", "2")
                .assertEnds(0, "S  tested", "never fired: Force, Never\n");
        box.check("--simulate", "--seed", "1").assertEnds(1, "violates Low", "/\\ n' = 3", "--seed 1");
        box.model(DOOR, "SPECIFICATION Spec PROPERTY One").check("--simulate").assertEnds(1, "violates One");
        box.check("--depth", "3").assertEnds(1, "--depth has no effect without --simulate");
        box.check("--simulate", "--depth", "0").assertEnds(2, "--depth 0");
    }

    @Tag("full")
    @Test
    void aSimulationGoesOnWithinTheConstraints() {
        String spec = """
        EXTENDS Naturals  VARIABLE n  Init == n \\in {0} \\cup 50..99  Next == n' \\in {n + 1} \\cup 50..99
        Bound == n <= 12  Inv == n # 13  Partial == n = 5 => <<>>[n]""";
        String[] once = {"--simulate", "--behaviours", "1"};
        String model = "INIT Init NEXT Next CONSTRAINT Bound";
        box.module("specs/S", spec);
        box.write("specs/S.cfg", model);
        box.check(once).assertEnds(0, "of 12.0 steps");
        box.model(spec, model + " INVARIANT Inv").check(once).assertEnds(1, "Inv, after 13 steps");
        box.model(spec, model + " INVARIANT Partial").check(once).assertEnds(1, "after 5 steps", "S.tla:3:");
    }

    @Tag("long")
    @Test
    void severalWorkersDoNotChangeTheVerdictOfASpecWithRegisters() {
        box.model("""
        EXTENDS Naturals, TLC  VARIABLE n  ASSUME TLCSet(1, 0)  Init == n \\in 1..99
        Next == n' = n /\\ TLCSet(1, TLCGet(1) + 1) /\\ Assert(TLCGet(1) < 99, "all")""", "INIT Init NEXT Next");
        box.check().assertEnds(1, "violates assertion");
        box.check("--workers", "2").assertEnds(1, "violates assertion");
    }

    @Tag("full")
    @Test
    void aSampleBesideTheSpecDoesNotHideTheLogInTheWorkingFolder() {
        box.write("specs/pom.xml", "1");
        box.model("EXTENDS Json  ASSUME ndJsonDeserialize(\"pom.xml\") = <<1>>", "")
                .check()
                .assertEnds(1, "exist;");
    }

    @Tag("full")
    @Test
    void aCounterexampleIsWholeAndKeepsToTheConstraints() {
        String spec = """
        EXTENDS Naturals  VARIABLES n, h  Init == n = 0 /\\ h = 0  View == n  Grows == h' > h  Low == h < 3
        Next == n' = n + 1 /\\ h' \\in {h, h + 1}  Faulty == n' = n /\\ \\E i \\in 1..2 : h' = h + <<3>>[i]""";
        box.model(spec, "INIT Init NEXT Next VIEW View ACTION_CONSTRAINT Grows INVARIANT Low")
                .check("--engine", "both")
                .assertEnds(1, "h' = 1", "h' = 2");
        box.model(spec, "INIT Init NEXT Faulty INVARIANT Low").check().assertEnds(1, "Low, after 1 step");
    }

    @Test
    void aRandomInvariantOnlyTestsASpec() {
        box.model("""
        EXTENDS Naturals, Randomization  VARIABLE n  Init == n = 0  Next == n' = n
        Inv == \\A k \\in RandomSubset(2, 1..9) : k > 0""", "INIT Init NEXT Next INVARIANT Inv").check().assertEnds(0, "S  tested");
    }

    @Test
    void anErrorDoesNotShowTheEnvironment() {
        assertEquals(
                "[PATH |-> ..., op |-> \"put\"]", TlcMessages.whole("[PATH |->\n  \"se\\\"cret\", op |-> \"put\"]"));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        TLCSet("exit", TRUE) /\\ Set({2, 5})                      ; --fresh
        Set([i \\in {1} |-> {TLCGet("level") + 1, 5}][1])          ; --fresh
        Set(RandomSubset(2, 1..10))                               ; --simulate
        """)
    void noOperatorOfTlcHidesAViolation(String next, String option) {
        box.model("""
        EXTENDS Naturals, TLC, Randomization  VARIABLE s  Set(v) == s = {} /\\ s' = v
        Init == s = {}  Inv == s # {2, 5}  Next == %s""".formatted(next), "INIT Init NEXT Next INVARIANT Inv")
                .check(option)
                .assertEnds(1, "violates Inv");
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"Follows, 3", "Follows Early, 2"})
    void anInvariantMayDemandThatTheNextLineFits(String invariants, int line) {
        box.write("specs/n.ndjson", "[1]\n[2]\n[7]\n[4]\n");
        box.model("""
        EXTENDS Naturals, Json  VARIABLE n  Log == ndJsonDeserialize("n.ndjson")  Init == n = 1
        Next == Log[n] = <<n>> /\\ n' = n + 1  Follows == ENABLED (Next /\\ FALSE) \\/ ENABLED Next  Early == n < 2""", "INIT Init NEXT Next INVARIANTS " + invariants).check().assertEnds(1, "n.ndjson:" + line);
    }

    @Tag("long")
    @Test
    void aLogWhoseFirstLineContradictsInitFails() throws IOException {
        box.write("specs/n.ndjson", "7");
        box.model(
                        "EXTENDS Json  VARIABLE n  Init == n = 0 /\\ n = ndJsonDeserialize(\"n.ndjson\")[1]  Next == n' = n",
                        "INIT Init NEXT Next")
                .check()
                .assertEnds(2, "the first line of the log");
        box.check("--record").assertEnds(2, "the first line of the log");
        assertFalse(Files.readString(box.folder().resolve("specs/S.cfg")).contains("@expect"));
        box.model("""
EXTENDS Json  VARIABLE n  Live == <>(n = 1)  View == n = 0
Spec == n = 0 /\\ n = ndJsonDeserialize("n.ndjson")[1] /\\ [][n' = n]_n""", "SPECIFICATION Spec PROPERTY Live VIEW View")
                .check("--accept-view")
                .assertEnds(2, "the first line of the log");
    }

    @Tag("full")
    @Test
    void aModelThatFillsTheHeapLeavesTheOthersTheirVerdicts() throws IOException {
        box.model(
                "EXTENDS Naturals  VARIABLE x  Init == x \\in [1..6 -> 1..9]  Next == FALSE /\\ x' = x",
                "INIT Init NEXT Next");
        box.module("specs/T", "EXTENDS Naturals  VARIABLE n  Init == n = 0  Next == n' = (n + 1) % 3");
        for (int i = 0; i < 300; i++) {
            box.write("specs/T_" + i + ".cfg", "INIT Init NEXT Next");
        }
        box.checkIn(box.folder(), Map.of("JAVA_TOOL_OPTIONS", "-Xmx96m"), List.of("specs", "--fresh"))
                .assertEnds(3, "memory ran out", "300 of 301 models");
    }

    /** The states of the first fit into the heap if they share their parts. Those of the second never do. */
    @Tag("full")
    @ParameterizedTest
    @CsvSource({"0, step 600: Next", "Len(x), too large to be explained"})
    void aLongCounterexampleKeepsItsVerdict(String field, String told) throws IOException {
        box.model("""
EXTENDS Naturals, Sequences  VARIABLE x  Init == x = <<>>  Inv == Len(x) < 600  Shown == [x |-> x]
Next == x' = [i \\in 1..Len(x) + 1 |-> [a |-> i, b |-> %s]]""".formatted(field), "INIT Init NEXT Next INVARIANT Inv ALIAS Shown");
        box.checkIn(
                        box.folder(),
                        Map.of("JAVA_TOOL_OPTIONS", "-Xmx64m -Dquorate.home=elsewhere"),
                        List.of("specs", "--report", "report", "--json", "results.json"))
                .assertEnds(1, "violates Inv", "after 600 steps", told);
    }

    /** The files are those of the page. */
    @Tag("full")
    @Test
    void aLogWithOneWrongLineFailsWithThatLine() throws IOException {
        Pattern.compile("(?s)`(\\w+\\.\\w+)`:\n\n```\\w*\n(.*?)```")
                .matcher(Files.readString(Path.of("../../../docs/logs.md")))
                .results()
                .forEach(file -> box.write("specs/" + file.group(1), file.group(2)));
        box.check().assertEnds(0, "verified");
        String log = Files.readString(box.folder().resolve("specs/lock.ndjson"));
        box.write(
                "specs/lock.ndjson",
                log.replaceFirst("\"release\", \"client\": \"ann\"", "\"release\", \"client\": \"bob\""));
        box.check().assertEnds(1, "violates Accepted", "lock.ndjson:3:1");

        // The text of a long log is not kept.
        Path wrong = box.folder().resolve("specs/lock.ndjson");
        Files.writeString(wrong, Files.readString(wrong) + "\n".repeat(2 << 20));
        box.check().assertEnds(1, "lock.ndjson:3:1", "\"release\", \"client\": \"bob\"");

        // The page's way for specs with steps that are not logged.
        box.write(
                "specs/TraceLock.tla",
                Files.readString(box.folder().resolve("specs/TraceLock.tla"))
                        .replaceFirst("Accepted ==.*", "ASSUME TLCSet(1, 0)  Accepted == TLCGet(1) > Len(Log)")
                        .replace("TraceNext ==", "TraceNext ==\n    /\\ at > TLCGet(1) => TLCSet(1, at)"));
        box.check().assertEnds(1, "violates Accepted", "lock.ndjson:3:1");
        box.write("specs/lock.ndjson", log);
        box.check().assertEnds(0, "verified");
    }

    @Tag("full")
    @Test
    void aTraceSpecMayAskForTheQueueAndTheWorkers() {
        String follow = """
        EXTENDS Naturals, TLC  VARIABLE at  ASSUME TLCGet("config").worker = 1
        Spec == at = 1 /\\ [][at <= %s /\\ at' = at + 1]_at
        Matched == [](at <= 3 => [](TLCGet("queue") = 1 \\/ at > 3))""";
        box.model(follow.formatted(3), "SPECIFICATION Spec PROPERTY Matched")
                .check()
                .assertEnds(0, "verified");
        box.model(follow.formatted(2), "SPECIFICATION Spec PROPERTY Matched")
                .check()
                .assertEnds(1, "violates Matched");
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        <<n, m>> | 0..1 | 0..1 | --fresh       | 0 | verified
        n        | {0}  | {n}  | --fresh       | 0 | verified
        n        | 0..1 | {n}  | --fresh       | 3 | --accept-view
        n        | {0}  | 0..1 | --accept-view | 0 | S  tested
        """)
    void livenessIsVerifiedUnlessAViewMergesStates(
            String view, String first, String next, String option, int status, String message) {
        box.model("""
        EXTENDS Naturals  VARIABLES n, m  View == %s  Init == n = 0 /\\ m \\in %s
        Next == n < 3 /\\ n' = n + 1 /\\ m' \\in %s
        Spec == Init /\\ [][Next]_<<n, m>> /\\ WF_n(Next)  Ends == <>(n = 3)""".formatted(view, first, next), "SPECIFICATION Spec VIEW View PROPERTY Ends")
                .check(option)
                .assertEnds(status, message);
    }

    @Tag("long")
    @Test
    void aViewHidesNeitherACycleNorAStep() {
        String spec = """
        EXTENDS Naturals, TLC  VARIABLE n  Next == n' = (n + 1) % 3  Spec == n = 0 /\\ [][Next]_n /\\ WF_n(Next)
        Split == <<n, TLCGet("level")>>  Short == TLCGet("level") < 6  Seven == <>(n = 7)
                Deep == TLCGet("level")  Few(k) == <>[](k < 2)  Shallow == Few(Deep)
                Blind == n < 9  Low == n < 2""";
        box.model(spec, "SPECIFICATION Spec VIEW Split CONSTRAINT Short PROPERTY Seven")
                .check()
                .assertEnds(3, "split states");
        box.model(spec, "SPECIFICATION Spec PROPERTY Shallow").check().assertEnds(1, "violates Shallow");
        box.model(spec, "SPECIFICATION Spec VIEW Blind INVARIANT Low")
                .check("--simulate")
                .assertEnds(1, "Low, after 2 steps");
    }

    @Tag("long")
    @Test
    void calculatingWithAFractionIsAnError() {
        box.write("specs/log.ndjson", "{\"ts\": 1.25}");
        box.model("EXTENDS Naturals, Json  ASSUME ndJsonDeserialize(\"log.ndjson\")[1].ts = 1", "")
                .check()
                .assertEnds(1, "error in the spec", "<JSON 1.25>");
    }
}
