package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code quorate check DIR} on specs that were written for plain TLC. */
@Tag("long")
class CheckFolderTest {
    private static final String CLOCK = """
            ---- MODULE Clock ----
            EXTENDS Time, TLAPS
            CONSTANT Hours
            VARIABLE hour
            Init == hour = 1
            Tick == hour' = After(hour, Hours)
            Spec == Init /\\ [][Tick]_hour
            Early == hour < 6
            Cycle == INSTANCE Cycle WITH x <- hour
            Cycles == Cycle!Cycles
            Noon == []<>(hour = Hours)
            Show == [now |-> hour]
            THEOREM Spec => []Early
              BY SMT DEF Spec
            ====
            """;

    private static final String TIME = """
            ---- MODULE Time ----
            EXTENDS Naturals
            After(h, last) == (h % last) + 1
            ====
            """;

    private static final String CYCLE = """
            ---- MODULE Cycle ----
            VARIABLE x
            Cycles == [][x' # x]_x
            ====
            """;

    @TempDir
    private Path folder;

    private Path specs;

    @BeforeEach
    void writeSpecs() throws IOException {
        specs = Files.createDirectory(folder.resolve("clocks"));
        write("Clock.tla", CLOCK);
        write("Time.tla", TIME);
        write("Cycle.tla", CYCLE);
        write("Clock.cfg", "CONSTANT Hours = 12\nSPECIFICATION Spec\nPROPERTY Cycles\nALIAS Show\n");
    }

    @Test
    void noConfigurationIsDroppedInSilence() throws IOException {
        Files.createDirectories(specs.resolve("other/models"));
        write("other/models/Deep.cfg", "SPECIFICATION Spec\n");
        check().assertEnds(2, "Deep.cfg: there is no module");

        write("safety.cfg", "CONSTANT Hours = 12\nSPECIFICATION Spec\nINVARIANT Early\n");
        check(specs.resolve("Clock.tla")).assertEnds(2, "safety");
    }

    @Test
    void aLinkToAFolderIsFollowedUnlessItLeadsBackUp() throws IOException {
        Path top = Files.createDirectory(folder.resolve("top"));
        Files.createSymbolicLink(top.resolve("linked"), specs);
        Files.createSymbolicLink(specs.resolve("up"), specs);
        check(top).assertEnds(0, "linked/Clock", "1 of 1");
    }

    @Test
    void eachReportNamesTheModelsOfACopyAsSkipped() throws IOException {
        Files.createDirectory(specs.resolve("models"));
        write("models/Clock.tla", CLOCK);
        write("models/Clock_early.cfg", "CONSTANT Hours = 12\nSPECIFICATION Spec\nINVARIANT Early\n");
        Path report = folder.resolve("report");
        check(specs.resolve("Clock.tla"), "--report", report.toString())
                .assertEnds(0, "Clock_early.cfg is skipped: it is a model of");
        assertTrue(Files.readString(report.resolve("junit.xml")).contains("Clock_early.cfg\"><skipped"));
        assertTrue(Files.readString(report.resolve("index.html")).contains("Clock_early.cfg is skipped"));
    }

    @Test
    void noLibraryHidesTheSpecAboveAFolderOfModels() throws IOException {
        Path library = Files.createDirectory(folder.resolve("library"));
        Files.writeString(library.resolve("Clock.tla"), CLOCK.replace("hour < 6", "hour < 99"));
        Files.createDirectory(specs.resolve("models"));
        write("models/Short.tla", "---- MODULE Short ----\nEXTENDS Clock\n====\n");
        write("models/Short.cfg", "CONSTANT Hours = 12\nSPECIFICATION Spec\nINVARIANT Early\n");
        check(specs.resolve("models"), "--library", library.toString()).assertEnds(1, "violates Early");
    }

