package dev.quorate.toolkit.start;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link FirstProjectTest} and the check of a release also build the project with Maven. */
class StarterProjectTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    private void create(Path project) {
        StarterProject.create(project, Optional.empty(), new PrintStream(printed, true, UTF_8));
    }

    @Test
    void itHasEveryFileOfTheResources() throws IOException {
        create(folder.resolve("lock"));
        Path resources = Path.of("src/main/resources/dev/quorate/toolkit/start");
        try (Stream<Path> files = Files.walk(resources)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = folder.resolve("lock").resolve(resources.relativize(file));
                assertEquals(Files.readString(file), Files.readString(copy));
            }
        }
        assertTrue(printed.toString(UTF_8).endsWith("mvn test" + System.lineSeparator()), printed::toString);
    }

    @Test
    void fromACloneTheNextStepInstallsTheToolkit() {
        Path clone = folder.resolve("my clone");
        StarterProject.create(folder.resolve("it's"), Optional.of(clone), new PrintStream(printed, true, UTF_8));
        assertEquals(
                List.of(
                        "Next:",
                        "    mvn -B -q -f '" + clone
                                + "/pom.xml' install -Dquick -Dmaven.test.skip -pl conformance/toolkit -am",
                        "    cd '" + folder + "/it'\\''s'",
                        "    mvn test"),
                printed.toString(UTF_8)
                        .lines()
                        .dropWhile(line -> !line.equals("Next:"))
                        .toList());
    }

    @Test
    void fromAReleaseTheProjectHasItsOwnCopyOfTheToolkit() throws IOException {
        Path release = folder.resolve("release");
        for (String library : List.of("toolkit", "harness", "checker", "histories", "consensus", "judge")) {
            Path version = Files.createDirectories(release.resolve("maven/dev/quorate/quorate-" + library + "/1"));
            Files.writeString(version.resolve("a.jar"), library);
            Files.writeString(version.resolve("a-javadoc.jar"), library);
        }
        Path project = folder.resolve("lock");
        StarterProject.create(project, Optional.of(release), new PrintStream(printed, true, UTF_8));
        Path copies = project.resolve("maven/dev/quorate");
        assertEquals("checker", Files.readString(copies.resolve("quorate-checker/1/a.jar")));
        assertFalse(Files.exists(copies.resolve("quorate-checker/1/a-javadoc.jar")));
        assertFalse(Files.exists(copies.resolve("quorate-judge")));
        String pom = Files.readString(project.resolve("pom.xml"));
        assertTrue(pom.contains("${project.basedir}/maven") && !pom.contains(folder.toString()), pom);
        assertFalse(printed.toString(UTF_8).contains("install"), printed::toString);
    }

    @Test
    void thePageOnCiShowsTheWorkflowAndInitSaysWhatToFillIn() throws IOException {
        create(folder);
        String workflow = Files.readString(folder.resolve(StarterProject.WORKFLOW));
        assertTrue(Files.readString(Path.of("../../docs/ci.md")).contains(workflow), workflow);
        assertEquals(workflow.contains("OWNER"), printed.toString(UTF_8).contains("replace OWNER/quorate"));
    }

    @Test
    void nothingIsOverwritten() throws IOException {
        Path mine = Files.writeString(folder.resolve("pom.xml"), "mine");
        IllegalArgumentException refusal = assertThrows(IllegalArgumentException.class, () -> create(folder));
        assertTrue(refusal.getMessage().startsWith(mine + " exists already"), refusal::getMessage);
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(List.of(mine), files.toList());
        }
        assertEquals("mine", Files.readString(mine));
    }

    @Test
    void aFileOrAnEmptyNameIsRefused() throws IOException {
        for (Path wrong : List.of(Files.createFile(folder.resolve("notes")), Path.of(""))) {
            IllegalArgumentException refusal = assertThrows(IllegalArgumentException.class, () -> create(wrong));
            assertEquals("'" + wrong + "' is not a folder.", refusal.getMessage());
        }
    }

    @Test
    void itUsesThisVersionOfTheToolkit() throws IOException {
        create(folder);
        Pattern version = Pattern.compile("(?s)<artifactId>quorate-\\w+</artifactId>\\s*<version>(.*?)</version>");
        Matcher used = version.matcher(Files.readString(folder.resolve("pom.xml")));
        Matcher built = version.matcher(Files.readString(Path.of("pom.xml")));
        assertTrue(used.find() && built.find());
        assertEquals(built.group(1), used.group(1));
    }

    /** The page of the toolkit explains the project. */
    @Test
    void thePageShowsTheFilesAsTheyAre() throws IOException {
        create(folder);
        StringBuilder project = new StringBuilder();
        for (String file : StarterProject.FILES) {
            project.append(plain(Files.readString(folder.resolve(file)))).append('\n');
        }
        // The example for choices and results is a test of its own.
        for (String file :
                List.of("resources/driver/Mailbox.tla", "java/dev/quorate/toolkit/driver/ChoicesAndResultsTest.java")) {
            project.append(plain(Files.readString(Path.of("src/test", file)))).append('\n');
        }
        String page = Files.readString(Path.of("../../docs/test-your-code.md"));
        Matcher block = Pattern.compile("(?ms)^```(?:java|tla|xml)\n(.*?)^```").matcher(page);
        int blocks = 0;
        while (block.find()) {
            assertTrue(project.indexOf(plain(block.group(1))) >= 0, block.group(1));
            blocks++;
        }
        assertEquals(7, blocks);
    }

    private static String plain(String code) {
        return code.replaceAll("\\s+", " ").strip();
    }
}
