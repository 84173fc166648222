package dev.quorate.checker.tlc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.Model;
import dev.quorate.checker.output.TlcOutput;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlcPatchesTest {
    private static final String EQUALS = "tlc2/value/impl/SetOfFcnsValue.equals(";
    private static final String HELPER = "tlc2/corrections/EmptySets.areEqual";

    @TempDir
    Path folder;

    @Test
    void everyPatchFitsAndGivesValidCode() throws Exception {
        TlcPatches.write(folder);
        TlcLoader loader = new TlcLoader();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = folder.relativize(file).toString().replace(".class", "");
                Class.forName(name.replace(File.separatorChar, '.'), true, loader);
            }
        }
    }

    @Test
    void aPatchThatFindsNothingToChangeFails() {
        for (Patch patch : List.of(
                Patch.result("tlc2/value/impl/SetOfFcnsValue.missing(", HELPER, "this", "obj"),
                Patch.result(EQUALS, HELPER, "this", "missing"),
                Patch.result(EQUALS, "tlc2/corrections/EmptySets.missing"),
                Patch.call(EQUALS, "tlc2/TLC.missing", HELPER))) {
            assertThrows(IllegalStateException.class, () -> Patch.apply(patch.type(), List.of(patch)));
        }
    }

    /** One worker finishes a state before another worker adds the step that leads to it. */
    @Test
    void aFinishedStateStaysFinishedWhenItGetsATableauNode971() throws Exception {
        TlcLoader loader = new TlcLoader();
        Class<?> type = loader.loadClass("tlc2.tool.liveness.TableauDiskGraph");
        Object graph = type.getConstructors()[0].newInstance(folder.toString(), 0, null);
        type.getMethod("setDone", long.class).invoke(graph, 1L);
        for (long state = 1; state <= 2; state++) {
            type.getMethod("recordNode", long.class, int.class).invoke(graph, state, 0);
            assertEquals(state == 1, type.getMethod("isDone", long.class).invoke(graph, state));
        }
        type.getMethod("close").invoke(graph);
    }

    @Test
    void successNeedsTheWordOfTlcAndNoError1440() {
        String success = "@!@!@STARTMSG 2193:0 @!@!@\nModel checking completed.\n@!@!@ENDMSG 2193 @!@!@\n";
        String error = "@!@!@STARTMSG 1000:1 @!@!@\nIt failed.\n@!@!@ENDMSG 1000 @!@!@\n";
        assertEquals(Verdict.VERIFIED, afterStatusZero(success).verdict());
        assertEquals(Verdict.UNDECIDED, afterStatusZero("").verdict());
        assertEquals(Verdict.INVALID, afterStatusZero(error + success).verdict());
        assertEquals("It failed.", afterStatusZero(error).message());
        assertTrue(afterStatusZero(error).exitStatus() > 0);
    }

    private static TlcResult afterStatusZero(String printed) {
        TlcOutput output = new TlcOutput(progress -> {}, line -> {});
        printed.lines().forEach(output::line);
        Model model = BundledTlcTest.model(Path.of("src/test/resources/bundled-tlc"), "Bug1440Tlc");
        return output.result(model, new ModuleTexts(model.module(), List.of()), TlcOptions.DEFAULT, 0, Duration.ZERO);
    }
}