    @Test
    void anOutputReplacesNothingThatIsNotItsOwn() throws IOException {
        check("--report", specs.toString()).assertEnds(2, "name the folder to write to first");
        Files.writeString(folder.resolve("index.html"), "mine");
        check("--report", folder.toString()).assertEnds(2, "which is not part of a report");

        Path link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("out.json"));
        check("--json", link.toString()).assertEnds(0, "1 of 1");
        assertTrue(Files.isSymbolicLink(link) && Files.size(link) > 0);
    }

    @Test
    void aConfigurationThatTlcWouldReadOnlyInPartIsRefused() throws IOException {
        for (String stray : List.of(";", "\u00a0", "`", " (* (* (*", " \"\\d\"")) {
            write("Clock.cfg", "CONSTANT Hours = 12\nSPECIFICATION Spec" + stray + "\nINVARIANT Early\n");
            check().assertEnds(2, "Clock.cfg:2:");
        }
        write("Clock.cfg", "CONSTANT Hours = 12 (* (* ; *) \u2014 *)\nSPECIFICATION Spec INVARIANT Early \\* ;");
        check().assertEnds(1, "violates Early");
    }

    @Test
    void commentsThatAnotherModuleLeavesOpenHideNothing() throws IOException {
        write("Broken.tla", "---- MODULE Broken ----\n(* (* (*\n====\n");
        write("Broken.cfg", "SPECIFICATION Spec\n");
        assertEquals(2, check(specs.resolve("Broken.cfg")).status());

        write("Clock.cfg", "CONSTANT Hours = 12\nSPECIFICATION Spec\n(* (* nested *) *)\nINVARIANT Early\n");
        check(specs.resolve("Clock.cfg")).assertEnds(1, "violates Early");
    }

    @Test
    void oneFileCannotRecordTwoModels() throws IOException {
        Files.createSymbolicLink(specs.resolve("Clock_again.cfg"), specs.resolve("Clock.cfg"));
        check("--record").assertEnds(0, "another name of");

        write("Other.tla", "---- MODULE Other ----\nEXTENDS Clock\n====\n");
        Files.createSymbolicLink(specs.resolve("Other.cfg"), specs.resolve("Clock.cfg"));
        check("--record").assertEnds(2, "cannot hold two results");
    }

    @Test
    void eachConfigurationIsCheckedAsPlainTlcWould() throws IOException {
        write("Clock_early.cfg", "CONSTANTS Hours = 12 \\* hours\nSPECIFICATION Spec\nINVARIANTS Early\n");
        write("Clock-noon.cfg", "CONSTANT Hours = 3\nSPECIFICATION Spec\nPROPERTIES Noon Cycles\n");
        write(
                "MCClock.tla",
                "---- MODULE MCClock ----\nEXTENDS Clock\nOnce(h, last) == h + 1\nLate == hour > 2\n====\n");
        write("MCClock.cfg", "CONSTANTS Hours = 2 After <- [Clock] Once\nINIT Init NEXT Tick CONSTRAINT Early\n");
        Run run = check();
        run.assertEnds(1, "clocks/Clock        verified ");
        run.assertEnds(1, "clocks/Clock_early  violates Early");
        run.assertEnds(1, "step 5: Tick");
        run.assertEnds(1, "clocks/Clock-noon   violates Noon");
        run.assertEnds(1, "2 of 4 models as expected");
        assertEquals(12, check(specs.resolve("Clock_early.cfg"), "--tlc-exit").status());
        assertEquals(13, check("--tlc-exit").status());
    }

    @Test
    void aConfigurationMayLieBelowItsModule() throws IOException {
        Path below = Files.createDirectory(specs.resolve("models")).resolve("Clock.cfg");
        check(Files.writeString(below, read("Clock.cfg"))).assertEnds(0, "verified");
    }

    @Test
    void noConfigurationIsLeftOutBecauseItsFolderHasNoModules() throws IOException {
        Files.createDirectory(specs.resolve("models"));
        write("models/Clock_early.cfg", "CONSTANT Hours = 12\nSPECIFICATION Spec\nINVARIANT Early\n");
        write("models/setup.cfg", "[options]\nINIT = none\n");
        check("--recursive").assertEnds(1, "1 of 2 models as expected");
        write("models/Watch.cfg", read("Clock.cfg"));
        check(specs.resolve("models")).assertEnds(2, "there is no module for this configuration");
    }

    @Test
    void theOnlyModuleBesideAConfigurationDoesNotReplaceTheOneThatItNames() throws IOException {
        Files.createDirectory(specs.resolve("models"));
        write("models/Other.tla", CLOCK.replace("Clock", "Other"));
        write("models/Clock.cfg", read("Clock.cfg"));
        check(specs.resolve("models")).assertEnds(2, "@module NAME");
        write("models/Clock.cfg", "\\* @module Clock\n" + read("Clock.cfg"));
        check(specs.resolve("models")).assertEnds(0, "verified");
    }

    @Test
    void aReportReplacesOnlyAReport() {
        check("--json", specs.resolve("Clock.cfg").toString()).assertEnds(2, "--json would replace");
        for (int run = 0; run < 2; run++) {
            check("--json", folder.resolve("report").toString()).assertEnds(0, "verified");
        }
    }

    @Test
    void aConfigurationForSeveralModulesMustNameOne() throws IOException {
        write("MCClockSmall.tla", "---- MODULE MCClockSmall ----\nEXTENDS Clock\n====\n");
        write("MCClock.cfg", read("Clock.cfg"));
        check(specs.resolve("MCClock.cfg")).assertEnds(2, "@module NAME");
    }

    @ParameterizedTest
    @CsvSource({"[][x' > x]_x, 13", "[](x < 1), 12", "x = 1, 13", "[](x > 0), 12"})
    void aViolatedPropertyHasTheExitStatusOfTlc(String property, int status) throws IOException {
        write(
                "Bit.tla",
                "---- MODULE Bit ----\nEXTENDS Naturals\nVARIABLE x\nSpec == x = 0 /\\ [][x' = 1 - x]_x\nP == "
                        + property + "\n====");
        write("Bit.cfg", "SPECIFICATION Spec PROPERTY P\n");
        assertEquals(status, check(specs.resolve("Bit.cfg"), "--tlc-exit").status());
    }

    @Test
    void aDeadlockIsAViolation() throws IOException {
        write(
                "Stop.tla",
                "---- MODULE Stop ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x < 3 /\\ x' = x + 1\n====");
        write("Stop.cfg", "INIT Init\nNEXT Next\n");
        check(specs.resolve("Stop.cfg")).assertEnds(1, "CHECK_DEADLOCK FALSE");
        assertEquals(11, check(specs.resolve("Stop.cfg"), "--tlc-exit").status());
        write("Stop.cfg", "INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\n");
        check(specs.resolve("Stop.cfg")).assertEnds(0, " 4 states ");
    }

    @Test
    void laterRunsAreComparedWithTheRecordedResults() throws IOException {
        write("Clock_early.cfg", "CONSTANT Hours = 12\nSPECIFICATION Spec\nINVARIANT Early\n");
        check("--record").assertEnds(0, "recorded in");
        assertTrue(read("Clock.cfg").endsWith("Show\n\\* @expect verified\n\\* @distinct 12\n"));
        assertTrue(read("Clock_early.cfg").endsWith("Early\n\\* @expect violates Early\n\\* @length 6\n"));
        check().assertEnds(0, "2 of 2 models as expected");

        write("Clock.tla", CLOCK.replace("hour = 1\n", "hour \\in {1, 3}\n"));
        Run changed = check();
        changed.assertEnds(1, "expected a counterexample of 6 states, found one of 4");

        write("Night.cfg", "\\* @skip It takes an hour.\n");
        write("Alarm.cfg", "CONSTANT Hours = 1\nSPECIFICATION Spec\n");
        write("Alarm.tla", "---- MODULE Alarm ----\nEXTENDS Clock\n====\n");
        Run run = check();
        run.assertEnds(1, "Alarm.cfg has no recorded result");
        run.assertEnds(1, "Night.cfg is skipped: It takes an hour.");
        check("--record").assertEnds(0, "3 of 3 models");
        assertTrue(read("Clock.cfg").endsWith("Show\n\\* @expect verified\n\\* @distinct 12\n"));
        check().assertEnds(0, "3 of 3 models");
    }

    @Test
    void recordingKeepsCommentsThatLookLikeTagsAndThePermissions() throws IOException {
        String text = """
                \\* @generated by a script
                CONSTANT Hours = 12 SPECIFICATION Spec
                (* old:
                \\* @expect violates Early
                \\* @length 6 *)
                INVARIANT Early
                (* end *)
                """;
        write("Clock.cfg", text);
        Files.setPosixFilePermissions(specs.resolve("Clock.cfg"), PosixFilePermissions.fromString("rw-------"));
        check().assertEnds(1, "violates Early");
        check("--record").assertEnds(0, "recorded in");
        assertEquals(text + "\\* @expect violates Early\n\\* @length 6\n", read("Clock.cfg"));
        assertEquals(
                "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(specs.resolve("Clock.cfg"))));
        check().assertEnds(0, "1 of 1 models");
    }

    @Test
    void noExpectationIsIgnored() throws IOException {
        String model = "CONSTANT Hours = 12 SPECIFICATION Spec";
        write("Clock.cfg", model + "\n\\* @expects violates Early\n");
        check().assertEnds(2, "unknown tag @expects");
        for (String tag : List.of("\\** @expect violates Early", "(* @expect violates Early *)", "\\* @module: Sun")) {
            write("Clock.cfg", model + "\n" + tag + "\n");
            check().assertEnds(2, tag.contains("module") ? "unknown tag @module:" : "@expect would be ignored");
        }
        write("Clock.cfg", model + " INVARIANT Early\n\\* @expect violates Early\n\\* @length 999\n");
        check().assertEnds(1, "expected a counterexample of 999 states");
        write("Clock.cfg", model + " \\* @expect violates Early\n\\* @depth 9\n");
        check().assertEnds(1, "expected a violation of Early");
        check("--record").assertEnds(0, "recorded in");
        assertEquals(model + " \n\\* @expect verified\n\\* @distinct 12\n\\* @depth 12\n", read("Clock.cfg"));
    }

    @Test
    void checkingNothingIsNoSuccess() throws IOException {
        write("Clock.cfg", "\\* @skip It takes an hour.\n");
        check().assertEnds(2, "nothing would be checked");
        Run.of("check", "").assertEnds(2, "an argument is empty");
        Run.of("conform", "").assertEnds(2, "an argument is empty");
    }

    @Test
    void recordingKeepsAllOtherLines() throws IOException {
        String before = "\\* Ours.\r\n\\* @module Clock\r\n";
        String after = "\\* @type: of another tool\r\nCONSTANT Hours = 12\r\nSPECIFICATION Spec";
        write("Day.cfg", before + "\\* @expect violates Early\r\n\\* @length 6\r\n" + after);
        check(specs.resolve("Day.cfg")).assertEnds(1, "expected a violation of Early, found no violation");
        check(specs.resolve("Day.cfg"), "--record").assertEnds(0, "recorded in");
        assertEquals(before + "\\* @expect verified\r\n\\* @distinct 12\r\n" + after, read("Day.cfg"));
    }

    @Test
    void anInvalidResultIsBadInput() throws IOException {
        write("Clock.cfg", "\\* @expect perfect\n");
        check().assertEnds(
                        2,
                        "Clock.cfg: @expect perfect: expected `verified`, `tested`, `undecided` or `violates PROPERTY`");
        write("Clock.cfg", "\\* @expects verified\n\\* @distinct 12\n");
        check().assertEnds(2, "Clock.cfg: unknown tag @expects");
    }

    @Test
    void whatIsWrongWithAConfigurationIsSaid() throws IOException {
        write("Clock.cfg", "CONSTANTS Hours = 12 Hour = 1\nSPECIFICATION Spec\n_PERIODIC Noon\n");
        write("Sun.cfg", "SPECIFICATION Spec\n");
        Run run = check();
        run.assertEnds(2, "Sun.cfg: there is no module for this configuration");
        run.assertEnds(2, "does not know _PERIODIC");
        write("Clock.cfg", "CONSTANTS Hours = 12 Hour = 1\nSPECIFICATION Spec\n");
        check(specs.resolve("Clock.cfg"))
                .assertEnds(
                        0,
                        "unknown constant Hour: not declared in Clock.tla or a module that it extends (did you mean \"hour\"?)");
        Path clock = specs.resolve("Clock.cfg");
        check(clock, specs.resolve("Sun.cfg").toString()).assertEnds(2, "1 of 2 models as expected");
        check(folder.resolve("none.cfg")).assertEnds(2, "there is no such file");
        check(Files.createDirectory(folder.resolve("empty"))).assertEnds(2, "no TLA+ models here");
        Run.of("check", "raft", "--record").assertEnds(2, "need a folder of specs");
    }

    @Test
    void anInfiniteStateSpaceEndsWithTheTimeLimit() throws IOException {
        write("Clock.cfg", "CONSTANTS Hours = 12\nINIT Init NEXT Grow\n");
        write("Clock.tla", CLOCK.replace("====", "Grow == hour' \\in {hour + 1, hour + 2}\n===="));
        check("--timeout", "1s").assertEnds(3, "the time limit of 1 s is over");
    }

    @Test
    void anUnchangedModelIsNotCheckedAgain() throws IOException {
        check();
        assertTrue(isCached());
        write("Other.tla", "---- MODULE Other ----\n====\n");
        assertTrue(isCached(), "after a change that does not matter");
        assertFalse(check("--fresh").text().contains("unchanged"));

        for (String module : List.of("Clock", "Time", "Cycle")) {
            write(module + ".tla", read(module + ".tla") + "More.\n");
            assertFalse(isCached(), "after a change of " + module);
            assertTrue(isCached(), module);
        }
        write("Clock.cfg", read("Clock.cfg") + "INVARIANT Early\n");
        check().assertEnds(1, "violates Early");
        check().assertEnds(1, "violates Early");
        write("Clock.cfg", read("Clock.cfg") + "\\* @expect violates Early\n");
        assertFalse(isCached(), "with another expected result");
        assertTrue(isCached());
        write("TLAPS.tla", "---- MODULE TLAPS ----\nSMT == TRUE\n====\n");
        assertFalse(isCached(), "after a module has taken the place of one from a library");
    }

    @Test
    void theStepsOfThePageWriteAReport() throws IOException {
        String page = Files.readString(Path.of("../../../docs/ci.md"));
        JsonNode steps = new YAMLMapper().readTree(page.replaceFirst("(?s).*```yaml\n( +- run: .*?)```.*", "$1"));
        List<String> files = new ArrayList<>();
        for (JsonNode step : steps) {
            if (step.has("uses")) {
                assertTrue(step.get("uses").asText().matches("[\\w/-]+@v\\d+\\.\\d+\\.\\d+"), step::toString);
                step.at("/with").forEach(value -> files.add(value.asText()));
            } else {
                String[] command = (step.get("run").asText() + " --output results").split(" ", -1);
                assertEquals("quorate", command[0]);
                for (int i = 1; i < command.length; i++) {
                    command[i] = command[i].replaceFirst("^(specs|results|report)$", folder + "/$1");
                }
                Files.move(specs, folder.resolve("specs"));
                Run.of(Arrays.copyOfRange(command, 1, command.length)).assertEnds(0, "1 of 1 models as expected");
            }
        }
        assertTrue(files.containsAll(List.of("report", "report/quorate.sarif")), files::toString);
        assertTrue(Files.isDirectory(folder.resolve("results")));
        Sarif.run(folder.resolve("report/quorate.sarif"));
    }

    private boolean isCached() {
        Run run = check();
        assertEquals(0, run.status(), run.text());
        return run.text().contains("unchanged since");
    }

    private Run check(String... options) {
        return check(specs, options);
    }

    private Run check(Path path, String... options) {
        List<String> arguments = new ArrayList<>(List.of("check", path.toString()));
        arguments.addAll(List.of("--output", folder.resolve("output").toString()));
        arguments.addAll(List.of(options));
        return Run.of(arguments.toArray(String[]::new));
    }

    private String read(String file) throws IOException {
        return Files.readString(specs.resolve(file));
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(specs.resolve(file), text);
    }
}
