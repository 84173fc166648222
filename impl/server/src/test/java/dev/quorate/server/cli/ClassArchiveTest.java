package dev.quorate.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When the script {@code quorate} makes an archive of classes, and when it uses one. Its JVM is only a script, too. */
@Timeout(120)
class ClassArchiveTest {
    private static final String JAVA = """
            #!/bin/sh
            case $1 in
                --full-version) echo "openjdk 17.0.1" ;;
                -XX:ArchiveClassesAtExit=*) echo classes > "${1#*=}" ;;
                *) echo "$@" ;;
            esac
            """;

    @TempDir
    private Path folder;

    private Path jar;

    @BeforeEach
    void install() throws IOException {
        Files.copy(Path.of("../../quorate"), folder.resolve("quorate"));
        jar = Files.createFile(
                Files.createDirectories(folder.resolve("lib/server")).resolve("server.jar"));
        Files.createFile(folder.resolve("lib/checker.jar"));
        Path java = Files.createDirectory(folder.resolve("bin")).resolve("java");
        assertTrue(Files.writeString(java, JAVA).toFile().setExecutable(true));
    }

    private void check(String command, boolean trains, boolean hasArchive) throws Exception {
        ProcessBuilder script =
                new ProcessBuilder("bash", folder.resolve("quorate").toString(), command);
        script.environment().put("JAVA_HOME", folder.toString());
        script.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        script.environment().remove("CI");
        Process process = script.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        assertEquals(trains, output.contains("preparing a faster start"), output);
        assertEquals(hasArchive, output.contains("-XX:SharedArchiveFile"), output);
    }

    /** If its script has a time limit, the training would be killed each time, and the client would never run. */
    @Test
    void aClientNeverWaitsForTheTraining() throws Exception {
        check("client", false, false);
        check("admin", false, false);
        check("serve", true, true);
        check("client", false, true);
    }

    @Test
    void checksHaveAnArchiveOfTheirOwn() throws Exception {
        check("serve", true, true);
        check("verify", false, false);
        check("check", true, true);
        check("verify", false, true);
        check("serve", false, true);
    }

    /** Unpacked jars have the time of their release, whatever the clock of this machine says. */
    @Test
    void eachChangeOfTheJarsCostsOneTraining() throws Exception {
        for (String year : List.of("2020", "2100", "2010")) {
            Files.setLastModifiedTime(jar, FileTime.from(Instant.parse(year + "-01-01T00:00:00Z")));
            check("serve", true, true);
            check("serve", false, true);
        }
    }

    /** The JVM would crash with it. */
    @Test
    void anArchiveThatWasCutOffIsReplaced() throws Exception {
        check("serve", true, true);
        try (Stream<Path> archives = Files.list(folder.resolve("cache/quorate"))) {
            Files.writeString(archives.findFirst().orElseThrow(), "cla");
        }
        check("client", false, false);
        check("serve", true, true);
    }
}
