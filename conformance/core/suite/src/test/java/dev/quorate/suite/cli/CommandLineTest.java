package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.simulation.ReadMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Model.CommandSpec;

/** Tests the output and exit status of commands. Bad input must give one message, and leave no files behind. */
class CommandLineTest {
    private static final String SPEC = """
            ---- MODULE Counter ----
            EXTENDS Naturals
            CONSTANT N
            VARIABLE x
            Init == x = 0
            Next == x' = (x + 1) % N
            Small == x < 3
            Nonsense == x < "three"
            ====
            """;
    private static final String MODEL = """
            \\* Counts in a circle.
            \\* @module Counter
            \\* @expect verified
            \\* @distinct 5
            CONSTANT N = 5
            INIT Init
            NEXT Next
            """;

    private static final String LOG = "../../../traces/raft/logs/five-nodes.ndjson";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeSpec() throws IOException {
        Files.createDirectories(folder.resolve("specs/counter/models"));
        Files.writeString(folder.resolve("specs/counter/Counter.tla"), SPEC);
    }

    /** The script {@code quorate} hides a failure of this run. Checks would only start more slowly. */
    @Tag("long")
    @Test
    void theTrainingRunSucceeds(@TempDir Path empty) throws IOException {
        Run.of(Run.inNewJvm(TrainingRun.class, empty.resolve("training").toString()))
                .assertEnds(0, "Lock");
    }

    @Test
    void aModelWithTheExpectedResultPasses() throws IOException {
        Path json = folder.resolve("report.json");
        Run run = check(MODEL, "--json", json.toString());
        assertEnds(0, run, "check: 1 of 1 models as expected");
        assertTrue(Files.readString(json).contains("\"distinct\" : 5"), "the report has the count");
    }

    @Test
    void aWrongStateCountFails() throws IOException {
        assertEnds(1, check(MODEL.replace("distinct 5", "distinct 6")), "expected 6 distinct states, found 5");
    }

    @Test
    void anUnexpectedViolationFailsAndSavesItsTrace() throws IOException {
        Run run = check(MODEL + "INVARIANT Small\n");
        assertEnds(1, run, "expected no violation, found a violation of Small");
        assertTrue(Files.exists(folder.resolve("output/counter-model.itf.json")), run.text());
    }

    @Test
    void aMissingViolationFails() throws IOException {
        assertEnds(
                1,
                check(MODEL.replace("verified", "violates Small").replace("N = 5", "N = 2") + "INVARIANT Small\n"),
                "expected a violation of Small, found no violation");
    }

    @Test
    void aCatalogTreatsAModelAsAFolderDoes() throws IOException {
        String recorded = MODEL.replace("verified", "violates Small").replace("@distinct 5", "@length 4");
        assertEnds(0, check(recorded + "INVARIANT Small\n"), "1 of 1 models");
        assertEnds(2, check(MODEL + "; INVARIANT Small\n"), "0 of 1 models");
    }

    @Test
    void noModelIsDroppedBecauseOfItsName() throws IOException {
        Path models = folder.resolve("specs/counter/models");
        Files.createSymbolicLink(models.resolve("linked.cfg"), Files.writeString(models.resolve("text"), MODEL));
        assertEnds(0, check(MODEL), "2 of 2 models");
        Files.writeString(models.resolve("large.CFG"), MODEL);
        assertEnds(2, check(MODEL), "large.CFG would not be checked");
        Files.delete(models.resolve("large.CFG"));
        Files.writeString(models.resolve("Traces.cfg"), MODEL.replace("@expect verified", ""));
        assertEnds(2, check(MODEL), "missing tag @expect");
    }

    @Test
    void aBugOfQuorateIsNoVerdictAndAsksForAReport() {
        Runnable buggy = () -> {
            throw new IllegalStateException("a bug");
        };
        Run run = Run.of(
                arguments -> Quorate.commandLine(List.of("check"))
                        .addSubcommand("buggy", CommandSpec.wrapWithoutInspection(buggy))
                        .execute(arguments),
                "buggy");
        assertEquals(Status.UNDECIDED.exitStatus(), run.status());
        assertTrue(run.text().matches("(?s)quorate: internal error; please report .*: a bug\\s+at .*"), run.text());
    }

    @Test
    void theHelpIsWhereOneLooksForIt() {
        Run.of("--help").assertEnds(0, "Check:");
        Run.of("-h").assertEnds(0, "Check:");
    }

    @Test
    void theConfigurationOfOneModelIsShown() {
        run("show", "--cfg", "raft/forget-vote").assertEnds(0, "CONSTANT", "Node = ");
        run("show", "--cfg", "raft").assertEnds(2, "--cfg: expected one model");
    }

