package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Folders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a user needs between two edits of a spec. */
class EditLoopTest {
    private static final String COUNTERS = """
            EXTENDS Naturals  CONSTANT Max  VARIABLE count
            Init == count = [c \\in {"a", "b"} |-> 0]
            Next == \\E c \\in DOMAIN count : count[c] < Max /\\ count' = [count EXCEPT ![c] = @ + 1]
            Small(c) == /\\ count[c] >= 0
                        /\\ c = "b" => count[c] < 2
            Inv == Max > 0 /\\ \\A c \\in DOMAIN count : Small(c)
            Refines == Init /\\ [][/\\ count'["a"] >= count["a"]
                                  /\\ count'["a"] < 2]_count""";

    private static final String MODEL = "CONSTANT Max = 1 INIT Init NEXT Next INVARIANT Inv";

    private final SpecSandbox box;

    EditLoopTest(@TempDir Path folder) {
        box = new SpecSandbox(folder);
    }

    @Test
    void aViolationNamesItsConjunctAndShowsOnlyTheChanges() {
        Run run = box.model(COUNTERS, MODEL).check("--constant", "Max=2");

        run.assertEnds(
                1, "S.tla:6:", "in Inv > c = \"b\" > Small(\"b\")", "count' = [count EXCEPT !.b = 2]", "--constant");
        assertFalse(run.text().contains("differs"), run.text());
        box.model(COUNTERS, "CONSTANT Max = 2 INIT Init NEXT Next PROPERTY Refines")
                .check()
                .assertEnds(1, "S.tla:9:", "in Refines");
    }

    @Test
    void aStepIsBlamedOnTheDisjunctThatHasItsEffect() {
        box.model("""
         VARIABLE s  Init == s = "working"  Next == s' = "committed"
         Commit == s = "prepared" /\\ s' = "committed"
         Abort == s # "committed" /\\ s # "aborted" /\\ s' = "aborted"
         Refines == [][Abort \\/ Commit]_s""", "INIT Init NEXT Next PROPERTY Refines")
                .check()
                .assertEnds(1, "S.tla:3:11", "Refines > Commit, the closest");
    }

    @Test
    void theCommandLineChangesAModel() throws IOException {
        box.model(COUNTERS, MODEL).check("--constant", "max=2").assertEnds(2, "no constant max", "Max");
        String other = box.write("other.txt", "INIT Init NEXT Next").toString();
        Path graph = box.folder().resolve("graph.dot");
        List<String> check = List.of(
                "check",
                box.folder() + "/specs/S.tla",
                "--config",
                other,
                "--constant",
                "Max=2",
                "--output",
                box.folder() + "/out");

        Run.of(check.toArray(String[]::new)).assertEnds(1, "deadlock", "--config");
        Run.of(Stream.concat(check.stream(), Stream.of("--no-deadlock", "--graph", graph.toString()))
                        .toArray(String[]::new))
                .assertEnds(0, " 9 states");
        assertEquals(
                12,
                Files.readAllLines(graph).stream()
                        .filter(line -> line.contains(" -> "))
                        .count());
    }

    @Test
    void anOptionWithoutEffectIsOnlyNoted() {
        box.model(COUNTERS, MODEL)
                .check("--size", "large", "--workers", "auto")
                .assertEnds(0, "note: --size has no effect");
        box.check("--simulate", "--record").assertEnds(2, "--record cannot be used with --simulate");
    }

    @Test
    void anUnreadableConfigurationFailsAlone() throws IOException {
        box.model(COUNTERS, MODEL);
        Files.write(box.folder().resolve("specs/S_old.cfg"), "\\* Größe".getBytes(StandardCharsets.ISO_8859_1));

        box.check().assertEnds(2, "not in UTF-8", "1 of 2 models as expected");
    }

    @Test
    void aStaleFaultFailsAloneAndTheOthersAreNotCheckedAgain() {
        box.module("specs/s/S", COUNTERS);
        box.write(
                "specs/s/models/one.cfg",
                "\\* @module S\n\\* @expect verified\n\\* @distinct 4\n" + MODEL + " CHECK_DEADLOCK FALSE");
        String faults = "s/two: {about: a, like: one, with: Max = 2, violates: Inv, distinct: 6}\n";
        box.write("specs/s/models/faults.yaml", faults);
        Function<String, Run> check =
                name -> Run.of("check", name, "--home", box.folder().toString(), "--output", box.folder() + "/out");
        check.apply("s").assertEnds(0, "2 of 2");

        box.write(
                "specs/s/models/faults.yaml",
                faults + "s/stale: {about: a, like: one, with: Gone <- Inv, violates: Inv}");
        check.apply("s/two").assertEnds(0, System.getenv("CI") == null ? "unchanged since" : "ok");
        check.apply("s").assertEnds(2, "unknown constant Gone", "2 of 3");
    }

    @Test
    void aRejectedLogShowsTheLastStateAndTheFalseConjunct() {
        box.write("specs/log.ndjson", "{\"to\": 1}\n{\"to\": 5}\n");
        box.model("""
                EXTENDS Json, Naturals, Sequences, TLC  VARIABLES n, at
                Log == ndJsonDeserialize("log.ndjson")
                Set(to) == to = n + 1 /\\ n' = to
                Init == n = 0 /\\ at = 1
                Next == at <= Len(Log) /\\ at' = at + 1 /\\ Set(Log[at].to)
                Accepted == TLCGet("stats").diameter = Len(Log) + 1""", "INIT Init NEXT Next POSTCONDITION Accepted");

        box.check().assertEnds(1, "log.ndjson:2", "/\\ n = 1", "S.tla:4:12", "in Next > Set(5)");
    }

    @Test
    void aLongLogIsNotRejectedBeforeItsEnd() {
        box.model("""
         EXTENDS Naturals, TLC  VARIABLE at
         Spec == at = 1 /\\ [][at < 2000 /\\ at' = at + 1]_at
         Matched == [](at < 2000 => [](TLCGet("queue") = 1 \\/ at = 2000))""", "SPECIFICATION Spec PROPERTY Matched").check().assertEnds(0, "2,000 states");
    }

    /** Git does not make symbolic links on Windows, by default. */
    @Test
    void ourSpecsHaveCopiesInPlaceOfLinks() {
        Path specs = Repository.ROOT.resolve("specs");

        assertEquals(
                List.of(), Folders.files(specs).filter(Files::isSymbolicLink).toList());
        // A copy that differs from its original would be a model of its own.
        assertEquals(
                List.of(),
                Catalog.read(specs).models().stream()
                        .filter(model -> model.name().startsWith("MC")
                                || model.configuration().problem().isPresent())
                        .toList());
    }
}
