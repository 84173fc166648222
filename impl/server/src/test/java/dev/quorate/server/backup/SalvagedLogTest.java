package dev.quorate.server.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.protocols.ZabCodec;
import dev.quorate.server.snapshots.SnapshotReference;
import dev.quorate.server.wire.Encoder;
import dev.quorate.zab.Zxid;
import dev.quorate.zab.complete.History;
import dev.quorate.zab.complete.Node;
import dev.quorate.zab.complete.Transaction;
import dev.quorate.zab.zookeeper.PeerConnections;
import dev.quorate.zab.zookeeper.ServerEvent;
import dev.quorate.zab.zookeeper.ServerState;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nine entries come before the damage. */
class SalvagedLogTest {
    private static final NodeId ID = new NodeId("1");
    private static final History OWN = History.EMPTY.extended(IntStream.rangeClosed(1, 9)
            .mapToObj(i -> new Transaction(new Zxid(1, i), new Command("c" + i)))
            .toList());

    private final SalvagedLog<?, ?> log =
            new SalvagedLog<>(new ClusterKind("zab", new EtcdMachine()).adapter(Set.of(ID)), ID);

    SalvagedLogTest() {
        log.replay(record(History.EMPTY, History.EMPTY, OWN));
    }

    @Test
    void aTruncationCountsWithoutNewEntries() {
        log.replayBehindDamage(record(OWN, History.EMPTY, OWN.upTo(6)));
        assertEquals(6, log.lastUsable(true));
    }

    @Test
    void adoptingAHistoryWhoseRecordsAreLostTruncatesNothing() {
        log.replayBehindDamage(record(History.EMPTY, OWN, OWN));
        log.replayBehindDamage(record(History.EMPTY, OWN, OWN));
        assertEquals(9, log.lastUsable(true));
    }

    @ParameterizedTest
    @CsvSource({"7, 9", "6, 6"})
    void aLaterSnapshotWithFewerCommandsHasOverwrittenOne(long commands, long usable) {
        log.replayBehindDamage(record(
                OWN, History.EMPTY, OWN.compacted(7, all -> List.of(new SnapshotReference(commands, 0).command()))));
        assertEquals(usable, log.lastUsable(true));
    }

    private static ByteBuffer record(History before, History received, History after) {
        Encoder out = new Encoder();
        new ZabCodec()
                .changes(server(before, received), new ServerEvent.KeepAlive(ID), server(after, History.EMPTY), out);
        return out.view();
    }

    private static ServerState server(History own, History received) {
        return new ServerState(
                Node.onDisk(1, 1, own, false).withInitialHistory(received),
                dev.quorate.zab.election.Node.INITIAL,
                PeerConnections.none(0));
    }
}
