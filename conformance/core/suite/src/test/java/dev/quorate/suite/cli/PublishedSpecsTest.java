package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.ModuleFiles;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code quorate check} takes specs as their authors have written them. */
@Tag("long")
class PublishedSpecsTest {
    private static final String DIAL = """
            VARIABLE n
            Init == n = 0
            Next == n' = (n + 1) % Marks
            """;

    private static final String OVEN = """
            ---- MODULE Oven ----
            EXTENDS Naturals
            (* --algorithm Oven {
              variables heat = 0, dish;
              { Warm: heat := heat + 2; }
            } *)
            Mild == heat < 3
            ====
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void writeModel() throws IOException {
        write("specs/Dial.cfg", "INIT Init NEXT Next");
        module("specs/Dial", "EXTENDS Naturals, Scale\n" + DIAL);
    }

    @Test
    void theFirstModuleOfANameIsTakenAndTheCacheFollowsIt() throws IOException {
        check("specs").assertEnds(2, "cannot find the module Scale", "--library");
        module("old/Scale", "Marks == 3");
        jar("new.jar", "Scale", "Marks == 5");
        check("specs", "--library", at("old") + File.pathSeparator + at("new.jar"))
                .assertEnds(0, " 3 states");
        check("specs", "--library", at("new.jar"), "--library", at("old")).assertEnds(0, " 5 states");
        jar("new.jar", "Scale", "Marks == 50");
        check("specs", "--library", at("new.jar"), "--library", at("old")).assertEnds(0, " 50 states");
        module("specs/Scale", "Marks == 7");
        check("specs", "--library", at("new.jar")).assertEnds(0, " 7 states");
        check("specs", "--library", at("none")).assertEnds(2, "there is no such folder or jar");
        check("specs", "--library", at("specs/Dial.cfg")).assertEnds(2, "expected a folder or a jar");
    }

    @Test
    void theCacheFollowsAModuleThatOnlyTheLibraryUses() throws IOException {
        module("lib/Scale", "EXTENDS Sizes");
        module("lib/Sizes", "Marks == 2");
        module("specs/Sizes", "Marks == 3");
        check("specs", "--library", at("lib")).assertEnds(0, " 3 states");
        module("specs/Sizes", "Marks == 40");
        check("specs", "--library", at("lib")).assertEnds(0, " 40 states");
    }

    @Test
    void aLibraryHidesNoModuleThatTlcImplementsAndServesToNameTheSteps() throws IOException {
        module("lib/FiniteSets", "Cardinality(S) == 1\nMarks == 1");
        module("lib/Scale", "EXTENDS FiniteSets\nMarks == Cardinality({4, 5, 6})");
        module("specs/Dial", "EXTENDS Naturals, Scale\n" + DIAL + "Low == n < 2");
        write("specs/Dial.cfg", "INIT Init NEXT Next INVARIANT Low");
        check("specs", "--library", at("lib")).assertEnds(1, "violates Low", "step 2: Next");
    }

    @Test
    @Tag("full")
    void theNearestProjectFileCounts() throws IOException {
        module("lib/Scale", "CONSTANT Marks");
        write("specs/Dial.cfg", "INIT Init NEXT Next CONSTANTS Marks = 4 n1 = n1");
        write("quorate.yaml", "library: [lib]");
        Run run = check("specs");
        run.assertEnds(0, " 4 states");
        assertFalse(run.text().contains("unknown constant"), run.text());
        write("specs/quorate.yaml", "libary: [../lib]");
        check("specs").assertEnds(2, "unknown key libary", "did you mean \"library\"");
        write("specs/quorate.yaml", "properties:\n  tlc2.TLC.stopAfter: 1");
        check("specs").assertEnds(2, "tlc2.TLC.stopAfter is not allowed");
        Files.delete(folder.resolve("specs/quorate.yaml"));
        check("specs", "-Djava.system.class.loader=Mine").assertEnds(2, "is not allowed");
        Files.createDirectory(folder.resolve("specs/.git"));
        check("specs").assertEnds(2, "cannot find the module Scale");
    }

    @Test
    @Tag("full")
    void javaCodeSeesThePropertiesOfItsCheck() throws IOException {
        module("lib/Scale", "Marks == 1");
        write("lib/Scale.java", """
                public class Scale {
                    public static tlc2.value.impl.Value Marks() {
                        return tlc2.value.impl.IntValue.gen(2 * Integer.getInteger("dial.factor"));
                    }
                }""");
        compile("lib/Scale.java");
        write("quorate.yaml", "library: lib\nproperties:\n  dial.factor: 3");
        check("specs").assertEnds(0, " 6 states");
        check("specs", "-Ddial.factor=4").assertEnds(0, " 8 states");
    }

    @Test
    @Tag("full")
    void theOverridesThatALibraryRegistersAreUsed() throws IOException {
        module("lib/Scale", "Marks == 1");
        write("lib/tlc2/overrides/TLCOverrides.java", """
                package tlc2.overrides;

