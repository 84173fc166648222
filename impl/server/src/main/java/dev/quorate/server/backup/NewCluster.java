package dev.quorate.server.backup;

import static java.util.Objects.requireNonNull;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.server.members.Roster;
import dev.quorate.server.replica.ProtocolAdapter;
import dev.quorate.server.service.Backup;
import dev.quorate.server.snapshots.Pace;
import dev.quorate.server.snapshots.SnapshotFile;
import dev.quorate.server.snapshots.SnapshotStore;
import dev.quorate.server.storage.ClusterIdentity;
import dev.quorate.server.storage.Disk;
import dev.quorate.server.storage.FileDisk;
import dev.quorate.server.storage.FolderIdentity;
import dev.quorate.server.storage.Storage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Creates the data folders of a cluster that begins with a state. They look as if the cluster had been founded, and had
 * compacted its first entry into a snapshot of this state. So the servers need no special start, and one that is added or
 * replaced later gets the state like any snapshot.
 *
 * <p>All folders are created together, and know each other. So no server can begin with another backup, or with none.
 *
 * @param addresses where the servers reach each other
 */
public record NewCluster(String protocol, Map<NodeId, String> addresses) {

    /** Creates one folder for each server, named by its id, for a cluster with the name in {@code start}. */
    public <S> void create(Path parent, Backup<S> start) throws IOException {
        Disk disk = new FileDisk();
        ClusterKind kind = new ClusterKind(protocol, start.machine());
        SnapshotFile<S> state = start.snapshot(ClusterIdentity.random(new SecureRandom()));
        Command snapshot = state.header().reference().command();
        Map<NodeId, Storage> folders = new TreeMap<>();
        try {
            for (NodeId id : addresses.keySet()) {
                Path data = parent.resolve(id.name());
                folders.put(id, Storage.open(disk, data, new FolderIdentity(start.cluster(), id.name(), kind.name())));
                SnapshotStore.open(disk, data, Pace.UNLIMITED).write(start.machine(), state);
                begin(id, kind.adapter(addresses.keySet()), snapshot, folders.get(id));
            }
            byte[] roster = Roster.founded(
                            addresses, id -> requireNonNull(folders.get(id)).identity())
                    .encode();
            folders.values().forEach(folder -> folder.saveMembers(roster));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            folders.values().forEach(Storage::close);
        }
    }

    private static <N> void begin(NodeId id, ProtocolAdapter<N, ?, ?> adapter, Command snapshot, Storage storage) {
        adapter.begin(adapter.headStart().initial(adapter.protocol().initial(id), 1, List.of(snapshot)), storage);
    }
}
