package dev.quorate.server.storage;

import java.io.IOException;
import java.util.List;

/**
 * Opens a data folder, or creates it. Nothing in it is changed until everything was read and found to be good. Then the
 * incomplete files of a power failure or a full disk are deleted.
 *
 * @param identity as it was found
 * @param recovery what was found
 * @param segment the segment for the next records
 */
record FolderOpening(IdentityFile identity, Recovery recovery, Segment segment) {
    static FolderOpening of(Folder folder, FolderIdentity identity, Options options) throws IOException {
        if (!folder.names().contains(FileNames.IDENTITY)) {
            create(folder, identity, options);
        }
        IdentityFile found = IdentityFile.read(folder);
        found.check(identity, folder.path());
        Recovery recovery = Recovery.of(folder, found.secret());
        // A killed process may have left a file whose name is not durable yet. Make it durable first.
        folder.disk().forceFolder(folder.path());
        removeLeftOver(folder, folder.names());
        Checkpoints.deleteOlder(folder, recovery.checkpoint());
        return new FolderOpening(found, recovery, resume(folder, recovery, options));
    }

    /** Writes the identity last, so that a folder with an identity also has a log. */
    private static void create(Folder folder, FolderIdentity identity, Options options) throws IOException {
        List<String> names = folder.names();
        refuseWhatIsNoNewFolder(folder, names);
        removeLeftOver(folder, names);
        long secret = options.random().getAsLong();
        Segment.create(folder, secret, 1, options).close();
        folder.put(FileNames.IDENTITY, new IdentityFile(identity, secret, ClusterIdentity.FIRST_VERSION).text());
    }

    private static void refuseWhatIsNoNewFolder(Folder folder, List<String> names) throws IOException {
        for (String name : names) {
            if (!FileNames.mayBeInANewFolder(name)) {
                throw new DiskException("folder " + folder.path() + " contains " + name + " but no file '"
                        + FileNames.IDENTITY
                        + "': not a data folder, or that file was lost. Use an empty folder, or restore the file");
            }
        }
        if (names.contains(FileNames.segment(1))) {
            refuseALogWithRecords(folder);
        }
    }

    private static void refuseALogWithRecords(Folder folder) throws IOException {
        try (DiskFile file = folder.open(FileNames.segment(1))) {
            if (file.size() > FileHeader.SEGMENT.bytes()) {
                throw DiskException.missing(folder.path(), "it has a log but no file '" + FileNames.IDENTITY + "'");
            }
        }
    }

    private static void removeLeftOver(Folder folder, List<String> names) throws IOException {
        for (String name : FileNames.leftOver(names)) {
            folder.delete(name);
        }
    }

    private static Segment resume(Folder folder, Recovery recovery, Options options) throws IOException {
        List<Long> segments = recovery.segments();
        Recovery.Tail tail = recovery.tail();
        Segment segment = Segment.open(folder, segments.getLast(), tail.end(), options);

        try {
            if (tail.tornBytes() > 0) {
                segment.cut();
            } else {
                segment.cutAgain();
            }
            segment.rewrite(tail.batchStart());
            return segment;
        } catch (Throwable e) {
            segment.close();
            throw e;
        }
    }
}