                public class TLCOverrides implements ITLCOverrides {
                    public Class[] get() {
                        return new Class[] {TLCOverrides.class};
                    }

                    @TLAPlusOperator(identifier = "Marks", module = "Scale", warn = false)
                    public static tlc2.value.impl.Value marks() {
                        return tlc2.value.impl.IntValue.gen(9);
                    }
                }""");
        compile("lib/tlc2/overrides/TLCOverrides.java");
        check("specs", "--library", at("lib")).assertEnds(0, " 9 states");
    }

    @Test
    @Tag("long")
    void overridesThatNeedAMissingClassAreRefused() throws IOException {
        module("lib/Scale", "Marks == 1");
        for (String handler : List.of(
                "catch (ArithmeticException e) { throw e; }",
                "catch (NoClassDefFoundError e) { return new Class[0]; }")) {
            write("lib/tlc2/overrides/TLCOverrides.java", """
                    package tlc2.overrides;

                    class Newer {}

                    class Helper {
                        static Class[] all() { try { return new Class[] {Newer.class}; } %s }
                    }

                    public class TLCOverrides implements ITLCOverrides {
                        public Class[] get() { return Helper.all(); }
                    }""".formatted(handler));
            compile("lib/tlc2/overrides/TLCOverrides.java");
            Files.delete(Path.of(at("lib/tlc2/overrides/Newer.class")));
            check("specs", "--library", at("lib")).assertEnds(2, "--tla2tools");
        }
    }

    @Test
    @Tag("long")
    void aClassCountsEvenWithANameFromTheCommunityModules() throws IOException {
        module("lib/IOUtils", "Marks == 1");
        module("lib/Scale", "EXTENDS IOUtils");
        write("lib/tlc2/overrides/TLCOverrides.java", """
                package tlc2.overrides;

                class IOUtils {
                    @TLAPlusOperator(identifier = "Marks", module = "IOUtils", warn = false)
                    public static tlc2.value.impl.Value marks() { return null; }
                }

