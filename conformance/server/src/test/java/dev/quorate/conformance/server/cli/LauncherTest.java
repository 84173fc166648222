package dev.quorate.conformance.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.conformance.server.machines.MachineModelsTest;
import dev.quorate.suite.cli.Help;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which modules the script {@code quorate} loads, and when it archives their classes. Its JVM is only a script, too. */
@Timeout(120)
@Tag("long")
class LauncherTest {
    private static final String JAVA = """
            #!/bin/sh
            case $1 in
                --full-version) echo "openjdk 25.0.1" ;;
                -XX:ArchiveClassesAtExit=*) echo classes > "${1#*=}" ;;
                *) echo "$@" ;;
            esac
            """;

    @TempDir
    private Path folder;

    private Path jar;

    @BeforeEach
    void install() throws IOException {
        Path lib = Files.createDirectory(folder.resolve("lib"));
        for (Path file : Repository.files()) {
            Path name = Repository.ROOT.relativize(file);
            if (name.toString().matches("quorate|pom.xml|.*/(commands|launch|launcher/.*)")) {
                Files.createDirectories(folder.resolve(name).getParent());
                Files.copy(file, folder.resolve(name));
            }
            if (name.endsWith("commands")) {
                String module = name.getParent().toString().replace('/', '-');
                Files.createFile(lib.resolve(module + ".jar"));
                Files.writeString(lib.resolve(module + ".txt"), module + ".jar\n");
            }
        }
        jar = lib.resolve("impl-server.jar");
        Path java = Files.createDirectory(folder.resolve("bin")).resolve("java");
        assertTrue(Files.writeString(java, JAVA).toFile().setExecutable(true));
    }

    private String launch(String command) throws Exception {
        return launch(command, 0);
    }

    private String launch(String command, int status) throws Exception {
        ProcessBuilder script = new ProcessBuilder("bash", "-c", "bash quorate " + command).directory(folder.toFile());
        script.environment().put("JAVA_HOME", folder.toString());
        script.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        script.environment().remove("CI");
        Process process = script.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(status, process.waitFor(), output);
        return output;
    }

    private void check(String command, boolean trains, boolean hasArchive) throws Exception {
        String output = launch(command);
        assertEquals(trains, output.contains("preparing a faster start"), output);
        assertEquals(hasArchive, output.contains("-XX:SharedArchiveFile"), output);
    }

    /** It could be {@code verify}, which would say ok without the proofs. */
    @Test
    void aCommandInAFileIsRefused() throws Exception {
        assertTrue(launch("@arguments", 2).contains("name the command before @arguments"));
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
        check("check --help", false, false);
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
        // The bash of macOS compares whole seconds.
        Files.setLastModifiedTime(jar, FileTime.from(Instant.EPOCH));
        check("serve", true, true);
        try (Stream<Path> archives = Files.list(folder.resolve("cache/quorate"))) {
            Files.writeString(archives.findFirst().orElseThrow(), "cla");
        }
        check("client", false, false);
        check("serve", true, true);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --help                                  | core-suite
            conform raft/small                      | core-suite
            conform raft-complete --json out.json   | core-suite
            check etcd                              | core-suite
            judge -- python3 raft.py --replicas     | core-suite judge
            verify raft                             | core-suite prover
            verify --fresh raft                     | core-suite prover
            show --steps raft/figure-8              | core-suite
            show                                    | core-suite server
            verify --fresh --output "a b" --size=x  | core-suite prover server
            verify --library= --library ""          | core-suite prover server
            verify @arguments                       | core-suite prover server
            verify --report site                    | core-suite course prover server
            conform                                 | core-suite server
            conform raft-complete 1.ndjson          | core-suite server
            simulate raft --replicas --seed 1       | core-suite server
            history --model=etcd h.jsonl            | core-suite server
            mutants raft                            | core-suite core-bugs-mutants
            client get verify                       | impl-server
            serve --trace logs                      | impl-server server
            """)
    void aCommandLoadsOnlyTheModulesThatItNeeds(String command, String modules) throws Exception {
        assertEquals(
                modules,
                Pattern.compile("lib/(?:conformance-)?([\\w-]+)\\.jar")
                        .matcher(launch(command))
                        .results()
                        .map(found -> found.group(1))
                        .collect(Collectors.joining(" ")));
    }

    /** Without its binding, the model of a state machine would be checked, but not its code. */
    @Test
    void eachStateMachineLoadsThisModule() throws Exception {
        assertFalse(MachineModelsTest.SPECS.isEmpty());
        assertEquals(MachineModelsTest.SPECS, Help.boundSpecs(Repository.ROOT));
        for (String spec : MachineModelsTest.SPECS) {
            assertTrue(launch("verify raft " + spec).contains("conformance-server.jar"), spec);
        }
    }
}
