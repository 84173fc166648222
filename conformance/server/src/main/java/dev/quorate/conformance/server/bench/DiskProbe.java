package dev.quorate.conformance.server.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Measures how often per second the disk can force 128 bytes. This limits every system that forces its writes. */
final class DiskProbe {
    private static final int RECORD_BYTES = 128;
    private static final int FILE_BYTES = 16 * 1024 * 1024;

    private DiskProbe() {}

    /**
     * Appends to preallocated files and forces each append.
     *
     * @param folder for the files, which are deleted afterwards
     * @param files the number of files, each written by a thread of its own
     * @return the number of forces per second, of all files together
     */
    static double forcesPerSecond(Path folder, int files, Duration duration) throws IOException {
        ExecutorService threads = Executors.newFixedThreadPool(files);
        try {
            Files.createDirectories(folder);
            List<CompletableFuture<Double>> rates = new ArrayList<>();
            for (int i = 0; i < files; i++) {
                Path file = folder.resolve("probe-" + i);
                preallocate(file);
                rates.add(CompletableFuture.supplyAsync(() -> rate(file, duration), threads));
            }
            return rates.stream().mapToDouble(CompletableFuture::join).sum();
        } finally {
            threads.shutdown();
        }
    }

    private static void preallocate(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.allocate(FILE_BYTES), 0);
            channel.force(true);
        }
    }

    private static double rate(Path file, Duration duration) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            long start = System.nanoTime();
            long end = start + duration.toNanos();
            long count = 0;
            while (System.nanoTime() < end) {
                channel.write(ByteBuffer.allocate(RECORD_BYTES), count * RECORD_BYTES % FILE_BYTES);
                channel.force(false);
                count++;
            }
            return count * 1e9 / (System.nanoTime() - start);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                // The whole folder is deleted later.
            }
        }
    }
}
