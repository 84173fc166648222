package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorate.checker.model.ModuleFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which files a check reads, and how. Each of these cases once gave a wrong verdict. */
class WhichFilesTest {
    private static final String COUNTER = "VARIABLE n  Init == n = 0  Next == n < 5 /\\ n' = n + 1  Inv == Holds(n)";
    private static final String MODEL = "INIT Init NEXT Next INVARIANT Inv";

    private final SpecSandbox box;

    WhichFilesTest(@TempDir Path folder) throws IOException {
        // On macOS, a link leads to the temporary folder.
        box = new SpecSandbox(folder.toRealPath()).model("EXTENDS Naturals, Bounds  " + COUNTER, MODEL);
        box.module("lib/Bounds", "Holds(i) == TRUE");
    }

    @Test
    void theOutputNamesTheModuleAndTheSettings() {
        Path settings = box.write("quorate.yaml", "library: lib");
        box.check().assertEnds(0, "module " + box.folder() + "/specs/S.tla, settings " + settings);
        box.write("specs/S_large.CFG", MODEL);
        box.check().assertEnds(2, "S_large.CFG: TLC reads only files that end in .cfg");
    }

    @Test
    void anOldCopyOfTheToolboxIsNotCheckedInPlaceOfTheSpec() {
        String spec = "VARIABLE n  Init == n = 0  Next == n' = 0";
        box.model(spec, "INIT Init NEXT Next");
        box.module("specs/S.toolbox/Model_1/S", spec + " \\* modified today");
        box.module("specs/S.toolbox/Model_1/MC", "EXTENDS S");
        box.write("specs/S.toolbox/Model_1/MC.cfg", "INIT Init NEXT Next");
        box.write("specs/other/T.tla", "---- MODULE T ----\n====\n---- CONFIG T ----\n====");
        box.check().assertEnds(3, "Model_1/MC", "T.tla: not checked: its CONFIG");
        box.module("specs/S", spec.replace("' = 0", "' = 1"));
        box.check().assertEnds(2, "copy of the spec is out of date");
        box.module("specs/S", spec + " (* --algorithm A begin skip end algorithm *)");
        box.check().assertEnds(2, "copy of the spec is out of date");
    }

    @Test
    void aNameThatEndsLikeAKeywordHidesNoModule() {
        box.write("quorate.yaml", "library: lib");
        box.model(
                        "EXTENDS Naturals  CONSTANT MAX_INSTANCE  INSTANCE Bounds  " + COUNTER,
                        "CONSTANT MAX_INSTANCE = 1 " + MODEL)
                .check()
                .assertEnds(0, "verified");
        box.module("lib/Bounds", "Holds(i) == i # 3");
        box.check().assertEnds(1, "violates Inv");
    }

    @Test
    void anotherUsersSettingsAreRefused() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can give a file away");
        Path settings = box.write("quorate.yaml", "library: lib");
        Files.setOwner(
                settings,
                settings.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        box.check().assertEnds(2, "belongs to another user, nobody");
    }

    @Tag("long")
    @Test
    void anOverrideInALibraryCounts() {
        box.write("quorate.yaml", "library: lib");
        box.check().assertEnds(0, "verified");
        box.override("lib", "tlc2.module.Bounds", false);
        box.check().assertEnds(1, "violates Inv", "Java overrides from " + box.folder() + "/lib");
    }

    @Tag("full")
    @Test
    void whatFollowsAnOfficialTlcIsPartOfTheLibrary() {
        String tools = ModuleFiles.onClassPath("tlc2/TLC.class").orElseThrow() + File.pathSeparator + box.folder();
        box.check("--tla2tools", tools + "/lib").assertEnds(0, "verified");
        box.module("first/Bounds", "Holds(i) == FALSE");
        box.write("quorate.yaml", "library: lib");
        box.check("--library", box.folder() + "/first", "--tla2tools", tools + "/first")
                .assertEnds(1, "violates Inv");
        box.check("--tla2tools", tools + "/first").assertEnds(0, "verified");
        box.write("quorate.yaml", "library: []");
        box.override("lib", "tlc2.module.Bounds", false);
        box.check("--tla2tools", tools + "/lib").assertEnds(1, "violates Inv", "Java overrides from");
        box.check("--tla2tools", tools + "/lib/*").assertEnds(2, "there is no such folder or jar");
    }

    @Tag("long")
    @Test
    void whatTheManifestOfAJarNamesCounts() throws IOException {
        Path jar = box.folder().resolve("thin.jar");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Class-Path", "missing.jar thin.jar more%20code/");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        box.override("more code", "tlc2.module.Bounds", false);
        box.write("quorate.yaml", "library: [lib, thin.jar]");

        box.check().assertEnds(1, "violates Inv");
    }

    @Tag("full")
    @Test
    void anEditedModuleOnTheClassPathCounts() throws IOException {
        Map<String, String> environment = Map.of("QUORATE_CLASSPATH", box.folder() + "/lib");
        box.checkIn(box.folder(), environment, List.of("specs")).assertEnds(0, "verified");
        box.module("lib/Bounds", "Holds(i) == i # 3");
        box.checkIn(box.folder(), environment, List.of("specs")).assertEnds(1, "violates Inv");
    }

    /** The two letters in JSON have the same low byte. So many states wait that TLC writes them to its disk. */
    @Tag("full")
    @Test
    void stringsBeyondAsciiStayApartInAnyLocale() throws IOException {
        Map<String, String> ascii = Map.of("LC_ALL", "C");
        box.model(
                "VARIABLE who  CONSTANT Given  Init == who \\in {\"é\", \"è\"} \\cup Given  Next == who' = who",
                "CONSTANT Given = {\"é\", \"ê\"} INIT Init NEXT Next");
        box.checkIn(box.folder(), ascii, List.of("specs")).assertEnds(0, " 3 states");

        box.write("specs/more.json", "[\"ā\", \"ȁ\"]");
        box.model("""
        EXTENDS Naturals, Json  CONSTANT Given  VARIABLES who, n  Read == JsonDeserialize("more.json")
        Init == who \\in {"René", "Renè"} \\cup {Read[1], Read[2]} \\cup Given /\\ n \\in 1..4000
        Next == UNCHANGED <<who, n>>""", "CONSTANT Given = {\"René\", \"Renê\"} INIT Init NEXT Next");
        box.checkIn(box.folder(), ascii, List.of("specs")).assertEnds(0, " 20,000 states");
    }
}
