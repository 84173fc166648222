package dev.quorate.spark;

import com.fasterxml.jackson.databind.DatabindException;
import dev.quorate.checker.compiler.search.BlockEngine;
import dev.quorate.checker.compiler.search.BlockEngine.Chunk;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Mappers;
import dev.quorate.spark.Level.Piece;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FSError;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.apache.hadoop.fs.permission.FsPermission;

/**
 * The folder of one search, on any file system that Spark knows. The folder {@code level-7} has the files that the job
 * before has written, and {@code level-7.json} is the {@link Level} that names them.
 *
 * <p>Each attempt of a task writes files with new names, and a file counts only if the driver has put its name into a
 * level. So half-written files and repeated tasks do no harm, and only the small level needs an atomic rename.
 */
@SuppressWarnings("ByteBufferBackingArray") // Every buffer is allocated here, and is no slice.
final class Checkpoints {
    private static final int BUFFER = 1 << 16;

    /** A file that exists while the levels are deleted. */
    private static final String DISCARDED = "levels-discarded";

    /** Its name is new for each driver, and it replaces that of the driver before. */
    private final String claim = "driver-" + UUID.randomUUID();

    final Path folder;
    private final FileSystem files;

    /** Writes the contents of a file. */
    interface Contents {
        void write(OutputStream out) throws IOException;
    }

    /** Reads a part of a file, whose length is a multiple of 16 unless it is the last. */
    interface Reader {
        void read(ByteBuffer part) throws IOException;
    }

    /** Hadoop's own starts the program {@code chmod} for each file, and keeps each checksum in a second file. */
    private static final class LocalFiles extends RawLocalFileSystem {
        @Override
        public void setPermission(Path path, FsPermission permission) {}
    }

    Checkpoints(URI folder, Configuration hadoop) throws IOException {
        this.folder = new Path(folder);
        if (folder.getScheme().equals("file")) {
            files = new LocalFiles();
            files.initialize(folder, hadoop);
        } else {
            files = FileSystem.get(folder, hadoop);
        }
    }

    // For tasks.

    Stored write(int level, String kind, Contents contents) throws IOException {
        return write("level-" + level + "/" + kind + "-" + UUID.randomUUID(), contents);
    }

    private Stored write(String name, Contents contents) throws IOException {
        try (FSDataOutputStream file = files.create(new Path(folder, name), true, BUFFER)) {
            CheckedOutputStream out = new CheckedOutputStream(file, new CRC32C());
            contents.write(out);
            if (file.hasCapability("hsync")) {
                // The files that this one replaces will be deleted, so it must survive a loss of power.
                file.hsync();
            }
            return new Stored(name, file.getPos(), out.getChecksum().getValue());
        } catch (FSError e) {
            // This is how Hadoop reports a full disk.
            throw new IOException(e.getCause().getMessage(), e);
        }
    }

    Piece write(int level, Chunk chunk) {
        ByteBuffer prints = buffer(Long.BYTES * chunk.prints().length);
        prints.asLongBuffer().put(chunk.prints());
        try {
            return new Piece(
                    chunk.prints().length / BlockEngine.PRINT,
                    chunk.generated(),
                    write(level, "prints", out -> out.write(prints.array())),
                    write(level, "states", out -> out.write(chunk.states())));
        } catch (IOException | RuntimeException e) {
            // The clients of cloud storage throw unchecked exceptions.
            throw new UncheckedIOException("cannot write to " + this + ": " + e.getMessage(), new IOException(e));
        }
    }

    /** A buffer for longs, in the order of most processors. */
    static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Reads a file in parts. It fails after the last one if the file is damaged. */
    void read(Stored file, Reader reader) throws IOException {
        CRC32C checksum = new CRC32C();
        ByteBuffer part = buffer(BUFFER);
        try (InputStream in = files.open(new Path(folder, file.name()), BUFFER)) {
            long length = 0;
            for (int read; (read = in.readNBytes(part.array(), 0, BUFFER)) > 0 && length + read <= file.length(); ) {
                length += read;
                checksum.update(part.array(), 0, read);
                reader.read(part.position(0).limit(read));
            }
            if (length != file.length() || checksum.getValue() != file.checksum()) {
                throw new IOException("%s/%s is damaged; --fresh starts again".formatted(this, file.name()));
            }
        } catch (FileNotFoundException e) {
            throw new IOException("%s/%s is missing. Do all machines see this folder? --checkpoints names another"
                    .formatted(this, file.name()));
        }
    }

