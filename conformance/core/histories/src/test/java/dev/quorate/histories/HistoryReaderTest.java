package dev.quorate.histories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The three file formats, and the error messages for invalid files. */
class HistoryReaderTest {
    private static final String EDN = """
            ; recorded by hand
            {:process 0, :type :invoke, :f :write, :value 3, :time 10, :index 0}
            {:process :nemesis, :type :info, :f :start, :value {"n1" #{"n2"}}}
            {:process 1, :type :invoke, :f :cas, :value [3 4]}
            {:process 0, :type :ok, :f :write, :value 3}
            {:process 1, :type :info, :f :cas, :value [3 4], :error #object[java.lang.Exception "x"]}
            {:process 2, :type :invoke, :f :read, :value nil}
            {:process 2, :type :ok, :f :read, :value nil}
            """;
    private static final String LOG = """
            INFO  jepsen.core - Worker 0 starting
            INFO  jepsen.util - 0 :invoke :write 3
            INFO  jepsen.util - :nemesis :info :start nil
            INFO  jepsen.util - 1\t:invoke\t:cas\t[3 4]
            INFO  jepsen.util - 0\t:ok\t:write\t3
            INFO  jepsen.util - 1\t:info\t:cas\t[3 4]\t:timed-out
            2026-01-01 10:00:00,000{GMT}\tINFO\t[jepsen worker 2] jepsen.util: 2  :invoke   :read  nil
            INFO  jepsen.util - 2\t:ok\t:read\tnil
            """;
    private static final String JSON = """

            {"process":0,"type":"invoke","f":"write","value":3}
            {"process":"nemesis","type":"info","f":"start"}
            {"process":1,"type":"invoke","f":"cas","value":[3,4],"time":7}
            {"process":0,"type":"ok","f":"write","value":3}
            {"process":1,"type":"info","f":"cas","value":"timed out"}
            {"process":2,"type":"invoke","f":"read"}
            {"process":2,"type":"ok","f":"read","value":null}
            """;
    private static final String READ = "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}";

    @TempDir
    private Path folder;

    @Test
    void allThreeFormatsGiveTheSameHistory() {
        List<RecordedOperation> operations = read(EDN).operations();
        assertEquals(
                List.of("process 0: write 3", "process 1: cas [3 4], with unknown outcome", "process 2: read -> nil"),
                operations.stream().map(RecordedOperation::toString).toList());
        assertEquals(
                List.of("lines 2-5", "lines 4-6", "lines 7-8"),
                operations.stream().map(RecordedOperation::lines).toList());
        assertEquals(operations, read(LOG).operations());
        assertEquals(operations, read(JSON).operations());
        assertEquals(
                operations, read(LOG.replace("jepsen.util", "jepsen.print")).operations());
        assertEquals(operations, read(LOG.replace(":read  nil", ":read")).operations());
        assertEquals("start", read(LOG).faults().get(0).function());
    }

    @Test
    void aByteOrderMarkIsSkipped() {
        for (String text : List.of(EDN, LOG, JSON)) {
            assertEquals(read(text), read("\uFEFF" + text));
        }
    }

    @Test
    void whatClojurePrintsBeyondEdnDoesNotMatterInOtherFields() {
        String fields =
                ":client #object[java.lang.Object 0x3f3c966c \"a 0x1\"], :skew #{-3/2 1/2}, :is #\"a\\d+\", :by #'a/b, :max ##Inf";
        assertEquals(read(EDN), read(EDN.replace(":time 10", fields)));
        assertEquals(
                "process 0: write \"a 3/2\"",
                read(EDN.replace(":value 3", ":value \"a 3/2\""))
                        .operations()
                        .getFirst()
                        .toString());
        assertRefused(EDN.replace(":value 3", ":value 3/2"), "h:2: :value: expected nil");
    }

    @Test
    void aVectorOfEventsIsRead() {
        String vector = "[" + EDN.substring(EDN.indexOf('\n')) + "]\n";
        assertEquals(3, read(vector).operations().size());
        assertEquals(
                3,
                read(EDN.replace("{:process", "#jepsen.history.Op{:process"))
                        .operations()
                        .size());
    }

