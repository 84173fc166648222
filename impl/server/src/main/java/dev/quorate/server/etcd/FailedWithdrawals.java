package dev.quorate.server.etcd;

import static java.util.Objects.requireNonNull;

import dev.quorate.etcd.LockRecipe;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;

/**
 * The {@linkplain LockRecipe#withdrawal withdrawals} that must be tried again. Their keys would block other clients as long as
 * the lease lasts. Their calls are over, so no limit of a connection covers them.
 */
final class FailedWithdrawals {
    /** One attempt may look at all keys of a name. */
    static final long RETRY_NANOS = 50_000_000;

    /** The memory of a withdrawal, besides its name. */
    static final int OVERHEAD_BYTES = 160;

    /** For each key, the revision of the last put. The withdrawal of an earlier one would do nothing. */
    private final Map<LockRecipe, Long> written =
            new TreeMap<>(Comparator.comparingLong(LockRecipe::lease).thenComparing(LockRecipe::name));

    /** The same keys, oldest first. In a linked hash map, a client could make them all collide. */
    private final Queue<LockRecipe> order = new ArrayDeque<>();

    private long freeBytes;

    FailedWithdrawals(long maxBytes) {
        freeBytes = maxBytes;
    }

    /** Gives up the oldest ones if there is no room. Their keys stay, as after a crash of this server. */
    void add(LockRecipe recipe, long revision) {
        if (!written.containsKey(recipe)) {
            order.add(recipe);
            freeBytes -= bytes(recipe);
        }
        written.merge(recipe, revision, Math::max);
        while (freeBytes < 0) {
            takeOldest((givenUp, itsRevision) -> {});
        }
    }

    /** Takes out the oldest ones, for a short time. An attempt that fails adds its withdrawal again. */
    void retry(LongSupplier nanos, ObjLongConsumer<LockRecipe> attempt) {
        long start = nanos.getAsLong();
        for (int left = written.size(); left > 0 && nanos.getAsLong() - start < RETRY_NANOS; left--) {
            takeOldest(attempt);
        }
    }

    private void takeOldest(ObjLongConsumer<LockRecipe> then) {
        LockRecipe oldest = order.remove();
        freeBytes += bytes(oldest);
        then.accept(oldest, requireNonNull(written.remove(oldest)));
    }

    private static long bytes(LockRecipe recipe) {
        return (long) OVERHEAD_BYTES + recipe.name().length();
    }
}
