package dev.quorate.checker.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.ModuleFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which translations count as stale. */
class PlusCalTest {
    private static final String PUMP = """
            ---- MODULE Pump ----
            EXTENDS Naturals, TLC
            (* --algorithm Pump
            variables level = 0, open = FALSE;
            begin
              Fill: if open then level := level + 7; end if;
              Look: await /\\ \\/ open
                             \\/ level = 0
                          /\\ level < 9;
                    assert level < 8;
            end algorithm *)
            Dry == level = 0
            ====
            """;

    /** Both processes have a label Work, so the translator renames the payer's. */
    private static final String BANK = """
            ---- MODULE Pump ----
            EXTENDS Integers, Sequences
            (* --algorithm Bank
            variables balance = 0;
            procedure audit() begin Note: return; end procedure;
            process payer = "payer" begin
              Ask: call audit(); goto Work;
              Work: balance := balance - 1;
            end process;
            process clerk = "clerk" begin Work: skip; end process;
            end algorithm *)
            ====
            """;

    private static final String TRANSLATED = translated(PUMP);
    private static final String PLAIN = TRANSLATED.replaceFirst("TRANSLATION .*", "TRANSLATION");

    private static final Path JAR = ModuleFiles.onClassPath("pcal/trans.class").orElseThrow();

    @TempDir
    private Path folder;

    @Test
    void aChangeOfTheAlgorithmIsStaleWithAndWithoutChecksums() throws IOException {
        for (String module : List.of(TRANSLATED, PLAIN)) {
            assertCurrent(module);
            assertStale("in Fill.", module.replace(":= level + 7", ":= level + 8"));
            assertStale("in Init.", module.replace("variables level = 0", "variables level = 1"));
            assertStale("differs", module.replace(":= level + 7", ":= level + + 7"));
            assertStale("in Spec.", module.replace("--algorithm", "--fair algorithm"));
            // Only the column of a bullet changes.
            assertStale("in Look.", module.replaceFirst("/\\\\ level < 9;", "       $0"));
        }
    }

    @Test
    void layoutAndTheHabitsOfOtherTranslatorsDoNotCount() throws IOException {
        assertCurrent(TRANSLATED.replace("begin\n", "\\* A new line moves the assertion.\nbegin\n"));
        assertCurrent(TRANSLATED.replace("\n", "\r\n"));
        assertCurrent(changed(TRANSLATED, "pcal\\) = \"\\w+", "pcal) = \"0"));
        assertCurrent(changed(PLAIN, "level, open, pc", "pc, level, open"));
        assertCurrent(changed(PLAIN, "level' = level\n", "UNCHANGED level\n"));
        assertCurrent(
                changed(changed(PLAIN, "Terminating ==.*", ""), "Terminating", "(pc = \"Done\" /\\\\ UNCHANGED vars)"));
    }

    @Test
    void aDifferenceThatMayBeIntendedIsAWarning() throws IOException {
        assertWarns("edited by hand", changed(TRANSLATED, "' = level \\+ 7", "' = 7"));
        assertWarns("added by hand", changed(PLAIN, "Spec ==", "Full == level = 7\nSpec =="));
        assertWarns(
                "its first line allows that",
                PLAIN.replace("BEGIN TRANSLATION", "BEGIN TRANSLATION " + PlusCal.UNCHECKED)
                        .replace(":= level + 7", ":= 7"));
        assertWarns("algorithm is ignored", PUMP.replace("Dry ==", "VARIABLE level\nDry =="));
    }

    @Test
    void fairnessThatIsOnlyInTheTranslationIsStale() throws IOException {
        assertStale(
                "in Spec",
                translated(PUMP.replace("--algorithm", "--fair algorithm")).replace("--fair ", "--"));
        assertStale("PlusCal options (-wf)", translated(PUMP, "-wf"));
        assertCurrent(translated(PUMP, "-wf").replace("EXTENDS", "\\* PlusCal options (-wf)\nEXTENDS"));
    }

    @Test
    void theChecksumThatAllFairAlgorithmsShareExcusesNothing() {
        String fair = changed(TRANSLATED, "pcal\\) = \"\\w+", "pcal) = \"%x".formatted(checksumOfFair()));
        Optional<String> fresh = Optional.of(fair.replace("' = level + 7", "' = level + 8"));
        assertTrue(PlusCal.compare(fair, new Syntax.Translated(fresh, Optional.empty()))
                .orElseThrow()
                .isStale());
    }

    @Test
    void whatTheBundledTranslatorGetsWrongIsRefused() throws IOException {
        String error = read(BANK).algorithmError().orElseThrow();
        assertTrue(error.startsWith("Pump.tla:7: ") && error.contains("--tla2tools"), error);
        String foreign =
                read(BANK.replace("goto Work", "goto Note")).algorithmError().orElseThrow();
        assertTrue(foreign.contains("needs a label Note"), foreign);
    }

