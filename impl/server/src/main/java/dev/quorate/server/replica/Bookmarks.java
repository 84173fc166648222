package dev.quorate.server.replica;

import dev.quorate.server.storage.Bookmark;
import dev.quorate.server.storage.ClusterIdentity;
import dev.quorate.server.storage.DiskFullException;
import dev.quorate.server.turns.BackgroundTask;
import dev.quorate.server.turns.Service;
import java.util.function.Consumer;

/** Saves how far the replica has come: at once after a pause, and then once a second. Nothing waits for that. */
public final class Bookmarks implements Service {
    private static final long EVERY_MICROS = 1_000_000;

    private final AppliedState<?, ?> machine;
    private final Consumer<Bookmark> disk;
    private final BackgroundTask<Bookmark> saving;
    private volatile Bookmark saved;
    private long dueAt = Long.MIN_VALUE;

    public Bookmarks(
            AppliedState<?, ?> machine, Bookmark saved, Consumer<Bookmark> disk, BackgroundTask<Bookmark> saving) {
        this.machine = machine;
        this.saved = saved;
        this.disk = disk;
        this.saving = saving;
    }

    /** The id and the version of the cluster, also before a restarted replica has applied its log. Any thread may ask. */
    public ClusterIdentity cluster() {
        return machine.cluster().then(saved.cluster());
    }

    @Override
    public long turn(long now) {
        try {
            saving.poll().ifPresent(done -> saved = done);
        } catch (DiskFullException e) {
            // The log reports a full disk, and the next second tries again.
        }
        if (!saving.isIdle() || machine.applied() <= saved.applied()) {
            return Long.MAX_VALUE;
        } else if (now >= dueAt) {
            dueAt = now + EVERY_MICROS;
            Bookmark next = new Bookmark(machine.applied(), cluster());
            saving.start(() -> {
                disk.accept(next);
                return next;
            });
        }
        return dueAt;
    }
}
