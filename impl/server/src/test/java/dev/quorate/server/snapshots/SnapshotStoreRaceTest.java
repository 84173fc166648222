package dev.quorate.server.snapshots;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.server.Races;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.replica.MemoryDisk;
import dev.quorate.server.storage.ClusterIdentity;
import java.nio.file.Path;
import java.util.List;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One thread writes a snapshot, while others remove it, delete its file and send it to a replica. */
@Tag("races")
@Tag("full")
public class SnapshotStoreRaceTest {
    private static final EtcdMachine MACHINE = new EtcdMachine();
    private static final State STATE = StateMachine.initial();
    private static final SnapshotFile<State> CONTENTS =
            new SnapshotFile<>(new SnapshotFile.Header(1, MACHINE.summary(STATE), ClusterIdentity.NONE), STATE);
    private static final SnapshotReference SNAPSHOT = CONTENTS.header().reference();

    private final SnapshotStore store = SnapshotStore.open(new MemoryDisk(), Path.of("data"), Pace.UNLIMITED);

    @Operation(nonParallelGroup = "compaction")
    public void write() {
        store.write(MACHINE, CONTENTS);
    }

    @Operation
    public void remove() {
        store.keep(List.of());
    }

    /** Many times, so that it lasts as long as a write. */
    @Operation
    public void deleteRemoved() {
        for (int i = 0; i < 100; i++) {
            store.deleteRemoved();
        }
    }

    @Operation
    public long size() {
        return store.piece(SNAPSHOT, 0, 1).map(SnapshotStore.Piece::size).orElse(-1L);
    }

    @Validate
    public void noFileIsMissing() {
        assertNotEquals(0, size());
    }

    @Test
    void aSnapshotInTheStoreHasItsFile() {
        Races.stress(getClass());
    }
}
