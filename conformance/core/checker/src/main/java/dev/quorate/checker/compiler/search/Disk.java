package dev.quorate.checker.compiler.search;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.Set;

/** Memory beyond the heap: temporary files, which the operating system pages in and out. They have no names. */
final class Disk implements AutoCloseable {
    private final Set<Area> areas = new HashSet<>();

    /** One file. */
    record Area(MemorySegment memory, Arena arena) {}

    /** An area full of zeros. */
    @SuppressWarnings("MustBeClosedChecker") // The area keeps the arena, and this object closes it.
    synchronized Area allocate(long bytes) {
        try (FileChannel file =
                FileChannel.open(Files.createTempFile("quorate-", ".states"), READ, WRITE, DELETE_ON_CLOSE)) {
            Arena arena = Arena.ofShared();
            Area area = new Area(file.map(FileChannel.MapMode.READ_WRITE, 0, bytes, arena), arena);
            areas.add(area);
            return area;
        } catch (IOException e) {
            throw new UncheckedIOException("no temporary file for the states: " + e.getMessage(), e);
        }
    }

    synchronized void free(Area area) {
        areas.remove(area);
        area.arena.close();
    }

    @Override
    public synchronized void close() {
        Set.copyOf(areas).forEach(this::free);
    }
}
