package dev.quorate.server.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.core.Command;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.Submission;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.replica.Machine;
import dev.quorate.server.storage.RecordWriter;
import dev.quorate.server.zookeeper.TreeMachine;
import dev.quorate.zookeeper.Transaction;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** Logs from before leaders took over lead to the same states. The expected values come from that version. */
class OldLogsTest {
    /** The hashes of the log and of the snapshot, and the digest of the state. */
    private static <S> List<Long> replay(Machine<S, ?> machine, Stream<Command> commands) throws IOException {
        List<Command> log = commands.toList();
        S state = machine.initial();
        for (Command command : log) {
            state = machine.apply(state, command).state();
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RecordWriter out = new RecordWriter(Channels.newChannel(bytes));
        machine.write(state, out);
        out.end();
        return List.of(
                (long) log.toString().hashCode(),
                (long) Arrays.hashCode(withOldEnd(bytes.toByteArray())),
                machine.summary(state).digest());
    }

    /** Before format 9, the last eight bytes were only the number of records. */
    private static byte[] withOldEnd(byte[] file) {
        ByteBuffer whole = ByteBuffer.wrap(file).putInt(file.length - 8, 0);
        CRC32C crc = new CRC32C();
        crc.update(file, file.length - 8, 8);
        return whole.putInt(file.length - 12, (int) crc.getValue()).array();
    }

    @Test
    void etcdsLeases() throws IOException {
        Stream<Request> log = Stream.of(
                new Request.Grant(7, 60),
                new Request.KeepLeases(-5),
                new Request.Grant(8, 60),
                new Request.Grant(9, 60),
                new Request.Put("b", "2", 7, false, false, false),
                new Request.Expire(9, -5),
                new Request.Expire(7, 4));
        assertEquals(
                List.of(1811263216L, -1586638072L, -2300553624944824792L),
                replay(new EtcdMachine(), log.map(one -> EtcdMachine.COMMANDS.write(new Submission(0, 0, one)))));
    }

    @Test
    void zooKeepersSessions() throws IOException {
        Stream<Transaction> log = Stream.of(
                new Transaction.OpenSession("one", 4000),
                new Transaction.OpenSession("two", 4000),
                new Transaction.MoveSession(2, "two", 6000, 1),
                new Transaction.CloseSession(1, 1),
                new Transaction.CloseSession(2, 2));
        assertEquals(
                List.of(-1566410579L, -2015058314L, -1036714969510197785L),
                replay(new TreeMachine(), log.map(TreeMachine.COMMANDS::write)));
    }
}
