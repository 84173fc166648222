package dev.quorate.server.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;

/**
 * An open file as a stream of bytes, from its start. While a long file is written, it is forced every few megabytes.
 * Otherwise the disk would have to write all of it at once, and the log's next fsync would wait for that.
 */
public final class FileStream implements ByteChannel {
    private static final int FORCE_BYTES = 4 << 20;

    private final DiskFile file;
    private final Folder folder;
    private long position;
    private long forced;
    private volatile boolean isAtEnd;

    FileStream(DiskFile file, Folder folder) {
        this.file = file;
        this.folder = folder;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        boolean wants = into.hasRemaining();
        int read = file.read(into, position);
        position += read;
        folder.streamed().add(read);
        isAtEnd = wants && read == 0;
        return isAtEnd ? -1 : read;
    }

    /** Whether the last read has found the end of the file. Any thread may ask. */
    public boolean isAtEnd() {
        return isAtEnd;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        int length = from.remaining();
        file.write(from, position);
        position += length;
        folder.streamed().add(length);
        if (position - forced >= FORCE_BYTES) {
            force();
        }
        return length;
    }

    void force() throws IOException {
        file.force();
        folder.fsyncs().increment();
        forced = position;
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
