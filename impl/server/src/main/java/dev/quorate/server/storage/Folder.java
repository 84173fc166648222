package dev.quorate.server.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * A folder whose files are either complete or do not exist.
 *
 * @param fsyncs counts the fsync calls
 * @param streamed counts the bytes that its streams have read or written
 */
public record Folder(Disk disk, Path path, LongAdder fsyncs, LongAdder streamed) {
    /** Writes the contents of a file. */
    public interface Contents {
        void writeTo(FileStream out) throws IOException;
    }

    public Folder(Disk disk, Path path) {
        this(disk, path, new LongAdder(), new LongAdder());
    }

    public Path file(String name) {
        return path.resolve(name);
    }

    public List<String> names() throws IOException {
        return disk.list(path);
    }

    /** Opens a file; see {@link Disk#open}. */
    public DiskFile open(String name) throws IOException {
        return disk.open(file(name));
    }

    /** Opens a file, to read or write it from its start. */
    public FileStream stream(String name) throws IOException {
        return new FileStream(open(name), this);
    }

    /** Writes a short file; see {@link #put(String, Contents)}. */
    void put(String name, ByteBuffer contents) throws IOException {
        put(name, out -> out.write(contents));
    }

    /** Writes a file under a temporary name, and renames it when it is durable. Replaces an existing file. */
    void put(String name, Contents contents) throws IOException {
        try (Unfinished file = begin(FileNames.aside(name))) {
            contents.writeTo(file.out());
            file.complete(name);
        }
    }

    /** Starts a file under a temporary name. */
    public Unfinished begin(String aside) throws IOException {
        if (names().contains(aside)) {
            // A failed attempt could not delete it. Its end would stay behind shorter contents.
            delete(aside);
        }
        return new Unfinished(aside, stream(aside));
    }

    /** A file that has its temporary name. It is deleted when it is closed before it is complete. */
    public final class Unfinished implements AutoCloseable {
        private final String aside;
        private final FileStream out;
        private boolean complete;

        private Unfinished(String aside, FileStream out) {
            this.aside = aside;
            this.out = out;
        }

        public FileStream out() {
            return out;
        }

        /** Makes the file durable, and then gives it its name. */
        public void complete(String name) throws IOException {
            out.force();
            out.close();
            disk.rename(file(aside), file(name));
            complete = true;
            disk.forceFolder(path);
            fsyncs.increment();
        }

        @Override
        public void close() throws IOException {
            if (!complete) {
                out.close();
                // Free the space. If power fails before that, the file is deleted when the folder is opened.
                delete(aside);
            }
        }
    }

    public void delete(String name) throws IOException {
        disk.delete(file(name));
    }
}