                public class TLCOverrides implements ITLCOverrides {
                    public Class[] get() { try { return new Class[] {IOUtils.class}; } catch (Error e) { return null; } }
                }""");
        compile("lib/tlc2/overrides/TLCOverrides.java");
        check("specs", "--library", at("lib")).assertEnds(2, "may leave out overrides");
    }

    @Test
    @Tag("full")
    void aResultIsNotReusedForOtherProperties() throws IOException {
        module("specs/Scale", "Marks == 2");
        check("specs").assertEnds(0, " 2 states");
        Run run = check("specs", "-Ddial.factor=4");
        assertFalse(run.text().contains("unchanged since"), run.text());
    }

    @Test
    void aLogIsCheckedWithTheLibrary() throws IOException {
        module("lib/Scale", "Marks == 3");
        Path specs = Repository.ROOT.resolve("specs");
        try (Stream<Path> files = Files.walk(specs)) {
            for (Path file : files.filter(each -> each.toString().matches(".*\\.(tla|cfg)"))
                    .toList()) {
                String text = Files.readString(file);
                write(
                        "home/specs/" + specs.relativize(file),
                        file.endsWith("TraceRaft.tla") ? text.replace("EXTENDS ", "EXTENDS Scale, ") : text);
            }
        }
        String log =
                Repository.ROOT.resolve("traces/raft/logs/five-nodes.ndjson").toString();
        Run.of("conform", "raft", log, "--home", at("home"), "--library", at("lib"))
                .assertEnds(0, "lines explained");
        write("quorate.yaml", "library: lib");
        Run.of("conform", "raft", log, "--home", at("home")).assertEnds(0, "lines explained");
        Run.of("conform", "raft", log, "--home", at("home"), "-Ddial.unset=1").assertEnds(0, "lines explained");
    }

    @Test
    void proofsNeedNoLibraryButDefinitionsDo() throws IOException {
        module("specs/Scale", """
                EXTENDS FiniteSetTheorems
                LEMMA Few == IsFiniteSet({})
                \t<1>1. TRUE BY FS_EmptySet
                \t<1> QED BY <1>1 Marks == Cardinality({-1, 1})
                USE FS_Subset""");
        module("specs/Dial", "EXTENDS Scale\nTHEOREM IsWellFoundedOn({}, {}) BY Few, FS_Union\nASSUME Few!:\n" + DIAL);
        check("specs").assertEnds(0, " 2 states");
        module("specs/Scale", "EXTENDS FiniteSetTheorems\nMarks == Cardinality(FiniteSubsetsOf({1}))");
        check("specs").assertEnds(2, "Scale.tla:3:", "FiniteSubsetsOf", "--library tlapm/library");
    }

    @Test
    void modulesMayShareAFileWhoseCommentsAreNotInUtf8() throws IOException {
        String dial = "Notes (* by André\n---- MODULE Dial ----\nEXTENDS Naturals, Scale\n" + DIAL + "====\n";
        Path file = folder.resolve("specs/Dial.tla");
        Files.writeString(file, dial + "---- MODULE Scale ----\nMarks == 6\n====", StandardCharsets.ISO_8859_1);
        check("specs").assertEnds(0, " 6 states");
        write("specs/Dial.tla", dial + "---- MODULE Scale ----\nMarks == Six\n====");
        check("specs").assertEnds(2, "Dial.tla:9:10: Unknown operator");
        String strings = "---- MODULE Scale ----\nMarks == IF \"é\" = \"è\" THEN 6 ELSE 7\n====";
        Files.writeString(file, dial + strings, StandardCharsets.ISO_8859_1);
        check("specs").assertEnds(2, "Dial.tla:9: this line is not in UTF-8");
    }

    @Test
    void aModuleStandsForItsConfigurations() throws IOException {
        module("specs/Scale", "Marks == 2");
        write("specs/MCDial.cfg", "INIT Init NEXT Next");
        module("more/MC", "Marks == 3\nINSTANCE Naturals\n" + DIAL);
        module("more/Other", "");
        write("more/MC.cfg", "INIT Init NEXT Next");
        check("specs/Dial.tla", at("more/MC.tla")).assertEnds(0, "3 of 3 models");
        check("specs/Scale.tla").assertEnds(2, "this module has no configuration", "Dial.cfg, MCDial.cfg");
    }

    @Test
    void bulletsInUnicodeKeepTheirMeaning() throws IOException {
        module("specs/Dial", """
                EXTENDS Naturals
                VARIABLE n
                Init ≜ n ∈ {0} ∧ n ∈ ℕ
                Next ≜ ∃ k ∈ 1‥2: ∧ ∨ n′ = k
                                    ∨ n′ = 9
                                  ∧ n′ ≠ 2 ∧ "a  b" ≠ "a b"
                Spec ≜ n = 0 ∧ □[⟨Next⟩_⟨n⟩ ∨ n′ = n]_n""");
        check("specs").assertEnds(0, " 3 states");
    }

    @Test
    void aFolderIsNotMixedUpWithTheCatalog() throws IOException {
        module("voting/Dial", "");
        check("voting", "raft").assertEnds(2, "but raft is not");
    }

    @Test
    void aStringMayContainAnyCharacter() throws IOException {
        module("specs/Dial", "VARIABLE n  Init == n \\in {\"`\", \"'\", \"\u0141\u2014\"}  Next == n' = n");
        check("specs").assertEnds(0, "3 states");
    }

    @Test
    void aTabInAStringIsNotTurnedIntoSpaces() throws IOException {
        module("specs/Dial", "VARIABLE n  Spec ≜ n = \"a\tb\" ∧ □[n′ = n]_n");
        check("specs").assertEnds(2, "a string contains a tab");
    }

    @Test
    void anAlgorithmIsTranslatedInMemory() throws IOException {
        write("oven/Oven.cfg", "SPECIFICATION Spec INVARIANT Mild");
        write("oven/Oven.tla", OVEN);
        check("oven", "--engine", "both").assertEnds(0, " 2 states");
        assertEquals(OVEN, Files.readString(folder.resolve("oven/Oven.tla")));
        assertEquals(List.of("Oven.cfg", "Oven.tla"), files("oven"));
        write("oven/Oven.tla", OVEN.replace("+ 2", "+ 3"));
        check("oven").assertEnds(1, "violates Mild", "Warm");
        write("oven/Oven.tla", OVEN.replace("heat :=", "heat"));
        check("oven").assertEnds(2, "Oven.tla:5: error in the PlusCal algorithm: Expected \":=\"");
    }

    /** The bundled translator refuses this macro, although it is harmless here. */
    @Test
    void anOfficialJarTranslatesAnAlgorithm() throws IOException {
        write("oven/Oven.cfg", "SPECIFICATION Spec INVARIANT Mild");
        module("oven/Oven", """
                (* --algorithm Oven { variables heat = 0;
                macro warm(i) { with (i \\in {1}) { heat := 3 } }
                { Warm: warm(2) } } *)
                Mild == heat = 0""");
        check("oven").assertEnds(2, "a macro has the parameter i");
        String jar = ModuleFiles.onClassPath("pcal/trans.class").orElseThrow().toString();
        check("oven", "--tla2tools", jar).assertEnds(1, "violates Mild");
    }

    @Test
    void aStaleTranslationFailsAndIsNotRecorded() throws IOException {
        write("oven/Oven.cfg", "INIT Init NEXT Warm");
        write("oven/Oven.tla", OVEN.replace("Mild ==", """
                \\* BEGIN TRANSLATION
                VARIABLE heat
                Init == heat = 0
                Warm == heat' = 1
                \\* END TRANSLATION
                Mild =="""));
        check("oven", "--record").assertEnds(1, "the translation differs from the PlusCal algorithm", "pcal.trans");
        assertEquals("INIT Init NEXT Warm", Files.readString(folder.resolve("oven/Oven.cfg")));
    }

    private Run check(String path, String... options) {
        List<String> arguments = new ArrayList<>(List.of("check", at(path), "--output", at("output")));
        arguments.addAll(List.of(options));
        return Run.of(arguments.toArray(String[]::new));
    }

    private void compile(String path) {
        String classes = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        assertEquals(
                0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp", classes, at(path)));
    }

    private String at(String path) {
        return folder.resolve(path).toString();
    }

    private List<String> files(String path) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve(path))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private void module(String path, String body) throws IOException {
        write(path + ".tla", text(Path.of(path).getFileName().toString(), body));
    }

    private void jar(String path, String module, String body) throws IOException {
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(folder.resolve(path)))) {
            jar.putNextEntry(new ZipEntry(module + ".tla"));
            jar.write(text(module, body).getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String text(String module, String body) {
        return "---- MODULE " + module + " ----\n" + body + "\n====\n";
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
    }
}
