package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The exit status is 0 only if everything that was asked for has been checked. */
@Tag("long")
class UndecidedTest {
    private static final String COUNTER = """
            EXTENDS Naturals  VARIABLE n
            Init == n = 0  Next == n' = (n + 1) % 4  Small == n < 3  Typed == n \\in Nat  Never == <>(n = 9)
            Fair == Init /\\ [][Next]_n /\\ WF_n(Next)  Returns == []<>(n = 0)  Upwards == n' >= n
            Each == Init /\\ [][Next]_n /\\ \\A k \\in 0..3 : WF_n(n = k /\\ Next)
            Impossible == Init /\\ [][Next]_n /\\ WF_n(n' = 7)
            """;
    private static final String TYPED = "INIT Init NEXT Next INVARIANT Typed\n";
    private static final String NO_FAIR = "not checked: liveness, because no fair behaviour was found";

    private final SpecSandbox box;

    UndecidedTest(@TempDir Path folder) {
        box = new SpecSandbox(folder).model(COUNTER, TYPED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Fair CONSTRAINT Small", "Fair ACTION_CONSTRAINT Upwards", "Impossible"})
    void livenessWithoutAFairBehaviourIsUndecided(String spec) {
        box.model(COUNTER, "PROPERTY Never SPECIFICATION " + spec).check().assertEnds(3, NO_FAIR);
    }

    @Test
    void theEngineFindsAFairBehaviourByItself() {
        Run run = box.model(COUNTER, "PROPERTY Returns SPECIFICATION Each").check();
        run.assertEnds(0, "checked: Returns");
        assertFalse(run.text().contains("checked by TLC"), run.text());
    }

    @Test
    void tlcLooksForAFairBehaviourToo() {
        box.model(COUNTER, "PROPERTY Never SPECIFICATION Impossible")
                .check("--engine", "tlc")
                .assertEnds(3, NO_FAIR);
        box.model(COUNTER, "PROPERTY Returns SPECIFICATION Fair")
                .check("--engine", "tlc")
                .assertEnds(0, "checked: Returns");
    }

    @Test
    void aModelMayExpectToBeUndecided() throws IOException {
        String model = "PROPERTY Returns SPECIFICATION Fair CONSTRAINT ";
        box.model(COUNTER, model + "Small").check("--record").assertEnds(3, NO_FAIR);
        assertFalse(Files.readString(box.folder().resolve("specs/S.cfg")).contains("@expect"));
        box.write("specs/S_other.cfg", TYPED);
        box.model(COUNTER, model + "Small \\* @expect undecided").check().assertEnds(0, NO_FAIR, "2 of 2");
        box.model(COUNTER, model + "Small \\* @expect undecided")
                .check("--record")
                .assertEnds(0, NO_FAIR);
        box.check().assertEnds(0, NO_FAIR);
        box.check().assertEnds(0, NO_FAIR);
        box.model(COUNTER, model + "Typed \\* @expect undecided")
                .check("--record")
                .assertEnds(0, "checked: Returns");
        assertTrue(
                Files.readString(box.folder().resolve("specs/S.cfg")).contains("@expect undecided\n\\* @distinct 4"));
    }

    @Test
    void aSimulationLeavesNothingOutInSilence() {
        box.model(COUNTER, "PROPERTY Never SPECIFICATION Fair");
        box.check("--simulate", "--behaviours", "1").assertEnds(3, "not checked: the liveness in Never");
        box.model(COUNTER, "PROPERTY Never SPECIFICATION Impossible \\* @simulate undecided");
        box.check("--simulate", "--behaviours", "1").assertEnds(0, "not checked: the liveness in Never");
        box.check().assertEnds(3, NO_FAIR);
        box.model("ASSUME 1 = 2", "").check("--simulate").assertEnds(1, "violates assumption");
    }

    @Test
    void aModelWithoutAStateIsUndecided() {
        box.model(COUNTER.replace("n = 0  Next", "n \\in {}  Next"), "INIT Init NEXT Next")
                .check()
                .assertEnds(3, "no initial state");
        box.model(
                        "VARIABLE n  \\* @modelBehaviorNoSpec:0\nInit == FALSE /\\ n = 0  Next == n' = n",
                        "INIT Init NEXT Next")
                .check()
                .assertEnds(0);
    }

    @Test
    void theExitStatusOfTlcHidesNoFailure() {
        box.model(COUNTER, TYPED + "\\* @expect verified\n\\* @distinct 400")
                .check("--tlc-exit")
                .assertEnds(1, "FAILED");
        box.model(COUNTER, "PROPERTY Never SPECIFICATION Impossible")
                .check("--tlc-exit")
                .assertEnds(3, NO_FAIR);
    }

    @Test
    void aRecordedModelThatIsGoneIsUndecided() throws IOException {
        Path beside = box.write("specs/S_other.cfg", TYPED);
        box.check("--record").assertEnds(0, "2 of 2");
        box.write("specs/models/S_deep.cfg", TYPED);
        check("specs/models", "--record").assertEnds(0, "1 of 1");
        Folders.delete(box.folder().resolve("specs/models"));
        box.check().assertEnds(3, "S_deep.cfg: not checked", "2 of 3");
        box.check("--record").assertEnds(0, "2 of 2");
        box.check().assertEnds(0, "2 of 2");
        Files.delete(beside);
        check("specs/S", "--report", box.folder() + "/report").assertEnds(3, "S_other.cfg: not checked");
        assertTrue(Files.readString(box.folder().resolve("report/junit.xml")).contains("<error type=\"UNDECIDED\""));
        check("specs/S.cfg").assertEnds(0, "1 of 1");
    }

    @Test
    void aHistoryInWhichNothingSucceededIsUndecided() throws IOException {
        box.write("histories/.gitkeep", "");
        box.write("histories/below/failed", """
                {"process":0,"type":"invoke","f":"write","value":1}
                {"process":0,"type":"fail","f":"write","value":1}
                """);
        Run.of("history", box.folder() + "/histories").assertEnds(3, "no operation has succeeded");
        Files.createSymbolicLink(box.folder().resolve("histories/gone"), Path.of("nowhere"));
        Run.of("history", box.folder() + "/histories").assertEnds(2, "gone: there is no such file");
    }

    @Test
    void soIsASimulationWithoutRequests() {
        Run.of("simulate", "raft", "--seed", "1", "--steps", "1", "--run-steps", "1")
                .assertEnds(3, "no operation has succeeded");
    }

    @ParameterizedTest
    @ValueSource(strings = {"models", "target", "S_SnapShot_1"})
    void aFolderIncludesThoseBelowIt(String name) {
        box.write("specs/" + name + "/S_strict.cfg", "INIT Init NEXT Next INVARIANT Small");
        box.check().assertEnds(1, "violates Small", "1 of 2");
        check("specs/S.tla").assertEnds(1, "violates Small", "1 of 2");
    }

    @Test
    void whatToolsLeaveBehindIsNotAskedFor() throws IOException {
        box.write("specs/.history/S.cfg", "INIT Init NEXT Next INVARIANT Small");
        box.write(
                "specs/S_TTrace_1.tla",
                "---- MODULE S_TTrace_1 ----\nT == _TETrace\n====\n---- CONFIG S_TTrace_1 ----\n====");
        box.write("specs/faults.yaml", "chaos: true");
        Files.createSymbolicLink(box.folder().resolve("specs/.#S.cfg"), Path.of("somebody.123"));
        box.check().assertEnds(0, "1 of 1", ".history/ is skipped: it is hidden");
        check("specs/.history").assertEnds(1, "violates Small");
    }

    @Test
    void theNamesOfTwoCounterexamplesDiffer() {
        for (String model : List.of("S/S-S", "S-S/S")) {
            box.module("two/" + model.replaceFirst("/.*", "/S"), COUNTER);
            box.write("two/" + model + ".cfg", "INIT Init NEXT Next INVARIANT Small");
        }
        check("two").assertEnds(1, "output/S-S-S.itf.json", "output/S-S-S+.itf.json");
    }

    @Test
    void aCatalogSkipsNoModelBecauseOfItsName() {
        box.module("home/specs/counter/Counter", COUNTER);
        box.write(
                "home/specs/counter/models/small.cfg",
                "\\* @module Counter\n\\* @expect verified\n" + TYPED.replace("Typed", "Small"));
        String[] check = {"check", "--home", box.folder() + "/home", "--output", box.folder() + "/output"};
        Run.of(check).assertEnds(1, "quorate check counter/small --home " + box.folder() + "/home");
        box.write("home/specs/counter/models/Traceability.cfg", TYPED);
        Run.of(check).assertEnds(2, "Traceability.cfg: this configuration does not say what to expect");
    }

    @Test
    void aFolderOfTracesIncludesThoseWithOtherNames() throws IOException {
        String trace = Files.readString(Repository.ROOT.resolve("traces/raft/split-vote.itf.json"));
        box.write("traces/one.itf.json", trace);
        box.write("traces/other.JSON", trace);
        box.write("traces/README.md", "Two traces.");
        Run.of("conform", box.folder() + "/traces").assertEnds(0, "2 of 2 traces");
    }

    @Test
    void theUsersFilesComeBeforeOurSpecs() throws IOException {
        box.module("mine/raft", COUNTER);
        box.write("mine/raft.cfg", "INIT Init NEXT Next INVARIANT Small");
        Path mine = box.folder().resolve("mine");
        box.checkIn(mine, Map.of(), List.of("raft")).assertEnds(1, "violates Small");
        Path models = box.write("mine/models/raft_deep.cfg", TYPED).getParent();
        box.checkIn(models, Map.of(), List.of()).assertEnds(0, "raft_deep", "1 of 1");
        Run.of(Run.inNewJvm(Quorate.class, "conform", "raft").directory(mine.toFile()))
                .assertEnds(2, "raft means your raft.tla");
    }

    @Test
    void theOutputSaysWhoseSpecItIsAndWhatWasChecked() {
        Run.of("check", "raft/tiny-elections", "--output", box.folder() + "/output")
                .assertEnds(0, "Quorate's own specs: raft/tiny-elections", "checked: TypeOK, ElectionSafety");
    }

    private Run check(String name, String... options) {
        return Run.of(Stream.concat(
                        Stream.of("check", box.folder() + "/" + name, "--output", box.folder() + "/output"),
                        Stream.of(options))
                .toArray(String[]::new));
    }
}
