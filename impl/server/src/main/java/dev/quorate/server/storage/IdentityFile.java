package dev.quorate.server.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file that names the owner of a data folder. It is readable text with a checksum.
 *
 * @param secret a random number that is part of the checksums of all other files
 * @param format the format of the folder as a whole. It also covers what the records in the log mean
 */
record IdentityFile(FolderIdentity identity, long secret, long format) {
    static final int FORMAT = ClusterIdentity.NEWEST_VERSION;

    private static final int OLDEST_FORMAT = 3;

    private static final int MAX_BYTES = 4096;
    private static final Pattern FIRST_LINE = Pattern.compile("quorate data folder, format ([0-9]{1,9})");
    private static final Pattern WHOLE = Pattern.compile("(" + FIRST_LINE.pattern()
            + "\ncluster (.+)\nnode (.+)\nprotocol (.+)\nsecret ([0-9a-f]{16})\n)crc32c ([0-9a-f]{8})\n");

    ByteBuffer text() {
        String text = String.format(
                Locale.ROOT,
                "quorate data folder, format %d%ncluster %s%nnode %s%nprotocol %s%nsecret %016x%n".replace("%n", "\n"),
                format,
                identity.cluster(),
                identity.node(),
                identity.protocol(),
                secret);
        return ByteBuffer.wrap((text + "crc32c " + checksum(text) + "\n").getBytes(UTF_8));
    }

    /** @throws DiskException if the file is damaged, or was written by another release */
    static IdentityFile read(Folder folder) throws IOException {
        Path path = folder.file(FileNames.IDENTITY);
        ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES);
        try (DiskFile file = folder.open(FileNames.IDENTITY)) {
            file.read(bytes, 0);
        }
        String text = UTF_8.decode(bytes.flip()).toString();
        Matcher first = FIRST_LINE.matcher(text.lines().findFirst().orElse(""));
        long format = first.matches() ? Long.parseLong(first.group(1)) : FORMAT;
        if (format < OLDEST_FORMAT || format > FORMAT) {
            throw DiskException.unknownFormat(path, format, FORMAT);
        }
        Matcher whole = WHOLE.matcher(text);
        if (!whole.matches() || !whole.group(7).equals(checksum(whole.group(1)))) {
            throw DiskException.corrupt(path, 0, "the identity cannot be read");
        }
        return new IdentityFile(
                new FolderIdentity(whole.group(3), whole.group(4), whole.group(5)),
                Long.parseUnsignedLong(whole.group(6), 16),
                format);
    }

    /** @throws DiskException if the data folder belongs to another node, cluster or protocol */
    void check(FolderIdentity expected, Path folder) {
        if (!identity.equals(expected)) {
            throw new DiskException("data folder " + folder + " belongs to " + described(identity) + ", but this is "
                    + described(expected) + "; use another folder");
        }
    }

    private static String described(FolderIdentity identity) {
        return "node " + identity.node() + " of cluster " + identity.cluster() + " (" + identity.protocol() + ")";
    }

    /** A number that tells this folder from all others. It does not reveal the secret. */
    long number() {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(ByteBuffer.allocate(Long.BYTES).putLong(secret).array());
            return ByteBuffer.wrap(digest).getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    private static String checksum(String text) {

        return String.format(Locale.ROOT, "%08x", Checksum.plain(text.getBytes(UTF_8)));
    }
}
