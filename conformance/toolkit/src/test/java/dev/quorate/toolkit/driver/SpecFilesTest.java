package dev.quorate.toolkit.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.toolkit.Quorate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpecFilesTest {
    @ParameterizedTest
    @CsvSource({
        "EXTENDS New, Other.tla",
        "INSTANCE New, Other.tla",
        "EXTENDS Naturals, New.tla",
        "EXTENDS Neww, refused",
        "N == INSTANCE New, refused"
    })
    void theModuleOfAConfigurationCountsOnlyIfItUsesTheSpec(String line, String root, @TempDir Path folder)
            throws IOException {
        Path spec = Files.writeString(folder.resolve("New.tla"), "---- MODULE New ----\n====\n");
        Files.writeString(folder.resolve("Other.tla"), "---- MODULE Other ----\n" + line + "\n====\n");
        Files.createFile(folder.resolve("Other_large.cfg"));
        assertEquals(root, rootOf(spec, "Other_large.cfg"));
    }

    @ParameterizedTest
    @CsvSource({"Max == 2, MC.tla", "Max == 3, refused"})
    void aCopyOfTheSpecCountsOnlyIfAllItsModulesAreUpToDate(String copied, String root, @TempDir Path folder)
            throws IOException {
        Path copy = Files.createDirectory(folder.resolve("copy"));
        Path spec = Files.writeString(folder.resolve("New.tla"), "---- MODULE New ----\nEXTENDS Base\n====\n");
        Files.copy(spec, copy.resolve("New.tla"));
        Files.writeString(folder.resolve("Base.tla"), "---- MODULE Base ----\nMax == 2\n====\n");
        Files.writeString(copy.resolve("Base.tla"), "---- MODULE Base ----\n" + copied + "\n====\n");
        Files.writeString(copy.resolve("MC.tla"), "---- MODULE MC ----\nEXTENDS New\n====\n");
        Files.createFile(copy.resolve("MC.cfg"));
        assertEquals(root, rootOf(spec, "copy/MC.cfg"));
    }

    /** Its result is wrong in every second step. */
    public static final class Bit {
        public record State(int x) {}

        private int x;

        public State state() {
            return new State(x);
        }

        public boolean flip() {
            x = 1 - x;
            return true;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "MCBit.tla, Large.cfg",
        "MCBit.tla, Bit.cfg",
        "models/MCBit.tla, models/Bit.cfg",
        "models/MCBit.tla, Bit.cfg"
    })
    void aResultInAnotherModuleIsNotDroppedInSilence(String module, String model, @TempDir Path folder)
            throws IOException {
        Files.createDirectory(folder.resolve("models"));
        Path spec = Files.writeString(
                folder.resolve("Bit.tla"),
                "---- MODULE Bit ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\nFlip == x' = 1 - x\nNext == Flip\n====\n");
        Files.writeString(folder.resolve(model), "INIT Init NEXT Next");
        Runnable check = () -> Quorate.spec(spec.toString()).model(model).isFollowedBy(Bit::new);
        check.run();

        Files.writeString(folder.resolve(module), "---- MODULE MCBit ----\nEXTENDS Bit\nFlipResult == x' = 1\n====\n");
        assertTrue(
                assertThrows(BadInputException.class, check::run).getMessage().startsWith("FlipResult of "));

        Files.writeString(folder.resolve(model), "\\* @module Bit\nINIT Init NEXT Next");
        check.run();

        // The module that is named has nothing to do with the spec any more.
        Files.writeString(folder.resolve(model), "\\* @module MCBit\nINIT Init NEXT Next");
        Files.writeString(folder.resolve(module), "---- MODULE MCBit ----\nFlipResult == FALSE\n====\n");
        assertThrows(BadInputException.class, check::run);
    }

    private static String rootOf(Path spec, String model) {
        try {
            return SpecFiles.find(spec, Optional.of(model), List.of())
                    .module()
                    .getFileName()
                    .toString();
        } catch (BadInputException e) {
            return "refused";
        }
    }
}