    @Test
    void keysVersionsAndAllTypesOfValuesAreRead() {
        History history = read("""
                {:process 0, :type :invoke, :f :put, :key "x", :value [true "a" :b [-1]]}
                {:process 0, :type :ok, :f :put, :version 17}
                """);
        RecordedOperation operation = history.operations().get(0);
        assertEquals(Optional.of(new Datum.Text("x")), operation.key());
        assertEquals(Datum.of(List.of(true, "a", ":b", List.of(-1))), operation.argument());
        assertEquals(OptionalLong.of(17), operation.version());
    }

    @Test
    void aWrittenHistoryIsReadBack() {
        for (ObjectModel<?> model : Models.ALL) {
            History history = RandomHistory.of(model.name(), 100, 5, RandomHistory.Fault.NONE, 3)
                    .make();
            Path file = folder.resolve(model.name() + ".jsonl");
            HistoryWriter.write(history, file);
            assertEquals(events(history), events(HistoryReader.read(file, Optional.empty())), model.name());
        }
    }

    @Test
    void aLinkStaysALink() throws Exception {
        Path target = Files.writeString(folder.resolve("target"), "old");
        Path link = Files.createSymbolicLink(folder.resolve("link"), target);
        HistoryWriter.write(read(READ), link);
        assertTrue(Files.isSymbolicLink(link));
        assertEquals(1, read(Files.readString(target)).operations().size());
    }

    @Test
    void aFailedWriteLeavesTheFileAsItWas() throws Exception {
        // The name of its temporary file is too long.
        Path file = folder.resolve("a".repeat(250));
        assertThrows(UncheckedIOException.class, () -> HistoryWriter.write(read(READ), file));
        assertFalse(Files.exists(file));
        Files.writeString(file, "old");
        assertThrows(UncheckedIOException.class, () -> HistoryWriter.write(read(READ), file));
        assertEquals("old", Files.readString(file));
    }

    /** The operations without their positions, since a response with an unknown outcome is not written. */
    private static List<String> events(History history) {
        return history.operations().stream()
                .map(operation -> operation + " " + operation.key() + " " + operation.version())
                .toList();
    }

    @Test
    void eventsAreWrittenAsTheyHappen() throws Exception {
        Path file = folder.resolve("a.jsonl");
        try (HistoryWriter writer = new HistoryWriter(Files.newOutputStream(file))) {
            writer.invoke(0, "put", "x", 1);
            writer.invoke(1, "get", "x", Optional.empty());
            writer.ok(0, "put", 1, 5);
            writer.ok(1, "get", "\u00e9\n");
            writer.invoke(0, "put", "x", 2);
            writer.fail(0, "put");
            writer.invoke(0, "put", "x", 3);
            writer.info(0, "put");
        }
        assertEquals(
                List.of(
                        "process 0: put \"x\" 1",
                        "process 1: get \"x\" -> \"\u00e9\n\"",
                        "process 0: put \"x\" 2, which failed",
                        "process 0: put \"x\" 3, with unknown outcome"),
                HistoryReader.read(file, Optional.empty()).operations().stream()
                        .map(RecordedOperation::toString)
                        .toList());
        assertTrue(Files.readString(file).endsWith("\"type\":\"info\",\"f\":\"put\",\"value\":null}\n"));
    }

    @Test
    void aHistoryWithFaultsIsWrittenAsItWasRead() throws Exception {
        Path file = folder.resolve("a.jsonl");
        try (HistoryWriter writer = new HistoryWriter(Files.newOutputStream(file))) {
            writer.invoke(0, "write", true);
            writer.fault("kill", "server 1");
            writer.invoke(1, "read", Optional.empty());
            writer.ok(1, "read", true, 1);
            writer.ok(0, "write", true, 1);
            writer.fault("start", "server 1");
        }
        History history = HistoryReader.read(file, Optional.empty());
        Path copy = folder.resolve("b.jsonl");
        HistoryWriter.write(history, copy);
        assertEquals(
                List.of(new History.Fault("kill", "server 1", 1), new History.Fault("start", "server 1", 5)),
                history.faults());
        assertEquals(Files.readString(file), Files.readString(copy));
    }