    @Test
    void theKindsOfReadsAreExplained() {
        run("simulate", "raft", "--reads", "help").assertEnds(0, ReadMode.LOG.meaning() + " (linearizable)");
    }

    @Test
    void conformSaysWhatIsMissing() throws IOException {
        conform("counter", "INIT Init NEXT Next").assertEnds(2, "To check it as it is, run  quorate check ");
        conform("counter", MODEL).assertEnds(2, "no binding on the class path has this name. QUORATE_CLASSPATH adds");
        conform("abd", "\\* @spec abd\n\\* @conform no\n" + MODEL)
                .assertEnds(2, "abd/plain: code can only be checked against a model that expects no");
        Files.writeString(folder.resolve("specs/counter/Counter.tla"), SPEC.replace("CONSTANT N", "CONSTANT N, Node"));
        conform("abd", "\\* @spec abd\n" + MODEL + "CONSTANT Node = {n1}\n")
                .assertEnds(2, "the spec has no variable \"nodes\"; `quorate conform` needs the variables");
    }

    private Run conform(String spec, String model) throws IOException {
        Files.writeString(folder.resolve("specs/counter/models/plain.cfg"), model);
        return Run.of("conform", spec, "--home", folder.toString());
    }

    @Test
    void anInvalidModelIsBadInput() throws IOException {
        assertEnds(2, check(MODEL.replace("@expect verified", "")), "missing tag @expect");
        assertEnds(2, check(MODEL.replace("@distinct 5", "@distinct five")), "@distinct five: expected a number");
        assertEnds(2, check(MODEL.replace("@distinct", "@states")), "unknown tag @states");
        assertEnds(2, check(MODEL.replace("verified", "violates Big")), "not under INVARIANT or PROPERTY");
        assertEnds(2, check(MODEL.replace("@module Counter", "@module Clock")), "@module Clock: cannot read");
        assertEnds(2, check(MODEL + "CONSTANT M = 3\n"), "unknown constant M: not declared in Counter.tla");
    }

    @Tag("long")
    @Test
    void aSpecThatCannotBeCheckedIsBadInput() throws IOException {
        assertEnds(2, check(MODEL.replace("CONSTANT N = 5", "")), "the constant N is not assigned a value");
        // An error that shows only during the search has a trace, like a violation.
        assertEnds(1, check(MODEL + "INVARIANT Nonsense\n"), "expected a number");
        Files.writeString(folder.resolve("specs/counter/Counter.tla"), SPEC.replace("x = 0", "x = ("));
        assertEnds(2, check(MODEL), "Parse Error");
    }

    @Test
    void aCheckThatRunsOutOfTimeIsUndecided() throws IOException {
        assertEnds(
                3, check(MODEL.replace("N = 5", "N = 500000000"), "--timeout", "2s"), "the time limit of 2 s is over");
    }

    @Test
    void aJarWithoutTlcIsBadInput() throws IOException {
        Path text = Files.writeString(folder.resolve("tla2tools.jar"), "not a jar");
        assertEnds(2, check(MODEL, "--tla2tools", text.toString()), "not a tla2tools.jar");
        assertEnds(2, check(MODEL, "--tla2tools", folder.resolve("none.jar").toString()), "not a tla2tools.jar");
    }

    @Test
    void invalidOptionsAreBadInput() throws IOException {
        assertEnds(2, check(MODEL, "--timeout", "soon"), "expected a time such as 90s");
        assertEnds(2, check(MODEL, "--workers", "0"), "expected 1 or more");
        assertEnds(2, check(MODEL, "--memory", "lots"), "expected a size such as 512m");
        assertEnds(2, check(MODEL, "--json", folder.resolve("none/report.json").toString()), "there is no such folder");
        assertEnds(2, check(MODEL, "--nonsense"), "Unknown option");
        assertEnds(2, run("check", "--home", folder.resolve("none").toString()), "there is no such folder of specs");
        assertEnds(2, run("check", "--home", folder.toString(), "clock"), "there is no spec or model \"clock\"");
        assertEnds(2, run("check", "raft/smal"), "(did you mean \"raft/small\"?)");
    }

