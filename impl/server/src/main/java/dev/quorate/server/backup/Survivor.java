package dev.quorate.server.backup;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog.Status;
import dev.quorate.server.replica.ProtocolAdapter;
import dev.quorate.server.replica.SnapshotReference;
import dev.quorate.server.replica.SnapshotStore;
import dev.quorate.server.service.Backup;
import dev.quorate.server.service.ClientMachine;
import dev.quorate.server.storage.DiskException;
import dev.quorate.server.storage.FolderIdentity;
import dev.quorate.server.storage.StoppedFolder;
import dev.quorate.server.wire.Decoder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Reads the state from the data folder of a stopped server, without changing the folder.
 *
 * <p>No protocol keeps its commit index on disk, so only the snapshot is known to be committed. The entries after it are
 * applied all the same: each may have been acknowledged, and a client whose write has timed out must expect that it took
 * effect.
 *
 * <p>A damaged log is read up to the damage. A server must refuse it, but it may be all that is left of a cluster.
 */
public final class Survivor {

    private final Path path;
    private final StoppedFolder folder;
    private final FolderIdentity identity;
    private final Consumer<String> report;

    private Survivor(Path path, StoppedFolder folder, Consumer<String> report) throws IOException {
        this.path = path;
        this.folder = folder;
        this.report = report;
        identity = folder.identity();
    }

    /**
     * Reads a data folder.
     *
     * @param report receives lines that say what was found, and what may have been lost
     * @throws DiskException if the folder is in use or without data, or its snapshot is damaged
     */
    public static Backup<?> read(Path path, Consumer<String> report) throws IOException {
        try (StoppedFolder folder = StoppedFolder.open(path)) {
            return new Survivor(path, folder, report).read();
        } catch (Decoder.MalformedException | IllegalArgumentException e) {
            throw new DiskException("the records in " + path + " are intact, but make no sense: " + e.getMessage(), e);
        }
    }

    private Backup<?> read() throws IOException {
        ClusterKind kind = ClusterKind.named(identity.protocol())
                .orElseThrow(() ->
                        new DiskException(path + " belongs to an unknown kind of cluster: " + identity.protocol()));
        return read(kind.adapter(Set.of(new NodeId(identity.node()))), kind.machine());
    }

    private <N, E, S> Backup<S> read(ProtocolAdapter<N, E, ?> adapter, ClientMachine<?, ?, S> machine)
            throws IOException {
        NodeId id = new NodeId(identity.node());
        AtomicReference<N> replayed = new AtomicReference<>(adapter.protocol().initial(id));
        boolean isWhole = folder.replay(
                record -> replayed.set(adapter.codec().replayAll(replayed.get(), new Decoder(record))), report);
        N node = adapter.protocol()
                .step(replayed.get(), adapter.log().restart(id))
                .state();
        Status log = adapter.log().status(id, node);
        Optional<S> latest = isWhole
                ? Optional.empty()
                : SnapshotStore.latest(folder.disk(), path).map(one -> snapshot(machine, List.of(one.command())));
        if (log.lastIndex() == 0 && latest.isEmpty()) {
            throw new DiskException(
                    "data folder " + path + " has no data: its log is empty; use that of another server");
        }
        S state = snapshot(machine, adapter.log().snapshot(node));
        long last = log.snapshotIndex();
        while (last < log.lastIndex() && !adapter.features().isHole(node, last + 1)) {
            Optional<Command> command = adapter.log().command(node, ++last);
            state = command.isPresent() ? machine.apply(state, command.get()).state() : state;
        }
        report(log, last);
        if (latest.isPresent() && machine.revision(latest.get()) > machine.revision(state)) {
            state = latest.get();
            say("LOST: all entries after the latest snapshot, which is used in place of the log");
        } else if (!isWhole) {
            say("LOST: all entries after entry %d. They may have been acknowledged", last);
        }
        return new Backup<>(identity.cluster(), machine, state);
    }

    private <S> S snapshot(ClientMachine<?, ?, S> machine, List<Command> reference) {
        return reference.isEmpty()
                ? machine.initial()
                : SnapshotStore.read(folder.disk(), path, machine, SnapshotReference.parse(reference))
                        .state();
    }

    private void report(Status log, long last) {
        say(
                "%s: server %s of cluster %s (%s), term %d, last entry %d",
                path, identity.node(), identity.cluster(), identity.protocol(), log.term(), log.lastIndex());
        if (last > log.snapshotIndex()) {
            say(
                    "kept: entries %d to %d, which are not known to be committed. They may include writes that no client saw succeed",
                    log.snapshotIndex() + 1, last);
        }
        if (last < log.lastIndex()) {
            say("dropped: entries %d to %d, because this server lacks the first of them", last + 1, log.lastIndex());
        }
        if (log.recovering()) {
            say("warning: this server had replaced a lost disk, and had not caught up yet");
        }
        say("may be lost: writes that the other servers acknowledged without this one");
    }

    private void say(String format, Object... arguments) {
        report.accept(String.format(Locale.ROOT, format, arguments));
    }
}