    @Test
    void aFileWithoutOperationsIsRejected() throws Exception {
        assertRefused("", "h: expected a history, found an empty file");
        assertRefused(" \n\n", "h: expected a history, found an empty file");
        assertRefused("[]", "h: expected operations of clients (processes with a numeric id), found none");
        assertRefused("INFO  jepsen.core - Worker 0 starting\n", "found none");
        assertRefused(
                "{\"process\":\"c1\",\"type\":\"invoke\",\"f\":\"start\"}", "found only 1 events of other processes");
        Path bytes = Files.write(folder.resolve("bytes"), new byte[] {'{', (byte) 0xff, (byte) 0xfe, 0});
        assertTrue(assertThrows(InvalidHistoryException.class, () -> HistoryReader.read(bytes, Optional.empty()))
                .getMessage()
                .contains("bytes:1: this line is not in UTF-8"));
        assertThrows(InvalidHistoryException.class, () -> HistoryReader.read(folder.resolve("none"), Optional.empty()));
    }

    @Test
    void anEventThatWouldBeMisunderstoodIsRejected() {
        String call = "{:process 0, :type :invoke, :f :write, :key 1, :value 1}\n";
        assertRefused(call + call.replace("process 0", "process \"1\""), "h:2: expected a number as the process");
        assertRefused("{:process :nemesis, :type :info, :f :delete}", "found only 1 events of other processes");
        assertRefused(call.replace(":value", ":val"), "h:1: expected :value");
        assertRefused("{\"process\":0,\"type\":\"invoke\",\"f\":\"put\"}", "expected a field \"value\"");
        assertRefused(
                call + call.replace("invoke", "ok").replace("key 1", "key 2"), "h:2: expected a response with the key");
    }

    @Test
    void aForgottenKeyIsRejected() {
        assertRefused(
                READ + "\n" + READ.replace("invoke\"", "ok\",\"key\":\"x\",\"value\":null"),
                "h:2: expected a response with the key of its request");
        History mixed = read("""
                {:process 0, :type :invoke, :f :write, :key "x", :value 1}
                {:process 1, :type :invoke, :f :read}
                """);
        assertRefused(mixed, new RegisterModel(true, Datum.nil()), "h:2: expected a key");
    }

    /** As lists, two equal sets could differ. */
    @Test
    void aSetIsNoValue() {
        assertRefused("{:process 0, :type :invoke, :f :write, :value #{1 17}}", "h:1: :value: expected nil");
    }

    @Test
    void anImpossibleHistoryIsRejected() {
        String call = "{:process 0, :type :invoke, :f :read, :value nil}\n";
        assertRefused(call + call, "h:2: process 0 calls read while its read of line 1 is still open");
        assertRefused(call.replace("invoke", "ok"), "h:1: process 0 gets a response, but has no open call");
        assertRefused(call + call.replace("invoke", "info") + call, "h:3: process 0 calls read after a call with");
        assertRefused(
                call + call.replace("invoke", "ok").replace("read", "write"),
                "h:2: expected a response to the read of process 0, found a response to write");
        assertRefused(call + call.replace("invoke", "done"), "h:2: expected invoke, ok, fail or info, found done");
    }

