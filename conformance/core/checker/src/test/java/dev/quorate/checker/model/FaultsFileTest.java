package dev.quorate.checker.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A model that is written as its difference from another one. */
class FaultsFileTest {
    @TempDir
    private Path specs;

    private Model read(String faults) throws IOException {
        return catalog(faults).select(List.of("clock/late"), Size.SMALL).getFirst();
    }

    private Catalog catalog(String faults) throws IOException {
        Path models = Files.createDirectories(specs.resolve("clock/models"));
        Files.writeString(specs.resolve("clock/Clock.tla"), "CONSTANTS Node, Hours, Label\nTick == 1 Skip == 2");
        Files.writeString(models.resolve("small.cfg"), """
                \\* @module Clock
                \\* @expect verified
                \\* @distinct 12
                CONSTANTS Node = {a, b}  Hours = 12 \\* of a day
                    Label = "INVARIANT"
                SPECIFICATION Spec SYMMETRY Renamings
                INVARIANTS TypeOK Early
                PROPERTY Cycles
                """);
        Files.writeString(models.resolve("faults.yaml"), faults);
        return Catalog.read(specs);
    }

    @Test
    void itChangesOnlyWhatItNames() throws IOException {
        assertEquals("""
                \\* It skips an hour.
                \\* @module Clock
                \\* @spec clock
                \\* @expect violates Early
                \\* @depth 3
                \\* @symmetry Node

                CONSTANT
                    Node = {a, b}
                    Hours = 24
                    Label = "INVARIANT"
                    Tick <- Skip
                INVARIANT TypeOK Early
                PROPERTY Cycles
                SPECIFICATION Other
                SYMMETRY Renamings
                """, read("""
                clock/late:
                  about: It skips an hour.
                  like: small
                  with: Tick <- Skip  Hours = 24  SPECIFICATION Other
                  violates: Early
                  depth: 3
                """).text());
    }

    @Test
    void oneInvariantReplacesAllInvariantsAndProperties() throws IOException {
        Model.Configuration late =
                read("clock/late: {about: A, like: small, with: INVARIANT Late, without: SYMMETRY Hours, violates: Late}")
                        .configuration();
        assertEquals(List.of("Late"), late.invariants());
        assertEquals(List.of(), late.properties());
        assertEquals(List.of(), late.symmetric());
        assertEquals(List.of("Node", "Label"), List.copyOf(late.constants().keySet()));
    }

    @Test
    void aSecondDocumentIsNotSkipped() {
        assertThrows(
                BadInputException.class,
                () -> read("clock/late: {about: A, like: small, violates: Early}\n---\nclock/later: {}"));
    }

    /** Otherwise the models of a changed copy of a spec would check the original. */
    @Test
    void twoModulesOfOneNameAreRefused() throws IOException {
        Files.writeString(Files.createDirectory(specs.resolve("another")).resolve("Clock.tla"), "");
        aMistakeIsNamed("clock/late: {about: A, like: small, violates: Early}", "two modules have the same name");
    }

    @Test
    void onlyAModuleOfTheSpecItselfMayHideOneInAJar(@TempDir Path elsewhere) throws IOException {
        read("clock/late: {about: A, like: small, violates: Early}");
        Path jar = elsewhere.resolve("shared.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("Time.tla"));
        }
        Files.writeString(specs.resolve("clock/Clock.tla"), "\nINSTANCE Time", StandardOpenOption.APPEND);
        Path own = Files.writeString(specs.resolve("clock/Time.tla"), "Noon == 12");
        Catalog.read(specs, List.of(jar));

        Files.move(own, Files.createDirectory(specs.resolve("archive")).resolve("Time.tla"));
        String refusal = assertThrows(BadInputException.class, () -> Catalog.read(specs, List.of(jar)))
                .getMessage();
        assertTrue(refusal.contains("Time.tla in " + jar), refusal);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clock/late: {about: A, like: smal, violates: Early}                       | no configuration file of clock/smal
            clock/late: {about: A, like: small}                                       | clock/late: missing field violates
            clock/late: {about: A, like: small, violates: Late}                       | clock/late: @expect violates Late, which is not
            clock/late: {about: A, like: small, violates: Early, whit: Hours = 1}     | unknown field whit
            clock/late: {about: A, like: small, violates: Early, with: [Hours = 1]}   | with: expected a text
            clock/late: {about: A, like: small, violates: Early, with: Hours 1}       | with: expected NAME = VALUE
            clock/late: {about: A, like: small, violates: Early, with: Hour = 1}      | unknown constant Hour
            clock/late: {about: A, like: small, violates: Early, without: VIEW}       | has no constant or section VIEW
            clock/late: {about: A, like: small, violates: Early, depth: 1, depth: 2}  | faults.yaml:1: invalid YAML: Duplicate field
            clock/small: {about: A, like: small, violates: Early}                     | two models are called clock/small
            late: {about: A, like: small, violates: Early}                            | expected a name such as
            just words                                                                | expected entries
            """)
    void aMistakeIsNamed(String faults, String message) {
        String found = assertThrows(
                        BadInputException.class, () -> catalog(faults).models().forEach(Model::requireReadable))
                .getMessage();
        assertTrue(found.contains(message), found);
    }
}
