package dev.quorate.server.cli;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.quorate.core.NodeId;
import dev.quorate.server.UsageException;
import dev.quorate.server.backup.BackupFile;
import dev.quorate.server.backup.NewCluster;
import dev.quorate.server.backup.Survivor;
import dev.quorate.server.backup.Survivor.Salvage;
import dev.quorate.server.net.Addresses;
import dev.quorate.server.service.Backup;
import dev.quorate.server.storage.DiskException;
import dev.quorate.server.storage.DiskFullException;
import dev.quorate.server.storage.FileDisk;
import dev.quorate.server.storage.StoppedFolder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves the state of a running cluster or of one data folder, and creates a new cluster with it. */
@Command(
        name = "snapshot",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = "Back up a cluster, or create a new one from a backup or from one data folder.",
        footer = {
            "",
            "Exit status: 0 done; 1 the source is damaged or in use, or the disk is full;",
            "2 bad usage or bad input; 3 no answer."
        })
final class SnapshotCommand {

    /** More writes than a cluster is likely to have had since its backup. Kubernetes' manual suggests this number. */
    private static final long USUAL_BUMP = 1_000_000_000;

    /**
     * A clock in revisions: it began in 2025, and runs faster than a cluster writes. It has 14 digits until 2056. More would be
     * rounded by Lua's cjson.
     */
    private static final long CLOCK_START_MILLIS = 1_735_689_600_000L;

    private static final long REVISIONS_PER_MILLISECOND = 100;

    /** How far the clocks of two machines may differ. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /** Leaves room for all revisions that will ever follow. */
    private static final long MAX_REVISION = Long.MAX_VALUE / 2;

    private interface Action {
        void run() throws IOException;
    }

    private interface Contents {
        void write(OutputStream out) throws IOException;
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Save the keys or the tree, as they are at one moment, in a file.")
    int save(
            @Mixin AdminOptions options,
            @Option(
                            names = "--from",
                            paramLabel = "DIR",
                            description = "Read the data folder of a stopped server, instead of asking the cluster.")
                    Path from,
            @Parameters(paramLabel = "FILE") Path file) {
        checkParent(file);
        checkFileOrNothing(file);
        if (from == null) {
            return options.with(client -> attempt(() -> write(file, client::backup)));
        }
        return attempt(() -> {
            checkOutside(from, file);
            if (Files.isDirectory(from) && Files.exists(file)) {
                throw new UsageException("cannot write " + file + ": it exists, and may contain newer data than " + from
                        + "; name a new file");
            }
            Salvage found = read(from);
            // A restore compares its clock with the time in the backup.
            checkClock(from, "restore this folder itself with --bump-revision");
            write(file, found.backup()::write);
            checkWhole(from, found);
        });
    }

    private static void checkFileOrNothing(Path file) {
        if (Files.exists(file, NOFOLLOW_LINKS) && !Files.isRegularFile(file)) {
            throw new UsageException("cannot write " + file + ": it is not a file");
        }
    }

    private static void checkReplaceable(Path file) throws IOException {
        checkFileOrNothing(file);
        // A script may have made an empty file to reserve the name.
        if (Files.exists(file) && Files.size(file) > 0 && !BackupFile.looksLikeOne(file)) {
            throw new UsageException("cannot write " + file + ": it exists, and is not a backup; name a new file");
        }
    }

    private static void write(Path file, Contents contents) throws IOException {
        checkReplaceable(file);
        Path place = Draft.place(file);
        if (StoppedFolder.isInADataFolder(place)) {
            // It could replace the server's empty lock, or be taken for a checkpoint.
            throw new UsageException("cannot write " + file + ": it is in the data folder of a server");
        }
        StringBuilder description = new StringBuilder();
        Draft.create(place, draft -> {
            try (FileChannel out = FileChannel.open(draft, CREATE_NEW, WRITE)) {
                if (Files.getFileAttributeView(draft, PosixFileAttributeView.class) != null) {
                    // A backup has all data, whatever their access control lists say.
                    Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-------"));
                }
                contents.write(Channels.newOutputStream(out));
                out.force(true);
            }
            description.append(BackupFile.check(draft));
            // A large backup takes minutes, in which someone else may take the name.
            checkReplaceable(place);
        });
        ServerCommands.say("%s: %s; %s", file, description, ByteSize.text(Files.size(file)));
    }

