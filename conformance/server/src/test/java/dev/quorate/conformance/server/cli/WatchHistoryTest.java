package dev.quorate.conformance.server.cli;

import dev.quorate.suite.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
                .assertEnds(2, "--initial cannot be used with --model etcd");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "null",
                "{'type':'Unanswered','start':1}",
                "{'type':'Ended','watch':1} {'type':'Ended','watch':2}",
                "{'type':'Reported','watch':1,'time':1,'revision':1,'events':[]}"
            })
    void aMalformedLineIsRefused(String line, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("bad.jsonl"), line.replace('\'', '"'));
        Run.of("history", "--model", "etcd", file.toString()).assertEnds(2, "1: ");
    }

    @Test
    void aReplyWithoutItsTimesIsRefused(@TempDir Path folder) throws IOException {
        String recorded = Files.readString(Path.of(RECORDED + "zookeeper.jsonl"));
        Path file = Files.writeString(folder.resolve("bad.jsonl"), recorded.replaceAll("\"(start|end)\":\\d+,", ""));
        Run.of("history", "--model", "zookeeper", file.toString()).assertEnds(2, "start");
    }

    @Test
    void aHistoryWithoutAnAnswerIsUndecided(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("silent.jsonl"), "\uFEFF{\"type\":\"Connected\",\"session\":1}");
        Run.of("history", "--model", "zookeeper", file.toString()).assertEnds(3, "no operation has succeeded");
    }
}
