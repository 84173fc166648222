package dev.quorate.server.snapshots;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.Submission;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.replica.MemoryDisk;
import dev.quorate.server.storage.ClusterIdentity;
import dev.quorate.server.turns.Network;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica receives a snapshot although the leader changes, and each leader has another one. */
class SnapshotTransfersTest {
    private static final NodeId ONE = new NodeId("1");
    private static final NodeId TWO = new NodeId("2");
    private static final NodeId THREE = new NodeId("3");
    private static final int PIECE = 100;
    private static final int PIECES = 300;
    private static final long STEP = 10_000;
    private static final long SECOND = 1_000_000;

    private final SnapshotStore theirs = store();
    private final SnapshotStore ours = store();
    private final SnapshotReference first = write("a");
    private final SnapshotReference second = write("b");
    private final List<byte[]> requests = new ArrayList<>();
    private final List<byte[]> pieces = new ArrayList<>();
    private SnapshotTransfers sender = transfers(ONE, theirs, (to, payload) -> pieces.add(payload));

    /** Server 2 never answers. */
    private SnapshotTransfers receiver = transfers(THREE, ours, (to, payload) -> {
        if (to.equals(ONE)) {
            requests.add(payload);
        }
    });

    private long stepMicros = STEP;
    private long now;
    private int requested;
    private int arrived;

    private static SnapshotStore store() {
        return SnapshotStore.open(new MemoryDisk(), Path.of("data"), Pace.UNLIMITED);
    }

    private static SnapshotTransfers transfers(NodeId self, SnapshotStore store, Network network) {
        return new SnapshotTransfers(self, store, network, PIECE, Pace.UNLIMITED, Runnable::run, () -> {});
    }

    private SnapshotReference write(String letter) {
        EtcdMachine machine = new EtcdMachine();
        Put put = Put.of("k", letter.repeat(PIECE * PIECES));
        State state = StateMachine.apply(StateMachine.initial(), new Submission(0, 1, put))
                .state();
        SnapshotFile<State> file =
                new SnapshotFile<>(new SnapshotFile.Header(1, machine.summary(state), ClusterIdentity.NONE), state);
        theirs.write(machine, file);
        return file.header().reference();
    }

    private void step() {
        now += stepMicros;
        sender.turn(now);
        receiver.turn(now);
        requested += requests.size();
        deliver(requests, THREE, sender);
        arrived += pieces.size();
        deliver(pieces, ONE, receiver);
    }

    private static void deliver(List<byte[]> messages, NodeId from, SnapshotTransfers to) {
        for (byte[] message : List.copyOf(messages)) {
            Decoder in = new Decoder(ByteBuffer.wrap(message));
            Service.Kind.read(in);
            to.receive(from, in);
        }
        messages.clear();
    }

    private boolean has(SnapshotReference snapshot) {
        return ours.has(List.of(snapshot.command()));
    }

    @Test
    void aTransferContinuesIfTheLeaderIsBackSoon() {
        while (arrived < PIECES / 2) {
            receiver.fetch(first, ONE);
            step();
        }
        for (long end = now + 2 * SECOND; now < end && !has(first); ) {
            receiver.fetch(second, TWO);
            step();
        }
        while (!has(first)) {
            receiver.fetch(first, ONE);
            step();
            assertTrue(arrived < PIECES + PIECES / 4, "the transfer has begun again");
        }
    }

    /** The rest of a longer snapshot would be at the end of the next file, and spoil it. */
    @Test
    void anAbandonedPartIsDeletedEvenIfTheNextTransferBringsNothing() {
        receiver.fetch(write("long"), ONE);
        while (arrived < 2 * PIECES) {
            step();
        }
        while (!receiver.isFetching(second)) {
            now += SECOND;
            step();
            receiver.fetch(second, TWO);
        }
        receiver.fetch(first, ONE);
        while (receiver.isFetching(first)) {
            step();
        }
        assertTrue(has(first));
    }

    @ParameterizedTest
    @CsvSource({"10000, 8", "1, 32"})
    void theWindowWidensOnlyOnAFastLink(long micros, int window) {
        stepMicros = micros;
        int widest = 0;
        receiver.fetch(first, ONE);
        while (!has(first)) {
            step();
            widest = Math.max(widest, requested - arrived);
        }
        assertTrue(widest > window / 4 && widest <= window, "pieces in flight: " + widest);
    }

    @Test
    void aReplicaWithASlowDiskStillCountsAsFetchingButNotForEver() {
        receiver = new SnapshotTransfers(
                THREE, ours, (to, payload) -> requests.add(payload), PIECE, Pace.UNLIMITED, task -> {}, () -> {});
        receiver.fetch(first, ONE);
        while (now < 4 * SECOND) {
            step();
            assertTrue(sender.fetching().contains(THREE), "after " + now + " microseconds");
        }
        while (now < 8 * SECOND) {
            step();
        }
        assertTrue(sender.fetching().isEmpty());
    }

    @Test
    void aSlowSenderReadsEachPieceOnce() {
        List<Runnable> reads = new ArrayList<>();
        sender = new SnapshotTransfers(
                ONE, theirs, (to, payload) -> pieces.add(payload), PIECE, Pace.UNLIMITED, reads::add, () -> {});
        while (!has(first)) {
            receiver.fetch(first, ONE);
            step();
            if (now % 1_700_000 == 0 && !reads.isEmpty()) {
                reads.remove(0).run();
            }
        }
        assertTrue(requested > PIECES + PIECES / 4 && arrived < PIECES + PIECES / 10, arrived + " of " + requested);
    }

    @Test
    void aDeadSenderDoesNotHoldUpTheNextLeader() {
        while (arrived < PIECES / 2) {
            receiver.fetch(first, ONE);
            step();
        }
        for (long end = now + 3 * SECOND; now < end; now += STEP) {
            receiver.turn(now);
            receiver.fetch(second, TWO);
        }
        assertTrue(receiver.isFetching(second));
    }

    @Test
    void aNewLeaderThatStaysSendsItsOwnSnapshot() {
        while (arrived < PIECES / 2) {
            receiver.fetch(first, ONE);
            step();
        }
        for (long end = now + 10 * SECOND; !has(second); ) {
            receiver.fetch(second, ONE);
            step();
            assertTrue(now < end, "the other snapshot does not arrive");
        }
    }
}