    byte[] bytes(Stored file) throws IOException {
        ByteBuffer all = buffer(Math.toIntExact(file.length()));
        read(file, all::put);
        return all.array();
    }

    long[] longs(Stored file) throws IOException {
        long[] longs = new long[Math.toIntExact(file.length() / Long.BYTES)];
        ByteBuffer.wrap(bytes(file))
                .order(ByteOrder.LITTLE_ENDIAN)
                .asLongBuffer()
                .get(longs);
        return longs;
    }

    // For the driver.

    private List<String> names(Path in) throws IOException {
        try {
            return Arrays.stream(files.listStatus(in))
                    .map(FileStatus::getPath)
                    .map(Path::getName)
                    .toList();
        } catch (FileNotFoundException e) {
            return List.of();
        }
    }

    /** The last level that is complete. */
    Optional<Level> latest() throws IOException {
        List<String> names = names(folder);
        OptionalInt last = names.stream()
                .filter(name -> name.matches("level-\\d{1,9}\\.json"))
                .mapToInt(name -> Integer.parseInt(name.replaceAll("\\D", "")))
                .max();
        return last.isPresent() && !names.contains(DISCARDED) ? Optional.of(level(last.getAsInt())) : Optional.empty();
    }

    /** The file has two lines: the level, and its checksum. */
    Level level(int number) throws IOException {
        try (InputStream in = files.open(new Path(folder, "level-" + number + ".json"))) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            String json = text.lines().findFirst().orElse("");
            if (!text.equals(withChecksum(json))) {
                throw new BadInputException(
                        "%s/level-%d.json is damaged; --fresh starts again".formatted(this, number));
            }
            return Mappers.JSON.readValue(json, Level.class);
        } catch (DatabindException e) {
            throw foreign();
        }
    }

    /** The error for a checkpoint from which this search cannot continue. */
    BadInputException foreign() {
        return new BadInputException(
                "%s is the checkpoint of another spec, configuration or version of Quorate. --fresh discards it; --checkpoints names another folder."
                        .formatted(this));
    }

    static String withChecksum(String json) {
        CRC32C checksum = new CRC32C();
        checksum.update(json.getBytes(StandardCharsets.UTF_8));
        return json + "\n" + checksum.getValue() + "\n";
    }

    /** Takes the folder over. A driver that still uses it stops at the end of its level. */
    void claim() throws IOException {
        delete("driver-[0-9a-f-]{36}");
        write(claim, out -> {});
    }

    /** Fails if another driver has taken the folder over. */
    void requireClaim() throws IOException {
        if (!files.exists(new Path(folder, claim))) {
            throw new IOException("another search has taken over " + this + "; --checkpoints names another folder");
        }
    }

    /**
     * Makes a level the one from which a search continues, and deletes the files that no search needs any more.
     *
     * @param before the files of the level before that it may replace
     */
    void commit(Level level, Stream<Stored> before) throws IOException {
        requireClaim();
        String name = "level-" + level.number();
        byte[] text = withChecksum(Mappers.JSON.writeValueAsString(level)).getBytes(StandardCharsets.UTF_8);
        write(name + "/" + claim, out -> out.write(text));
        if (!files.rename(new Path(folder, name + "/" + claim), new Path(folder, name + ".json"))) {
            throw new IOException("cannot write " + this + "/" + name + ".json");
        }
        Set<String> needed = Stream.concat(
                        level.passing(), level.pieces().stream().map(Piece::prints))
                .map(Stored::name)
                .collect(Collectors.toSet());
        Stream<String> attempts = names(new Path(folder, name)).stream().map(file -> name + "/" + file);
        for (String file : Stream.concat(before.map(Stored::name), attempts).toList()) {
            if (!needed.contains(file)) {
                files.delete(new Path(folder, file), false);
            }
        }
    }

    /** Deletes all levels. If this is interrupted, what is left is never taken for a complete one. */
    void clear() throws IOException {
        requireClaim();
        write(DISCARDED, out -> {});
        delete("level-\\d+(\\.json)?");
        delete(DISCARDED);
    }

    /** Deletes the folder, unless it has files that are not ours. */
    void remove() throws IOException {
        clear();
        delete(claim);
        if (names(folder).isEmpty()) {
            files.delete(folder, false);
        }
    }

    private void delete(String pattern) throws IOException {
        for (String name : names(folder)) {
            if (name.matches(pattern)) {
                files.delete(new Path(folder, name), true);
            }
        }
    }

    @Override
    public String toString() {
        return folder.toString().replaceFirst("^file:", "");
    }
}
