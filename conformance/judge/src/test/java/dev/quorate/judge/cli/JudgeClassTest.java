package dev.quorate.judge.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Host;
import dev.quorate.suite.cli.Quorate;
import dev.quorate.suite.cli.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code quorate judge --class}, which loads a Java adapter. */
class JudgeClassTest {
    private static final String RAFT = "dev.quorate.judge.SmallRaft";
    private static final String CLASSES = "target/test-classes";

    @TempDir
    private Path folder;

    static class Idle implements Adapter {
        Idle(Host unused) {}

        @Override
        public void tick() throws Exception {}

        @Override
        public void receive(int from, Object message) {}

        @Override
        public void propose(String command) {}
    }

    static final class Exiting extends Idle {
        Exiting(Host host) {
            super(host);
        }

        @Override
        @SuppressWarnings("SystemExitOutsideMain")
        public void tick() {
            System.exit(0);
        }
    }

    static final class NeedsALibrary extends Idle {
        NeedsALibrary(Host host) {
            super(host);
        }

        @Override
        public void tick() throws ClassNotFoundException {
            Class.forName("picocli.CommandLine");
        }
    }

    private Run judge(String adapter, String... options) {
        return Run.of(Stream.concat(Stream.of("judge", "--class", adapter, "--out=" + folder), Stream.of(options))
                .toArray(String[]::new));
    }

    private String replay(String events) throws IOException {
        return "--replay="
                + Files.writeString(folder.resolve("run.txt"), "judge raft with 3 nodes, 3 voters, seed 1\n" + events);
    }

    @Tag("long")
    @Test
    void anAdapterInAFolderOfJarsIsJudged() throws IOException {
        Path jars = Files.createDirectory(folder.resolve("lib"));
        String[] jar = {"cf", jars + "/raft.jar", "-C", CLASSES, "dev"};
        assertEquals(0, ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, jar));
        judge(RAFT, "--class-path=" + jars + "/*", "--steps=3000", "--time=1h").assertEnds(0, "steps");
    }

    @Test
    void aReplayShowsWhatTheNodesDoAndCountsTheMissingMessages() throws IOException {
        judge(RAFT, replay("""
                timeout n1
                deliver n1->n2 RequestVote term 1, lastLogIndex 0, lastLogTerm 0
                deliver n3->n2 RequestVote term 1, lastLogIndex 0, lastLogTerm 0
                """)).assertEnds(0, "> n2 ", "1 of the scenario's messages were not sent", "replay: ok");
    }

    /** Its own library may need other versions of them. */
    @Test
    void anAdapterOnItsOwnClassPathDoesNotSeeOurLibraries() throws IOException {
        String adapter = NeedsALibrary.class.getName();
        judge(adapter, replay("tick n1")).assertEnds(0, "replay: ok");
        judge(adapter, "--class-path=" + CLASSES, replay("tick n1"))
                .assertEnds(2, "ClassNotFoundException", "replay: CRASHED");
    }

    @Test
    void aClassThatCannotBeUsedIsNamed() {
        judge("no.Such").assertEnds(2, "cannot load the class no.Such");
        judge("java.lang.String").assertEnds(2, "java.lang.String must implement Adapter");
        judge(RAFT, "--class-path=no-such.jar").assertEnds(2, "cannot read no-such.jar");
    }

    @Tag("long")
    @Test
    void anAdapterThatEndsTheJvmDoesNotPass() throws IOException, InterruptedException {
        Process judge = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Quorate.class.getName(),
                        "judge",
                        "--class=" + Exiting.class.getName(),
                        "--out=" + folder)
                .redirectErrorStream(true)
                .start();
        String text = new String(judge.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(2, judge.waitFor(), text);
        assertTrue(text.contains("The judged code has called System.exit"), text);
    }
}
