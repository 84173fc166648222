package dev.quorate.server.service;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The backups that a server is sending. Each keeps an old state in memory, and together these must fit into the budget. */
final class Backups {
    private final long maxBytes;

    private final Queue<Running> running = new ConcurrentLinkedQueue<>();

    private record Running(BackupStream stream, long bytes) {}

    Backups(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Ends the oldest ones to make room. Their receivers may be gone, which the server notices only after a minute. */
    BackupStream send(Backup<?> backup) {
        running.removeIf(one -> one.stream().isClosed());
        long bytes = backup.bytes() + running.stream().mapToLong(Running::bytes).sum();
        for (Running oldest : running) {
            if (bytes > maxBytes) {
                oldest.stream().close();
                bytes -= oldest.bytes();
            }
        }
        BackupStream stream = BackupStream.of(backup);
        running.add(new Running(stream, backup.bytes()));
        return stream;
    }
}
