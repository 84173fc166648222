package dev.quorate.server.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.core.Command;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Bounds;
import dev.quorate.etcd.Compare;
import dev.quorate.etcd.Cost;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.Request.Compact;
import dev.quorate.etcd.Request.DeleteRange;
import dev.quorate.etcd.Request.Expire;
import dev.quorate.etcd.Request.Grant;
import dev.quorate.etcd.Request.KeepLeases;
import dev.quorate.etcd.Request.NoOp;
import dev.quorate.etcd.Request.Open;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.Request.Range;
import dev.quorate.etcd.Request.Revoke;
import dev.quorate.etcd.Request.Txn;
import dev.quorate.etcd.Sorting;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.Submission;
import dev.quorate.paxos.multi.complete.MultiPaxosComplete;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.replica.Machine;
import dev.quorate.server.storage.RecordReader;
import dev.quorate.server.storage.RecordWriter;
import dev.quorate.server.wire.Decoder.MalformedException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EtcdMachineTest {
    private static final Sorting NEWEST_FIRST = new Sorting(Sorting.Target.MOD_REVISION, Sorting.Order.DESCENDING);

    /** All kinds of requests. They leave keys, deleted keys and leases, and events from before and after a compaction. */
    private static final List<Request> REQUESTS = List.of(
            new Open(),
            new KeepLeases(5),
            new Grant(7, 60),
            new Grant(8, 60),
            new Grant(9, 60),
            Put.of("a", "\0\u00ff"),
            new Put("b", "2", 7, true, false, false),
            new Put("b", "", 0, false, true, true),
            new Put("c", "x".repeat(100_000), 8, false, false, false),
            new Revoke(8),
            new Expire(9, 5),
            new Expire(7, 4),
            new Range(new KeyRange("a", "\0"), 3, 1, NEWEST_FIRST, true, false, new Bounds(1, 9), new Bounds(2, 0)),
            new Compact(4),
            new Txn(
                    List.of(
                            new Compare.Value(KeyRange.of("a"), Compare.Result.NOT_EQUAL, "z"),
                            new Compare.Metadata(
                                    new KeyRange("a", "c"), Compare.Result.GREATER, Compare.Field.LEASE, -1)),
                    List.of(
                            Put.of("d", "1"),
                            new Txn(List.of(), List.of(Put.of("e", "1")), List.of()),
                            new DeleteRange(KeyRange.of("a"), true)),
                    List.of(Range.of(KeyRange.of("a")))),
            Put.of("a", "again"),
            new Request.Bounded(new Put("a", "", 0, false, true, false), new Cost(0, 1)),
            new NoOp());

    private final EtcdMachine machine = new EtcdMachine();

    private State after(List<Request> requests) {
        State state = machine.initial();
        for (Request request : requests) {
            state = machine.apply(state, EtcdMachine.COMMANDS.write(new Submission(0, 0, request)))
                    .state();
        }
        return state;
    }

    /** Writes a snapshot of a state, and reads it again. */
    static <S> S copy(Machine<S, ?> machine, S state) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RecordWriter out = new RecordWriter(Channels.newChannel(bytes));
        machine.write(state, out);
        out.end();
        return machine.read(
                0,
                new RecordReader(
                        Channels.newChannel(new ByteArrayInputStream(bytes.toByteArray())), Path.of("snapshot"), 0));
    }

    @Test
    void aCommandIsReadAsItWasWritten() {
        for (Request request : REQUESTS) {
            Submission submission = new Submission(3, 4, request);
            assertEquals(Optional.of(submission), EtcdMachine.COMMANDS.read(EtcdMachine.COMMANDS.write(submission)));
        }
    }

    /** They would use up the stack of every server. */
    @Test
    void manyTransactionsInsideOfEachOtherAreNoCommand() {
        Request deep = Put.of("a", "1");
        for (int i = 0; i < 200; i++) {
            deep = new Txn(List.of(), List.of((Request.Operation) deep), List.of());
        }
        Command command = EtcdMachine.COMMANDS.write(new Submission(0, 0, deep));
        assertThrows(MalformedException.class, () -> EtcdMachine.COMMANDS.read(command));
    }

    @Test
    void aSnapshotHasTheWholeState() throws IOException {
        for (int i = 0; i <= REQUESTS.size(); i++) {
            State state = after(REQUESTS.subList(0, i));
            assertEquals(state, copy(machine, state), "after " + i + " requests");
        }
    }

    @Test
    void aRequestTakesEffectOnceAndInOrder() {
        State open = after(List.of(new Open()));
        Command first = EtcdMachine.COMMANDS.write(new Submission(1, 1, Put.of("a", "1")));
        Command second = EtcdMachine.COMMANDS.write(new Submission(1, 2, Put.of("a", "2")));
        State state = open;
        for (Command command : List.of(second, first, first, second, first)) {
            state = machine.apply(state, command).state();
        }
        assertEquals("2", state.store().get("a").value());
        assertEquals(2, state.store().get("a").version());
        assertEquals(new Answer.Ignored(3), machine.apply(state, first).answer().answer());
    }

    @Test
    void aProtocolsOwnCommandDoesNothing() {
        State state = after(REQUESTS);
        assertEquals(state, machine.apply(state, MultiPaxosComplete.NO_OP).state());
    }

    /** These bytes once stopped every replica, at every start: a transaction "put a 1; get a --limit=-1". */
    @Test
    void aLogWithANegativeLimitIsReplayed() {
        byte[] bytes = HexFormat.of()
                .parseHex("020000" + "060004" + "020261023100000000" + "0002610000010000000000000000" + "00");
        var applied = new EtcdMachine()
                .apply(new EtcdMachine().initial(), new Command(new String(bytes, StandardCharsets.ISO_8859_1)));
        State before = ((Answer.Unread) applied.answer().answer()).before();
        Answer answer = StateMachine.apply(before, applied.answer().command()).answer();
        var found = (Answer.Found) ((Answer.Executed) answer).answers().get(1);
        assertEquals(List.of("1"), found.keys().stream().map(KeyValue::value).toList());
    }
}
