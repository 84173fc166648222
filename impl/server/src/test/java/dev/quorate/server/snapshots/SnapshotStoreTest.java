package dev.quorate.server.snapshots;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.Submission;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.storage.ClusterIdentity;
import dev.quorate.server.storage.DiskException;
import dev.quorate.server.storage.FileDisk;
import dev.quorate.server.turns.BackgroundTask;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotStoreTest {
    private static final int PIECE = 10_000;
    private static final int COMMANDS = 50;

    private final EtcdMachine machine = new EtcdMachine();
    private final State state = state();
    private final SnapshotFile<State> contents =
            new SnapshotFile<>(new SnapshotFile.Header(COMMANDS, machine.summary(state), ClusterIdentity.NONE), state);
    private final SnapshotReference snapshot = contents.header().reference();

    @TempDir
    private Path data;

    /** Short values, and values longer than a block of the file. */
    private static State state() {
        State state = StateMachine.initial();
        for (int i = 1; i <= COMMANDS; i++) {
            Put put = Put.of("k" + i, i % 10 == 0 ? "long".repeat(20_000) : "\u00FC" + i);
            state = StateMachine.apply(state, new Submission(0, i, put)).state();
        }
        return state;
    }

    private SnapshotStore open(Path folder) {
        return SnapshotStore.open(new FileDisk(), folder, Pace.UNLIMITED);
    }

    private Path file(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("snapshots"))) {
            return files.findFirst().orElseThrow();
        }
    }

    @Test
    void aStateIsReadAsItWasWritten() {
        open(data).write(machine, contents);
        SnapshotStore again = open(data);
        assertTrue(again.has(List.of(snapshot.command())));
        assertEquals(contents, again.read(machine, snapshot));
    }

    @Test
    void theFilesOfAnOperatorAreLeftAlone() throws IOException {
        open(data).write(machine, contents);
        Path snapshotFile = file(data);
        Path copy = Files.copy(snapshotFile, Path.of(snapshotFile + ".bak"));
        Path old = Files.createDirectory(snapshotFile.resolveSibling("old"));
        Files.copy(snapshotFile, old.resolve("copy"));
        assertEquals(1, open(data).count());
        assertTrue(Files.exists(copy));
    }

    @Test
    void aCleanupKeepsTheNewestSnapshotEvenIfNothingRefersToIt() {
        SnapshotStore store = open(data);
        SnapshotFile<State> newer = new SnapshotFile<>(
                new SnapshotFile.Header(2 * COMMANDS, machine.summary(state), ClusterIdentity.NONE), state);
        store.write(machine, contents);
        store.write(machine, newer);
        SnapshotCleanup cleanup = cleanupOf(store);
        cleanup.checkpointed();
        cleanup.turn(Set::of);
        assertFalse(open(data).has(List.of(snapshot.command())));
        assertTrue(open(data).has(List.of(newer.header().reference().command())));
    }

    @Test
    void aCleanupKeepsWhatTheCheckpointRefersToUntilTheNextOne() {
        SnapshotStore store = withThreeSnapshots();
        SnapshotCleanup cleanup = cleanupOf(store);
        List<Command> oldest = List.of(snapshot.command());
        cleanup.checkpointing(List.of(oldest));
        cleanup.checkpointed();
        cleanup.checkpointing(List.of());
        cleanup.turn(Set::of);
        assertTrue(store.has(oldest));
        cleanup.checkpointed();
        cleanup.turn(Set::of);
        assertFalse(store.has(oldest));
    }

    @Test
    void aPileIsReportedOnceAndAgainWhenNoSnapshotFits() {
        SnapshotCleanup cleanup = cleanupOf(withThreeSnapshots());
        assertTrue(cleanup.havePiledUp());
        assertFalse(cleanup.havePiledUp());
        cleanup.ranOutOfSpace();
        assertTrue(cleanup.havePiledUp());
    }

    private SnapshotStore withThreeSnapshots() {
        SnapshotStore store = open(data);
        for (long i = 1; i <= 3; i++) {
            store.write(
                    machine,
                    new SnapshotFile<>(
                            new SnapshotFile.Header(i * COMMANDS, machine.summary(state), ClusterIdentity.NONE),
                            state));
        }
        return store;
    }

    private static SnapshotCleanup cleanupOf(SnapshotStore store) {
        return new SnapshotCleanup(new NodeId("1"), store, new BackgroundTask<>(Runnable::run, () -> {}));
    }

    @Test
    void damageIsFound() throws IOException {
        SnapshotStore store = open(data);
        store.write(machine, contents);
        Path file = file(data);
        byte[] intact = Files.readAllBytes(file);
        for (int at = 0; at < intact.length; at += at < 200 ? 1 : 4999) {
            byte[] damaged = intact.clone();
            damaged[at] ^= 1;
            Files.write(file, damaged);
            assertThrows(DiskException.class, () -> store.read(machine, snapshot), "byte " + at);
        }
        Files.write(file, List.of("something else"));
        assertThrows(DiskException.class, () -> store.read(machine, snapshot));
        Files.delete(file);
        assertThrows(DiskException.class, () -> open(data).read(machine, snapshot));
    }

    @Test
    void aSnapshotArrivesInPieces(@TempDir Path other) {
        SnapshotStore from = open(data);
        from.write(machine, contents);
        SnapshotStore to = open(other);
        SnapshotStore.Receipt receipt = to.receive(snapshot);
        send(from, receipt, 0);
        assertFalse(to.has(List.of(snapshot.command())), "it is not complete");
        receipt.end();
        assertEquals(state, to.read(machine, snapshot).state());
        assertEquals(Optional.empty(), from.piece(new SnapshotReference(7, 7), 0, PIECE), "nobody has this snapshot");
    }

    @Test
    void anIncompleteSnapshotIsRefusedAndDeleted(@TempDir Path other) throws IOException {
        SnapshotStore from = open(data);
        from.write(machine, contents);
        SnapshotStore to = open(other);
        SnapshotStore.Receipt receipt = to.receive(snapshot);
        send(from, receipt, PIECE);
        assertThrows(DiskException.class, receipt::end);
        assertFalse(to.has(List.of(snapshot.command())));
        try (Stream<Path> files = Files.list(other.resolve("snapshots"))) {
            assertEquals(List.of(), files.toList());
        }
    }

    private void send(SnapshotStore from, SnapshotStore.Receipt receipt, long offset) {
        long size = from.piece(snapshot, 0, 1).orElseThrow().size();
        for (long at = offset; at < size; at += PIECE) {
            ByteBuffer piece = from.piece(snapshot, at, PIECE).orElseThrow().bytes();
            receipt.write(List.of(piece));
        }
    }

    @Test
    void onlyNeededSnapshotsAreKept() throws IOException {
        SnapshotStore store = open(data);
        store.write(machine, contents);
        store.keep(List.of(snapshot.command()));
        store.deleteRemoved();
        assertEquals(state, store.read(machine, snapshot).state());
        Files.writeString(data.resolve("snapshots").resolve("written"), "unfinished");
        open(data).keep(List.of());
        store.keep(List.of());
        assertFalse(store.has(List.of(snapshot.command())));
        store.deleteRemoved();
        try (Stream<Path> files = Files.list(data.resolve("snapshots"))) {
            assertEquals(List.of(), files.toList());
        }
    }
}