    @Test
    void otherGotosAfterACallAreTranslated() throws IOException {
        assertCurrent(BANK.replace("Work: skip", "Rest: skip"));
        assertCurrent(BANK.replace("goto Work", "goto Done"));
    }

    @Test
    void onlyTheRightTranslationOfSuchAnAlgorithmIsCurrent() throws IOException {
        String right = translated(BANK);
        assertCurrent(right);
        assertEquals(Optional.empty(), readWithJar(right).stale());
        assertStale("in Work_;", right.replace(":= balance - 1", ":= balance - 2"));
        String wrong =
                changed(right, "\\|->  \"Work_\"", "|->  \"Work\"").replaceFirst("TRANSLATION .*", "TRANSLATION");
        assertStale("in Ask; older translators", wrong);
    }

    @Test
    void aJarWithTheSameBugIsRefusedToo() throws IOException {
        assertTrue(readWithJar(BANK).algorithmError().orElseThrow().contains("newer translator"));
    }

    /** As an official jar, the bundled one lacks our refusal of such a macro. That shows who has translated. */
    @Test
    void aJarOfTheUserTranslates() throws IOException {
        String macro = PUMP.replace(
                "begin\n", "macro m(i) begin with i \\in {1} do skip end with end macro;\nbegin Go: m(2);\n");
        assertTrue(read(macro).algorithmError().isPresent());
        String text = readWithJar(macro).own("Pump").orElseThrow().text();
        assertEquals(macro, Files.readString(folder.resolve("Pump.tla")));
        assertTrue(text.contains("Go == "), text);
        assertTrue(readWithJar(text.replace(":= level + 7", ":= 7")).stale().isPresent());
        String error = readWithJar(PUMP.replace("end if", "end while"))
                .algorithmError()
                .orElseThrow();
        assertTrue(error.startsWith("Pump.tla:6: error in the PlusCal algorithm: Expected"), error);
    }

    @Test
    void placesAreThoseInTheAuthorsFile() throws IOException {
        long dry = TRANSLATED.lines().takeWhile(line -> !line.startsWith("Dry")).count() + 1;
        ModuleTexts modules = read(PUMP);
        assertEquals("Pump.tla:2:9 Pump.tla:12:8", modules.explained("Pump.tla:2:9 Pump.tla:" + dry + ":8"));
        assertEquals(
                "Pump.tla:3 (in its translation, at `VARIABLES level, open, pc`)",
                modules.explained("line 13, col 1 to line 13, col 9 of module Pump"));
    }

    @Test
    void anErrorInTheAlgorithmHasItsLine() throws IOException {
        String problem = assertThrows(BadInputException.class, () -> read(TRANSLATED.replace("end if", "end while")))
                .getMessage();
        assertTrue(problem.startsWith("Pump.tla:6: error in the PlusCal algorithm: Expected"), problem);
        Optional<String> refused = read(PUMP + "PlusCal options (-spec Other)").algorithmError();
        assertTrue(refused.orElseThrow().endsWith("are not supported"));
    }

    private void assertCurrent(String module) throws IOException {
        ModuleTexts modules = read(module);
        assertEquals(Optional.empty(), modules.stale());
        assertEquals(List.of(), modules.warnings());
    }

    private void assertStale(String words, String module) throws IOException {
        String message = read(module).stale().orElse("not stale");
        assertTrue(message.contains(words), message);
    }

    private void assertWarns(String words, String module) throws IOException {
        ModuleTexts modules = read(module);
        assertEquals(Optional.empty(), modules.stale());
        assertTrue(modules.warnings().toString().contains(words), modules.warnings()::toString);
    }

    private ModuleTexts read(String module) throws IOException {
        return new ModuleTexts(Files.writeString(folder.resolve("Pump.tla"), module), List.of());
    }

    private ModuleTexts readWithJar(String module) throws IOException {
        return new ModuleTexts(Files.writeString(folder.resolve("Pump.tla"), module), List.of(), List.of(JAR));
    }

    private static long checksumOfFair() {
        CRC32 crc = new CRC32();
        crc.update("fair".getBytes(StandardCharsets.UTF_8));
        return crc.getValue();
    }

    private static String changed(String text, String pattern, String replacement) {
        String result = text.replaceAll(pattern, replacement);
        assertFalse(result.equals(text), pattern);
        return result;
    }

    private static String translated(String module, String... options) {
        return Syntax.with(syntax -> syntax.translate(module, List.of(options)))
                .text()
                .orElseThrow();
    }
}
