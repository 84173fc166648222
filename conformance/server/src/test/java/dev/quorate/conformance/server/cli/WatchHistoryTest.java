package dev.quorate.conformance.server.cli;

import dev.quorate.suite.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The histories in the resources were recorded with real servers. */
class WatchHistoryTest {
    private static final String RECORDED = "src/test/resources/";

    @Test
    void anEventThatEtcdReportedTooLateIsFound() {
        Run.of("history", "--model", "etcd", RECORDED + "etcd.jsonl").assertEnds(1, "but it should have reported");
    }

    @Test
    void aCorrectHistoryPasses() {
        Run.of("history", "--model", "zookeeper", RECORDED + "zookeeper.jsonl")
                .assertEnds(0, "history: 0 problems: ok");
    }

    @Test
    void badInputNamesItsLine() {
        Run.of("history", "--model", "etcd", RECORDED + "zookeeper.jsonl").assertEnds(2, "zookeeper.jsonl:1: ");
        Run.of("history", "--model", "etcd", "none.jsonl").assertEnds(2, "none.jsonl: there is no such file");
    }

    @Test
    void anEmptyHistoryIsRefused(@TempDir Path folder) throws IOException {
        Path empty = Files.createFile(folder.resolve("empty.jsonl"));
        Run.of("history", "--model", "etcd", empty.toString()).assertEnds(2, "the history is empty");
    }

    @Test
    void anOptionWithoutEffectIsRefused() {
        Run.of("history", "--model", "etcd", "--initial", "0", "pom.xml")
                .assertEnds(2, "--initial has no effect with --model etcd");
    }
}