    @Test
    void invalidEdnIsRejectedWithItsLine() {
        assertRefused(EDN + "{:process 2, :type :inv", "h:9: expected an EDN map, found the end of the file");
        assertRefused("{:process 0\n:type :invoke\n:f :read}\n7", "h:4: expected an EDN map such as");
        assertRefused(EDN + "\0", "h:9: expected an EDN map");
        assertRefused("[" + EDN, "h:8: expected ] to end the list of line 1, found the end");
        assertRefused("[]" + EDN, "expected the end of the file after the list");
        assertRefused(EDN + "{:process 2, :type}", "h:9: expected an EDN map");
        assertRefused(EDN + "{:id #uuid \"x\"}", "h:9: expected an EDN map, found invalid EDN");
        assertRefused(EDN + "(1 2)", "h:9: expected an EDN map such as");
        assertRefused("{:type :invoke, :f :read}", "h:1: expected :process");
        assertRefused("{:process 0, :type \"invoke\", :f :read}", "h:1: :type: expected a keyword");
        assertRefused(
                "{:process 0, :type :invoke, :f :write, :value 1.5}", "h:1: :value: expected nil, a 64-bit integer");
        assertRefused(
                "{:process 0, :type :invoke, :f :write, :value 99999999999999999999}", "h:1: :value: expected nil");
    }

    @Test
    void invalidLogLinesAreRejectedWithTheirLine() {
        assertRefused(LOG + "INFO  jepsen.util - 3\t:invo", "h:9: expected PROCESS :TYPE :FUNCTION VALUE, found an");
        assertRefused(LOG + "INFO  jepsen.util -", "h:9: expected PROCESS :TYPE :FUNCTION VALUE, found an incomplete");
        assertEquals(3, read(LOG + "INFO  jepsen.util - Waiting").operations().size());
        assertRefused(LOG + "INFO  jepsen.ut", "h:9: expected PROCESS :TYPE :FUNCTION VALUE, found an incomplete line");
        assertRefused(
                LOG + "INFO  jepsen.util - 3\t:invoke\t:cas\t[3 ", "h:9: expected a value, found [3: incomplete line");
        assertRefused(
                "INFO  jepsen.util - 3\t:began\t:read\n" + LOG, "h:1: expected PROCESS :TYPE :FUNCTION VALUE, where");
        assertRefused(
                "INFO  jepsen.util - 99999999999999999999\t:invoke\t:read\tnil\n", "h:1: expected a process number");
    }

    @Test
    void invalidJsonIsRejectedWithItsLine() {
        assertRefused(
                JSON + "{\"process\":3,\"ty",
                "h:9: expected a JSON object, found {\"process\":3,\"ty: the line is incomplete");
        assertRefused(JSON + "7".repeat(61), "found " + "7".repeat(60) + "…");
        assertEquals("7".repeat(60), Events.shortened("7".repeat(60)));
        assertRefused(JSON + "[]\n", "h:9: expected a JSON object, found []");
        assertRefused("{\"type\":\"invoke\",\"f\":\"read\"}", "h:1: expected a field \"process\"");
        assertRefused("{\"process\":1.5,\"type\":\"invoke\",\"f\":\"read\"}", "\"process\": expected an integer");
        assertRefused("{\"process\":1,\"type\":7,\"f\":\"read\"}", "h:1: \"type\": expected a string");
        assertRefused("{\"process\":1,\"type\":\"invoke\",\"f\":\"read\",\"value\":{}}", "\"value\": expected null");
        assertRefused("{\"process\":1,\"type\":\"ok\",\"f\":\"read\",\"version\":\"a\"}", "\"version\": expected an");
        assertRefused("{\"process\":1,\"process\":1}", "Duplicate");
    }

    @Test
    void aFileInAnotherFormatIsRejected() {
        assertThrows(InvalidHistoryException.class, () -> HistoryReader.parse(EDN, "h", Optional.of(Format.JSON)));
        assertThrows(InvalidHistoryException.class, () -> HistoryReader.parse(JSON, "h", Optional.of(Format.LOG)));
        assertThrows(InvalidHistoryException.class, () -> HistoryReader.parse(LOG, "h", Optional.of(Format.EDN)));
        assertRefused("---- MODULE Raft ----\n====\n", "h: expected operations of clients");
    }

