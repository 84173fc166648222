package dev.quorate.server.storage;

import java.io.IOException;

/**
 * How far a server had applied its log, a moment before it stopped. The log itself does not say what is committed.
 *
 * @param applied the index of an applied entry
 * @param cluster what the applied entries say about the cluster
 */
public record Bookmark(long applied, ClusterIdentity cluster) {
    static Bookmark read(Folder folder, long secret) throws IOException {
        if (!folder.names().contains(FileNames.BOOKMARK)) {
            return new Bookmark(0, ClusterIdentity.NONE);
        }
        try (FileStream file = folder.stream(FileNames.BOOKMARK)) {
            long[] numbers = FileHeader.BOOKMARK.read(file, folder.file(FileNames.BOOKMARK), secret);
            return new Bookmark(numbers[1], new ClusterIdentity(numbers[2], (int) numbers[3]));
        }
    }

    void save(Folder folder, long secret) throws IOException {
        folder.put(FileNames.BOOKMARK, FileHeader.BOOKMARK.of(secret, applied, cluster.id(), cluster.version()));
    }
}