    @Test
    void anInvalidTraceIsBadInput() throws IOException {
        String trace = Files.readString(Path.of("../../../traces/raft/two-leaders.itf.json"));
        assertEnds(2, replay(trace.substring(0, trace.length() / 2)), "not JSON");
        assertEnds(
                2,
                replay(trace.replace("\"format\": \"ITF\",", "\"format\": \"ITF\", \"x\": 1,")),
                "unknown field \"x\"");
        assertEnds(2, replay(trace.replace("\"spec\": \"raft\"", "\"spec\": \"graft\"")), "no Java code is bound");
        assertEnds(2, run("conform", folder.resolve("none.itf.json").toString()), "there is no such trace");
        assertEnds(2, run("conform", "raft/tiny-elections", "voting"), "no Java code for the spec \"voting\"");
    }

    @Test
    void aTraceThatIsNotABehaviourIsRefused() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("../../../traces/raft/two-leaders.itf.json"));
        int first = firstLine(lines, "\"index\": 1,");
        assertEnds(
                2,
                replay(changed(lines, firstLine(lines.subList(first, lines.size()), "[\"n2\"") + first)),
                "not a successor of the previous state");
        assertEnds(
                1,
                replay(changed(lines, firstLine(lines.subList(first, lines.size()), "[\"n1\"") + first)),
                "differs   nodes[n1].currentTerm: the trace 9, the code 1");
    }

    @Tag("full")
    @Test
    void theCommittedTracesReplay() {
        assertEnds(0, run("conform", "../../../traces"), "traces as expected");
    }

    @Test
    void aWrongLineOfALogIsFound() throws IOException {
        Path json = folder.resolve("report.json");
        assertEnds(
                0,
                run("conform", "--json", json.toString(), "raft", LOG),
                "conform: 1 log, 151 of 151 lines explained, 5 nodes, ");
        assertTrue(Files.readString(json).contains("\"explained\" : 151"), "the report has the count");
        Path wrong = Files.writeString(
                folder.resolve("wrong.ndjson"),
                Files.readString(Path.of(LOG)).replaceFirst("\"role\":\"Leader\"", "\"role\":\"Candidate\""));
        assertEnds(1, run("conform", "raft", wrong.toString()), ".role: the spec Leader, the log Candidate");
    }

    @Tag("long")
    @Test
    void anInvalidLogIsBadInput() throws IOException {
        Path torn = Files.writeString(
                folder.resolve("torn.ndjson"), Files.readString(Path.of(LOG)).stripTrailing());
        assertEnds(2, run("conform", "raft", torn.toString()), "torn.ndjson:152: expected a complete line");
        assertEnds(2, run("conform", "zab-complete", LOG), ":1: spec: expected \"zab-complete\", found \"raft\"");
        assertEnds(2, run("conform", "raft", LOG, "--home", folder.toString()), "there are no models here");
        assertEnds(2, run("conform", "raft", folder.resolve("none").toString()), "none: there is no such file");
    }

    private static int firstLine(List<String> lines, String text) {
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).contains(text)) {
                return i;
            }
        }
        throw new AssertionError("no line contains " + text);
    }

    private static String changed(List<String> lines, int line) {
        List<String> copy = new ArrayList<>(lines);
        copy.set(line, copy.get(line).replaceFirst("\"currentTerm\": \\{.*?}", "\"currentTerm\": 9"));
        return String.join("\n", copy);
    }

    private Run check(String model, String... options) throws IOException {
        Files.writeString(folder.resolve("specs/counter/models/model.cfg"), model);
        List<String> arguments = new ArrayList<>(List.of("check", "--home", folder.toString()));
        arguments.addAll(List.of("--output", folder.resolve("output").toString()));
        arguments.addAll(Arrays.asList(options));
        return run(arguments.toArray(String[]::new));
    }

    private Run replay(String trace) throws IOException {
        return run(
                "conform",
                Files.writeString(folder.resolve("a.itf.json"), trace).toString());
    }

    private static Run run(String... arguments) {
        return Run.of(arguments);
    }

    private void assertEnds(int status, Run run, String message) {
        assertAll(() -> run.assertEnds(status, message), () -> assertEquals(List.of(), leftovers(), "left behind"));
    }

    private List<String> leftovers() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.map(Path::toString)
                    .filter(name -> name.endsWith(".partial"))
                    .toList();
        }
    }

    @Test
    void aSpecWhoseCodeIsNotLoadedDoesNotPass(@TempDir Path launcher) throws IOException {
        Files.createFile(launcher.resolve("pom.xml"));
        Files.writeString(launcher.resolve("commands"), "binds etcd\n");
        Run run = Run.of(
                arguments -> {
                    System.setProperty("quorate.home", launcher.toString());
                    return Quorate.run(arguments);
                },
                "verify",
                "etcd",
                "--home",
                Repository.ROOT.toString());
        run.assertEnds(2, "the Java code of etcd is not on the class path");
    }
}