    @Test
    void operationsThatTheModelLacksAreRejected() {
        History enqueue = new History.Builder("h")
                .invoke(0, "read", Datum.nil())
                .ok(0, 1)
                .invoke(0, "enqueue", 1)
                .build();
        assertRefused(
                enqueue,
                new RegisterModel(true, Datum.nil()),
                "h:3: expected an operation of the model cas-register (cas, read, write), found enqueue");
        assertTrue(assertThrows(InvalidHistoryException.class, () -> Objects.modelFor(enqueue))
                .getMessage()
                .endsWith("h:3: no model supports all operations up to here; the closest, register, lacks enqueue"));
        History cas = new History.Builder("h").invoke(0, "cas", 1).build();
        assertRefused(cas, new RegisterModel(true, Datum.nil()), "h:1: cas 1: expected [old new], found 1");
        History put = new History.Builder("h").invoke(0, "put", 1).build();
        assertRefused(put, new KeyValueModel(Datum.nil()), "h:1: expected a key");
        History append = new History.Builder("h").invoke(0, "append", "x", 1).build();
        assertRefused(append, new KeyValueModel(Datum.nil()), "h:1: append \"x\" 1: expected a string, found 1");
        History key = new History.Builder("h")
                .invoke(0, "write", List.of(1, 2))
                .ok(0, List.of(2, 2))
                .build();
        assertRefused(key, new RegisterModel(true, Datum.nil()), "h:2: expected the key 1 as in the call, found 2");
        History value = new History.Builder("h")
                .invoke(0, "write", List.of(1, 2))
                .ok(0, 2)
                .build();
        assertRefused(
                value, new RegisterModel(true, Datum.nil()), "h:2: expected [key value] as in the calls, found 2");
    }

    private static History read(String text) {
        return HistoryReader.parse(text, "h", Optional.empty());
    }

    private static void assertRefused(History history, ObjectModel<?> model, String message) {
        InvalidHistoryException e = assertThrows(
                InvalidHistoryException.class, () -> Checker.of(model).check(history));
        assertTrue(e.getMessage().contains(message), e::getMessage);
    }

    private static void assertRefused(String text, String message) {
        InvalidHistoryException e = assertThrows(InvalidHistoryException.class, () -> read(text));
        assertTrue(e.getMessage().contains(message), e::getMessage);
    }

    @Test
    void aListOfEventsMayHaveAnyBrackets() {
        String event = "{:process 0, :type :invoke, :f :read, :value nil}";
        for (String text : List.of("(" + event + ")", "[" + event + "]", "[" + READ + "]", "[\n  " + READ + "\n]")) {
            assertEquals(
                    1,
                    HistoryReader.parse(text, "h", Optional.empty())
                            .operations()
                            .size(),
                    text);
        }
    }

    @Test
    void anArrayMayFollowBlankLines() {
        History history = read("\n [" + READ + "]\n");
        assertEquals("line 2", history.operations().get(0).lines());
    }

    /** If the second array were ignored, a violation in it would pass. */
    @Test
    void nothingMayFollowAnArray() {
        assertRefused("[" + READ + "]\n[" + READ + "]", "h:2: expected the end of the file after the array");
    }

    @Test
    void aValueThatIsNestedTooDeeplyIsRejected() {
        String nested = "[".repeat(100_000);
        assertRefused("{:process 0, :type :invoke, :f :write, :value " + nested, "h:1: ");
        assertRefused("INFO  jepsen.util - 0 :invoke :write " + nested, "h:1: expected a value");
        assertRefused("{\"value\":" + nested, "h:1: expected a JSON object");
        assertRefused(nested, "h:1: ");
    }

    @Test
    void aHistoryThatCannotBeWrittenLeavesNoFile() throws Exception {
        Path taken = Files.createDirectories(folder.resolve("taken/inside")).getParent();
        String message = assertThrows(UncheckedIOException.class, () -> HistoryWriter.write(read(JSON), taken))
                .getMessage();
        assertTrue(message.startsWith(taken + ": cannot write the history: "), message);
        assertEquals(List.of("taken"), List.of(folder.toFile().list()));
    }
}
