package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.Repository;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file as people save it gives the same result as a clean one, or a message that names the cause. */
class SavedFilesTest {
    private static final String MARK = "\uFEFF";

    private final SpecSandbox box;

    SavedFilesTest(@TempDir Path folder) {
        box = new SpecSandbox(folder);
    }

    @Test
    void aModelMayBeginWithAByteOrderMark() {
        box.write("quorate.yml", MARK + "library: lib");
        box.write("lib/Bound.tla", MARK + "---- MODULE Bound ----\nLow(n) == n = 0\n====");
        box.model(
                "EXTENDS Bound  VARIABLE n  Init == n = 0  Next == n' = 1  Inv == Low(n)",
                MARK + "INIT Init NEXT Next INVARIANT Inv");
        box.check().assertEnds(1, "violates Inv", "quorate.yml");
        box.write("quorate.yaml", "");
        box.check().assertEnds(2, "has both quorate.yaml and quorate.yml");
    }

    @Tag("long")
    @Test
    void soMayALogAndWhatTlcReads() {
        box.write("specs/log.ndjson", MARK + "1\n2\n");
        box.model(
                "EXTENDS Json  ASSUME ndJsonDeserialize(\"log.ndjson\") = <<1, 2>>  VARIABLE n  Init == n = 0  Next == n' = n",
                MARK + "INIT Init NEXT Next");
        box.check().assertEnds(0, "verified");
        box.model("VARIABLE n  Init == n = 0  Next == n' = n", MARK + "INIT Init NEXT Next");
        box.check("--engine", "tlc").assertEnds(0, "verified");
    }

    @Test
    void soMayATraceAndAScenario() throws IOException {
        Run.of("conform", marked("raft/split-vote.itf.json", "t.itf.json")).assertEnds(0, "1 of 1");
        Run.of("show", marked("scenarios/raft-figure-8.txt", "my.TXT")).assertEnds(0, "protocol raft");
        Run.of("show", "--html", box.folder() + "/log.html", marked("raft/logs/five-nodes.ndjson", "log.ndjson"))
                .assertEnds(0);
    }

    @Test
    void anInvalidByteIsReportedInItsLine() throws IOException {
        List<String> log = Files.readAllLines(Repository.ROOT.resolve("traces/raft/logs/five-nodes.ndjson"));
        String event = "{\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"start\"}\n";
        Run.of("conform", "raft", invalid("a.ndjson", String.join("\n", log.subList(0, 99)) + "\n"))
                .assertEnds(2, "a.ndjson:100: this line is not in UTF-8");
        Run.of("history", invalid("b.jsonl", event.repeat(999)))
                .assertEnds(2, "b.jsonl:1000: this line is not in UTF-8");
        Run.of("conform", invalid("c.itf.json", "{\n\n")).assertEnds(2, "c.itf.json:3: this line is not in UTF-8");
    }

    @Test
    void aHugeFileIsRefusedAtOnce() throws IOException {
        Path huge = box.write("huge.itf.json", "{");
        try (RandomAccessFile sparse = new RandomAccessFile(huge.toFile(), "rw")) {
            sparse.setLength(Runtime.getRuntime().maxMemory());
        }
        Run.of("conform", huge.toString()).assertEnds(2, "huge.itf.json: this file has", "of the heap");
        Run.of("history", huge.toString()).assertEnds(2, "huge.itf.json: this file is larger than");
    }

    @Test
    void writingAFileReplacesNoOther() throws IOException {
        Path mine = box.write("page.html.partial", "mine");
        Run.of("show", "--html", box.folder() + "/page.html", "raft/split-vote").assertEnds(0);
        assertEquals("mine", Files.readString(mine));
    }

    private String marked(String trace, String name) throws IOException {
        return box.write(
                        name,
                        MARK
                                + Files.readString(
                                        Repository.ROOT.resolve("traces").resolve(trace)))
                .toString();
    }

    private String invalid(String name, String before) throws IOException {
        return Files.writeString(box.folder().resolve(name), before + "\"é\"\n", StandardCharsets.ISO_8859_1)
                .toString();
    }
}
