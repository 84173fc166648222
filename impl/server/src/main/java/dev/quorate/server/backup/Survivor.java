package dev.quorate.server.backup;

import static java.util.Objects.requireNonNullElse;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog.Status;
import dev.quorate.server.replica.ProtocolAdapter;
import dev.quorate.server.service.Backup;
import dev.quorate.server.service.ClientMachine;
import dev.quorate.server.snapshots.SnapshotReference;
import dev.quorate.server.snapshots.SnapshotStore;
import dev.quorate.server.storage.Disk;
import dev.quorate.server.storage.DiskException;
import dev.quorate.server.storage.FolderIdentity;
import dev.quorate.server.storage.StoppedFolder;
import dev.quorate.server.wire.Decoder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads the state from the data folder of a stopped server, without changing the folder.
 *
 * <p>No protocol keeps its commit index on disk, so only the snapshot is known to be committed. The entries after it are
 * applied all the same: each may have been acknowledged, and a client whose write has timed out must expect that it took
 * effect.
 *
 * <p>A damaged log is read up to the damage. A server must refuse it, but it may be all that is left of a cluster.
 *
 * <p>Every snapshot in the folder is committed, so the log counts only if it leads to the newest one. Suppose that a deposed
 * leader had 150 entries that were overwritten later, and the damage lies between the two. Its log is then longer than
 * the snapshot, and still wrong.
 */
public final class Survivor {

    private final Path path;
    private final StoppedFolder folder;
    private final FolderIdentity identity;
    private final Consumer<String> report;
    private boolean isDamaged;

    /** The state of a source, and whether a damaged part of it was left out. */
    public record Salvage(Backup<?> backup, boolean isDamaged) {}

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
     * @throws DiskException if the folder is in use, or has no intact data
     */
    public static Salvage read(Disk disk, Path path, Consumer<String> report) throws IOException {
        try (StoppedFolder folder = StoppedFolder.open(disk, path)) {
            Survivor survivor = new Survivor(path, folder, report);
            Backup<?> backup = survivor.read();
            return new Salvage(backup, survivor.isDamaged);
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
        SalvagedLog<N, E> records = new SalvagedLog<>(adapter, id);
        isDamaged = !folder.replay(records::replay, records::replayBehindDamage, report);
        records.replayFailure().ifPresent(why -> {
            if (!isDamaged) {
                throw why;
            }
            say(
                    "LOST: also all records from one that makes no sense: %s",
                    requireNonNullElse(why.getMessage(), why.toString()));
        });
        N node = records.node();
        Status log = adapter.log().status(id, node);
        say(
                "%s: server %s of cluster %s (%s), term %d, last entry %d",
                path, identity.node(), identity.cluster(), identity.protocol(), log.term(), log.lastIndex());
        if (log.recovering()) {
            say("warning: this server had replaced a lost disk, and had not caught up yet");
        }
        List<SnapshotReference> missed = new ArrayList<>(SnapshotStore.newestFirst(folder.disk(), path));
        Optional<Reached<S>> reached = log.lastIndex() == 0
                ? Optional.empty()
                : apply(adapter, node, log.snapshotIndex(), records.lastUsable(isDamaged), machine, missed);
        for (SnapshotReference snapshot : missed) {
            Optional<S> state = snapshot(machine, snapshot);
            if (state.isPresent()) {
                say(
                        "kept: the snapshot of %d commands. The log does not lead to it, and is not used",
                        snapshot.applied());
                say("%s: all writes after that snapshot", isDamaged ? "LOST" : "may be lost");
                return new Backup<>(identity.cluster(), machine, state.get());
            }
        }
        if (reached.isEmpty()) {
            String why = isDamaged ? "all are damaged" : "its log is empty";
            throw new DiskException("data folder " + path + " has no data: " + why + "; use that of another server");
        }
        report(log, reached.get().index());
        if (isDamaged) {
            say(
                    "LOST: all entries after entry %d. They may have been acknowledged",
                    reached.get().index());
        }
        return new Backup<>(identity.cluster(), machine, reached.get().state());
    }

    /** The state after a log entry. */
    private record Reached<S>(long index, S state) {}

    /**
     * Applies the log up to an index. Empty if the snapshot with which it begins is damaged.
     *
     * @param missed loses each snapshot that the log passes, with all older ones
     */
    private <N, S> Optional<Reached<S>> apply(
            ProtocolAdapter<N, ?, ?> adapter,
            N node,
            long snapshotIndex,
            long last,
            ClientMachine<?, ?, S> machine,
            List<SnapshotReference> missed) {
        List<Command> reference = adapter.log().snapshot(node);
        S state = machine.initial();
        long commands = 0;
        if (!reference.isEmpty()) {
            SnapshotReference first = SnapshotReference.parse(reference);
            Optional<S> loaded = snapshot(machine, first);
            if (loaded.isEmpty()) {
                missed.remove(first);
                return Optional.empty();
            }
            state = loaded.get();
            commands = first.applied();
        }
        for (long index = snapshotIndex; ; index++) {
            int passed = missed.indexOf(
                    new SnapshotReference(commands, machine.summary(state).digest()));
            if (passed >= 0) {
                missed.subList(passed, missed.size()).clear();
            }
            if (index == last) {
                return Optional.of(new Reached<>(index, state));
            }
            Optional<Command> command = adapter.log().command(node, index + 1);
            if (command.isPresent()) {
                try {
                    state = machine.apply(state, command.get()).state();
                } catch (Decoder.MalformedException e) {
                    isDamaged = true;
                    say(
                            "DAMAGED: entry %d cannot be decoded (%s). Try the release that wrote it",
                            index + 1, requireNonNullElse(e.getMessage(), e));
                    return Optional.of(new Reached<>(index, state));
                }
                commands++;
            }
        }
    }

    private <S> Optional<S> snapshot(ClientMachine<?, ?, S> machine, SnapshotReference reference) {
        try {
            return Optional.of(
                    SnapshotStore.read(folder.disk(), path, machine, reference).state());
        } catch (DiskException damage) {
            isDamaged = true;
            say("DAMAGED: %s", damage.finding());
            return Optional.empty();
        }
    }

    private void report(Status log, long last) {
        if (last > log.snapshotIndex()) {
            say(
                    "kept: entries %d to %d, which are not known to be committed. They may include writes that no client saw succeed",
                    log.snapshotIndex() + 1, last);
        }
        if (last < log.lastIndex()) {
            say(
                    "dropped: entries %d to %d, because the first of them is missing, cannot be decoded, or was overwritten later",
                    last + 1, log.lastIndex());
        }
        say("may be lost: writes that the other servers acknowledged without this one");
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void say(String format, Object... arguments) {
        report.accept(String.format(Locale.ROOT, format, arguments));
    }
}