    @Command(mixinStandardHelpOptions = true, description = "Check that a backup or a data folder can be restored.")
    int verify(@Parameters(paramLabel = "SOURCE") Path source) {
        return attempt(() -> {
            Salvage found = read(source);
            ServerCommands.say("%s: %s", source, found.backup().description());
            checkWhole(source, found);
        });
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Create the data folders of a new cluster from a backup, or from the data folder of a stopped"
                    + " server. The new cluster may have another size and protocol.")
    int restore(
            @Option(
                            names = "--name",
                            required = true,
                            description =
                                    "A name that no earlier cluster had. It keeps operators from changing the wrong one.")
                    String name,
            @Option(
                            names = "--cluster",
                            required = true,
                            paramLabel = "ID=HOST:PORT,...",
                            description = "All servers of the new cluster.")
                    String cluster,
            @Option(
                            names = "--data",
                            required = true,
                            paramLabel = "DIR",
                            description = "A new folder. It gets one data folder for each server: DIR/ID.")
                    Path data,
            @Option(
                            names = "--protocol",
                            defaultValue = "raft",
                            description = "Consensus protocol: raft, multi-paxos or zab. Default: ${DEFAULT-VALUE}.")
                    String protocol,
            @Option(
                            names = "--bump-revision",
                            paramLabel = "N",
                            description =
                                    "Raise the revision or zxid by N. Default: to 100,000 for each second since 2025.")
                    Long bump,
            @Parameters(paramLabel = "SOURCE") Path source) {
        Map<NodeId, String> addresses = new TreeMap<>();
        ClusterInputs.members(cluster).forEach((id, address) -> addresses.put(id, Addresses.text(address)));
        if (addresses.keySet().stream().anyMatch(id -> id.name().matches("\\.\\.?"))) {
            throw new UsageException("--cluster " + cluster + ": the ids . and .. cannot name a folder");
        }
        ClusterInputs.checkProtocol(protocol);
        checkParent(data);
        return attempt(() -> {
            checkOutside(source, data);
            checkEmpty(data);
            Salvage found = read(source);
            Backup<?> old = found.backup();
            if (old.cluster().equals(name)) {
                throw new UsageException(
                        "--name " + name
                                + ": this is the name of the old cluster; choose another one, so that no command changes the wrong cluster");
            }
            if (bump == null) {
                checkClock(source, "choose with --bump-revision a revision above all that clients have seen");
            }
            Backup<?> start = old.restored(name, raised(old.revision(), bump));
            EarlierRestores earlier = EarlierRestores.of(source);
            if (bump == null) {
                earlier.checkAbove(start.revision());
            }
            Draft.create(data, draft -> new NewCluster(protocol, addresses).create(draft, start));
            earlier.add(start.revision());
            ServerCommands.say("%s: %s", source, old.description());
            ServerCommands.say("restored %s: %s", start.machine().name(), start.description());
            ServerCommands.say("move each folder in %s to its server, and start it with:", data);
            ServerCommands.say("  --name %s --protocol %s --cluster %s", name, protocol, cluster);
            checkWhole(source, found);
        });
    }

