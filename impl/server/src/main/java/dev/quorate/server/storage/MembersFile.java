package dev.quorate.server.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The file that says who belongs to the cluster. It is small and replaced as a whole. A server that has not joined a
 * cluster yet has none.
 */
final class MembersFile {
    private static final int MAX_BYTES = 1 << 20;

    private MembersFile() {}

    static void save(Folder folder, long secret, byte[] members) throws IOException {
        ByteBuffer header = FileHeader.MEMBERS.of(secret, members.length, Checksum.plain(members));
        folder.put(FileNames.MEMBERS, out -> {
            out.write(header);
            out.write(ByteBuffer.wrap(members));
        });
    }

    /** @throws DiskException if the file is damaged, or belongs to another release or folder */
    static Optional<byte[]> read(Folder folder, long secret) throws IOException {
        if (!folder.names().contains(FileNames.MEMBERS)) {
            return Optional.empty();
        }
        try (FileStream file = folder.stream(FileNames.MEMBERS)) {
            long[] header = FileHeader.MEMBERS.read(file, folder.file(FileNames.MEMBERS), secret);
            byte[] members = new byte[(int) Math.min(MAX_BYTES, Math.max(0, header[1]))];
            int length = file.read(ByteBuffer.wrap(members));
            if (length != header[1] || Checksum.plain(members) != header[2]) {
                throw DiskException.corrupt(
                        folder.file(FileNames.MEMBERS),
                        FileHeader.MEMBERS.bytes(),
                        "the members do not match their checksum");
            }
            return Optional.of(members);
        }
    }
}