    private static void checkClock(Path source, String wayOut) throws IOException {
        Instant written;
        try (Stream<Path> files = Files.isDirectory(source) ? Files.list(source) : Stream.of(source)) {
            written = Instant.ofEpochMilli(
                    files.mapToLong(file -> file.toFile().lastModified()).max().orElse(0));
        }
        written = Files.isDirectory(source)
                ? written
                : BackupFile.writtenAt(source).orElse(written);
        if (Instant.now().plus(CLOCK_SKEW).isBefore(written)) {
            throw new UsageException("this machine's clock says " + now() + ", but " + source + " was written at "
                    + written + "; set the clock, or " + wayOut);
        }
    }

    private static Instant now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS);
    }

    /** No cluster has overtaken the clock, so this one begins above all earlier ones, even those from the same backup. */
    private static long raised(long revision, Long bump) {
        long clock = (System.currentTimeMillis() - CLOCK_START_MILLIS) * REVISIONS_PER_MILLISECOND;
        if (bump == null && revision < clock) {
            ServerCommands.say(
                    "the revision follows from the time, %s. If that is wrong, or was at an earlier restore, use --bump-revision",
                    now());
            return clock;
        } else if (bump == null) {
            ServerCommands.say(
                    "warning: the revision is ahead of the clock, and rises by a billion. If this backup was restored before, use a larger --bump-revision");
            return revision + USUAL_BUMP;
        } else if (bump < 1 || bump > MAX_REVISION - revision) {
            // With 0, a watch from the backup's revision would miss its events without an error.
            throw new UsageException("--bump-revision " + bump + ": expected 1 to " + (MAX_REVISION - revision));
        } else if (revision + bump < clock) {
            ServerCommands.say(
                    "warning: a restore without --bump-revision would begin at revision %d. If clients have used such a cluster, they now see the revision go back",
                    clock);
        }
        return revision + bump;
    }

    private static Salvage read(Path source) {
        if (Files.exists(source) && !Files.isDirectory(source) && !Files.isRegularFile(source)) {
            // A backup is read twice, which a pipe does not allow.
            throw new UsageException("cannot read " + source + ": it is neither a file nor a folder");
        }
        try {
            return Files.isDirectory(source)
                    ? Survivor.read(FileDisk.forReading(), source, System.out::println)
                    : new Salvage(BackupFile.read(source), false);
        } catch (IOException e) {
            throw new UsageException("cannot read " + source + ": " + e, e);
        } catch (OutOfMemoryError e) {
            throw new UsageException(
                    "the state in " + source
                            + " does not fit into the heap; give this command as much as a server has, for example with JAVA_TOOL_OPTIONS=-Xmx4g",
                    e);
        }
    }

    /** The work is done by now, because these data may be all that is left. But no script may go on as if all were well. */
    private static void checkWhole(Path source, Salvage found) {
        if (found.isDamaged()) {
            throw new DiskException(
                    source + " is damaged; use what was salvaged only if no other folder or backup has more");
        }
    }

    private static void checkParent(Path target) {
        Path parent = target.toAbsolutePath().normalize().getParent();
        if (parent == null || !Files.isDirectory(parent)) {
            throw new UsageException("cannot write " + target + ": its folder does not exist");
        }
    }

    private static void checkOutside(Path source, Path target) throws IOException {
        if (Files.isDirectory(source) && Draft.place(target).startsWith(source.toRealPath())) {
            throw new UsageException("cannot write " + target + ": it is inside " + source + ", which must not change");
        }
    }

    private static void checkEmpty(Path data) throws IOException {
        if (Files.exists(data)) {
            try (Stream<Path> files = Files.isDirectory(data) ? Files.list(data) : Stream.of(data)) {
                if (files.findAny().isPresent()) {
                    throw new UsageException("--data " + data + ": exists already; use a new folder");
                }
            }
        }
    }

    /** Runs an action on files, and returns the exit status. */
    private static int attempt(Action action) {
        try {
            action.run();
            return 0;
        } catch (DiskException | DiskFullException e) {
            System.err.println(e.getMessage());
        } catch (IOException e) {
            System.err.println("cannot write: " + e);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e);
        }
        return ServerCommands.FAILED;
    }
}
